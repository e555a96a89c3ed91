import type { Balancing, Listener } from "./balancing";

/** A port on which the load balancer accepts clients. */
export interface Frontend {
  readonly port: number;
  readonly listener: Listener;
  /** redirect: sends clients to the listener's port with TLS. */
  readonly kind: "plain" | "tls" | "redirect";
}

type Listening = Pick<Balancing, "listeners" | "https">;

/**
 * The ports of the listeners. With `https`, a single listener on either of its two ports gets both:
 * it serves with TLS on one, and redirects on the other. So adding `https` is the only change that a
 * site needs.
 */
export function frontendsOf({ listeners, https }: Listening): Frontend[] {
  const isWeb = ({ port }: Listener): boolean => port === https?.port || port === https?.http_port;
  const isAlone = listeners.filter(isWeb).length === 1;
  return listeners.flatMap((listener): Frontend[] => {
    const { port, tls } = listener;
    if (https && isAlone && isWeb(listener))
      return [
        { listener, port: https.port, kind: "tls" },
        { listener, port: https.http_port, kind: "redirect" },
      ];
    return [{ listener, port, kind: tls || port === https?.port ? "tls" : "plain" }];
  });
}

/** DNS names the first port, so those on loopback follow the other listeners. */
export function portsOf(balancing: Listening & Pick<Balancing, "stats">): number[] {
  const { stats } = balancing;
  const rank = ({ listener }: Frontend): number => (listener.loopback ? 1 : 0);
  const frontends = frontendsOf(balancing).sort((a, b) => rank(a) - rank(b));
  return [...frontends, ...(stats ? [stats] : [])].map(({ port }) => port);
}
