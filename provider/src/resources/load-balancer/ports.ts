import type { Balancing, Listener } from "./balancing";

/** A port on which the load balancer accepts clients. */
export interface Frontend {
  readonly port: number;
  readonly listener: Listener;
  /** redirect: sends clients to the listener's port with TLS. */
  readonly kind: "plain" | "tls" | "redirect";
  readonly servesDomains: boolean;
}

type Listening = Pick<Balancing, "listeners" | "https" | "serves_domains">;

/**
 * The listeners on the two ports of `https` serve the domains. Without `https`, the first listener
 * for HTTP serves them. Other listeners may be private.
 */
export function domainListeners({ serves_domains, listeners, https }: Listening): Listener[] {
  // Terraform validates before `mode` has its default.
  const forHttp = serves_domains ? listeners.filter(({ mode }) => mode !== "tcp") : [];
  if (!https) return forHttp.slice(0, 1);
  return forHttp.filter(({ port }) => port === https.port || port === https.http_port);
}

/**
 * The ports of the listeners. With `https`, a single listener on either of its two ports gets both:
 * it serves with TLS on one, and redirects on the other. So adding `https` is the only change that a
 * site needs.
 */
export function frontendsOf(listening: Listening): Frontend[] {
  const { listeners, https } = listening;
  const serving = domainListeners(listening);
  const isWeb = ({ port }: Listener): boolean => port === https?.port || port === https?.http_port;
  const isAlone = listeners.filter(isWeb).length === 1;
  return listeners.flatMap((listener): Frontend[] => {
    const { port, tls } = listener;
    const shared = { listener, servesDomains: serving.includes(listener) };
    if (https && isAlone && isWeb(listener))
      return [
        { ...shared, port: https.port, kind: "tls" },
        { ...shared, port: https.http_port, kind: "redirect" },
      ];
    return [{ ...shared, port, kind: tls || port === https?.port ? "tls" : "plain" }];
  });
}

/** DNS names the first port, so those on loopback follow the other listeners. */
export function portsOf(balancing: Listening & Pick<Balancing, "stats">): number[] {
  const { stats } = balancing;
  const rank = ({ listener }: Frontend): number => (listener.loopback ? 1 : 0);
  const frontends = frontendsOf(balancing).sort((a, b) => rank(a) - rank(b));
  return [...frontends, ...(stats ? [stats] : [])].map(({ port }) => port);
}
