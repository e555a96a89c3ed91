import type { JobNotice } from "../../contract/index";
import type { JobSpec } from "../../model/job";
import type { Refusal } from "../../model/sharing/scheduler";
import type { RanFor } from "./ran-for";
import type { Run } from "./run";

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
  /** Its last success. The mark differs for each. */
  success?: { readonly mark: string; readonly atMs: number };
  /** Failed runs since then. */
  failures: number;
  /** By parent: the success that the last run followed. */
  followed: Record<string, string>;
  /** By what waits for it: the last version whose step has begun. */
  steps: Record<string, StoredStep>;
  /** Runs that have not ended, in the order in which they may start. */
  open: Run[];
  /** The run that ended last. */
  last?: Run;
  /** Ended runs are remembered under their numbers: from `first` to below `next`. */
  first: number;
  next: number;
  /** Notices that nobody has taken yet. */
  notices: JobNotice[];
}

export type StepEnd =
  { readonly state: "succeeded" } | { readonly state: "failed"; readonly message: string };

interface StoredStep {
  readonly version: string;
  readonly run: string;
  /** undefined: it has not ended. */
  end?: StepEnd;
}

/** A job as the scheduler knows it. */
export interface JobState {
  readonly name: string;
  /** undefined: the job is not wanted, and its runs are being stopped. */
  spec: JobSpec | undefined;
  /** Why its stored definition cannot be read. Its runs go on, and none begins. */
  unread: string | undefined;
  /** Why its record cannot be read. Nothing begins. */
  readonly damaged?: string;
  readonly record: JobRecord;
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
    notices: [],
  };
}

export function newJob(name: string, record: JobRecord): JobState {
  return {
    name,
    record,
    spec: undefined,
    unread: undefined,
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
