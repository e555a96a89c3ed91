import { certifiedHost } from "./certified-host";
import { constraintsConfig } from "./constraint";
import type { Constraint } from "./constraint";
import { dependOn } from "./depend-on";
import type { Dns } from "./dns";
import { Construct, Fn, Token } from "./engine";
import { LoadBalancer as LoadBalancerResource } from "./generated/load-balancer";
import type { LoadBalancerHttps } from "./generated/load-balancer";
import { keptFromEnv } from "./passwords";
import { given } from "./given";
import { type Image, imageOf } from "./image";
import { checked, holdsAny, isLate, knownOf, listOf, whenKnown } from "./late";
import type { Late } from "./late";
import { checkPort, listenerConfig, servicesOf } from "./listener";
import type { Listener } from "./listener";
import { readable } from "./literal";
import { checkedName } from "./names";
import type { Node } from "./node";
import type { Service } from "./service";
import { sharingConfig } from "./sharing";
import type { Size } from "./size";

/** HAProxy's statistics page. */
export interface Stats {
  /** Port on the nodes' addresses. */
  readonly port: number;
  /** Login for the page, sent unencrypted. @default "admin" and the load balancer's `statsPassword` */
  readonly login?: { readonly user: string; readonly password: string };
}

/** A load balancer that does not serve the domains of services needs `domains` or `certificates`. */
export interface Https {
  /**
   * The cluster gets a certificate for them and renews it. They must lead to the load balancer.
   * With `dns`, one may be a wildcard, whose certificate then serves the domains of services below it.
   * @default none
   */
  readonly domains?: readonly string[];
  /** Where the authority may write to. @default none */
  readonly email?: string;
  /** URL of the authority's ACME directory. @default Let's Encrypt */
  readonly directory?: string;
  /**
   * The root certificate, as PEM, of a private authority's server.
   * @default the system's authorities
   */
  readonly directoryCa?: string;
  /** Your own certificates with their chains and keys, as PEM. @default none */
  readonly certificates?: readonly { readonly certificate: string; readonly key: string }[];
  /** The port for HTTPS. @default 443 */
  readonly port?: number;
  /** Redirects, and answers the authority. @default 80 */
  readonly httpPort?: number;
}

/** When the failed requests of a service are a problem. */
export interface ErrorAlert {
  /** The share of its requests that must fail, in percent. @default 2 */
  readonly percent?: number;
  /** Fewer failed requests than this in five minutes are no problem. @default 10 */
  readonly minErrors?: number;
}

/** Limits on connections and requests. */
interface Limits {
  /** For connecting to an instance. @default 3500 */
  readonly connectTimeoutMs?: number;
  /** For a client that is silent during a request. @default 60000 */
  readonly clientTimeoutMs?: number;
  /**
   * For an instance that is silent before or during its answer. An instance that stops has as long to
   * finish its open requests.
   * @default 60000
   */
  readonly serverTimeoutMs?: number;
  /** For silence in an event stream, a gRPC call, a WebSocket or a TCP session. @default one hour */
  readonly streamTimeoutMs?: number;
  /** How long an open connection waits for its next request. @default 10000 */
  readonly keepAliveTimeoutMs?: number;
  /** Client connections at each port of an instance. Further ones wait. @default 2000 */
  readonly maxConnections?: number;
  /** Instances that are used of each service, at most 64. @default 32 */
  readonly maxServers?: number;
  /** For the URL and all headers of a request or an answer. @default about 15,000 */
  readonly maxHeaderBytes?: number;
  /**
   * How many other instances are tried after a failed connection or a missing answer.
   * @default 1, or 3 for "tcp" and without `repeatRequests`
   */
  readonly retries?: number;
  /**
   * Send a GET, HEAD, OPTIONS, PUT, DELETE or TRACE that got no answer to another instance. A request
   * that crashes one instance then crashes a second one.
   * @default true
   */
  readonly repeatRequests?: boolean | Late;
}

/**
 * Without `listeners` and `servesDomains`, the load balancer is the cluster's front door: it serves the
 * `domains` of all services by HTTPS, on all addresses of every node.
 */
