/** Finds a cluster's SSH hosts in its `covey_node`s, and in the environment. */
import type { SshEndpoint, SshHost, SshServer } from "../../contract/index";
import { hostKeyCheck } from "./host-key-check";
import { settingsOf } from "./ssh-config";

interface LoginAttributes {
  readonly private_key?: string | null;
  readonly private_key_file?: string | null;
  readonly agent?: boolean | null;
  readonly host_key?: string | null;
  readonly known_hosts_file?: string | null;
  readonly jump?: SshAttributes | null;
}

type Place = Pick<SshEndpoint, "host" | "port" | "user">;
type SshAttributes = LoginAttributes & Place;

/** The attributes that are read of a `covey_node`. */
interface NodeAttributes {
  /** `CLUSTER/NAME`. */
  readonly id?: string | null;
  readonly address?: string | null;
  readonly ssh?: SshAttributes | null;
  readonly docker?: { readonly host?: string; readonly ssh?: LoginAttributes | null } | null;
}

interface State {
  readonly resources?: readonly {
    readonly type?: string;
    readonly instances?: readonly { readonly attributes?: NodeAttributes }[];
  }[];
}

export function serverOf(ssh: SshAttributes): SshServer {
  const given = Object.entries({
    privateKey: ssh.private_key,
    privateKeyFile: ssh.private_key_file,
    agent: ssh.agent,
    hostKey: ssh.host_key,
    knownHostsFile: ssh.known_hosts_file,
    jump: ssh.jump && serverOf(ssh.jump),
  }).filter(([, value]) => value !== null && value !== undefined);
  return { host: ssh.host, port: ssh.port, user: ssh.user, ...Object.fromEntries(given) };
}

/** For a node in a container, the machine of its Docker engine. undefined: it has no SSH host. */
export function hostOfNode({ address, ssh, docker }: NodeAttributes): SshHost | undefined {
  const engine = placeIn(/^ssh:\/\/([^/]+)/.exec(docker?.host ?? "")?.[1] ?? "");
  const server = ssh ?? (engine && { ...docker?.ssh, ...engine });
  return server?.host && address ? { ...serverOf(server), address } : undefined;
}

/** @param state Terraform's, version 4 */
export function hostsInState(state: object, cluster: string): SshHost[] {
  return nodesIn(state, cluster).flatMap((node) => hostOfNode(node) ?? []);
}

/** By node: the server on the node's own machine. Local nodes and those in containers have none. */
export function machinesInState(state: object, cluster: string): Map<string, SshServer> {
  return new Map(
    nodesIn(state, cluster).flatMap(({ id, ssh }) =>
      id && ssh ? [[id.slice(cluster.length + 1), serverOf(ssh)]] : [],
    ),
  );
}

function nodesIn(state: object, cluster: string): NodeAttributes[] {
  return ((state as State).resources ?? [])
    .filter(({ type }) => type === "covey_node")
    .flatMap(({ instances = [] }) => instances)
    .flatMap(({ attributes }) => (attributes?.id?.startsWith(`${cluster}/`) ? [attributes] : []));
}

/**
 * The hosts for this user. COVEY_SSH replaces the list, COVEY_SSH_USER the accounts, and
 * COVEY_SSH_KEY_FILE the key files. Throws Error for a malformed value.
 */
export function withSettings(
  known: readonly SshHost[],
  env: Readonly<Record<string, string | undefined>>,
): readonly SshHost[] {
  const { COVEY_SSH: list = "", COVEY_SSH_USER: user, COVEY_SSH_KEY_FILE: keyFile } = env;
  if (user && !placeIn(`${user}@host`))
    throw new Error(`COVEY_SSH_USER: '${user}' is not a user name`);
  const named = (list.match(/[^\s,]+/g) ?? []).map((text): SshHost => {
    const place = placeIn(text.replace(/^ssh:\/\//, ""));
    if (!place)
      throw new Error(`COVEY_SSH: '${text}' must be USER@HOST:PORT; user and port are optional`);
    return {
      ...known.find(({ host, port }) => host === place.host && port === place.port),
      ...place,
    };
  });
  return (named.length > 0 ? named : known).map((host) => ({
    ...host,
    ...(keyFile && { privateKeyFile: keyFile }),
    ...(user && { user, ...(host.jump && { jump: { ...host.jump, user } }) }),
  }));
}

/** A key has to fit into a variable of the environment. */
const publicHostsMax = 8;

/** Hosts for another person, the voters' first: with trusted host keys, and no private key or path. */
export function publicHosts(
  hosts: readonly SshHost[],
  endpoints: readonly string[],
): Promise<SshHost[]> {
  const addresses = endpoints.map((endpoint) => new URL(endpoint).hostname);
  const voters = hosts.filter(({ address = "" }) => addresses.includes(address));
  return Promise.all(
    [...new Set([...voters, ...hosts])].slice(0, publicHostsMax).map(publicPartOf),
  );
}

async function publicPartOf(full: SshHost): Promise<SshHost> {
  const { port, user, address, jump } = full;
  const settings = await settingsOf(full);
  const hostKey = (await hostKeyCheck(full, settings).catch(() => undefined))?.trusted();
  return {
    host: settings.hostName,
    port,
    user,
    ...(address !== undefined && { address }),
    ...(hostKey !== undefined && { hostKey }),
    ...(jump && { jump: await publicPartOf(jump) }),
  };
}

function placeIn(text: string): Place | undefined {
  const form = /^(?:(\w[\w.@-]*)@)?(?:(\w[\w.-]*)|\[([\da-f:]+)\])(?::(\d{1,5}))?$/i;
  const [, user = "root", name, host = name, digits = "22"] = form.exec(text) ?? [];
  const port = Number(digits);
  return host !== undefined && port > 0 && port < 65_536 ? { host, port, user } : undefined;
}
