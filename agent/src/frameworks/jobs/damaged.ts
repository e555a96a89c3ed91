/**
 * A job whose record cannot be read stands still, because only the record knows which times have run,
 * which runs are open, and whether the job is paused.
 */
import type { SchedulerCall } from "../../model/sharing/scheduler";
import { ControlError, stillRecovering } from "../../ports/control";
import type { Instant } from "../../ports/framework";
import { unreadSentence } from "../kit/record-reader";
import { type JobState, newJob, newRecord } from "./job-state";
import { stateRecords } from "./records";
import type { JobsState } from "./state";

export interface DamagedRecord {
  readonly why: string;
  /** The numbers of the job's ended runs in the store. A new record must not reuse them. */
  readonly numbers: readonly number[];
}

export function damagedJob(name: string, { why, numbers }: DamagedRecord): JobState {
  const next = Math.max(-1, ...numbers) + 1;
  const record = { ...newRecord(), first: Math.min(next, ...numbers), next };
  return { ...newJob(name, record), damaged: { why, tasks: new Set() } };
}

export function damagedSentence(name: string, why: string): string {
  return `${unreadSentence(stateRecords, new Map([[name, why]]))}, so no run begins. If a newer Covey wrote it, upgrade the agents. Otherwise 'covey jobs resume ${name}' starts a new record from now, and repeats no run`;
}

export function refuseDamaged({ name, damaged }: JobState): void {
  if (damaged) throw new ControlError("conflict", damagedSentence(name, damaged.why));
}

/** Replaces the record with one in which all times until now are decided. Throws ControlError. */
export function resumeDamaged(state: JobsState, job: JobState, { wallMs }: Instant): void {
  if (state.recovering()) throw stillRecovering();
  const [task] = job.damaged?.tasks ?? [];
  if (task !== undefined)
    throw new ControlError(
      "conflict",
      `task ${task} of job '${job.name}' has not ended, and a new run could overlap it: wait for its end, or delete the job and deploy again`,
    );
  Object.assign(job.record, { decidedMs: wallMs, begunMs: wallMs });
  job.damaged = undefined;
  state.changed(job);
}

/** The record of a deleted job goes whether or not it can be read, and its tasks end. */
export function dropDamaged(state: JobsState, job: JobState): SchedulerCall[] {
  const tasks = [...(job.damaged?.tasks ?? [])];
  job.damaged = undefined;
  state.changed(job);
  return tasks.map((taskId) => ({ kind: "kill", taskId, reason: "the job was deleted" }));
}
