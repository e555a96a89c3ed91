/** The words for what a change does to running instances, for the provider and for `covey plan`. */
import { atOnceOf } from "../../model/rollout";
import type { ServiceInput } from "../../model/service";
import { writesDockerVolume } from "../../model/task/image-folders";

export const nothingRestarts = "nothing restarts";
export const endsFirst = "each instance ends first, then starts";

export function howReplaced(service: ServiceInput): string {
  const { volumes = [], instances = 1, update } = service;
  if (volumes.length > 0) return `${endsFirst}${instances > 1 ? ", one by one" : ""}`;
  if (needsItsPlace(service)) return endsFirst;
  const atOnce = atOnceOf(service, instances);
  const pace = atOnce > 1 ? `${atOnce} at a time` : "one by one";
  const canary = update?.canary ? ` after a canary of ${update.canary}` : "";
  return `instances are replaced ${pace}${canary}`;
}

function needsItsPlace(service: ServiceInput): boolean {
  const { exclusive = false, everywhere, ports = [], sharedPorts = [] } = service;
  // A fixed port of the node is free for the next instance only when the old one has ended.
  if (everywhere) return exclusive || ports.some(({ hostPort }) => hostPort !== undefined);
  return exclusive || (sharedPorts.length === 0 && writesDockerVolume(service));
}
