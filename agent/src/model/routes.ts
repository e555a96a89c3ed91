/** The routes of services' domains, which the master works out and the nodes give to HAProxy. */

/** The agent and the configuration of a load balancer with `servesDomains` both use these names. */
export const routeNames = {
  /** Only such load balancers have this variable. It holds the options of HAProxy's servers. */
  variable: "HAPROXY_ROUTE_OPTIONS",
  /** In memory, so that the certificates' keys reach no disk. */
  folder: "/dev/shm/covey-routes",
  hosts: "hosts.map",
  certificates: "certificates.list",
  backends: "backends.cfg",
  /** The section from which the backends take their settings. */
  defaults: "routes",
  /** The backend for domains whose service has no ready instance. */
  noInstance: "no-instance",
} as const;

/** In one cluster. HAProxy cannot add backends while it runs, so it starts with one for each. */
export const domainsMost = 500;

export interface Route {
  readonly service: string;
  readonly domains: readonly string[];
  /** `ADDRESS:PORT` of each ready instance. */
  readonly servers: readonly string[];
}

/** The routes and certificates that one load balancer shall serve. */
export interface RouteTable {
  readonly routes: readonly Route[];
  /** The id of each domain's certificate. No two domains have the same id. */
  readonly certificates: Readonly<Record<string, string>>;
  /** A new master does not know everything yet, so what the table lacks may still be wanted. */
  readonly isPartial: boolean;
}

/** A node asks the master this. The answer waits until there is a table that the node lacks. */
export interface RouteQuestion {
  readonly balancer: string;
  /** The digest of the table that the node has. */
  readonly has: string | undefined;
  /** The ids of the certificates that the node has. */
  readonly certificates: readonly string[];
  /** The node's instances of the load balancer serve that table. */
  readonly isServed: boolean;
  /** Why they do not, or what of it HAProxy has refused. */
  readonly problem: string | undefined;
}

export interface RouteAnswer {
  readonly digest: string;
  /** undefined: the node has it. */
  readonly table?: RouteTable | undefined;
  /** The chains and keys that the node lacks, by id. */
  readonly pems: Readonly<Record<string, string>>;
}

/** The longest wait of a question. It is short while the node has something else to report soon. */
export function routeWaitMs({ isServed }: Pick<RouteQuestion, "isServed">): number {
  return isServed ? 10_000 : 500;
}

/** The name of an instance among HAProxy's servers. A backend's name cannot tell its service. */
export function serverName(service: string, server: string): string {
  return `${service}:${server}`;
}

/** The entry of a domain in HAProxy's map. The request log needs the service if it has no server. */
export function targetOf(service: string, backend: string = routeNames.noInstance): string {
  return `${backend}/${service}`;
}

export function backendOfTarget(target: string): string {
  return target.replace(/\/.*/, "");
}

/** undefined: the server belongs to no route. */
export function serviceOfServer(name: string): string | undefined {
  return /^([^:]+):/.exec(name)?.[1];
}
