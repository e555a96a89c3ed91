/** Sends the instances of a service with `near` to the nodes that hold a volume's data. */
import type { Volume } from "../../../model/volume/record";

/** A node without the data counts as half an instance fuller, so it breaks ties and no more. */
const withoutData = 0.5;

/**
 * `nodes` has an entry for each instance of the present version. Older instances do not count,
 * because they would push their successors to other nodes in each update.
 */
export function crowdNear(
  volume: Volume | undefined,
  nodes: readonly string[],
): (node: string) => number {
  const holders = new Set(volume?.states.slice(0, volume.members).map(({ copy }) => copy?.node));
  const counts = new Map<string, number>();
  for (const node of nodes) counts.set(node, (counts.get(node) ?? 0) + 1);
  return (node) => (counts.get(node) ?? 0) + (holders.has(node) ? 0 : withoutData);
}