export interface LoadBalancerProps extends Limits {
  /** Ports on which clients connect. @default one on the port of `https`, or else on port 80 */
  readonly listeners?: readonly Listener[];
  /**
   * Serves the listener on port 443, or else the one on port 80, by HTTPS, and redirects HTTP to it.
   * @default on for the front door, otherwise none
   */
  readonly https?: Https | false;
  /**
   * Serves the `domains` of all services in the cluster, also those of other stacks, without a change
   * here. With `https`, each gets a certificate.
   * @default true without `listeners`
   */
  readonly servesDomains?: boolean;
  /**
   * The cluster keeps the A and AAAA records of its domains in this zone, on the nodes with a ready
   * instance.
   * @default you keep the records
   */
  readonly dns?: Dns;
  /** Logs all HTTP requests, with the clients' addresses. @default only failed requests are logged */
  readonly accessLog?: boolean | Late;
  /**
   * Counts each service's HTTP requests, errors and response times, for `covey top`, the console and
   * Prometheus.
   * @default true
   */
  readonly requestFigures?: boolean | Late;
  /**
   * Raises a standing problem, and so an alert, for a service whose requests keep failing with
   * status 500 or above.
   * @default true, unless `requestFigures` is false
   */
  readonly errorAlert?: boolean | ErrorAlert;
  /** Number of instances, each on a different node. @default 1, unless it runs `everywhere` */
  readonly instances?: number;
  /**
   * In place of `instances`: one instance on every node that meets the constraints, new nodes
   * included. Instances that already run stay when you switch to it.
   * @default true if it has HTTPS or serves domains, unless `instances` is set
   */
  readonly everywhere?: boolean | Late;
  /** HAProxy 2.6 or later on Debian. @default "haproxy:3.0.31" */
  readonly image?: string | Image;
  /** Share of processors of each instance. @default 0.5 */
  readonly cpus?: number;
  /** Memory of each instance. @default 128 MiB */
  readonly memory?: Size;
  /**
   * Listen on the node's own address, or on all of its addresses.
   * @default "any" for the front door and with `dns`, otherwise "node"
   */
  readonly address?: "node" | "any";
  /**
   * HAProxy connects to each instance every second, in addition to the health checks that decide
   * what is in DNS.
   * @default true
   */
  readonly check?: boolean | Late;
  /**
   * How long open connections may last when the load balancer is removed. After a change of its
   * settings they may last for four hours.
   * @default 30000
   */
  readonly drainMs?: number;
  /** Serves HAProxy's statistics page. @default none */
  readonly stats?: Stats;
  /**
   * Other stacks may link to it only if this names them or their scope. `"pr-*"` stands for all that
   * begin so.
   * @default none
   */
  readonly sharedWith?: readonly string[];
  /**
   * `false` excuses it from the promise that the cluster survives the death of any one server.
   * @default true
   */
  readonly survives?: boolean;
  /** Further constraints; there is always at most one instance per node. @default none */
  readonly constraints?: readonly Constraint[];
}

/** The props of a load balancer that serves the domains of services. */
export interface DomainBalancerProps extends LoadBalancerProps {
  /** As in `LoadBalancerProps`. */
  readonly servesDomains: true;
}

/** Props that say what the load balancer serves may be those of an internal one, and get no more. */
export function withListeners(
  props: LoadBalancerProps,
): Omit<LoadBalancerConfig, "name" | "accessKey"> {
  if (props.listeners === undefined && props.servesDomains === undefined) {
    const { https = {}, address = "any" } = props;
    return withListeners({ ...props, https, address, servesDomains: true });
  }
  const { https, servesDomains } = props;
  const usual = servesDomains ? [{ port: https ? (https.port ?? 443) : 80 }] : [];
  return { ...props, listeners: props.listeners ?? usual };
}

export interface LoadBalancerConfig extends LoadBalancerProps {
  readonly listeners: readonly Listener[];
  readonly name: string;
  /** Access to the cluster's API. */
  readonly accessKey: string;
}

/** HAProxy on the nodes' own addresses, in front of services. Made by `Cluster.addLoadBalancer`. */
export class LoadBalancer extends Construct {
  readonly name: string;
  /** As in the props, or else 1. */
  readonly instances: number;
  /** As in the props, or else false. If Terraform knows it only later, the engine's code for it. */
  readonly everywhere: boolean;
  /** A copy. */
  readonly listeners: readonly Listener[];
  readonly resource: LoadBalancerResource;
  readonly #https: Https | undefined;

  /** @throws Error if the props contradict each other, or a listener has no service */
  constructor(scope: Construct, id: string, config: LoadBalancerConfig) {
    super(scope, id);
    this.name = checkedName("load balancer", config.name);
    this.instances = config.instances ?? 1;
    this.everywhere = (config.everywhere ?? false) as boolean;
    this.listeners = listOf("listeners", config.listeners);
    this.#https = config.https === false ? undefined : config.https;
    checkInstances(this.name, config);
    checkPorts(this.name, config);
    const balancer = {
      name: this.name,
      cluster: config.accessKey,
      ...given(config, "instances", "everywhere"),
      listeners: whenKnown(this.listeners, (known) =>
        known.map((one) => listenerConfig(config, one)),
      ),
      ...(config.image !== undefined && { image: imageOf(this, config.image) }),
      ...optional(config),
    };
    this.resource = new LoadBalancerResource(
      this,
      "resource",
      readable(`load balancer '${this.name}'`, balancer),
    );
    for (const service of servicesOf(this.#knownListeners)) {
      if (service.node.scope !== scope)
        throw new Error(
          `load balancer '${this.name}': service '${service.name}' belongs to another cluster; a load balancer only serves its own cluster`,
        );
      checkServers(config, service);
      dependOn(this.resource, service);
    }
  }

  get #knownListeners(): readonly Listener[] {
    return isLate(this.listeners) ? [] : this.listeners;
  }

