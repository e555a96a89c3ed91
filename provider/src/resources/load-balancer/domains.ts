/** The lines by which HAProxy serves the `domains` of services. The node's agent fills the maps. */
import { routeNames, settingNames } from "@covey/agent/contract";
import { requestedHost } from "./config-words";

const { folder, hosts, paths, settings, certificates } = routeNames;

/** An ACL, which holds for the requests to a domain of a service. */
export const isRouted = "routed";

const inSettings = `map_str(${folder}/${settings})`;
const setting = (name: string): string => `var(txn.site),concat(/${name}),${inSettings}`;
const has = (variable: string): string => `{ var(txn.${variable}) -m found }`;
const isLocked = `{ ${setting(settingNames.login)} -m found }`;

/** A route is `BACKEND/SERVICE`, and may end with the id of its settings. */
export const lookUpLines = [
  `  http-request set-var(txn.domain) ${requestedHost}`,
  `  http-request set-var(txn.route) var(txn.domain),map_str(${folder}/${hosts})`,
  "  http-request set-var(txn.place) path",
  // A host with a slash would bring its own path.
  `  http-request set-var(txn.route) var(txn.domain),concat(,txn.place,/),map_beg(${folder}/${paths}) unless { var(txn.domain) -m sub / }`,
  `  acl ${isRouted} var(txn.route) -m found`,
  "  http-request set-var(txn.site) var(txn.route),field(3,/)",
  // An answer may come after its settings have left the map.
  `  http-request set-var(txn.headers) ${setting(settingNames.headers)},b64dec`,
  `  http-after-response lua.response-headers if ${has("headers")}`,
  // A listener's own login may remove the header.
  `  http-request set-var(txn.login) req.fhdr(authorization),bytes(6) if ${has("site")}`,
];

const redirect = "  http-request redirect code 308 location %[var(txn.protocol)]://%[var(txn.to)]";
const port = "req.hdr(host),port_only";

/** They follow the listener's guards, so that its request limit slows down whoever guesses. */
export const siteLines = [
  `  http-request set-var(txn.to) ${setting(settingNames.redirect)}`,
  `${redirect}:%[${port}]%[pathq] if ${has("to")} { ${port} gt 0 }`,
  `${redirect}%[pathq] if ${has("to")}`,
  `  http-request auth realm login if ${isLocked} !{ var(txn.site),concat(/${settingNames.login}/,txn.login),${inSettings} -m found }`,
  `  http-request del-header authorization if ${isLocked}`,
];

export const routedLine = `  use_backend %[var(txn.route),field(1,/)] if ${isRouted}`;

/** For the backends of domains. A request that a rule takes belongs to another service. */
export const unavailableLines = [
  `  http-request set-var(txn.down) ${setting(settingNames.maintenance)}`,
  // Maintenance is no failure, so the request log does not count it.
  `  http-request set-log-level silent if ${has("down")}`,
  "  http-request set-var(txn.down) bool(1) if { be_name,nbsrv eq 0 }",
  ...[0, 1].map(
    (part) =>
      `  http-request set-var(txn.page${part}) ${setting(settingNames.page)},concat(/${part}),${inSettings},b64dec if ${has("down")}`,
  ),
  `  http-request use-service lua.unavailable if ${has("down")}`,
];

/** `haproxy-program.sh` writes `domains.lua` there. */
export const domainGlobalLines = ['  lua-load-per-thread "${COVEY_LUA_FILE}"'];

export const certificatesOption = `crt-list ${folder}/${certificates}`;

/** HAProxy 2.6 cannot remove every certificate, nor give a cookie to a new server. */
export const versionLines = [
  ".if !version_atleast(3.0)",
  `.alert "servesDomains needs HAProxy 3.0 or later: give the load balancer a newer image"`,
  ".endif",
];
