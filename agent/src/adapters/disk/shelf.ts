import { createReadStream } from "node:fs";
import { appendFile, mkdir, readdir, rm, stat, statfs, truncate } from "node:fs/promises";
import { dirname, join } from "node:path";
import { moveIntoPlace } from "../../lib/files/index";
import type { Shelf, ShelfEntry } from "../../ports/shelf";

/** Thousands at once would take much memory, and keep other work from the disk. */
const listedAtOnce = 64;

/** A folder that only its owner can read (0700, files 0600). It is made with its first file. */
export function openShelf(root: string): Shelf {
  const at = (path: string): string => join(root, path);
  return {
    list: async (folder) => {
      const names = (await readdir(at(folder)).catch(unlessMissing)) ?? [];
      const entries: (ShelfEntry | undefined)[] = [];
      while (names.length > 0) {
        const some = names.splice(0, listedAtOnce).map((name) => entryAt(at(folder), name));
        entries.push(...(await Promise.all(some)));
      }
      return entries.filter((one) => one !== undefined);
    },
    append: async (path, data) => {
      await mkdir(dirname(at(path)), { recursive: true, mode: 0o700 });
      await appendFile(at(path), data, { mode: 0o600 });
    },
    read: (path, from = 0) => bytesOf(at(path), from),
    truncate: (path, bytes) => truncate(at(path), bytes),
    rename: (path, to) => moveIntoPlace(at(path), at(to)),
    remove: (path) => rm(at(path), { recursive: true, force: true }),
    freeBytes: async () => {
      const { bavail, bsize } = await statfs(root);
      return bavail * bsize;
    },
  };
}

/** undefined: somebody has just removed it. */
async function entryAt(folder: string, name: string): Promise<ShelfEntry | undefined> {
  const found = await stat(join(folder, name)).catch(unlessMissing);
  return found && { name, bytes: found.isFile() ? found.size : 0, changedMs: found.mtimeMs };
}

async function* bytesOf(path: string, start: number): AsyncGenerator<Uint8Array> {
  try {
    for await (const chunk of createReadStream(path, { start })) yield chunk as Buffer;
  } catch (error) {
    unlessMissing(error);
  }
}

export function unlessMissing(error: unknown): undefined {
  if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
}
