/** `covey volumes restore --time`: makes sure that a backup covers the time, before anything is restored. */
import { randomBytes } from "node:crypto";
import {
  readZonedTime,
  type VolumeAction,
  type VolumeMemberView,
  type VolumeView,
} from "../../contract/index";
import { type Backup, coveredPeriods, periodInWords } from "../../contract/text/backup-list";
import { runVariables } from "../../model/volume/run-variables";
import { jobsOf, zonedTimePattern } from "../../model/volume/volume";
import { RunFollower } from "../jobs/follow-run";
import { cell } from "../table";
import { type Client, listBackups } from "./backups";
import type { Tell } from "./follow";

type Env = Record<string, string>;

/** The clock of this machine may be behind that of the cluster. */
const clocksDifferMs = 60_000;

/** Stores the log that no backup has yet, if the time needs it. Throws Error with the covered periods. */
export async function restoreToTime(
  client: Client,
  name: string,
  typed: string,
  tell: Tell,
): Promise<VolumeAction> {
  const volume = await client.volume(name);
  const isOn = volume.spec.backup?.pointInTime;
  let backups = await listBackups(client, name, tell);
  const refusal = (why: string, wayOut = ""): Error =>
    new Error(`--time '${cell(typed)}' ${why}. ${coverageOf(name, backups, isOn)}${wayOut}`);
  const time = readZonedTime(typed.trim())?.text;
  if (time === undefined) throw refusal(`must be ${zonedTimePattern.rule}`);
  const ms = Date.parse(time);
  if (ms > Date.now() + clocksDifferMs) throw refusal("is in the future");
  const lacksLog = (): boolean => isOn === true && !covers(backups, ms) && hasBase(backups, ms);
  const store = async (job: string, env: Env): Promise<string | undefined> => {
    const failure = await failureOfRun(client, { job, env }, tell);
    if (failure === undefined) backups = await listBackups(client, name, tell);
    return failure;
  };
  let failure: string | undefined;
  if (lacksLog()) {
    tell(`no backup has the log up to ${time} yet, so another backup is taken`);
    failure = await store(jobsOf(name).backup, { [runVariables.extra]: "1" });
  }
  for (const { member } of volume.members.filter(isReachable)) {
    if (failure === undefined || !lacksLog()) break;
    tell(
      `that backup has failed (${cell(failure)}), so only the log of member ${member} is stored`,
    );
    await store(jobsOf(name).restore, { [runVariables.saveLog]: `${member}` });
  }
  if (covers(backups, ms)) return { action: "restore-time", time };
  throw failure === undefined
    ? refusal("is outside the covered periods", undoFor(volume, ms))
    : refusal(`needs another backup, which has failed (${cell(failure)})`);
}

function covers(backups: readonly Backup[], ms: number): boolean {
  return coveredPeriods(backups).some(
    ({ from, until }) => Date.parse(from) <= ms && ms < Date.parse(until),
  );
}

function hasBase(backups: readonly Backup[], ms: number): boolean {
  return backups.some(({ data, time }) => data === "own" && Date.parse(time) <= ms);
}

function isReachable({ state }: VolumeMemberView): boolean {
  return ["free", "claimed", "releasing"].includes(state);
}

/** undefined: the run has succeeded. */
async function failureOfRun(
  client: Client,
  { job, env }: { readonly job: string; readonly env: Env },
  tell: Tell,
): Promise<string | undefined> {
  const begun = await client.startRun(job, { key: randomBytes(4).toString("hex"), env });
  const quiet = { streams: [], show: () => Promise.resolve(), tell };
  const { state, message } = await new RunFollower(client, begun, quiet).untilEnd();
  return state === "succeeded" ? undefined : message;
}

/** The log since the last backup before a restore is only in the data that the restore has replaced. */
function undoFor({ spec: { name }, members }: VolumeView, ms: number): string {
  const [copy] = members
    .flatMap(({ oldCopies }) => oldCopies)
    .filter(({ replacedMs = 0 }) => replacedMs > ms)
    .sort((a, b) => (a.replacedMs ?? 0) - (b.replacedMs ?? 0));
  if (!copy) return "";
  return `. A restore has replaced the data of that time, and its old copy may have the log: run 'covey volumes restore ${name} --copy ${copy.id}', and then this command again`;
}

function coverageOf(name: string, backups: readonly Backup[], isOn = false): string {
  const periods = coveredPeriods(backups).map(periodInWords);
  if (periods.length > 0) return `The backups of volume '${name}' cover ${periods.join(", and ")}`;
  const why = isOn
    ? "a period begins with the first backup that has the log, and ends with the newest"
    : "they have no log, because 'pointInTime' is off";
  return `The backups of volume '${name}' cover no period: ${why}. '--backup ID' restores one that 'covey volumes backups ${name}' lists`;
}
