import { routeNames } from "@covey/agent/contract";
import type { Balancing, Listener, Rule } from "./balancing";
import { sinceVersion3 } from "./config-words";
import { backendStreamLines } from "./streams";

/** The instances of one service, served in one way. */
interface Backend extends Pick<Listener, "mode" | "balance" | "sticky" | "send_proxy" | "http2"> {
  readonly service: string;
}

/** A rule, or the listener's own service. */
type Route = Pick<Rule, "service" | "http2">;

function backendOf(listener: Listener, { service, http2 }: Route): Backend {
  return {
    ...listener,
    service,
    http2: listener.mode === "http" && (http2 ?? listener.http2 ?? false),
  };
}

/**
 * Names a backend. A service's name has no dot, so the names are distinct, also from other
 * backends.
 */
export function backendName(listener: Listener, route: Route): string {
  const { service, mode, http2, balance, sticky, send_proxy: proxy } = backendOf(listener, route);
  return `${service}.${http2 ? "http2" : mode}.${balance}${sticky ? ".sticky" : ""}${proxy ? `.proxy-${proxy}` : ""}`;
}

/** A section for each backend that a listener or a rule names, in the order of first mention. */
export function backendSections(balancing: Balancing): string[][] {
  const found = new Map<string, Backend>();
  for (const listener of balancing.listeners) {
    const { service, rules } = listener;
    for (const route of [...(service === null ? [] : [{ service }]), ...(rules ?? [])])
      found.set(backendName(listener, route), backendOf(listener, route));
  }
  return [...found].map(([name, backend]) => sectionOf(name, backend, balancing));
}

function sectionOf(name: string, backend: Backend, balancing: Balancing): string[] {
  const { service } = backend;
  return [
    `backend ${name}`,
    ...settingLines(backend, balancing),
    `  server-template ${service}- ${balancing.max_servers} _${service}._tcp.service.consul resolvers consul${serverOptions(backend, balancing)}`,
  ];
}

function settingLines(backend: Backend, balancing: Balancing): string[] {
  const { mode, balance } = backend;
  return [
    `  mode ${mode}`,
    `  balance ${balance}`,
    ...(balance === "source" ? hashLines : []),
    ...(mode === "http" ? httpLines(backend, balancing) : []),
  ];
}

function serverOptions({ http2, send_proxy: version }: Backend, { check }: Balancing): string {
  const proxy = version ? ` send-proxy${version === "v1" ? "" : "-v2"} check-send-proxy` : "";
  return `${check ? " check" : ""}${proxy}${http2 ? " proto h2" : ""}`;
}

/** A server that fails a request is checked again at once. */
export const checkOptions =
  "inter 1s fastinter 200ms fall 2 rise 1 observe layer4 error-limit 3 on-error fastinter";

/**
 * The settings of the backends and servers that the agent fills with the routes of domains. A server
 * that is added at run time takes nothing from `default-server`.
 */
export function routeSettings(
  listener: Listener,
  balancing: Balancing,
): { readonly lines: string[]; readonly options: string } {
  const backend = backendOf(listener, { service: routeNames.defaults });
  const hashKey = backend.balance === "source" ? " hash-key addr-port" : "";
  return {
    lines: settingLines(backend, balancing),
    options: `${checkOptions}${serverOptions(backend, balancing)}${hashKey}`,
  };
}

/**
 * Consistent hashing keeps a client at its server when others come and go. Without `hash-key` the
 * hash follows the order of DNS answers, which differs between instances of the load balancer.
 */
const hashLines = [
  "  hash-type consistent",
  ...sinceVersion3(["  default-server hash-key addr-port"]),
];

function httpLines({ service, sticky }: Backend, balancing: Balancing): string[] {
  return [
    ...(balancing.repeat_requests === false ? [] : repeatLines(balancing)),
    ...backendStreamLines(balancing),
    ...(sticky
      ? [
          // The cookie is the same in every instance and after every change, so no table has to be
          // kept.
          `  dynamic-cookie-key ${balancing.name}/${service}`,
          `  cookie covey-${service} insert indirect nocache httponly dynamic`,
        ]
      : []),
  ];
}

/**
 * A request that a server accepted but did not answer goes to another server if repeating it is
 * harmless. A request that never reached its server always does.
 *
 * The request may have crashed its server, so it is repeated only once. HAProxy counts both kinds of
 * retry together. One also suffices for a dead node with several servers: its checks take all of them
 * out within 3.2 s, before the default time-out of the first connection.
 */
function repeatLines({ retries }: Balancing): string[] {
  return [
    `  retries ${retries ?? 1}`,
    "  retry-on conn-failure empty-response",
    "  http-request disable-l7-retry unless { method GET HEAD OPTIONS PUT DELETE TRACE }",
  ];
}
