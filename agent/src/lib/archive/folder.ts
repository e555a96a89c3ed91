/** Reads a folder or one file of this machine. */
import { type BigIntStats, constants } from "node:fs";
import { access, lstat, open, readdir, readlink, realpath } from "node:fs/promises";
import { basename, resolve } from "node:path";
import { attributesOf, shown } from "./entry";
import {
  blockBytes,
  blockLengths,
  filesAtOnce,
  hasChanged,
  type Item,
  type Source,
} from "./format";

/** Rejects if the path leads to neither a folder nor a file. Only the path itself may be a link to follow. */
export async function folderSource(path: string): Promise<Source> {
  const title = resolve(path);
  const real = await realpath(path, "latin1").catch((error: unknown) => {
    throw isGone(error)
      ? new Error(`${title} does not exist: correct the path`)
      : explained(error, latin1Of(title));
  });
  const stats = await lstat(bytesOf(real));
  if (!stats.isDirectory() && !stats.isFile())
    throw new Error(`${title} is neither a folder nor a file`);
  const name = stats.isFile() ? `./${latin1Of(basename(title))}` : ".";
  return {
    title,
    ignoresOwners: process.platform !== "linux",
    items: (wanted) => walk([{ place: real, path: name }], new Map(), wanted === undefined),
  };
}

export function latin1Of(text: string): string {
  return Buffer.from(text).toString("latin1");
}

export function bytesOf(latin1: string): Buffer {
  return Buffer.from(latin1, "latin1");
}

/** `place` is on this machine, and `path` in the archive. */
type Named = Readonly<Record<"place" | "path", string>>;

async function* walk(
  all: readonly Named[],
  firstNames: Map<string, string>,
  readsAhead: boolean,
): AsyncGenerator<Item> {
  for (let start = 0; start < all.length; start += filesAtOnce) {
    const batch = all.slice(start, start + filesAtOnce).map((one) => look(one, readsAhead));
    // A socket is useless without the program that has made it. Docker leaves it out, too.
    const found = (await Promise.all(batch)).filter(({ stats }) => !stats.isSocket());
    for (const { place, path, stats, item } of found) {
      yield hardLinkOf(item, stats, firstNames) ?? item;
      if (!stats.isDirectory()) continue;
      const names = await readdir(bytesOf(place), "latin1").catch(failing(place));
      const below = names
        .sort()
        .map((name) => ({ place: `${place}/${name}`, path: `${path}/${name}` }));
      yield* walk(below, firstNames, readsAhead);
    }
  }
}

/** undefined: it is the file's first name. */
function hardLinkOf(
  { entry: { path, owner, time } }: Item,
  stats: BigIntStats,
  firstNames: Map<string, string>,
): Item | undefined {
  if (stats.isDirectory() || stats.nlink < 2n) return undefined;
  const inode = `${stats.dev}:${stats.ino}`;
  const firstName = firstNames.get(inode);
  if (firstName !== undefined)
    return { entry: { path, kind: "hard link", owner, time, firstName } };
  firstNames.set(inode, path);
  return undefined;
}

async function look(named: Named, readsAhead: boolean) {
  const stats = await lstat(bytesOf(named.place), { bigint: true }).catch(failing(named.place));
  return { ...named, stats, item: await itemOf(named, stats, readsAhead) };
}

async function itemOf(
  { place, path }: Named,
  stats: BigIntStats,
  readsAhead: boolean,
): Promise<Item> {
  const fail = failing(place);
  const entry = { ...attributesOf({ path, stats }), time: Number(stats.mtimeNs / 1000n) / 1e6 };
  if (entry.device !== undefined)
    throw new Error(`${shown(place)} is a device, which a volume cannot take: remove it`);
  if (stats.isSymbolicLink())
    return { entry: { ...entry, target: await readlink(bytesOf(place), "latin1").catch(fail) } };
  if (!stats.isFile()) return { entry };
  const file = { ...entry, size: String(stats.size) };
  const blocks = blocksOf(place, Number(stats.size));
  if (readsAhead && stats.size <= blockBytes) return { entry: file, blocks: await allOf(blocks) };
  // So that a walk which reads no blocks finds an unreadable file, too.
  await access(bytesOf(place), constants.R_OK).catch(fail);
  return { entry: file, blocks };
}

export async function allOf<T>(values: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const value of values) all.push(value);
  return all;
}

function failing(place: string): (error: unknown) => never {
  return (error) => {
    throw explained(error, place);
  };
}

async function* blocksOf(place: string, size: number): AsyncGenerator<Buffer> {
  const fail = failing(place);
  // A link or a FIFO may have taken the file's place.
  const flags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;
  const file = await open(bytesOf(place), flags).catch(fail);
  try {
    for (const length of blockLengths(size)) {
      const block = Buffer.allocUnsafe(length);
      for (let filled = 0; filled < length;) {
        const { bytesRead } = await file.read(block, filled, length - filled).catch(fail);
        if (bytesRead === 0) throw hasChanged(shown(place));
        filled += bytesRead;
      }
      yield block;
    }
  } finally {
    await file.close();
  }
}

function isGone(error: unknown): boolean {
  return ["ENOENT", "ENOTDIR", "ELOOP"].includes((error as NodeJS.ErrnoException).code ?? "");
}

function explained(cause: unknown, place: string): Error {
  if (isGone(cause)) return hasChanged(shown(place));
  const { code, message } = cause as NodeJS.ErrnoException;
  const why =
    code === "EACCES"
      ? `permission denied. A container's user may own it: run 'covey volumes import' as root (sudo -E env "PATH=$PATH" npx covey ...), or with --node if this machine is a node whose agent is root`
      : message;
  return new Error(`${shown(place)} cannot be read: ${why}`, { cause });
}
