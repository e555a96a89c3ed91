import { connectGauges } from "../../adapters/docker/tasks/gauges";
import { systemClock } from "../../adapters/system/clock";
import { measure } from "../../adapters/volumes/room";
import { ShortageWatch } from "../../node/shortage/shortage-watch";
import type { Containers } from "../../ports/containers";
import type { NodePart, PartContext } from "../part";

/** Ends the task that took too much when the node runs short of memory or disk. */
export function shortagePart({ docker, log, node }: PartContext, containers: Containers): NodePart {
  const watch = new ShortageWatch({
    node: docker.node,
    clock: systemClock,
    log,
    gauges: connectGauges({ ...docker, measure }),
    containers,
    tasks: () => node().tasks(),
    fail: (taskId, message) => node().failTask(taskId, message),
    tellLargest: (largest) => node().foundLargest(largest),
  });
  return { afterStart: () => watch.start(), stop: () => watch.stop() };
}
