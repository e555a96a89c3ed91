import type { Balancing, Listener } from "./balancing";

/** The instances of one service, served in one way. */
interface Backend extends Way {
  readonly service: string;
}

type Way = Pick<Listener, "mode" | "balance" | "sticky" | "send_proxy">;

/**
 * Names a backend. A service's name has no dot, so the names are distinct, also from other
 * backends.
 */
export function backendName(
  { mode, balance, sticky, send_proxy: proxy }: Way,
  service: string,
): string {
  return `${service}.${mode}.${balance}${sticky ? ".sticky" : ""}${proxy ? `.proxy-${proxy}` : ""}`;
}

/** A section for each backend that a listener or a rule names, in the order of first mention. */
export function backendSections(balancing: Balancing): string[][] {
  const found = new Map<string, Backend>();
  for (const listener of balancing.listeners)
    for (const { service } of [listener, ...(listener.rules ?? [])])
      if (service !== null) found.set(backendName(listener, service), { ...listener, service });
  return [...found].map(([name, backend]) => sectionOf(name, backend, balancing));
}

function sectionOf(name: string, backend: Backend, balancing: Balancing): string[] {
  const { service, mode, balance, send_proxy: version } = backend;
  const proxy = version ? ` send-proxy${version === "v1" ? "" : "-v2"} check-send-proxy` : "";
  const check = balancing.check ? " check" : "";
  return [
    `backend ${name}`,
    `  mode ${mode}`,
    `  balance ${balance}`,
    // Consistent hashing keeps a client at its server when others come and go.
    ...(balance === "source" ? ["  hash-type consistent"] : []),
    ...(mode === "http" ? httpLines(backend, balancing.name) : []),
    `  server-template ${service}- ${balancing.max_servers} _${service}._tcp.service.consul resolvers consul${check}${proxy}`,
  ];
}

/**
 * Lines for HTTP. A request that a server accepted but did not answer goes to another server if
 * repeating it is harmless. A request that never reached its server always does.
 */
function httpLines({ service, sticky }: Backend, name: string): string[] {
  return [
    "  retry-on conn-failure empty-response",
    "  http-request disable-l7-retry unless { method GET HEAD OPTIONS PUT DELETE TRACE }",
    "  option forwardfor",
    ...(sticky
      ? [
          // The cookie is the same in every instance and after every change, so no table has to be
          // kept.
          `  dynamic-cookie-key ${name}/${service}`,
          `  cookie covey-${service} insert indirect nocache httponly dynamic`,
        ]
      : []),
  ];
}
