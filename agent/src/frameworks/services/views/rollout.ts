import { isDying } from "../../kit/known-task";
import { standingOf } from "../reconcile/modes/index";
import { isComplete } from "../reconcile/modes/mode";
import type { Sight } from "../state/sight";

/** How far the last change of a service has come. */
export interface Rollout {
  readonly name: string;
  /** The change has been carried out or abandoned. Later failures of instances do not undo that. */
  readonly isOver: boolean;
  /** Instances of an older version are left. */
  readonly isReplacing: boolean;
  /** How many instances have yet to be launched. */
  readonly missing: number;
  /** How long earlier failures still delay the next launch. */
  readonly delayMs: number;
  /** The ids of the instances that are being killed. Their agents may not have reported that yet. */
  readonly dying: readonly string[];
}

export function rolloutOf(sight: Sight): Rollout {
  const { service, counts, at } = sight;
  const instances = [...counts.instances.values()];
  return {
    name: service.spec.name,
    isOver: service.wasReached || isReached(sight),
    isReplacing: instances.some(({ version }) => version !== service.version),
    missing: Math.max(0, standingOf(sight).wanted - counts.good),
    delayMs: Math.max(0, service.failures.backoff.untilMs - at.nowMs),
    dying: instances.filter(isDying).map(({ taskId }) => taskId),
  };
}

/** The wanted instances that have a place are ready, and all others have ended. */
export function isReached(sight: Sight): boolean {
  const { counts } = sight;
  // These two come first, because the standing of a service on every node is costly.
  if (counts.dying > 0 || counts.alive !== counts.currentReady) return false;
  return isComplete(standingOf(sight));
}
