/** The source's side of a round: it finds the files that have changed, and sets the last ones aside. */
import { link, mkdir, readdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { VolumeForm } from "../../../model/volume/volume";
import { type Amount, type Changes, roundStepMs, settlesMs } from "../../../model/volume/standby";
import { forms, removeSubvolumes } from "../forms";
import { removeTree, run, succeeds } from "../program";
import { needRoom } from "../room";
import { copyListed, flush } from "../rsync";
import scripts from "./generated.json";

/** A round is given up if it would pause tasks for longer. */
const pauseMaxMs = 10_000;
/** An ordinary disk does not copy more in that time. */
const changingMaxKiB = 2 * 1024 * 1024;
const wayOut = "move the volume to btrfs, or give it 'standby: false'";
const roundRule = /^[0-9a-f]{16}$/;

export interface Source {
  /** The copy's folder. */
  readonly folder: string;
  readonly data: string;
  readonly form: VolumeForm;
}

export function script(
  name: keyof typeof scripts,
  words: readonly string[],
  signal?: AbortSignal,
): Promise<string> {
  const options = { deadlineMs: roundStepMs, ...(signal && { signal }) };
  return run(["sh", "-c", scripts[name], name, ...words], options);
}

/** The folder with the round's lists, and in `files` with the files that its cut has set aside. */
export function workOf(folder: string, round: string): string {
  if (!roundRule.test(round)) throw new Error(`'${round}' is not the id of a round`);
  return join(folder, "rounds", round);
}

/** The listing of the state that the round has sent. */
function listingOf(folder: string, round: string): string {
  return `${workOf(folder, round)}.listing`;
}

/**
 * Lists the changes since the round's last scan, or since the base round. It goes by inodes and their
 * times of change, so it also finds a write that keeps a file's size and modification time.
 */
export async function scan(source: Source, round: string, base?: string): Promise<Changes> {
  const { folder, data } = source;
  const work = workOf(folder, round);
  if (!(await succeeds(stat(work)))) await begin(folder, round, base);
  const since = String(Math.floor((Date.now() - settlesMs) / 1000));
  const beganMs = performance.now();
  const said = await script("scan", [work, data, since, String(beganMs)]);
  const [, times = "", ...amounts] = said.split("\n");
  const [amount, changed, changing] = amounts.map(amountIn);
  await writeFile(join(work, "since"), since);
  if (!amount) return { changedKiB: 0, scanMs: millisecondsIn(times) };
  const { kiB: changingKiB = 0 } = changing ?? {};
  const isPaused = !forms[source.form].snapshot;
  if (isPaused && changing?.files) refuseLongPause(performance.now() - beganMs, changingKiB);
  await needRoom(folder, Math.ceil(changingKiB / 1024));
  // Only the first write through a memory map after a flush changes the file's time.
  await flush(data);
  const changedKiB = changed?.kiB ?? 0;
  return { amount, changedKiB, ...(isPaused && { changingKiB }), scanMs: millisecondsIn(times) };
}

/** The pause lists the files again, and copies those that keep changing. No task is paused for a vain attempt. */
function refuseLongPause(listedMs: number, changingKiB = 0): void {
  if (listedMs > pauseMaxMs)
    throw new Error(
      `listing its files takes over ${pauseMaxMs / 1000} s, which is too long to do while tasks are paused: ${wayOut}`,
    );
  if (changingKiB > changingMaxKiB)
    throw new Error(
      `files of ${Math.ceil(changingKiB / 1024)} MiB keep changing, which is too much to copy while tasks are paused: ${wayOut}`,
    );
}

/** Removes the remains of other rounds. Without the base's listing, all files count as changed. */
async function begin(folder: string, round: string, base: string | undefined): Promise<void> {
  const [work, rounds] = [workOf(folder, round), join(folder, "rounds")];
  const listing = base === undefined ? "" : listingOf(folder, base);
  await succeeds(mkdir(rounds));
  for (const path of (await readdir(rounds)).map((name) => join(rounds, name)))
    if (path !== listing) await removeWork(path);
  await mkdir(work);
  if (!(await succeeds(link(listing, join(work, "base")))))
    for (const name of ["base", "whole"]) await writeFile(join(work, name), "");
  await link(join(work, "base"), join(work, "last"));
}

type Still = (work: () => Promise<void>) => Promise<void>;

/** Sets aside what has changed since the last scan, in all sources at one moment. */
export async function cut(
  sources: readonly Source[],
  round: string,
  still: Still,
): Promise<Changes[]> {
  const beganMs = performance.now();
  const isSent = (await Promise.all(sources.map((one) => rests(one, round)))).every(Boolean);
  if (!isSent) {
    if (sources.some(({ form }) => !forms[form].snapshot))
      refuseLongPause(performance.now() - beganMs);
    await freeze(sources, round, still);
  }
  const changes: Changes[] = [];
  for (const { folder } of sources) {
    const said = await script("finish", [workOf(folder, round), listingOf(folder, round)]);
    const [amount, changed] = said.split("\n").map(amountIn);
    changes.push({ amount, changedKiB: changed?.kiB ?? 0, isSent });
  }
  return changes;
}

/** A listing that fails proves nothing. The one in the pause then reports the cause. */
async function rests({ folder, data }: Source, round: string): Promise<boolean> {
  const work = workOf(folder, round);
  return succeeds(script("rests", [work, data, await sinceOf(work), "rests"]));
}

async function freeze(sources: readonly Source[], round: string, still: Still): Promise<void> {
  const all = async (): Promise<void> => {
    const signal = AbortSignal.timeout(pauseMaxMs);
    const ends = await Promise.allSettled(sources.map((one) => frozen(one, round, signal)));
    if (signal.aborted)
      throw new Error(`an update would pause its tasks for over ${pauseMaxMs / 1000} s: ${wayOut}`);
    for (const end of ends) if (end.status === "rejected") throw end.reason;
  };
  const snapshots = sources.filter(({ form }) => "snapshot" in forms[form]);
  await (sources.length === 1 && snapshots.length === 1 ? all() : still(all));
  for (const work of snapshots.map(({ folder }) => workOf(folder, round)))
    await setAside(work, join(work, "snapshot"));
}

async function frozen({ folder, data, form }: Source, round: string, signal: AbortSignal) {
  const work = workOf(folder, round);
  await (forms[form].snapshot?.(data, join(work, "snapshot")) ?? setAside(work, data, signal));
}

async function setAside(work: string, data: string, signal?: AbortSignal): Promise<void> {
  await script("cut", [work, data, await sinceOf(work), "cut"], signal);
  await copyListed(data, join(work, "files"), join(work, "changed"), signal);
}

function sinceOf(work: string): Promise<string> {
  return readFile(join(work, "since"), "utf8");
}

export async function removeWork(work: string): Promise<void> {
  await removeSubvolumes(work);
  await removeTree(work);
}

function amountIn(line: string): Amount {
  const [files = 0, kiB = 0] = line.split(" ").map(Number);
  return { files, kiB };
}

/** Adds up a line of the shell's `times`, such as `0m0.01s 0m0.25s`. */
function millisecondsIn(line: string): number {
  const parts = [...line.matchAll(/(\d+)m ?([\d.]+)s/g)];
  return parts.reduce((sum, [, min, s]) => sum + Number(min) * 60_000 + Number(s) * 1000, 0);
}
