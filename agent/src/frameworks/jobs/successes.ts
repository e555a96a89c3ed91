/**
 * How a job's successes reach its followers. The records of two jobs are written separately, so a
 * follower hears of a success only once it is stored, and the parent keeps it until each follower
 * has stored that it heard. Thus a change of master neither loses nor repeats a round.
 */
import { jobLimits } from "../../model/job";
import type { JobState, Success } from "./job-state";
import type { Run } from "./run";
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
