/**
 * With `pointInTime`, a backup should bring the whole log since the one before. A member that lacks a
 * part of it passes its turn. If all do, one is backed up anyway.
 */
import type { JobView } from "../../contract/index";
import type { JobSpec } from "../../model/job";
import type { Volume } from "../../model/volume/record";
import { jobsOf } from "../../model/volume/volume";
import type { ComingAttempt } from "../kit/job-owner";
import { findJob } from "./declaration";
import type { Registry } from "./registry";

/** `backup.sh` ends with it before it has stored anything. */
export const logGapCode = 80;

/** Whether the attempt on this node is the last chance of its run. */
export function acceptsGap(job: JobSpec, node: string, attempt: ComingAttempt): boolean {
  const hasPassed = attempt.earlier.some((one) => one.exitCode === logGapCode && one.node === node);
  return hasPassed || attempt.failures >= (job.retries ?? 0);
}

/** Whether the last run has stored a backup with a gap. */
export function hasLogGap({ spec, lastEnded }: JobView): boolean {
  if (lastEnded?.state !== "succeeded") return false;
  const { attempts } = lastEnded;
  const passed = attempts.filter(({ exitCode }) => exitCode === logGapCode);
  const wasLastChance = passed.length > 0 && (attempts.at(-1)?.number ?? 0) > (spec.retries ?? 0);
  return wasLastChance || passed.some(({ node }) => node === attempts.at(-1)?.node);
}

/** The task that has stored the last backup, if it ran on this node. Until they hear of it, members keep its log. */
export function lastLogBackupOn(
  { world }: Registry,
  { name, backup }: Volume,
  node: string | undefined,
): string | undefined {
  const run = backup?.pointInTime ? findJob(world.jobs, jobsOf(name).backup)?.lastEnded : undefined;
  const attempt = run?.state === "succeeded" ? run.attempts.at(-1) : undefined;
  return attempt && attempt.node === node ? attempt.task : undefined;
}
