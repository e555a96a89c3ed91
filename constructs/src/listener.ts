import type { LoadBalancerListeners, LoadBalancerListenersRules } from "./generated/load-balancer";
import { given } from "./given";
import { checked, holdsAny, isLate, listOf, whenKnown } from "./late";
import type { Late } from "./late";
import { checkedName } from "./names";
import { isPort } from "./ports";
import { Service } from "./service";

/** A service of the same cluster, or the name of a service that is defined elsewhere. */
export type Target = Service | string;

/** How a listener chooses an instance. */
export type Balance = "roundrobin" | "leastconn" | "source";

/** Which clients may send requests, and how many. A rule's setting replaces its listener's. */
export interface Guards {
  /** Addresses and networks, such as `10.0.0.0/8`. @default all clients */
  readonly allow?: readonly string[];
  /** Passwords by user, for basic authentication. @default no login */
  readonly users?: Readonly<Record<string, string>>;
  /** Requests of one client's address in `perMs` (1000), at each instance. @default no limit */
  readonly rateLimit?: { readonly requests: number; readonly perMs?: number };
}

const guards = ["allow", "users", "rateLimit"] as const;

interface ToPort {
  /** The name of the service's port that gets the requests. @default its first port */
  readonly servicePort?: string;
}

/** Matches requests by their host, their path, or both. */
export type Rule = Guards &
  ToPort & {
    /** Gets the requests that match. */
    readonly service: Target;
    /** The service speaks HTTP/2 without TLS, as gRPC does. @default as the listener */
    readonly http2?: boolean | Late;
  } & (
    | {
        /** `shop.example.org`, or `*.example.org` for all subdomains. @default any host */
        readonly host: string;
        /** `/api` matches `/api` and everything below it, but not `/apiary`. @default any path */
        readonly path?: string;
      }
    | { readonly host?: string; readonly path: string }
  );

interface Port extends ToPort {
  /** Port on the nodes' addresses, outside the range that nodes give to tasks. */
  readonly port: number;
  /** Listens only on 127.0.0.1 of the nodes, for a proxy on the same machine. @default false */
  readonly loopback?: boolean;
  /**
   * How an instance is chosen: in turn, by the fewest connections, or by the client's address.
   * @default "roundrobin"
   */
  readonly balance?: Balance;
  /** Clients connect with TLS, by the certificates of `https`. @default only on `https.port` */
  readonly tls?: boolean | Late;
  /** The services speak HTTP/2 without TLS, as gRPC does. @default false */
  readonly http2?: boolean | Late;
  /** Addresses and networks of proxies in front, which send a PROXY header. @default none */
  readonly acceptProxy?: readonly string[];
  /** Tells instances the client's address by a PROXY header of this version. @default none */
  readonly sendProxy?: "v1" | "v2";
}

/** `allow`, `rateLimit` and the services see the client that such a proxy names. */
export interface TrustedProxy {
  /** Addresses and networks of the proxies. The header of any other sender is not believed. */
  readonly from: readonly string[];
  /** The header, such as `cf-connecting-ip`. @default "x-forwarded-for" */
  readonly header?: string;
}

export interface HttpListener extends Port, Guards {
  /** The protocol. @default "http" */
  readonly mode?: "http";
  /** Gets the requests without a matching rule. @default they are answered 404 */
  readonly service?: Target;
  /** The first matching rule decides. @default none */
  readonly rules?: readonly Rule[];
  /** Proxies in front, such as Cloudflare, which name the client in a header. @default none */
  readonly trustProxy?: TrustedProxy;
  /** Keep each client at one instance, by a cookie. @default false */
  readonly sticky?: boolean | Late;
  /** Compress text, JSON, XML and SVG. @default false */
  readonly gzip?: boolean | Late;
  /** Remove the header `Authorization` from requests that `users` has let in. @default false */
  readonly stripAuthorization?: boolean | Late;
}

/** A TCP listener has no hosts, paths or cookies. */
export interface TcpListener extends Port, Pick<Guards, "allow"> {
  /** The protocol. */
  readonly mode: "tcp";
  /** Gets all connections. */
  readonly service: Target;
}

export type Listener = HttpListener | TcpListener;

/** @throws Error if the listener has no service, RangeError if the port is invalid */
export function listenerConfig(
  { name: balancer, servesDomains }: { readonly name: string; readonly servesDomains?: unknown },
  listener: Listener,
): LoadBalancerListeners {
  const { port, mode, service } = listener;
  const where = `load balancer '${balancer}': listener ${port}`;
  checkPort(where, port);
  const { rules = [], sticky, trustProxy } = listener as HttpListener;
  if (mode === "tcp") checkBytes(where, rules, sticky !== undefined && sticky !== false);
  if (service === undefined && !holdsAny(rules) && !servesDomains)
    throw new Error(`${where} has no service and no rules; name a service, or add rules`);
  return {
    port,
    ...given(listener, "mode", "loopback", "balance", "tls", "http2", "acceptProxy", "sendProxy"),
    ...given(listener as HttpListener, "sticky", "gzip", "stripAuthorization", ...guards),
    ...(trustProxy && {
      trustProxy: whenKnown(trustProxy, (known) => ({
        ...known,
        from: listOf("trustProxy.from", known.from),
      })),
    }),
    ...(service !== undefined && { service: targetOf(where, service, listener) }),
    ...(holdsAny(rules) && {
      rules: whenKnown(rules, (known) => known.map((rule) => ruleConfig(where, rule))),
    }),
  };
}

/** Refuses options that the types already exclude, for users without a type checker. */
function checkBytes(where: string, rules: readonly Rule[], sticky: boolean): void {
  if (!holdsAny(rules) && !sticky) return;
  throw new Error(
    `${where}: mode is "tcp", which has no hosts, paths and cookies; set mode to "http", or remove ${sticky ? "sticky" : "rules"}`,
  );
}

function ruleConfig(where: string, rule: Rule): LoadBalancerListenersRules {
  const { host, path, service } = rule;
  if (host === undefined && path === undefined)
    throw new Error(
      `${where}: the rule for '${nameOf(service)}' has no host and no path, so it matches every request; add one of them, or make that the listener's service`,
    );
  return {
    ...given(rule, "host", "http2", ...guards),
    ...(path !== undefined && { pathPrefix: path }),
    service: targetOf(where, service, rule),
  };
}

/** The services among the targets that are constructs; the others are names. */
export function servicesOf(listeners: readonly Listener[]): readonly Service[] {
  return listeners.flatMap((listener) => {
    const { service, rules = [] } = listener as HttpListener;
    const ofRules = isLate(rules) ? [] : rules.map((rule) => rule.service);
    return [service, ...ofRules].filter((one) => one instanceof Service);
  });
}

export function checkPort(where: string, port: number): void {
  checked(port, isPort, () => new RangeError(`${where}: port is ${port}, must be 1 to 65535`));
}

/** DNS has each further port of a service under a name of its own. */
function targetOf(where: string, service: Target, { servicePort }: ToPort): string {
  const name = nameOf(service);
  if (servicePort === undefined) return name;
  const ports = typeof service === "string" || isLate(service.ports) ? undefined : service.ports;
  const names = ports?.map((port) => port.name);
  if (names && !names.includes(servicePort))
    throw new Error(
      `${where}: servicePort is '${servicePort}', but service '${name}' has no port of that name; choose one of: ${names.join(", ")}`,
    );
  return names?.[0] === servicePort ? name : `${name}--${servicePort}`;
}

function nameOf(target: Target): string {
  return typeof target === "string" ? checkedName("service", target) : target.name;
}
