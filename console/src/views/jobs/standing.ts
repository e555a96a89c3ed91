import type { LiveJob, RunResult, RunState } from "../../contract";
import { formatDuration, formatRelative } from "../../contract";
import type { Standing } from "../../ui/tone";
import type { Summed } from "../problems/standing";

export const runStandings: Readonly<Record<RunState, Standing>> = {
  waiting: { tone: "busy", label: "Waiting" },
  running: { tone: "busy", label: "Running" },
  succeeded: { tone: "good", label: "Succeeded" },
  failed: { tone: "bad", label: "Failed" },
  skipped: { tone: "idle", label: "Skipped" },
  stopped: { tone: "warn", label: "Stopped" },
  unknown: { tone: "warn", label: "Unknown" },
};

/** A start within this time is no cause for concern. */
const lateAfterMs = 60_000;

/**
 * How long after its time a run started, or has waited so far. A backfill is never late,
 * and the time of a run in a round is that of an earlier step.
 */
export function latenessMs(run: RunResult | undefined, nowMs: number): number | undefined {
  if (!run || run.cause === "backfill" || run.round) return undefined;
  const startedMs = run.startedMs ?? (run.state === "waiting" ? nowMs : undefined);
  return startedMs === undefined ? undefined : Math.max(0, startedMs - run.nominalMs);
}

/** How long the job's newest run has been overdue. undefined: it is not. */
function overdueMs({ last }: LiveJob, nowMs: number): number | undefined {
  const waitedMs = last?.startedMs === undefined ? latenessMs(last, nowMs) : undefined;
  return waitedMs !== undefined && waitedMs > lateAfterMs ? waitedMs : undefined;
}

export function jobStanding(job: LiveJob, nowMs: number): Summed {
  return { ...stateOf(job, nowMs), summary: jobSummary(job, nowMs) };
}

function stateOf(job: LiveJob, nowMs: number): Standing {
  const { paused, open, last } = job;
  if (last?.state === "running") return runStandings.running;
  if (overdueMs(job, nowMs) !== undefined) return { tone: "warn", label: "Late" };
  if (open > 0) return runStandings.waiting;
  if (paused) return { tone: "idle", label: "Paused" };
  return last ? runStandings[last.state] : { tone: "idle", label: "Never ran" };
}

function jobSummary(job: LiveJob, nowMs: number): string {
  const { last } = job;
  const waitedMs = overdueMs(job, nowMs);
  if (waitedMs !== undefined) return `its run has waited for ${formatDuration(waitedMs)}`;
  if (!last) return "it has not run yet";
  const note = last.message === "" ? "" : `: ${last.message}`;
  return `its run of ${formatRelative(last.nominalMs, nowMs)} is ${last.state}${note}`;
}

/** The runs that the stream of events knows, newest first: the open one, then those that ended. */
export function knownRuns({ last, open, results }: LiveJob): readonly RunResult[] {
  if (!last || open === 0) return results;
  return [last, ...results.filter(({ id }) => id !== last.id)];
}

export function isOpen({ state }: RunResult): boolean {
  return state === "waiting" || state === "running" || state === "unknown";
}

/** The agent repeats only a run that had a container. */
export function canRetry({ state, startedMs }: RunResult): boolean {
  return state === "failed" || (state === "stopped" && startedMs !== undefined);
}

/** The volume that made this job for its backups or restores. undefined: a program declares it. */
export function volumeOfJob({ spec }: LiveJob): string | undefined {
  return spec.env["COVEY_VOLUME"];
}

/** A volume starts its own restores, with the backup to read. */
export function runsByHand(job: LiveJob): boolean {
  return volumeOfJob(job) === undefined || job.spec.schedule !== undefined;
}

/** `0 2 * * * (Europe/Berlin)`, `after ingest` */
export function triggerOf(job: LiveJob): string {
  const { schedule, timeZone = "UTC", after = [] } = job.spec;
  if (schedule !== undefined) return `${schedule} (${timeZone})`;
  if (!runsByHand(job)) return "started by its volume";
  return after.length > 0 ? `after ${after.join(", ")}` : "on request";
}
