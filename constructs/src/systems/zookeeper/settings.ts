/** The lines of zoo.cfg that are the same for all members. */
import { memberUser } from "./logins";

/** Users may change these. */
const defaults: Readonly<Record<string, string>> = {
  // Followers notice a dead leader after five ticks, well within a session's usual timeout.
  tickTime: "1000",
  syncLimit: "5",
  initLimit: "30",
  maxSessionTimeout: "60000",
  // The limit is for each address, and all containers of a node share one.
  maxClientCnxns: "1000",
  tcpKeepAlive: "true",
  "autopurge.purgeInterval": "1",
  "autopurge.snapRetainCount": "3",
  // ZooKeeper 3.9 would hand its data to everybody who reaches the web page, or take theirs.
  "admin.snapshot.enabled": "false",
  "admin.restore.enabled": "false",
};

/** The scripts and the logins rest on these. */
const fixed: Readonly<Record<string, string>> = {
  dataDir: "/data",
  standaloneEnabled: "false",
  reconfigEnabled: "true",
  // A member without data must not vote: it could elect a member that lacks a confirmed write.
  "db.autocreate": "false",
  "4lw.commands.whitelist": "conf,mntr,ruok,srvr",
  "authProvider.sasl": "org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
  sessionRequireClientSASLAuth: "true",
  superUser: memberUser,
  "quorum.auth.enableSasl": "true",
  "quorum.auth.learnerRequireSasl": "true",
  "quorum.auth.serverRequireSasl": "true",
  // From 3.9.4 on, the default forbids DIGEST-MD5, ZooKeeper's only SASL mechanism for passwords.
  "fips-mode": "false",
};

/** Each member sets these itself, or they would move its data out of the volume. */
const ofMembers =
  /^(clientPort(Address)?|admin\.server(Address|Port)|dynamicConfigFile|dataLogDir|server\..*)$/;

/** @throws Error if one of `own` is not a single line, or is a setting that Covey must decide */
export function settingsText(title: string, own: Readonly<Record<string, string>> = {}): string {
  for (const [key, value] of Object.entries(own)) {
    if (Object.hasOwn(fixed, key) || ofMembers.test(key))
      throw new Error(`${title}: settings has '${key}', which Covey sets itself; leave it out`);
    if (!/^[\w.-]+$/.test(key) || /[\r\n]|\\$/.test(value))
      throw new Error(
        `${title}: settings has '${key}', which is not one line of zoo.cfg; write a key such as 'snapCount', and a value without a line break`,
      );
  }
  return Object.entries({ ...defaults, ...own, ...fixed })
    .map(([key, value]) => `${key}=${value}`)
    .join("\n");
}
