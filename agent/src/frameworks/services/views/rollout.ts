import { isDying } from "../../kit/known-task";
import type { SchedulerState } from "../state/scheduler-state";
import { type ServiceState, wantedOf } from "../state/service-state";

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

export function rolloutOf(state: SchedulerState, service: ServiceState, nowMs: number): Rollout {
  const { name } = service.spec;
  const counts = state.counts(name);
  const instances = [...counts.instances.values()];
  const wanted = state.everywherePlan(service, Infinity)?.nodes.length ?? wantedOf(service);
  return {
    name,
    isOver: service.wasReached || isReached(state, service, nowMs),
    isReplacing: instances.some(({ version }) => version !== service.version),
    missing: Math.max(0, wanted - counts.good),
    delayMs: Math.max(0, service.backoff.untilMs - nowMs),
    dying: instances.filter(isDying).map(({ taskId }) => taskId),
  };
}

/** The wanted instances that have a place are ready, and all others have ended. */
export function isReached(state: SchedulerState, service: ServiceState, nowMs: number): boolean {
  const counts = state.counts(service.spec.name);
  // These two come first, because the plan of a service on every node is costly.
  if (counts.dying > 0 || counts.alive !== counts.currentReady) return false;
  return state.isComplete(service, nowMs);
}
