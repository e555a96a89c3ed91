/** How much of a disk a folder takes, and how much is left. */
import { statfs } from "node:fs/promises";
import { usedPercent } from "../../model/node/disk-use";
import type { Shortage } from "../../model/volume/shortage";
import { NoRoom } from "../../ports/volumes";
import { longMs, run } from "./program";

export const mebibyte = 1024 * 1024;
/** Below the share at which a full disk is a standing problem, so no standby copy raises that. */
const crampedPercent = 85;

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

/** Whether the disk would be too full for standby copies with so much more on it, in bytes or in inodes. */
export async function isCramped(folder: string, moreMiB = 0): Promise<boolean> {
  const { blocks, bfree, bavail, bsize, files, ffree } = await statfs(folder);
  const more = Math.min(bavail, (moreMiB * mebibyte) / bsize);
  const after = { blocks, bfree: bfree - more, bavail: bavail - more, files, ffree };
  return usedPercent(after) > crampedPercent;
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
