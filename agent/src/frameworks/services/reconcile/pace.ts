import type { ServiceSpec } from "../../../model/service";
import { isReady } from "../../kit/known-task";
import type { Instance } from "../state/instance";
import type { InstanceCounts } from "../state/instance-counts";

type Paced = Pick<ServiceSpec, "update" | "health" | "readiness">;

/**
 * An instance without a check counts as ready as soon as it runs, even if it ends a moment later
 * because its program finds no configuration. The old one must still be there then.
 */
const uncheckedSettleMs = 3000;

/** How long a new instance must be ready before an old one ends for it. */
function settleMsOf({ update, health, readiness }: Paced): number {
  return update?.pauseMs ?? (health || readiness ? 0 : uncheckedSettleMs);
}

/** Whether an old instance may end for this one. */
export function isSettled(spec: Paced, one: Instance, nowMs: number): boolean {
  return isReady(one) && (one.readySinceMs ?? nowMs) + settleMsOf(spec) <= nowMs;
}

/** How many good instances are settled. Those that only move have proven their version. */
export function settledOf(spec: Paced, counts: InstanceCounts, nowMs: number): number {
  if (settleMsOf(spec) === 0 || !replaces(counts)) return counts.goodReady;
  return goodOf(counts).filter((one) => isSettled(spec, one, nowMs)).length;
}

/**
 * When the next good instance will be settled, monotonic. `isAwaited`: a member waits for that, as in
 * a move, though no version is replaced.
 */
export function nextSettledMs(
  spec: Paced,
  counts: InstanceCounts,
  nowMs: number,
  isAwaited: boolean,
): number {
  const settleMs = settleMsOf(spec);
  if (settleMs === 0 || !(isAwaited || replaces(counts))) return Infinity;
  const times = goodOf(counts).map(({ readySinceMs = Infinity }) => readySinceMs + settleMs);
  return Math.min(Infinity, ...times.filter((atMs) => atMs > nowMs));
}

/** Whether there are instances of an older version that stay on their nodes. */
function replaces({ alive, good, moving }: InstanceCounts): boolean {
  return alive - good > moving;
}

function goodOf(counts: InstanceCounts): Instance[] {
  return [...counts.instances.values()].filter((one) => counts.isAlive(one) && counts.isGood(one));
}
