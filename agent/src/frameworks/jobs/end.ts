import type { JobNotice } from "../../contract/index";
import type { Instant } from "../../ports/framework";
import { formatTime } from "../../lib/calendar/time";
import { definitionOf, type JobState, specOf, type StepEnd } from "./job-state";
import { endOf, isOpen, type Run } from "./run";
import type { JobsState } from "./state";
import { noteSuccess } from "./successes";

/** Records of ended runs that one change deletes. A write takes a limited number. */
const forgottenAtOnce = 10;
/** Skipped runs take room too, so a job remembers at most this many times `keep.runs` in all. */
const keptWithSkips = 3;
const noticesKept = 20;

/** Stops the run. Its containers are killed when the scheduler next looks at it. */
export function stopRun(state: JobsState, job: JobState, run: Run, reason: string): void {
  if (run.stop !== undefined) return;
  run.stop = reason;
  state.changed(job);
}

/** Ends the run if all of its parts have ended. */
export function endIfDone(state: JobsState, job: JobState, run: Run, at: Instant): void {
  if (run.parts.some(isOpen)) return;
  endRun(state, job, { ...run, ...endOf(run) }, at);
}

/** Moves a run from the open ones to those that are remembered. */
export function endRun(state: JobsState, job: JobState, run: Run, at: Instant): void {
  const { record } = job;
  record.open = record.open.filter(({ id }) => id !== run.id);
  const { spec: _spec, ...kept } = run;
  const ended = withLastSkip(record.last, run) ?? { ...kept, number: record.next++ };
  const { number } = ended;
  ended.endedMs = at.wallMs;
  if (run.number !== undefined) job.endings.set(run.number, undefined);
  job.endings.set(number, JSON.stringify(ended));
  // Only a retry needs the arguments and variables, and it reads the run's own record.
  const { args: _args, env: _env, ...last } = ended;
  record.last = last;
  if (run.state === "skipped") {
    record.skipped++;
    if (record.skips.at(-1) !== number) record.skips.push(number);
  }
  takeResult(state, job, ended, at);
  endSteps(job, run, at);
  forget(job);
  state.changed(job);
}

/** Times of the schedule that are skipped in a row for one reason share a record. */
function withLastSkip(last: Run | undefined, run: Run): (Run & { number: number }) | undefined {
  if (last?.number === undefined || ![last, run].every(isSkippedTime)) return undefined;
  // A range of missed times is complete: the job may have run between it and the next one.
  const continues =
    last.message === run.message &&
    run.untilMs === undefined &&
    run.nominalMs > (last.untilMs ?? last.nominalMs);
  return continues ? { ...last, number: last.number, untilMs: run.nominalMs } : undefined;
}

function isSkippedTime({ state, cause }: Run): boolean {
  return state === "skipped" && cause === "schedule";
}

/** Deletes records of runs beyond those that the job keeps. */
export function forget(job: JobState): void {
  const { record, spec } = job;
  const kept = spec?.keep.runs ?? 0;
  for (let left = forgottenAtOnce; left > 0; left--) {
    while ((record.skips[0] ?? Infinity) < record.first) record.skips.shift();
    const all = record.next - record.first;
    if (all - record.skips.length <= kept && all <= kept * keptWithSkips) return;
    job.endings.set(record.first++, undefined);
  }
}

function takeResult(state: JobsState, job: JobState, run: Run, at: Instant): void {
  const { record } = job;
  if (run.state === "succeeded") {
    if (record.failures > 0 || run.late)
      tell(state, job, run, { event: "recovered", message: "the job has succeeded", at });
    record.failures = 0;
    delete record.failure;
    noteSuccess(state, job, run, at.wallMs);
  } else if (run.state === "failed" || run.state === "unknown") {
    record.failures++;
    record.failure = describeEnd(run);
    tell(state, job, run, { event: "failed", message: run.message, at });
  }
}

function endSteps(job: JobState, run: Run, { wallMs }: Instant): void {
  const spec = specOf(job, run);
  for (const step of Object.values(job.record.steps))
    if (step.run === run.id)
      step.end = { ...stepEnd(run), definition: spec && definitionOf(spec), atMs: wallMs };
}

function describeEnd({ id, state = "failed", message }: Run): string {
  return `run ${id} ${state}: ${message}`;
}

function stepEnd({ state, message }: Run): StepEnd {
  return state === "succeeded"
    ? { state }
    : { state: "failed", message: message === "" ? `it is ${state ?? "lost"}` : message };
}

interface Told extends Pick<JobNotice, "event" | "message"> {
  readonly at: Instant;
}

/** Notices stay in the record until somebody has taken them. */
export function tell(
  state: JobsState,
  job: JobState,
  run: Run,
  { event, message, at }: Told,
): void {
  if (!specOf(job, run)?.notify) return;
  const notice = { job: job.name, run: run.id, event, message, at: formatTime(at.wallMs) };
  state.telling.add(job.name);
  job.record.notices = [...job.record.notices, notice].slice(-noticesKept);
}
