import { taskLimits } from "../../../model/task/limits";
import type { ImageBuild } from "../../../model/task/task";
import { isReady } from "../../kit/known-task";
import type { InstanceCounts } from "../state/instance-counts";
import type { ServiceState } from "../state/service-state";

/**
 * The image that the ready instances of the present version run. undefined: the version has its
 * build already, or an agent is too old to report the image of its instance.
 */
export function reportedBuild(
  { spec, version }: ServiceState,
  { instances }: InstanceCounts,
  atMs: number,
): ImageBuild | undefined {
  if (spec.imageBuild) return undefined;
  const ready = [...instances.values()].filter((one) => one.version === version && isReady(one));
  const ids = ready.flatMap(({ imageId }) => imageId ?? []);
  if (ids.length === 0 || ids.length < ready.length) return undefined;
  const digest = ready.find((one) => one.digest !== undefined)?.digest;
  return { ids: [...new Set(ids)].slice(0, taskLimits.imageIds), digest, atMs: Math.floor(atMs) };
}
