/** Reads a folder or one file of this machine. */
import { type BigIntStats, constants } from "node:fs";
import { access, lstat, open, readdir, readlink, realpath } from "node:fs/promises";
import { basename, resolve } from "node:path";
import { attributesOf, shown } from "./entry";
import { blockLengths, hasChanged, type Item, type Source } from "./format";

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
    items: () => walk(real, name, new Map()),
  };
}

export function latin1Of(text: string): string {
  return Buffer.from(text).toString("latin1");
}

export function bytesOf(latin1: string): Buffer {
  return Buffer.from(latin1, "latin1");
}

async function* walk(
  place: string,
  path: string,
  firstNames: Map<string, string>,
): AsyncGenerator<Item> {
  let names: string[] = [];
  try {
    const stats = await lstat(bytesOf(place), { bigint: true });
    // A socket is useless without the program that has made it. Docker leaves it out, too.
    if (stats.isSocket()) return;
    if (stats.isDirectory()) names = await readdir(bytesOf(place), "latin1");
    yield await itemOf(place, path, stats, firstNames);
  } catch (error) {
    throw explained(error, place);
  }
  for (const name of names.sort()) yield* walk(`${place}/${name}`, `${path}/${name}`, firstNames);
}

async function itemOf(
  place: string,
  path: string,
  stats: BigIntStats,
  firstNames: Map<string, string>,
): Promise<Item> {
  const entry = { ...attributesOf({ path, stats }), time: Number(stats.mtimeNs / 1000n) / 1e6 };
  if (entry.device !== undefined)
    throw new Error("it is a device, which a volume cannot take: remove it");
  if (stats.isDirectory()) return { entry };
  const inode = `${stats.dev}:${stats.ino}`;
  const firstName = firstNames.get(inode);
  if (firstName !== undefined)
    return { entry: { path, kind: "hard link", owner: entry.owner, time: entry.time, firstName } };
  if (stats.nlink > 1n) firstNames.set(inode, path);
  if (stats.isSymbolicLink())
    return { entry: { ...entry, target: await readlink(bytesOf(place), "latin1") } };
  if (!stats.isFile()) return { entry };
  // So that a walk which reads no blocks finds an unreadable file, too.
  await access(bytesOf(place), constants.R_OK);
  return {
    entry: { ...entry, size: String(stats.size) },
    blocks: blocksOf(place, Number(stats.size)),
  };
}

async function* blocksOf(place: string, size: number): AsyncGenerator<Buffer> {
  const fail = (error: unknown): never => {
    throw explained(error, place);
  };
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
