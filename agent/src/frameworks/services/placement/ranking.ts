import { seenOn } from "../../kit/known-task";
import type { Instance } from "../state/instance";
import type { InstanceCounts } from "../state/instance-counts";
import type { ServiceState } from "../state/service-state";

/** All old instances of a node weigh less than one new one. A power of two adds up exactly. */
const oldWeight = 2 ** -20;

/**
 * By node: how much less crowded it is, because an update replaces instances there. If they counted
 * in full, the order of their exits would decide where the new version stays.
 */
export function discountOfOld(
  { spec, version }: ServiceState,
  counts: InstanceCounts,
  predecessors: ReadonlySet<Instance>,
): ReadonlyMap<string, number> {
  const discounts = new Map<string, number>();
  const isCurrent = counts.good + counts.dyingGood === counts.instances.size;
  // With `near`, old instances do not count at all.
  if (isCurrent || spec.near !== undefined) return discounts;
  for (const one of counts.instances.values()) {
    const node = seenOn(one);
    if (node === undefined || one.version === version || predecessors.has(one)) continue;
    discounts.set(node, (discounts.get(node) ?? 0) + 1 - oldWeight);
  }
  return discounts;
}
