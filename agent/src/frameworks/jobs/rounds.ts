/** Begins the runs of jobs that follow other jobs: one for each round in which their parents succeed. */
import { type JobSpec, jobLimits } from "../../model/job";
import type { Instant } from "../../ports/framework";
import { begin, blankRun, decidedOf, leaveOut, partsFor } from "./begin";
import type { JobState, Rounds, Success, WaitingRound } from "./job-state";
import type { Round, Run } from "./run";
import type { JobsState } from "./state";
import { successesAfter } from "./successes";

/** Leaves room for the longest backfill, and for the schedule's rounds meanwhile. */
const roundsKept = 2 * jobLimits.waiting;

export function beginFollowing(state: JobsState, job: JobState, at: Instant): void {
  const { name, spec, record } = job;
  if (!spec || (job.unread ?? job.damaged) !== undefined) return;
  if (state.lineage.rootOf(name) !== name) followRounds(state, job, spec, at);
  else {
    delete record.rounds;
    if (spec.after?.length && hasRoom(job)) followRoots(state, job, spec, at);
  }
}

function hasRoom({ spec, record: { open, paused } }: JobState): boolean {
  return !paused && open.length < (spec?.overlap === "allow" ? jobLimits.waiting : 1);
}

/** Parents with different roots share no round. The job runs once all have succeeded anew. */
function followRoots(state: JobsState, job: JobState, spec: JobSpec, at: Instant): void {
  const { record } = job;
  const { after = [] } = spec;
  const marks = after.flatMap((parent) => {
    const success = state.jobs.get(parent)?.storedSuccess;
    return success && isNews(job, spec, parent, success) ? [[parent, success.mark] as const] : [];
  });
  if (marks.length < after.length) return;
  record.followed = Object.fromEntries(marks);
  const run = blankRun("after", at.wallMs, state.random.hex(4));
  begin(state, job, { ...run, parts: partsFor(state, spec) }, { at, queues: true });
}

/** Whether no run of the job has followed this success of its parent. */
function isNews({ record }: JobState, spec: JobSpec, parent: string, success: Success): boolean {
  const followed = record.followed[parent];
  return followed === undefined
    ? success.atMs >= decidedOf(record, spec)
    : followed !== success.mark;
}

function followRounds(state: JobsState, job: JobState, spec: JobSpec, at: Instant): void {
  const rounds = roundsOf(job);
  for (const parent of spec.after ?? []) hear(state, job, { spec, rounds, parent });
  const take = (one: WaitingRound): Run => {
    rounds.waiting = rounds.waiting.filter((other) => other !== one);
    const { round } = one;
    return { ...blankRun("after", round.nominalMs, state.random.hex(4)), round, dueMs: at.wallMs };
  };
  const complete = rounds.waiting.filter((one) => awaited(state, job, one).length === 0);
  for (const one of complete) {
    // As with a schedule, the rounds of a pause are not made up for. The last one still counts.
    const isPassed = job.record.paused && one !== complete.at(-1);
    const message = isPassed ? "the job was paused" : unmetParent(state, job, spec, one);
    if (message !== undefined) leaveOut(state, job, { ...take(one), message }, at);
    else if (hasRoom(job)) {
      const run = { ...take(one), parts: partsFor(state, spec) };
      noteFollowed(state, job, rounds, one);
      begin(state, job, run, { at, queues: true });
    }
  }
  for (const one of rounds.waiting.slice(0, -roundsKept)) {
    const [parent] = awaited(state, job, one);
    const message =
      parent === undefined
        ? `${roundsKept} later rounds wait, the most allowed`
        : `job '${parent}' did not succeed in this round`;
    leaveOut(state, job, { ...take(one), message }, at);
  }
}

/** Each run that the job has had without rounds stands for all rounds before it. */
function roundsOf({ record }: JobState): Rounds {
  const { followed } = record;
  record.rounds ??= { followed: JSON.stringify(followed), heard: { ...followed }, waiting: [] };
  return record.rounds;
}

/**
 * Notes which successes the run for this round uses up: for later runs by hand,
 * and for the day when the parents' roots differ.
 */
function noteFollowed(
  state: JobsState,
  { spec, record }: JobState,
  rounds: Rounds,
  { round }: WaitingRound,
): void {
  for (const parent of spec?.after ?? []) {
    const last = state.jobs.get(parent)?.storedSuccess;
    if (last && (isBeside(state, round, parent) || !findRound(rounds, last.round)))
      record.followed[parent] = last.mark;
  }
  rounds.followed = JSON.stringify(record.followed);
}

interface Hearing {
  readonly spec: JobSpec;
  readonly rounds: Rounds;
  readonly parent: string;
}

function hear(state: JobsState, job: JobState, { spec, rounds, parent }: Hearing): void {
  const heard = rounds.heard[parent];
  for (const success of successesAfter(state.jobs.get(parent), heard)) {
    rounds.heard[parent] = success.mark;
    state.changed(job);
    if (heard === undefined && success.atMs < decidedOf(job.record, spec)) continue;
    const { round } = success;
    const known = findRound(rounds, round);
    if (known) known.done.push(parent);
    else rounds.waiting.push({ round, done: [parent] });
  }
}

function findRound({ waiting }: Rounds, { job, run }: Round): WaitingRound | undefined {
  return waiting.find(({ round }) => round.job === job && round.run === run);
}

/** The parents that the round reaches and that have not succeeded in it. */
export function awaited(state: JobsState, job: JobState, { round, done }: WaitingRound): string[] {
  const { after = [] } = job.spec ?? {};
  return after.filter((one) => !done.includes(one) && state.lineage.reaches(round.job, one));
}

/** Whether the parent is neither above nor below the job that began the round. */
function isBeside({ lineage }: JobsState, round: Round, parent: string): boolean {
  return !lineage.reaches(round.job, parent) && !lineage.reaches(parent, round.job);
}

/**
 * A run by hand in the middle does not reach the parents above or beside it. Their last results count:
 * of one above, the success on which that run has built, and of one beside, a success that the job has
 * not followed yet. So runs by hand of two branches lead to one run, with both results.
 */
function unmetParent(
  state: JobsState,
  job: JobState,
  spec: JobSpec,
  { round, done }: WaitingRound,
): string | undefined {
  for (const parent of (spec.after ?? []).filter((one) => !done.includes(one))) {
    const lack = `run ${round.run} of job '${round.job}' does not trigger job '${parent}'`;
    const { record, storedSuccess } = state.jobs.get(parent) ?? {};
    const { success, failures = 0 } = record ?? {};
    if (!success || failures > 0 || isOvertaken(state, round, success))
      return `${lack}, whose latest run must have succeeded before this one`;
    const isFresh = storedSuccess !== undefined && isNews(job, spec, parent, storedSuccess);
    if (!isFresh && isBeside(state, round, parent))
      return `${lack}, which has not succeeded since the last run of this job: this job follows when you run '${parent}' too`;
  }
  return undefined;
}

/** Whether the success belongs to a later round that repeats this round's first job, perhaps right now. */
function isOvertaken(state: JobsState, round: Round, success: Success): boolean {
  const { job } = success.round;
  return success.atMs > round.nominalMs && state.lineage.reaches(job, round.job);
}
