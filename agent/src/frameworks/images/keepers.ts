import { imageLimits } from "../../model/image/blob";
import { byKeeperOrder } from "../../model/image/keeper-order";
import type { AdmittedNode } from "../../model/node/node-info";

/**
 * The nodes that should keep all images. They are the same for every image, so versions and images
 * share their layers. Nothing is stored about them: each master comes to the same choice.
 * @param isUnfit such nodes come last, after those that are drained
 */
export function chooseKeepers(
  nodes: readonly AdmittedNode[],
  isUnfit: (node: string) => boolean,
): string[] {
  const rank = (node: AdmittedNode): number => (isUnfit(node.name) ? 2 : Number(isLeaving(node)));
  return nodes
    .toSorted((a, b) => rank(a) - rank(b) || byKeeperOrder(a, b))
    .slice(0, imageLimits.copies)
    .map(({ name }) => name);
}

/** A node that is drained only for a restart comes back with its disk. */
function isLeaving({ draining, untilRestartOf }: AdmittedNode): boolean {
  return draining && untilRestartOf === undefined;
}
