/** The lines by which HAProxy serves the `domains` of services. The node's agent adds the routes. */
import { routeNames } from "@covey/agent/contract";
import type { Balancing, Listener } from "./balancing";
import { requestedHost } from "./config-words";

const { folder, hosts, certificates } = routeNames;

type Serving = Pick<Balancing, "serves_domains" | "listeners" | "https">;

/**
 * The listeners on the two ports of `https` serve the domains. Without `https`, the first listener
 * for HTTP serves them. Other listeners may be private.
 */
export function domainListeners({ serves_domains, listeners, https }: Serving): Listener[] {
  // Terraform validates before `mode` has its default.
  const forHttp = serves_domains ? listeners.filter(({ mode }) => mode !== "tcp") : [];
  if (!https) return forHttp.slice(0, 1);
  return forHttp.filter(({ port }) => port === https.port || port === https.http_port);
}

/** An ACL, which holds for the requests to a domain of a service. */
export const isRouted = "routed";

const route = `${requestedHost},map_str(${folder}/${hosts})`;

/** As `isRouted`, for lines that come before `lookUpLines`. */
export const hasRoute = `{ ${route} -m found }`;

export const lookUpLines = [
  `  http-request set-var(txn.route) ${route}`,
  `  acl ${isRouted} var(txn.route) -m found`,
];

/** A route is `BACKEND/SERVICE`. */
export const routedLine = `  use_backend %[var(txn.route),field(1,/)] if ${isRouted}`;

export const certificatesOption = `crt-list ${folder}/${certificates}`;

/** HAProxy 2.6 cannot remove every certificate, nor give a cookie to a new server. */
export const versionLines = [
  ".if !version_atleast(3.0)",
  `.alert "servesDomains needs HAProxy 3.0 or later: give the load balancer a newer image"`,
  ".endif",
];
