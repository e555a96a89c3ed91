/** Instances that end again and again, although the service recovers in between. The back-off forgets those. */
import type { TaskStatus } from "../../../model/task/task";
import type { Instance } from "./instance";

/** The count begins anew after this time without a crash. */
const quietMs = 600_000;
/** The number of relapses that makes a standing problem. */
const relapsesLeast = 3;
/** Some workers exit on purpose after a while, to be started afresh. */
const plannedExitAfterMs = 60_000;

/** The crashes of one version that have followed each other closely. */
export interface Crashes {
  readonly count: number;
  /** How often a crash began a new back-off. Instances that end together, or fail to start, do that once. */
  readonly relapses: number;
  /** When the last was reported, monotonic. */
  readonly lastMs: number;
  /** How and where the last instance ended. */
  readonly last: string;
}

interface Crash {
  readonly instance: Instance;
  readonly status: TaskStatus;
  readonly isRelapse: boolean;
}

export function afterCrash(
  before: Crashes | undefined,
  { instance, status, isRelapse }: Crash,
  nowMs: number,
): Crashes | undefined {
  if (status.state === "TASK_FINISHED" && nowMs - instance.knownSinceMs >= plannedExitAfterMs)
    return before;
  const { count = 0, relapses = 0 } = before && isRecent(before, nowMs) ? before : {};
  return {
    count: count + 1,
    relapses: relapses + Number(isRelapse),
    lastMs: nowMs,
    last: `${status.message} (task ${status.taskId} on ${status.node})`,
  };
}

/** Whether they are a standing problem. */
export function isCrashLoop(crashes: Crashes, nowMs: number): boolean {
  return crashes.relapses >= relapsesLeast && isRecent(crashes, nowMs);
}

/** undefined: they are no standing problem. */
export function crashSentence(
  name: string,
  crashes: Crashes | undefined,
  nowMs: number | undefined,
): string | undefined {
  if (!crashes || nowMs === undefined || !isCrashLoop(crashes, nowMs)) return undefined;
  return `instances of '${name}' crash again and again, ${crashes.count} so far; the last: ${crashes.last}; 'covey ended ${name}' lists them for 'covey logs TASK'`;
}

function isRecent({ lastMs }: Crashes, nowMs: number): boolean {
  return nowMs - lastMs < quietMs;
}
