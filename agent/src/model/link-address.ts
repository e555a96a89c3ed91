import { hashOf } from "./hash";

const firstOctets = { least: 241, count: 14 };

/** The range of all links' addresses, which no network routes (RFC 1112). */
export const linkRange = `${firstOctets.least}.0.0.0-${firstOctets.least + firstOctets.count - 1}.255.255.255`;

/**
 * The address that stands for a link's target in the containers of one node. It depends on nothing
 * that changes, so a container keeps it for life, and on the node, because several agents may share
 * a machine.
 */
export function linkAddress(cluster: string, node: string, target: string): string {
  const hash = hashOf(`${cluster}/${node}/${target}`);
  // Some programs take a last octet of 0 or 255 for a network or a broadcast.
  const last = 1 + (hash % 254);
  const rest = Math.floor(hash / 254);
  const first = firstOctets.least + ((rest >>> 16) % firstOctets.count);
  return [first, (rest >>> 8) & 255, rest & 255, last].join(".");
}
