import { type OwnImage, ownImage, referenceOf } from "../../model/image/reference";
import { Semaphore } from "../../model/semaphore";
import type { FrameworkHost } from "../../ports/framework";
import type { PreloadImage } from "../../ports/images";
import { tolerate } from "../kit/unexpected";

/** All pull from the same three nodes. */
const nodesAtOnce = 4;

/**
 * Lets the nodes that run another version of the image pull this one. A rolling update would
 * otherwise wait for one node's pull after the other. A failure costs only that time.
 */
export function preloadOnUsers(
  host: Pick<FrameworkHost, "agents" | "master" | "log">,
  preload: PreloadImage,
  own: OwnImage,
): void {
  const pulling = new Semaphore(nodesAtOnce);
  for (const node of host.agents?.().keys() ?? [])
    if (host.master?.tasksOn(node).some(({ image }) => ownImage(image)?.name === own.name))
      pulling
        .run(() => preload(node, referenceOf(own)))
        .catch(tolerate(host, "preloading an image"));
}
