/**
 * Tasks fill one node after the other, but volumes spread. A volume ties its tasks to its node, so
 * packed volumes leave their node no room for those tasks, and one dead server would take them all.
 */
import { evenRank, type Rank } from "../../model/sharing/rank";
import { oncePerVolume } from "../../model/volume/mount";
import type { KnownTask } from "./known-task";
import { NodeCounts } from "./node-counts";
import type { VolumeNeed, Volumes } from "./volume-places";

type RankOf = (node: string) => Rank;

interface Known {
  readonly volumes: Volumes;
  /** One that was just launched has chosen the node of its volumes before their records say so. */
  readonly tasks: Iterable<KnownTask>;
}

export function spreadingVolumes(
  rankOf: RankOf | undefined,
  need: VolumeNeed | undefined,
  known: Known,
): RankOf | undefined {
  if (!need?.makesCopy) return rankOf;
  const counts = countVolumes(known);
  return (node) => ({ ...(rankOf?.(node) ?? evenRank), volumes: counts.on(node) });
}

function countVolumes({ volumes, tasks }: Known): NodeCounts {
  const counts = new NodeCounts();
  for (const { states, removed } of volumes.values())
    for (const { copy } of removed ? [] : states)
      if (copy && copy.storage === undefined) counts.move(undefined, copy.node);
  for (const { spec, node } of tasks)
    for (const { volume, member = 0 } of oncePerVolume(spec.volumes))
      if (!volumes.get(volume)?.states[member]?.copy) counts.move(undefined, node);
  return counts;
}
