import { liveStates } from "../../model/task/task";
import type { OwnedTasks, TaskCounts } from "../../ports/control/figures";

/**
 * How many pairs of framework and role are shown by name; the pairs with the fewest tasks are
 * combined as `other`.
 */
export const ownerLimit = 100;
const labelLimit = 100;
const rest = { framework: "other", role: "other" };

/**
 * Keeps the largest pairs by name and combines all others, because users choose these names and
 * each becomes a permanent series.
 */
export function largestOwners(all: readonly OwnedTasks[]): OwnedTasks[] {
  const shown = joined(all.map(clipped)).sort(bySize);
  const others = shown.splice(ownerLimit).map((one) => ({ ...one, ...rest }));
  return joined([...shown, ...others]);
}

/** Combines entries of equal names. */
function joined(owners: readonly OwnedTasks[]): OwnedTasks[] {
  const byName = new Map<string, OwnedTasks>();
  for (const owner of owners) {
    const key = JSON.stringify([owner.framework, owner.role]);
    const before = byName.get(key);
    byName.set(key, before ? { ...before, states: sum(before.states, owner.states) } : owner);
  }
  return [...byName.values()];
}

function clipped({ framework, role, states }: OwnedTasks): OwnedTasks {
  return { framework: framework.slice(0, labelLimit), role: role.slice(0, labelLimit), states };
}

function bySize(a: OwnedTasks, b: OwnedTasks): number {
  const [left, right] = [
    JSON.stringify([a.framework, a.role]),
    JSON.stringify([b.framework, b.role]),
  ];
  return sizeOf(b) - sizeOf(a) || (left < right ? -1 : 1);
}

function sizeOf({ states }: OwnedTasks): number {
  return liveStates.reduce((size, state) => size + (states[state] ?? 0), 0);
}

function sum(a: TaskCounts, b: TaskCounts): TaskCounts {
  const states = liveStates.filter((state) => state in a || state in b);
  return Object.fromEntries(states.map((state) => [state, (a[state] ?? 0) + (b[state] ?? 0)]));
}
