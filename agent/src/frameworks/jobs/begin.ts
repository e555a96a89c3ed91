import type { RunCause } from "../../contract/index";
import { type JobSpec, jobLimits } from "../../model/job";
import { next } from "../../lib/calendar/schedule";
import { compactTime } from "../../lib/calendar/time";
import type { Instant } from "../../ports/framework";
import { explainConstraint } from "../kit/constraints";
import type { OwnRunRequest } from "../kit/job-owner";
import { Spread } from "../kit/spread";
import { dueTimes } from "./due-times";
import { endRun, stopRun } from "./end";
import type { JobRecord, JobState } from "./job-state";
import { firstNotRun, hasRunFor, withRange } from "./ran-for";
import { isAway, isOpen, newPart, type Part, type Run } from "./run";
import type { JobsState } from "./state";

/** Begins the runs that are due by the schedule. */
export function beginDueRuns(state: JobsState, job: JobState, at: Instant): void {
  const { spec, record } = job;
  job.nextMs = job.nextMs !== undefined && job.nextMs > at.wallMs ? job.nextMs : undefined;
  if (!spec || (job.unread ?? job.damaged) !== undefined || record.paused) return;
  settleClock(state, job, spec, at);
  if (spec.schedule !== undefined) beginByTime(state, job, spec, at);
}

/** All times of the job up to this one have been decided, or are older than its definition. */
export function decidedOf({ decidedMs, sinceMs }: JobRecord, spec: JobSpec): number {
  return sinceMs === spec.sinceMs ? decidedMs : Math.max(decidedMs, spec.sinceMs ?? 0);
}

/** Whether a time of its schedule has come and was not decided. */
export function isOverdue({ spec, record }: JobState, { wallMs }: Instant): boolean {
  if (spec?.schedule === undefined || record.paused) return false;
  const { schedule, timeZone, sinceMs } = spec;
  const dueMs = next({ schedule, timeZone, sinceMs }, decidedOf(record, spec));
  return dueMs !== undefined && dueMs <= wallMs;
}

/**
 * If `decidedMs` is in the future, an earlier master's clock was ahead. The job goes on from now.
 */
function settleClock(state: JobsState, job: JobState, spec: JobSpec, { wallMs }: Instant): void {
  const { record } = job;
  if (decidedOf(record, spec) <= wallMs) return;
  Object.assign(record, { sinceMs: spec.sinceMs, decidedMs: wallMs });
  job.nextMs = undefined;
  state.changed(job);
}

function beginByTime(state: JobsState, job: JobState, spec: JobSpec, at: Instant): void {
  if (job.nextMs !== undefined) return;
  const { record } = job;
  const { ranFor } = record;
  const decidedMs = decidedOf(record, spec);
  const { schedule = "", timeZone, sinceMs, missed, missedWithinMs } = spec;
  const terms = { schedule, timeZone, sinceMs, missed, missedWithinMs };
  const due = dueTimes(terms, decidedMs, at.wallMs);
  job.nextMs = due.nextMs;
  if (!due.leftOut && due.run.length === 0) return;
  if (due.leftOut) {
    const { fromMs, untilMs } = due.leftOut;
    const outMs = firstNotRun(terms, ranFor, fromMs) ?? Infinity;
    const message = "no master could start it in time";
    const run = { ...blankRun("schedule", Math.min(outMs, untilMs)), untilMs, message };
    if (outMs <= untilMs) leaveOut(state, job, run, at);
  }
  const times = due.run.filter((time) => !hasRunFor(ranFor, time));
  for (const time of times) {
    const run = { ...blankRun("schedule", time), parts: partsFor(state, spec) };
    begin(state, job, run, { at, queues: times.length > 1 });
  }
  const [first] = due.run;
  if (first !== undefined)
    record.ranFor = withRange(ranFor, due.leftOut ? first - 1 : decidedMs, at.wallMs);
  Object.assign(record, { sinceMs: spec.sinceMs, decidedMs: at.wallMs });
  state.changed(job);
}