  /** DNS name within the cluster. It resolves to the nodes with an instance. */
  get hostname(): string {
    return `${this.name}.service.consul`;
  }

  /** The password of the statistics page, given or generated. */
  get statsPassword(): string {
    return keptFromEnv(this.resource.statsPassword);
  }

  /** Ports of the listeners, in their order. */
  get ports(): readonly number[] {
    return this.#knownListeners.map(({ port }) => port);
  }

  /**
   * URL of the first listener, or of the one at `port`. With HTTPS it names the first domain without a wildcard, or
   * else the host of your own certificate. With `loopback` it names 127.0.0.1.
   * @throws Error if no listener has the port
   */
  url(port: number | undefined = this.ports[0]): string {
    const listener = this.#knownListeners.find((one) => one.port === port);
    if (!listener)
      throw new Error(
        `load balancer '${this.name}' does not listen on port ${port}; it has ${this.ports.join(", ")}`,
      );
    const secure = this.#httpsPortOf(listener);
    const local = listener.loopback ? "127.0.0.1" : undefined;
    if (secure === undefined)
      return `${listener.mode ?? "http"}://${local ?? this.hostname}:${listener.port}`;
    return `https://${local ?? this.#domain}${secure === 443 ? "" : `:${secure}`}`;
  }

  get #domain(): string {
    const domains = listOf("https.domains", this.#https?.domains);
    if (isLate(domains)) return Token.asString(Fn.element(domains, 0));
    const own = listOf("https.certificates", this.#https?.certificates);
    const texts = isLate(own) ? [] : own.map(({ certificate }) => certificate);
    return domains.find((one) => !one.startsWith("*")) ?? certifiedHost(texts, this.hostname);
  }

  #httpsPortOf({ port, mode, tls }: Listener): number | undefined {
    if (!this.#https || mode === "tcp") return undefined;
    const { port: secure = 443, httpPort = 80 } = this.#https;
    if (tls === true || port === secure) return port;
    return port === httpPort && !this.ports.includes(secure) ? secure : undefined;
  }

  /** Deploys the load balancer after `node`, and destroys it before. */
  dependOn(node: Node): void {
    dependOn(this.resource, node);
  }
}

type ResourceConfig = ConstructorParameters<typeof LoadBalancerResource>[2];

function optional(config: LoadBalancerConfig): Partial<ResourceConfig> {
  const { memory, stats, https, errorAlert, constraints = [] } = config;
  return {
    ...(config.dns && { address: "any", ...config.dns.config }),
    ...given(config, "cpus", "address", "check", "drainMs"),
    ...given(config, "connectTimeoutMs", "clientTimeoutMs", "serverTimeoutMs", "streamTimeoutMs"),
    ...given(config, "keepAliveTimeoutMs", "maxConnections", "maxServers", "maxHeaderBytes"),
    ...given(config, "retries", "repeatRequests", "servesDomains"),
    ...given(config, "accessLog", "requestFigures", "survives"),
    ...(errorAlert === false && { errorAlert: { enabled: false } }),
    ...(errorAlert && { errorAlert: errorAlert === true ? {} : errorAlert }),
    ...(memory !== undefined && { memoryMib: memory.toMebibytes() }),
    ...(https && { https: https as LoadBalancerHttps }),
    ...(stats !== undefined && { stats: { port: stats.port, ...stats.login } }),
    ...constraintsConfig(constraints),
    ...sharingConfig(config.sharedWith),
  };
}

function checkServers({ name, maxServers = 32 }: LoadBalancerConfig, service: Service): void {
  const { max = 0 } = service.scale ?? {};
  if (!isLate(max) && !isLate(maxServers) && max > maxServers)
    throw new RangeError(
      `load balancer '${name}': service '${service.name}' scales up to ${max} instances, but it would use only ${maxServers}; raise maxServers to at most 64, or lower scale.max`,
    );
}

function checkInstances(name: string, { instances, everywhere }: LoadBalancerProps): void {
  if (instances === undefined) return;
  if (everywhere === true)
    throw new Error(
      `load balancer '${name}': everywhere runs one instance on each node, so you cannot also set instances (${instances}); leave out one of the two`,
    );
  checked(
    instances,
    () => Number.isInteger(instances) && instances >= 0,
    () =>
      new RangeError(
        `load balancer '${name}': instances is ${instances}, must be a whole number, 0 or more`,
      ),
  );
}

function checkPorts(name: string, { listeners, stats }: LoadBalancerConfig): void {
  if (!holdsAny(listeners))
    throw new Error(`load balancer '${name}' has no listeners; add at least one`);
  const ports = isLate(listeners) ? [] : listeners.map(({ port }) => port);
  if (stats) {
    checkPort(`load balancer '${name}': stats`, stats.port);
    ports.push(stats.port);
  }
  const known = knownOf(ports);
  const twice = known.find((port, index) => known.indexOf(port) !== index);
  if (twice !== undefined)
    throw new Error(
      `load balancer '${name}': port ${twice} is used twice; give each listener and the statistics page its own, or give one listener several rules`,
    );
}
