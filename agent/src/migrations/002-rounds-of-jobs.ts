/**
 * The job records of release 0.2.0 have no rounds, no count of skipped runs and no sentence for the
 * last failure. A success or a following run gets the round of its root's last success if it came
 * after that, so a round that is under way goes on.
 */
import { parseTime } from "../lib/calendar/time";
import { below } from "../model/backup/contents";
import { places } from "../model/stored/places";
import { type Migration, objectIn, type Texts } from "./migration";

const folder = "jobs/state/";

interface Success {
  readonly mark: string;
  readonly atMs: number;
  readonly round?: unknown;
  readonly earlier?: readonly Success[];
}

interface Run {
  readonly id: string;
  readonly cause: string;
  readonly nominalMs: number;
  readonly round?: unknown;
  readonly state?: string;
  readonly message: string;
}

interface JobRecord {
  readonly success?: Success;
  readonly open: readonly Run[];
  readonly last?: Run;
  readonly failures: number;
  readonly failure?: string;
  readonly skips?: unknown;
  readonly skipped?: unknown;
}

export const roundsOfJobs: Migration = {
  reads: () => [folder],

  rewrite({ state, records }) {
    const recordOf = (job: string) => objectIn(records.get(folder + job)) as JobRecord | undefined;
    const rootOf = rootsIn(state);
    const rewritten = below(records, folder).flatMap(([key]): [string, string][] => {
      const job = key.slice(folder.length);
      const record = recordOf(job);
      if (!record) return [];
      try {
        const root = rootOf(job);
        const begun = root === job ? undefined : recordOf(root)?.success;
        const roundAt = (ms: number) =>
          begun && begun.atMs <= ms ? roundOf(root, begun) : undefined;
        const text = JSON.stringify(completed(job, record, roundAt));
        return text === JSON.stringify(record) ? [] : [[key, text]];
      } catch {
        // The record has another shape. Its job reports that.
        return [];
      }
    });
    return { records: rewritten };
  },
};

function completed(job: string, record: JobRecord, roundAt: (ms: number) => unknown): object {
  const { success, open, last, failures, failure, skips = [], skipped = 0 } = record;
  const withRound = (one: Success): Success => ({
    ...one,
    round: one.round ?? roundAt(one.atMs) ?? roundOf(job, one),
    ...(one.earlier && { earlier: one.earlier.map(withRound) }),
  });
  const failed =
    failures > 0 && last ? `run ${last.id} ${last.state ?? "failed"}: ${last.message}` : undefined;
  return {
    ...record,
    success: success && withRound(success),
    open: open.map((run) =>
      run.cause === "after" ? { ...run, round: run.round ?? roundAt(run.nominalMs) } : run,
    ),
    failure: failure ?? failed,
    skips,
    skipped,
  };
}

/** The mark begins with the run's id, and that with its time. */
function roundOf(job: string, { round, mark }: Success): unknown {
  if (round) return round;
  const [run = ""] = mark.split("/");
  const time = run.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z.*/, "$1-$2-$3T$4:$5:$6Z");
  return { job, run, nominalMs: parseTime(time) };
}

/** A job's root is the common root of its parents, and else the job itself. */
function rootsIn(state: Texts): (job: string) => string {
  const roots = new Map<string, string>();
  const rootOf = (job: string): string => {
    if (!roots.has(job)) {
      // Ends a cycle, which only a damaged store has.
      roots.set(job, job);
      const after = objectIn(state.get(places.item(`jobs/${job}`)))?.["after"];
      const [root = job, ...others] = new Set(
        (Array.isArray(after) ? after : []).map(String).map(rootOf),
      );
      if (others.length === 0) roots.set(job, root);
    }
    return roots.get(job) ?? job;
  };
  return rootOf;
}
