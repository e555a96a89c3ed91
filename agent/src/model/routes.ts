/** The routes of services' domains, which the master works out and the nodes give to HAProxy. */

/** The agent and the configuration of a load balancer with `servesDomains` both use these names. */
export const routeNames = {
  /** In memory, so that the certificates' keys reach no disk. */
  folder: "/dev/shm/covey-routes",
  hosts: "hosts.map",
  paths: "paths.map",
  settings: "settings.map",
  certificates: "certificates.list",
  backends: "backends.cfg",
  /** The section from which the backends take their settings. */
  defaults: "routes",
  /** The backend for hosts that only redirect, and for services that have found no free one. */
  noInstance: "no-instance",
} as const;

/** A key in the map of settings is `ID/NAME`. */
export const settingNames = {
  redirect: "redirect",
  headers: "headers",
  /** `ID/login/TOKEN` is there for each header `Authorization` that may pass. */
  login: "login",
  maintenance: "maintenance",
  /** Its value is another id, under which `0` and `1` are the parts of the page. */
  page: "page",
} as const;

/** In one cluster. HAProxy cannot add backends while it runs, so it starts with one for each. */
export const domainsMost = 500;

export interface Route {
  readonly service: string;
  /** As `routeKey` writes them. */
  readonly domains: readonly string[];
  /** `ADDRESS:PORT` of each ready instance. */
  readonly servers: readonly string[];
  /** The hosts that only redirect. */
  readonly redirects?: readonly string[];
  /** By domain or redirected host: the id of its entries in the table's `settings`. */
  readonly settings?: Readonly<Record<string, string | undefined>>;
}

/** HAProxy looks for the longest key with which `HOST/PATH/` begins, so `/api` misses `/apiary`. */
export function routeKey({ domain, path }: { domain: string; path?: string | undefined }): string {
  return path === undefined ? domain : `${domain}${path}/`;
}

/** The host names of the routes, each once. */
export function hostsIn(routes: readonly Route[]): Set<string> {
  const keys = routes.flatMap(({ domains, redirects = [] }) => [...domains, ...redirects]);
  return new Set(keys.map((key) => key.replace(/\/.*/, "")));
}

/** The routes and certificates that one load balancer shall serve. */
export interface RouteTable {
  readonly routes: readonly Route[];
  /** The entries of HAProxy's map of settings. A key never gets another value. */
  readonly settings?: Readonly<Record<string, string>>;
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

/**
 * The route's entries in HAProxy's maps of hosts and paths. The request log needs the service if a
 * request finds no server.
 */
export function targetsOf(
  { service, domains, redirects = [], settings = {} }: Route,
  backend: string = routeNames.noInstance,
): { readonly key: string; readonly target: string; readonly settings: string | undefined }[] {
  const entry = (key: string, to: string) => {
    const id = settings[key];
    return { key, target: [to, service, id ?? []].flat().join("/"), settings: id };
  };
  return [
    ...domains.map((key) => entry(key, backend)),
    ...redirects.map((key) => entry(key, routeNames.noInstance)),
  ];
}

export function backendOfTarget(target: string): string {
  return target.replace(/\/.*/, "");
}

/** undefined: the server belongs to no route. */
export function serviceOfServer(name: string): string | undefined {
  return /^([^:]+):/.exec(name)?.[1];
}
