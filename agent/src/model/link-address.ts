import { hashOf } from "./hash";

/**
 * The address that stands for a link's target in the containers of one node. It lies in 241.0.0.0
 * to 254.255.255.255, which no network routes (RFC 1112). It depends on nothing that changes, so a
 * container keeps it for life, and on the node, because several agents may share a machine.
 */
export function linkAddress(cluster: string, node: string, target: string): string {
  const hash = hashOf(`${cluster}/${node}/${target}`);
  // Some programs take a last octet of 0 or 255 for a network or a broadcast.
  const last = 1 + (hash % 254);
  const rest = Math.floor(hash / 254);
  return [241 + ((rest >>> 16) % 14), (rest >>> 8) & 255, rest & 255, last].join(".");
}
