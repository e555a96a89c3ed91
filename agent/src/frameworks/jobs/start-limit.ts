/** Fails a run that waits too long for a node or a volume. */
import { jobLimits } from "../../model/job";
import type { TaskSpec } from "../../model/task/task";
import type { Member } from "../../model/volume/record";
import type { Instant } from "../../ports/framework";
import { listRefusals } from "../kit/refusals";
import type { Volumes } from "../kit/volume-places";
import { stopRun } from "./end";
import type { JobState } from "./job-state";
import { liveAttempt, type Run } from "./run";
import type { JobsState } from "./state";

/** The run ends this long before the schedule's next time, which would otherwise be skipped. */
const aheadOfNextMs = 1000;

export const noIdleRoom = "no node that it may use has enough spare capacity";

/**
 * `seeks`: a part of the run waits for a node. Returns when the run will fail, monotonic. A new
 * master begins to count anew.
 */
export function limitWaiting(
  state: JobsState,
  job: JobState,
  run: Run,
  { at, seeks }: { readonly at: Instant; readonly seeks: boolean },
): number {
  if (run.stop !== undefined || !isHeldUp(state, run, seeks)) {
    state.waits.delete(run);
    return Infinity;
  }
  const wait = state.waits.get(run) ?? { sinceMs: at.nowMs, limitMs: limitOf(state, job, run, at) };
  state.waits.set(run, wait);
  const { sinceMs, limitMs } = wait;
  if (at.nowMs < sinceMs + limitMs) return sinceMs + limitMs;
  const none = state.yielding.has(job.name) ? noIdleRoom : "no node is up";
  const cause = volumeWaitOf(state, run) ?? (listRefusals(state.refusalsOf(job)) || none);
  run.expired = true;
  stopRun(state, job, run, `it could not start within ${Math.round(limitMs / 1000)} s: ${cause}`);
  return Infinity;
}

/** A run with a container under way makes progress, even if its other parts must wait for room. */
function isHeldUp(state: JobsState, run: Run, seeks: boolean): boolean {
  const live = run.parts.flatMap((part) => liveAttempt(part) ?? []);
  return live.length === 0 ? seeks : live.every(({ task }) => unclaimed(state, task) !== undefined);
}

function limitOf(state: JobsState, job: JobState, run: Run, at: Instant): number {
  const { startWithinMs, overlap } = state.planOf(job, run, run.parts[0], at)?.spec ?? {};
  if (startWithinMs !== undefined) return startWithinMs;
  const { leastMs, mostMs } = jobLimits.startWithin;
  const isInTheWay = run.cause === "schedule" && (overlap === "skip" || overlap === "replace");
  const nextMs = (isInTheWay ? job.nextMs : undefined) ?? Infinity;
  return Math.min(mostMs, Math.max(leastMs, nextMs - at.wallMs - aheadOfNextMs));
}

/** Why a container of the run waits on its node for a volume. undefined: none does. */
export function volumeWaitOf(state: JobsState, run: Run): string | undefined {
  return run.parts.map((part) => unclaimed(state, liveAttempt(part)?.task ?? "")).find(Boolean);
}

function unclaimed({ tasks, volumes }: JobsState, taskId: string): string | undefined {
  const task = tasks.get(taskId);
  if (task?.state !== "TASK_STAGING") return undefined;
  return volumeWaitOfMounts(volumes, task.spec.volumes, taskId);
}

/** Why a task that was launched lacks one of these volumes. undefined: it has all. */
export function volumeWaitOfMounts(
  volumes: Volumes,
  mounts: TaskSpec["volumes"],
  taskId: string,
): string | undefined {
  return (mounts ?? [])
    .map(({ volume, member = 0 }) =>
      whyNotFree(volume, volumes.get(volume)?.states[member], taskId),
    )
    .find(Boolean);
}

function whyNotFree(
  volume: string,
  member: Member | undefined,
  taskId: string,
): string | undefined {
  const { claims = [], staged, problem } = member ?? {};
  if ([...claims, ...(staged?.claims ?? [])].some(({ task }) => task === taskId)) return undefined;
  const holder = claims.find(({ snapshot }) => !snapshot)?.task;
  const why = problem ?? (holder ? `task ${holder} holds it` : `see 'covey volumes why ${volume}'`);
  return `volume '${volume}' is not free: ${why}`;
}