/** Begins a run that somebody wants now. It waits for earlier runs rather than being skipped. */
export function beginWanted(
  state: JobsState,
  job: JobState,
  wanted: {
    readonly spec: JobSpec;
    readonly cause: RunCause;
    readonly nominalMs: number;
    /** Names the run. undefined: any name. */
    readonly key?: string | undefined;
    readonly request?: Pick<OwnRunRequest, "args" | "env" | "spec">;
  },
  at: Instant,
): Run {
  const { spec, cause, nominalMs, key = state.random.hex(4), request } = wanted;
  const { args = [], env = {} } = request ?? {};
  const run: Run = {
    ...blankRun(cause, nominalMs, key),
    parts: partsFor(state, spec),
    ...(cause === "backfill" && { dueMs: at.wallMs }),
    ...(args.length > 0 && { args }),
    ...(Object.keys(env).length > 0 && { env }),
    ...(request?.spec && { spec: request.spec }),
  };
  begin(state, job, run, { at, queues: true });
  return run;
}

/** The run that this one waits for. */
export function earlierRun(job: JobState, run: Run): Run | undefined {
  const { spec, record } = job;
  const mayOverlap = spec?.overlap === "allow";
  if (mayOverlap && run.cause !== "update") return undefined;
  const before = record.open.slice(0, record.open.indexOf(run));
  // Two migrations never run at once, whatever `overlap` says.
  const inTheWay = mayOverlap ? before.filter(({ cause }) => cause === "update") : before;
  return inTheWay.find((one) => !(spec?.everywhere && isAway(one)));
}

/** `queues`: the run waits for earlier ones, whatever the job's `overlap` says. */
export function begin(
  state: JobsState,
  job: JobState,
  run: Run,
  { at, queues }: { readonly at: Instant; readonly queues: boolean },
): void {
  const { record, spec } = job;
  const before = runsInTheWay(job);
  const overlap = queues ? "queue" : (spec?.overlap ?? "skip");
  const blocker = overlap === "skip" ? before.find((one) => !givesWay(one)) : undefined;
  if (blocker) {
    blocker.blocked = (blocker.blocked ?? 0) + 1;
    leaveOut(state, job, { ...run, message: `run ${blocker.id} had not ended` }, at);
    return;
  }
  if (before.length >= jobLimits.waiting) {
    const message = `${before.length} runs of the job wait already, the most allowed`;
    leaveOut(state, job, { ...run, message }, at);
    return;
  }
  const reason = `${overlap === "skip" ? "the job has changed, and " : ""}run ${run.id} replaces it`;
  if (overlap === "replace" || overlap === "skip")
    for (const one of before) stopRun(state, job, one, reason);
  record.open.push(run);
  record.begunMs = Math.max(record.begunMs, run.nominalMs);
  state.changed(job);
}

export function runsInTheWay({ spec, record }: JobState): Run[] {
  return record.open.filter((one) => !(spec?.everywhere && isAway(one)));
}

/** A run that only waits to fail again by an earlier definition must not keep the new one out. */
function givesWay({ spec, cause, parts }: Run): boolean {
  const waitsForRetry = ({ state, failures }: Part): boolean => state === "waiting" && failures > 0;
  return spec !== undefined && cause === "schedule" && parts.filter(isOpen).every(waitsForRetry);
}

export function leaveOut(state: JobsState, job: JobState, run: Run, at: Instant): void {
  endRun(state, job, { ...run, parts: [], state: "skipped" }, at);
}

export function blankRun(cause: RunCause, nominalMs: number, key?: string): Run {
  const time = compactTime(nominalMs);
  const id = key === undefined ? time : `${time}-${key}`;
  return { id, cause, nominalMs, parts: [], message: "" };
}

/** With `everywhere`, one for each node that takes tasks now. */
export function partsFor(state: JobsState, spec: JobSpec): Part[] {
  if (!spec.everywhere)
    return Array.from({ length: spec.parallel ?? 1 }, (_, index) => newPart(String(index)));
  const { fit, draining } = state.nodes;
  return [...fit]
    .filter(([node]) => !draining.has(node))
    .filter(([node, attributes]) =>
      spec.constraints.every(
        (one) =>
          explainConstraint(one, { node, attributes, spread: () => new Spread([], []) }) ===
          undefined,
      ),
    )
    .map(([node]) => newPart(node))
    .sort((a, b) => (a.key < b.key ? -1 : 1));
}
