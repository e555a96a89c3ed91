/** How much of a disk a folder takes, and how much is left. */
import { statfs } from "node:fs/promises";
import type { Shortage } from "../../model/volume/shortage";
import { NoRoom } from "../../ports/volumes";
import { longMs, run } from "./program";

export const mebibyte = 1024 * 1024;

export interface Usage {
  readonly bytes: number;
  readonly inodes: number;
}

export async function measure(folder: string): Promise<Usage> {
  return { bytes: await count(folder, "--block-size=1"), inodes: await count(folder, "--inodes") };
}

export async function countMiB(folder: string): Promise<number> {
  return count(folder, "-m");
}

async function count(folder: string, unit: string): Promise<number> {
  // 1: files have vanished meanwhile.
  return parseInt(await run(["du", "-sx", unit, folder], { fine: [1], deadlineMs: longMs }));
}

/** Rejects if so much more would fill the disk, which would harm everything on the node. */
export async function needRoom(folder: string, neededMiB: number): Promise<void> {
  const { bavail, bsize } = await statfs(folder);
  if (neededMiB > (0.95 * bavail * bsize) / mebibyte)
    throw new NoRoom(
      `its disk has no room for ${neededMiB} MiB more: free some, or use another node`,
    );
}

/** Whether the disk has less than a tenth left, and less than 10 GiB. */
export async function isCramped(folder: string): Promise<boolean> {
  const { bavail, blocks, bsize } = await statfs(folder);
  return bavail < blocks / 10 && bavail * bsize < 10 * 1024 * mebibyte;
}

/** Rejects unless the folder can hold the source. `isImage`: it has a file system to itself. */
export async function needRoomFor(source: Usage, folder: string, isImage: boolean): Promise<void> {
  const own = await measure(folder);
  const { bavail, bsize, files, ffree } = await statfs(folder);
  const wayOut = isImage ? "raise the volume's size" : "free some, or use another node";
  // btrfs has no fixed number of inodes, and reports 0.
  if (files > 0 && source.inodes > own.inodes + ffree)
    throw new Error(
      `the data has ${source.inodes} files and folders, but the target has inodes for ${own.inodes + ffree}: ${wayOut}`,
    );
  const roomBytes = own.bytes + bavail * bsize;
  if (!isImage) await needRoom(folder, Math.ceil((source.bytes - own.bytes) / mebibyte));
  else if (source.bytes > roomBytes)
    throw new Error(
      `the data takes ${Math.ceil(source.bytes / mebibyte)} MiB, but the target has room for ${Math.floor(roomBytes / mebibyte)} MiB: ${wayOut}`,
    );
}

/** The resource of which the folder's file system has none left. */
export async function shortageOf(folder: string): Promise<Shortage | undefined> {
  const { bavail, bsize, files, ffree } = await statfs(folder);
  if (files > 0 && ffree === 0) return "inodes";
  // A write of some blocks fails before the very last block is taken.
  return bavail * bsize < mebibyte ? "bytes" : undefined;
}
