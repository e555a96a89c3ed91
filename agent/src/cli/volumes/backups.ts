/** `covey volumes backups`: a run of the volume's own job reads the repository, and prints the list. */
import { randomBytes } from "node:crypto";
import type { ApiClient, RunView, VolumeView } from "../../contract/index";
import {
  type Backup,
  coveredPeriods,
  listingEnv,
  parseBackups,
  periodInWords,
} from "../../contract/text/backup-list";
import { jobsOf } from "../../model/volume/volume";
import { RunFollower } from "../jobs/follow-run";
import { cell, table } from "../table";
import type { Tell } from "./follow";

export type Client = Pick<ApiClient, "volume" | "startRun" | "findRun" | "logs" | "whyJob">;

/** Oldest first. Throws Error if the repository cannot be read. */
export async function listBackups(client: Client, name: string, tell: Tell): Promise<Backup[]> {
  const volume = await client.volume(name);
  const request = { key: randomBytes(4).toString("hex"), env: listingEnv };
  const begun = await client.startRun(readerOf(volume), request);
  const { run, stdout, stderr } = await outputOf(client, begun, tell);
  if (run.state === "succeeded") return parseBackups(stdout, volume.uid);
  for (const line of stderr.split("\n")) if (line) tell(cell(line));
  throw new Error(`the backups of volume '${name}' cannot be listed: ${run.message}`);
}

/** Waits for the run's end. */
export async function outputOf(
  client: Client,
  begun: RunView,
  tell: Tell,
): Promise<{ run: RunView; stdout: string; stderr: string }> {
  const parts: Record<"stdout" | "stderr", Uint8Array[]> = { stdout: [], stderr: [] };
  const run = await new RunFollower(client, begun, {
    streams: ["stdout", "stderr"],
    show: (stream, data) => {
      parts[stream === "stderr" ? stream : "stdout"].push(data);
      return Promise.resolve();
    },
    tell,
  }).untilEnd();
  const text = (stream: keyof typeof parts): string => Buffer.concat(parts[stream]).toString();
  return { run, stdout: text("stdout"), stderr: text("stderr") };
}

/** The job that has the repository's secrets. */
function readerOf({ spec: { name, backup, restoreFrom }, declared }: VolumeView): string {
  if (declared && (backup ?? restoreFrom)) return jobsOf(name)[backup ? "restore" : "seed"];
  throw new Error(
    `volume '${name}' has no repository: declare the volume with 'backup' or 'restoreFrom'`,
  );
}

export function showBackups(backups: readonly Backup[]): string {
  if (backups.length === 0) return "the repository has no backup of this volume\n";
  const rows = backups.map((one) => [
    ...[one.id, one.time.replace(/\.\d+Z$/, "Z"), sizeWords(one), String(one.files)],
    ...[cell(one.volume), cell(one.member?.toString()), cell(one.node), dataWords(one)],
  ]);
  const note = backups.some(({ data }) => data !== "own")
    ? "Backups of other or unknown data are never pruned.\n"
    : "";
  const periods = coveredPeriods(backups).map(
    (period) => `A restore with --time reaches ${periodInWords(period)}.\n`,
  );
  const titles = ["ID", "TIME", "SIZE", "FILES", "VOLUME", "MEMBER", "NODE", "DATA"];
  return table(titles, rows) + note + periods.join("");
}

function dataWords({ data, uid }: Backup): string {
  if (data === "own") return "this volume's";
  return data === "other" ? `other (${cell(uid)})` : "unknown (made by 0.2.0)";
}

function sizeWords({ files, bytes }: Backup): string {
  if (files === 0) return "empty";
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return power === 0
    ? `${bytes} B`
    : `${(bytes / 1024 ** power).toFixed(1)} ${"KMGT".charAt(power - 1)}iB`;
}
