/** Reads the cluster network from the announcements of nodes. All nodes must read them alike. */
import type { Announcement } from "./encryption";

/**
 * The subnets by the addresses of their nodes. A node that was away during a restore or its own
 * removal may announce a subnet that the master has given to another, and then has none.
 */
export function subnetsByNode(nodes: readonly Announcement[]): Map<string, string> {
  const holders = new Map(
    nodes
      .flatMap(({ address, network }) => (network ? [{ address, ...network }] : []))
      .sort((a, b) => a.rank - b.rank || (a.address < b.address ? -1 : 1))
      .map(({ subnet, address }) => [subnet, address]),
  );
  return new Map([...holders].map(([subnet, address]) => [address, subnet]));
}

/** There is one range, unless the nodes are configured differently. */
export function rangesIn(nodes: readonly Announcement[]): string[] {
  return [...new Set(nodes.flatMap(({ network }) => network?.range ?? []))].sort();
}
