import { imageLimits, shortName } from "@covey/agent/contract";
import type { ImageView, NodeView } from "@covey/agent/contract";
import { PluginError } from "../../../plugin";
import { pause } from "../../waiting";
import { clusterClient, othersOf } from "../node-access";
import type { DrainOptions } from "./drain-node";

/**
 * Waits until other nodes have the images that this one keeps. A cluster that does not answer is
 * being destroyed, or is too old for images.
 * @throws PluginError after the user's interrupt or the deadline
 */
export async function awaitImagesElsewhere(options: DrainOptions): Promise<void> {
  const { access, timing, deadline, info } = options;
  const { node } = access;
  const client = clusterClient(access, [access.api, ...othersOf(access)], 2000);
  const look = async (): Promise<string[]> => {
    const images = (await client.images()).filter(isNeeded);
    if (images.length === 0) return [];
    const nodes = await client.nodes();
    // Drained first, so that nodes which are destroyed together do not count on each other.
    const isKeeper = images.some(({ copies }) => copies?.includes(node) ?? true);
    if (!isKeeper || nodes.some((one) => one.name === node && one.draining))
      return dependingOn(node, images, nodes);
    await client.drain(node, timing.drainMs);
    return look();
  };
  try {
    let left = await look().catch(() => []);
    if (left.length > 0) info(`waiting until other nodes have ${left.join(", ")}`);
    for (; left.length > 0; left = await look().catch(() => left)) {
      await pause(timing.pollMs, deadline);
      deadline.throwIfInterrupted();
      if (deadline.passed)
        throw new PluginError(
          `Node '${node}' still keeps images`,
          `Too few other nodes have ${left.join(", ")}, so nothing was removed. The cluster goes on copying: see 'covey images' and 'covey problems', and destroy the node again. To keep it, run 'covey undrain ${node}'.`,
        );
    }
  } finally {
    client.close();
  }
}

function isNeeded({ source, users, earlierUsers }: ImageView): boolean {
  return source !== undefined || users.length + earlierUsers.length > 0;
}

/** The images of this node that too few of the staying nodes have. */
export function dependingOn(
  node: string,
  images: readonly ImageView[],
  nodes: readonly NodeView[],
): string[] {
  const staying = nodes.filter((one) => one.name !== node && one.attached && !one.draining);
  const needed = Math.min(imageLimits.firstCopies, staying.length);
  const isShort = (copies: readonly string[]): boolean =>
    copies.includes(node) && staying.filter(({ name }) => copies.includes(name)).length < needed;
  return images
    .filter(({ copies = [node] }) => isShort(copies))
    .map(({ reference }) => shortName(reference));
}
