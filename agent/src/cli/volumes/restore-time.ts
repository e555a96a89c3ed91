/** `covey volumes restore --time`: makes sure that a backup covers the time, before anything is restored. */
import { randomBytes } from "node:crypto";
import { type ApiClient, readZonedTime, type VolumeAction } from "../../contract/index";
import { type Backup, coveredPeriods, periodInWords } from "../../contract/text/backup-list";
import { jobsOf, zonedTimePattern } from "../../model/volume/volume";
import { RunFollower } from "../jobs/follow-run";
import { cell } from "../table";
import { listBackups } from "./backups";
import type { Tell } from "./follow";

/** The clock of this machine may be behind that of the cluster. */
const clocksDifferMs = 60_000;

/** Takes a backup if the time lies after the last one. Throws Error with the covered periods. */
export async function restoreToTime(
  client: ApiClient,
  name: string,
  typed: string,
  tell: Tell,
): Promise<VolumeAction> {
  const { backup } = (await client.volume(name)).spec;
  let backups = await listBackups(client, name, tell);
  const refusal = (why: string): Error =>
    new Error(`--time '${cell(typed)}' ${why}. ${coverageOf(name, backups, backup?.pointInTime)}`);
  const time = readZonedTime(typed.trim())?.text;
  if (time === undefined) throw refusal(`must be ${zonedTimePattern.rule}`);
  const ms = Date.parse(time);
  if (ms > Date.now() + clocksDifferMs) throw refusal("is in the future");
  if (backup?.pointInTime && !covers(backups, ms) && isAfterLast(backups, ms)) {
    tell(`no backup has the log up to ${time} yet, so another backup is taken`);
    const failure = await backUp(client, name, tell);
    if (failure !== undefined)
      throw refusal(`is after the last backup, and another has failed (${cell(failure)})`);
    backups = await listBackups(client, name, tell);
  }
  if (!covers(backups, ms)) throw refusal("is outside the covered periods");
  return { action: "restore-time", time };
}

function covers(backups: readonly Backup[], ms: number): boolean {
  return coveredPeriods(backups).some(
    ({ from, until }) => Date.parse(from) <= ms && ms < Date.parse(until),
  );
}

/** The newest backup marks its log some time before restic begins, so the periods count too. */
function isAfterLast(backups: readonly Backup[], ms: number): boolean {
  const own = backups.filter(({ data }) => data === "own");
  const ends = own.flatMap(({ covers: period }) => (period ? Date.parse(period.until) : []));
  return own.some(({ time }) => Date.parse(time) <= ms) && ends.every((endMs) => endMs <= ms);
}

/** Resolves to the reason if the backup has failed. */
async function backUp(client: ApiClient, name: string, tell: Tell): Promise<string | undefined> {
  const begun = await client.startRun(jobsOf(name).backup, { key: randomBytes(4).toString("hex") });
  const quiet = { streams: [], show: () => Promise.resolve(), tell };
  const { state, message } = await new RunFollower(client, begun, quiet).untilEnd();
  return state === "succeeded" ? undefined : message;
}

function coverageOf(name: string, backups: readonly Backup[], isOn = false): string {
  const periods = coveredPeriods(backups).map(periodInWords);
  if (periods.length > 0) return `The backups of volume '${name}' cover ${periods.join(", and ")}`;
  const why = isOn
    ? "a period begins with the first backup that has the log, and ends with the newest"
    : "they have no log, because 'pointInTime' is off";
  return `The backups of volume '${name}' cover no period: ${why}. '--backup ID' restores one that 'covey volumes backups ${name}' lists`;
}
