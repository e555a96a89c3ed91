/**
 * Replaces instances that have failed their health check for long. If all fail, the cause is usually
 * outside of them, and they will recover sooner than new ones can start. So they take turns: the next
 * one ends when the successor of the last is ready, or has used up the time for its start.
 */
import { stalledMsOf } from "../../../model/rollout";
import { isDying, isLostSight, isReady } from "../../kit/known-task";
import { isBlocked } from "../state/hold";
import type { Instance } from "../state/instance";
import type { Sight } from "../state/sight";
import { soughtOf } from "./launches";
import type { Launch, Plan } from "./plan";

type Replacements = Pick<Plan, "kills" | "againMs">;

const none: Replacements = { kills: [], againMs: Infinity };

/** Many ready instances show that the cause is not a common one. Each so many allow one more turn. */
const readyPerTurn = 4;

export function replacementsOf(sight: Sight, launches: readonly Launch[]): Replacements {
  const { service, counts, at } = sight;
  if (counts.failed === 0 || isBlocked(service.holds, "launches")) return none;
  const seen = [...counts.instances.values()].filter((one) => !isLostSight(one));
  const turns = Math.max(1, Math.floor(seen.filter(isReady).length / readyPerTurn));
  const taken = turnsTaken(sight, seen, launches).filter((untilMs) => untilMs > at.nowMs);
  const kills = seen
    .filter((one) => one.failedCheck && !isDying(one))
    .sort(longestFailingFirst)
    .slice(0, Math.max(0, turns - taken.length))
    .map((instance) => ({ instance, reason: instance.awaits ?? "it fails its health check" }));
  return { kills, againMs: taken.reduce((a, b) => Math.min(a, b), Infinity) };
}

/**
 * For each instance that is ending, missing or starting: until when it holds up others, monotonic.
 * An instance that a new master has not heard of yet counts as missing.
 */
function turnsTaken(
  sight: Sight,
  seen: readonly Instance[],
  launches: readonly Launch[],
): number[] {
  const { spec, search, failures } = sight.service;
  const startMs = stalledMsOf(spec);
  const ofSeen = seen.flatMap((one) => {
    if (isDying(one)) return one.failedCheck && !one.killHangs ? [Infinity] : [];
    return one.wasReady || one.failedCheck ? [] : [one.knownSinceMs + startMs];
  });
  // An instance that has had no place for long must not keep a hung one for ever.
  const lastEndMs = failures.recent[0]?.heardMs ?? -Infinity;
  const missingUntilMs = search.unplaced ? lastEndMs + startMs : Infinity;
  return [...ofSeen, ...Array<number>(soughtOf(sight, launches)).fill(missingUntilMs)];
}

function longestFailingFirst(a: Instance, b: Instance): number {
  return (a.failingSinceMs ?? 0) - (b.failingSinceMs ?? 0) || (a.taskId < b.taskId ? -1 : 1);
}
