import type { Construct } from "../engine";
import { LoadBalancer } from "../generated/load-balancer";
import type { LoadBalancerHttps, LoadBalancerListeners } from "../generated/load-balancer";
import { Service, type ServicePorts } from "../generated/service";
import { isLate, type Late } from "../late";
import type { CloudProps, OpenPort } from "./props";
import type { Opening } from "./site";

export const everybody: readonly string[] = ["0.0.0.0/0", "::/0"];

/** The ports that the cloud's firewall lets in. Call it when the cluster has all its services. */
export function openingsOf(cluster: Construct, { sshFrom, open = [] }: CloudProps): Opening[] {
  const declared = cluster.node.findAll().flatMap((one) => {
    if (one instanceof LoadBalancer) return listenersOf(one);
    return one instanceof Service ? publicPortsOf(one) : [];
  });
  // An entry of `open` comes last, so that its `from` narrows a declared port.
  const byPort = new Map(
    [{ port: 22, ...(sshFrom && { from: sshFrom }) }, ...declared, ...open].map((one) => {
      const { port, protocol = "tcp", from = everybody } = one;
      return [`${protocol} ${port}`, { protocol, port, from: from.map(asNetwork) }] as const;
    }),
  );
  return [...byPort.values()];
}

/** A load balancer that listens only on the private addresses serves the cluster itself. */
function listenersOf({ addressInput, listenersInput, httpsInput }: LoadBalancer): OpenPort[] {
  if (addressInput !== "any") return [];
  const listeners = known<LoadBalancerListeners>(listenersInput).filter((one) => !one.loopback);
  const https = httpsInput as LoadBalancerHttps | undefined;
  const ofHttps = https && listeners.length > 0 ? [https.port ?? 443, https.httpPort ?? 80] : [];
  return [...listeners.map(({ port }) => port), ...ofHttps].map((port) => ({ port }));
}

function publicPortsOf({ portsInput, publicSharedPortsInput }: Service): OpenPort[] {
  const fixed = known<ServicePorts>(portsInput).flatMap(({ hostPort, protocol, ...port }) =>
    port.public === true && hostPort !== undefined
      ? [{ port: hostPort, protocol: (protocol ?? "tcp") as "tcp" | "udp" }]
      : [],
  );
  const shared = known<number>(publicSharedPortsInput).flatMap((port): OpenPort[] => [
    { port },
    { port, protocol: "udp" },
  ]);
  return [...fixed, ...shared];
}

/** A list that is one late value opens nothing. */
function known<Item>(list: readonly Item[] | Late | undefined): readonly Item[] {
  return Array.isArray(list) && !isLate(list) ? (list as Item[]) : [];
}

function asNetwork(source: string): string {
  if (isLate(source) || source.includes("/")) return source;
  return `${source}/${source.includes(":") ? 128 : 32}`;
}
