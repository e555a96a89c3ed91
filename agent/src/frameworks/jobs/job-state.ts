import type { JobNotice } from "../../contract/index";
import type { JobSpec } from "../../model/job";
import type { Refusal } from "../../model/sharing/scheduler";
import { shownProvision } from "../../model/task/provision";
import { fingerprint } from "../../model/fingerprint";
import type { Home } from "../kit/leading-cause";
import type { RanFor } from "./ran-for";
import type { Round, Run } from "./run";

/** A job's own record in the store. */
export interface JobRecord {
  /** All times of the schedule up to this one have been decided. */
  decidedMs: number;
  /** The newest time of a run that has begun. */
  begunMs: number;
  ranFor: RanFor;
  /** `sinceMs` of the definition by which they were decided. */
  sinceMs?: number | undefined;
  paused?: true;
  /** Its last success, and the earlier ones that some follower may not have heard of. */
  success?: Success & { readonly earlier?: readonly Success[] };
  /** Failed runs since then. */
  failures: number;
  /** Says how the last of them failed. */
  failure?: string;
  /** By parent: the success that the last run followed. */
  followed: Record<string, string>;
  /** Absent unless the job's parents have one root. */
  rounds?: Rounds;
  /** By what waits for it: the last version whose step has begun. */
  steps: Record<string, StoredStep>;
  /** Runs that have not ended, in the order in which they may start. */
  open: Run[];
  /** The run that ended last. */
  last?: Run;
  /** Ended runs are remembered under their numbers: from `first` to below `next`. */
  first: number;
  next: number;
  /** The numbers of those that were skipped. They do not count against `keep.runs`. */
  skips: number[];
  /** How many runs were ever skipped. */
  skipped: number;
  /** Notices that nobody has taken yet. */
  notices: JobNotice[];
  /** The receiver's last answer, until it takes a notice again. */
  refusal?: { readonly answer: string; givenUp: number };
}

export interface Success {
  /** Differs for each success. */
  readonly mark: string;
  readonly atMs: number;
  readonly round: Round;
}

export interface Rounds {
  /** By parent: the mark of the last success that has entered `waiting`. */
  readonly heard: Record<string, string>;
  /** Rounds for which the job has no run yet, in the order of their first success. */
  waiting: WaitingRound[];
  /** The record's `followed` as JSON. A master of 0.5.0 forgets the rounds if it differs. */
  followed: string;
}

export interface WaitingRound {
  readonly round: Round;
  /** The parents that have succeeded in the round. */
  readonly done: string[];
}

export type StepEnd = (
  { readonly state: "succeeded" } | { readonly state: "failed"; readonly message: string }
) & {
  /** `definitionOf` the job in that run. A master before 0.5.0 stores neither this nor the time. */
  readonly definition?: string | undefined;
  readonly atMs?: number;
};

export interface StoredStep {
  /** '': a deploy has asked for another run. */
  readonly version: string;
  /** As in `Step`. */
  readonly revision?: string | undefined;
  readonly run: string;
  /** undefined: it has not ended. */
  end?: StepEnd;
}

interface Damage {
  readonly why: string;
  /** The job's tasks that run, by id. Their runs are not known. */
  readonly tasks: Set<string>;
}

/** A job as the scheduler knows it. */
export interface JobState {
  readonly name: string;
  /** undefined: the job is not wanted, and its runs are being stopped. */
  spec: JobSpec | undefined;
  /** Why its stored definition cannot be read. Its runs go on, and none begins. */
  unread: string | undefined;
  /** Its record cannot be read. Nothing begins, nothing is killed, and the record is not written. */
  damaged?: Damage | undefined;
  readonly record: JobRecord;
  /** `record.success` as the store has it. Followers go by this one. */
  storedSuccess: JobRecord["success"];
  /** The next time of its schedule. */
  nextMs: number | undefined;
  /** The next times, as last shown. */
  coming?: readonly number[];
  /** Counts changes of the record. */
  revision: number;
  /** The last revision that is stored. */
  written: number;
  /** Records of ended runs to write, and to delete, by number. */
  readonly endings: Map<number, string | undefined>;
  /** Why each node refused the last container that found no place. */
  refusals: readonly Refusal[];
  /** The only node that may take that container. */
  home?: Home | undefined;
  /** The last offers had no place for its next container. */
  unplaced?: boolean;
  /** As `AttemptPlan.isEarly`, for that container. */
  isEarly?: boolean | undefined;
}

export function newRecord(): JobRecord {
  return {
    decidedMs: 0,
    begunMs: 0,
    ranFor: [],
    failures: 0,
    followed: {},
    steps: {},
    open: [],
    first: 0,
    next: 0,
    skips: [],
    skipped: 0,
    notices: [],
  };
}

export function newJob(name: string, record: JobRecord): JobState {
  return {
    name,
    record,
    spec: undefined,
    unread: undefined,
    storedSuccess: record.success,
    nextMs: undefined,
    revision: 0,
    written: 0,
    endings: new Map(),
    refusals: [],
  };
}

/** The definition that a run goes by: a change applies from the next run. */
export function specOf(job: JobState, run: Run): JobSpec | undefined {
  return run.spec ?? job.spec;
}

/** Names what the job's runs do. It is stored, so only digests of secrets count. */
export function definitionOf(spec: JobSpec): string {
  const { sinceMs: _since, notify: _notify, provision, ...rest } = spec;
  return fingerprint({ ...rest, provision: shownProvision(provision) });
}

/** Whether a change of the job leaves its `sinceMs` as it is. */
export function hasSameTimes(a: JobSpec, b: JobSpec): boolean {
  return (
    a.schedule === b.schedule && a.timeZone === b.timeZone && a.after?.join() === b.after?.join()
  );
}
