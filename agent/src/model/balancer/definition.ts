/** The settings of a load balancer, beside those that it shares with every service. */
import { choice, decimal, flag, list, object, text, whole } from "../definition/field";
import { balancerLimits } from "../task/limits";
import { listenerFields, port } from "./listener";

const day = 86_400_000;

/** The settings of the problem `requests-fail`. The master judges by them, so they restart nothing. */
export const errorAlertField = object({
  optional: true,
  says: "Raise the problem `requests-fail` for a service whose requests keep failing with status 500 or above. Default: on, unless `request_figures` is false.",
  fields: {
    enabled: flag({ optional: true, says: "`false` raises no problem. Default: true." }),
    percent: decimal({
      default: 2,
      min: 0.001,
      max: 100,
      says: "The share of a service's requests that must fail, in percent.",
    }),
    minErrors: whole({
      default: 10,
      min: 1,
      max: 1_000_000,
      says: "Fewer failed requests than this in five minutes are no problem.",
    }),
  },
});

const statsFields = {
  port: whole({ ...port, says: "Port of the page, which is at `/`." }),
  user: text({
    optional: true,
    pattern: {
      regex: /^[A-Za-z0-9._-]{1,64}$/,
      rule: "1 to 64 of a-z, A-Z, 0-9, '.', '_' and '-'",
    },
    says: "User who may see the page; requires `password`. Default: `admin`, with a generated password.",
  }),
  password: text({
    optional: true,
    sensitive: true,
    pattern: { regex: /^[ -~]{1,128}$/, rule: "1 to 128 printable ASCII characters" },
    says: "Password of `user`. It is sent unencrypted, because this page has no TLS.",
  }),
} as const;

export const httpsPortFields = {
  port: whole({ ...port, default: 443, says: "Port for HTTPS." }),
  httpPort: whole({
    ...port,
    default: 80,
    says: "Port for plain HTTP, which redirects and answers the authority.",
  }),
} as const;

const timeout = { min: 1, max: day } as const;

/** A change of one of these replaces the instances. */
export const balancerFields = {
  listeners: list({
    of: object({ fields: listenerFields }),
    min: 1,
    max: balancerLimits.listeners,
    says: "Ports on which the load balancer accepts clients.",
  }),
  servesDomains: flag({
    optional: true,
    says: "Serve the `domains` of all services in the cluster, on the two ports of `https`, or without it on the first HTTP listener. With `https`, each gets a certificate, and you accept the authority's terms of service. Needs HAProxy 3.0.",
  }),
  accessLog: flag({
    optional: true,
    says: "Log all HTTP requests, with the clients' addresses. Default: only failed requests are logged.",
  }),
  requestFigures: flag({
    optional: true,
    says: "Count each service's HTTP requests, errors and response times, for `covey top`, the console and Prometheus. Default: true.",
  }),
  address: choice({
    words: ["node", "any"],
    default: "node",
    says: '`"node"`: listen on the node\'s address. `"any"`: listen on all addresses of the node, also those of IPv6.',
  }),
  check: flag({
    default: true,
    says: "HAProxy connects to every instance once a second, in addition to the health checks that decide what is in DNS.",
  }),
  maxServers: whole({
    default: 32,
    min: 1,
    max: 64,
    says: "Maximum number of instances used per service of a listener or a rule. Consul returns at most 64 at once.",
  }),
  maxConnections: whole({
    default: 2000,
    min: 1,
    max: 1_000_000,
    says: "Maximum number of client connections at each port of an instance. Further ones wait.",
  }),
  maxHeaderBytes: whole({
    optional: true,
    min: 16_384,
    max: 262_144,
    says: "Limit for the URL and all headers of a request or an answer. The memory of a busy connection grows in proportion. Default: about 15,000.",
  }),
  retries: whole({
    optional: true,
    min: 0,
    max: 10,
    says: "How many other instances are tried after a failed connection or a missing answer. Default: 1, or 3 for `tcp` and without `repeat_requests`.",
  }),
  repeatRequests: flag({
    optional: true,
    says: "Send a GET, HEAD, OPTIONS, PUT, DELETE or TRACE that got no answer to another instance. A request that crashes one instance then crashes a second one. Default: true.",
  }),
  connectTimeoutMs: whole({
    ...timeout,
    default: 3500,
    says: "Limit for connecting to an instance.",
  }),
  clientTimeoutMs: whole({
    ...timeout,
    default: 60_000,
    says: "Limit for a client that is silent during a request.",
  }),
  serverTimeoutMs: whole({
    ...timeout,
    default: 60_000,
    says: "Limit for an instance that is silent before or during its answer. An instance that stops has as long to finish its open requests.",
  }),
  streamTimeoutMs: whole({
    ...timeout,
    optional: true,
    says: "Limit for silence in an event stream, a gRPC call, a WebSocket or a TCP session. Default: one hour.",
  }),
  keepAliveTimeoutMs: whole({
    ...timeout,
    optional: true,
    says: "How long an open connection waits for its next request. Default: 10 s, or 905 s on a listener with `trust_proxy`.",
  }),
  drainMs: whole({
    default: 30_000,
    min: 1,
    max: 590_000,
    says: "How long open connections may last when the load balancer is removed. After a change of its settings they may last for four hours.",
  }),
  stats: object({
    optional: true,
    fields: statsFields,
    says: "HAProxy's own statistics page. Default: none.",
  }),
} as const;
