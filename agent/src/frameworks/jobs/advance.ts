import type { SchedulerCall } from "../../model/sharing/scheduler";
import { isTerminal } from "../../model/task/task";
import type { Instant } from "../../ports/framework";
import { killAgainMs } from "../kit/known-task";
import { earlierRun } from "./begin";
import { endIfDone, tell } from "./end";
import { type JobState, specOf } from "./job-state";
import { type Attempt, dueOf, liveAttempt, type Part, type Run } from "./run";
import { limitWaiting } from "./start-limit";
import type { JobsState, LiveTask } from "./state";

/** A node that takes no tasks for this long after the run's time does not hold up the run. */
const nodeAwaitedMs = 60_000;
/**
 * The pauses between questions about a task that nobody reports. They begin short, because a new
 * master cannot answer until the task's agent is back, and a launch may have died with the old one.
 */
const askAgain = { firstMs: 1000, longestMs: 15_000 };

/** The result of one pass of the scheduler over a job's open runs. */
export interface Progress {
  readonly calls: SchedulerCall[];
  /** When it must look again if nothing happens before, monotonic. */
  dueMs: number;
  /** Parts wait for a node now. */
  seeks: boolean;
}

/** Stops, times out and ends what is due, and tells whether some part seeks a node. */
export function advanceRuns(state: JobsState, job: JobState, at: Instant): Progress {
  const progress: Progress = { calls: [], dueMs: Infinity, seeks: false };
  for (const run of [...job.record.open]) {
    const lateMs = noticeLateness(state, job, run, at);
    const seeks = seekingParts(state, job, run, at).length > 0;
    const expiresMs = limitWaiting(state, job, run, { at, seeks });
    progress.dueMs = Math.min(progress.dueMs, lateMs, expiresMs);
    for (const part of run.parts) {
      const place = { job, run, part };
      if (part.state === "waiting") advanceWaiting(state, place, at, progress);
      else if (part.state === "started") advanceStarted(state, place, at, progress);
    }
    endIfDone(state, job, run, at);
  }
  progress.seeks = nextParts(state, job, at).length > 0;
  return progress;
}

export interface Place {
  readonly job: JobState;
  readonly run: Run;
  readonly part: Part;
}

/** The parts that may start now, with their runs. */
export function nextParts(state: JobsState, job: JobState, at: Instant): Place[] {
  return job.record.open.flatMap((run) =>
    seekingParts(state, job, run, at).map((part) => ({ job, run, part })),
  );
}

export function seekingParts(state: JobsState, job: JobState, run: Run, at: Instant): Part[] {
  if (run.stop !== undefined || earlierRun(job, run)) return [];
  return run.parts.filter((part) => part.state === "waiting" && state.retryAtMs(part) <= at.nowMs);
}

function advanceWaiting(state: JobsState, place: Place, at: Instant, progress: Progress): void {
  const { run, part } = place;
  if (run.stop !== undefined) endPart(state, place, "stopped");
  else if (isNodeClosed(state, place, at))
    endPart(state, place, hasEnded(part) ? "failed" : "skipped");
  else if (state.retryAtMs(part) > at.nowMs)
    progress.dueMs = Math.min(progress.dueMs, state.retryAtMs(part));
}

function advanceStarted(state: JobsState, place: Place, at: Instant, progress: Progress): void {
  const { job, run, part } = place;
  const attempt = liveAttempt(part);
  if (!attempt) return;
  const task = state.tasks.get(attempt.task);
  if (!task || attempt.state === "TASK_UNREACHABLE") {
    ask(state, attempt, at, progress);
    return;
  }
  if (task.isHeld) return;
  const endsMs = endOfTime(place, task);
  const isDue = run.stop !== undefined || endsMs <= at.nowMs;
  if (isDue && (killAgainMs(task) ?? -Infinity) <= at.nowMs) {
    attempt.kill ??= run.stop ?? tooLong(place);
    task.killAskedMs = at.nowMs;
    progress.calls.push({ kind: "kill", taskId: attempt.task, reason: attempt.kill });
    state.changed(job);
  }
  progress.dueMs = Math.min(progress.dueMs, killAgainMs(task) ?? endsMs);
}

/** When the task's time is over, monotonic. */
function endOfTime({ job, run }: Place, { runningSinceMs = Infinity }: LiveTask): number {
  return runningSinceMs + (specOf(job, run)?.timeoutMs ?? Infinity);
}

function tooLong({ job, run }: Place): string {
  return `it ran longer than ${(specOf(job, run)?.timeoutMs ?? 0) / 1000} s`;
}

function endPart(state: JobsState, { job, part }: Place, end: Part["state"]): void {
  part.state = end;
  state.changed(job);
}

/** Whether its last attempt is known to have ended, in vain. */
function hasEnded({ attempts }: Part): boolean {
  const last = attempts.at(-1);
  return last !== undefined && isTerminal(last.state);
}

/** With `everywhere`: whether the part's node has left before the part could start there. */
function isNodeClosed(state: JobsState, { job, run, part }: Place, at: Instant): boolean {
  if (!specOf(job, run)?.everywhere || state.recovering()) return false;
  if (at.wallMs - dueOf(run) < nodeAwaitedMs) return false;
  return !state.nodes.fit.has(part.key) || state.nodes.draining.has(part.key);
}

/**
 * Nobody has reported the task to this master, or its node is unavailable. The master may know
 * more.
 */
function ask(state: JobsState, { task, node }: Attempt, at: Instant, progress: Progress): void {
  const { nowMs } = at;
  let asked = state.asked.get(task) ?? { firstMs: nowMs, nextMs: nowMs };
  if (asked.nextMs <= nowMs) {
    const pauseMs = Math.min(askAgain.longestMs, Math.max(askAgain.firstMs, nowMs - asked.firstMs));
    asked = { ...asked, nextMs: nowMs + pauseMs };
    state.asked.set(task, asked);
    progress.calls.push({ kind: "reconcile", tasks: [{ taskId: task, node }] });
  }
  progress.dueMs = Math.min(progress.dueMs, asked.nextMs);
}

/** Returns when the run will be late, monotonic. */
function noticeLateness(state: JobsState, job: JobState, run: Run, at: Instant): number {
  const { lateAfterMs } = specOf(job, run)?.notify ?? {};
  if (lateAfterMs === undefined || run.late) return Infinity;
  const leftMs = dueOf(run) + lateAfterMs - at.wallMs;
  if (leftMs > 0) return at.nowMs + leftMs;
  run.late = true;
  const message = `it has not succeeded ${lateAfterMs / 1000} s after its time`;
  tell(state, job, run, { event: "late", message, at });
  state.changed(job);
  return Infinity;
}
