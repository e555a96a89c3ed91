/**
 * How a job's successes reach its followers. The records of two jobs are written separately, so a
 * follower hears of a success only once it is stored, and the parent keeps it until each follower
 * has stored that it heard. Thus a change of master neither loses nor repeats a round.
 */
import { jobLimits } from "../../model/job";
import { parseTime } from "../../lib/calendar/time";
import type { JobState, Success } from "./job-state";
import type { Round, Run } from "./run";
import type { JobsState } from "./state";

export function noteSuccess(state: JobsState, job: JobState, run: Run, atMs: number): void {
  const { name, record } = job;
  const followers = state.lineage.followersOf(name).flatMap((one) => state.jobs.get(one) ?? []);
  const isHeard = followers
    .filter((one) => state.lineage.rootOf(one.name) !== one.name)
    .every(
      ({ record: { rounds }, written, revision }) =>
        written === revision && rounds?.heard[name] === record.success?.mark,
    );
  const earlier = isHeard ? [] : listOf(record.success).slice(-jobLimits.waiting);
  const success = {
    mark: `${run.id}/${run.number ?? 0}`,
    atMs,
    round: run.round ?? { job: name, run: run.id, nominalMs: run.nominalMs },
    ...(earlier.length > 0 && { earlier }),
  };
  record.success = success;
  state.changed(job);
  state.onceWritten([job], () => {
    job.storedSuccess = success;
    for (const follower of state.lineage.followersOf(name)) state.agenda.touch(follower);
    return [];
  });
}

/** The job's stored successes after the one with this mark, oldest first. */
export function successesAfter(job: JobState | undefined, mark: string | undefined): Success[] {
  const all = listOf(job?.storedSuccess);
  return all.slice(all.findIndex((one) => one.mark === mark) + 1);
}

function listOf(success: JobState["storedSuccess"]): Success[] {
  if (!success) return [];
  const { earlier = [], ...last } = success;
  return [...earlier, last];
}

/**
 * A master of 0.2.0 stores no rounds. Its successes and following runs are given the round of their
 * root's last success if they came after it, so a round that is under way at an upgrade goes on.
 */
export function addMissingRounds(state: JobsState, job: JobState): void {
  const { name, record } = job;
  if (state.lineage.isAlone(name)) return;
  const root = state.lineage.rootOf(name);
  const begun = state.jobs.get(root)?.record.success;
  const roundAt = (ms: number): Round | undefined =>
    begun && begun.atMs <= ms ? roundOf(root, begun) : undefined;
  const { success } = record;
  if (success && !success.round && state.lineage.followersOf(name).length > 0) {
    record.success = { ...success, round: roundAt(success.atMs) ?? roundOf(name, success) };
    job.storedSuccess = record.success;
    state.changed(job);
  }
  for (const run of record.open) {
    const round = run.cause === "after" && !run.round && root !== name && roundAt(run.nominalMs);
    if (!round) continue;
    run.round = round;
    state.changed(job);
  }
}

/** Without a stored round, the mark tells it: it begins with the run's id, and that with its time. */
export function roundOf(job: string, { round, mark }: Success): Round {
  if (round) return round;
  const [run = ""] = mark.split("/");
  const time = run.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z.*/, "$1-$2-$3T$4:$5:$6Z");
  return { job, run, nominalMs: parseTime(time) };
}
