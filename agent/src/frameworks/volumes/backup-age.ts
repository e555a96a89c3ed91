import { type JobView, nextTimes } from "../../contract/index";
import type { Volume } from "../../model/volume/record";
import { sinceVariable } from "./backup-jobs";

/** With a dense schedule, one slow run outlasts two of its times. */
const youngMs = 3_600_000;

/** Kept, because alerts ask every few seconds and schedules with time zones are slow. */
const limits = new WeakMap<Volume, { readonly of: string; readonly atMs: number }>();

/** Whether two times of the schedule have passed without a backup, whatever the reason. */
export function isBackupOld(volume: Volume, job: JobView, wallMs: number): boolean {
  const { schedule, timeZone, sinceMs } = job.spec;
  const lastMs = job.lastSuccessMs ?? Number(job.spec.env[sinceVariable] ?? wallMs);
  if (schedule === undefined || wallMs - lastMs < youngMs) return false;
  if (volume.removed || volume.states.every(({ fresh }) => fresh)) return false;
  const of = [schedule, timeZone, lastMs].join();
  let limit = limits.get(volume);
  if (limit?.of !== of) {
    const [, atMs = Infinity] = nextTimes({ schedule, timeZone, sinceMs }, lastMs, 2);
    limit = { of, atMs };
    limits.set(volume, limit);
  }
  return wallMs > limit.atMs;
}
