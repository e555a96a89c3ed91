/** Describes a tree of files without rsync, so that a copy can be compared with its source. */
import { createHash } from "node:crypto";
import { type BigIntStats, constants } from "node:fs";
import { lstat, open, readdir, readlink } from "node:fs/promises";
import { attributesOf, type Entry, type Found, type Listing } from "../../lib/archive/entry";

const blockBytes = 1024 * 1024;
const zeros = Buffer.alloc(blockBytes);
/** This many files are read at once, and travel in one message. */
const batchSize = 16;
/** Bounds the agent's memory. Beyond it, only the digests of large files are remembered. */
const rememberedMax = 500_000;

export class Tree {
  private readonly root: string;
  private readonly digests = new Map<string, string>();

  /** A file that has not changed since `settledMs` is read once, however often the tree is listed. */
  constructor(
    root: string,
    private readonly settledMs = -Infinity,
  ) {
    this.root = Buffer.from(root).toString("latin1");
  }

  /** Leaves out files that vanish meanwhile. */
  async *list(signal: AbortSignal): Listing {
    const firstNames = new Map<string, string>();
    const folders = ["."];
    yield [attributesOf({ path: ".", stats: await lstat(this.at("."), { bigint: true }) })];
    for (let folder = folders.pop(); folder !== undefined; folder = folders.pop()) {
      const names = (await readdir(this.at(folder), "latin1").catch(unlessVanished)) ?? [];
      names.sort();
      for (let start = 0; start < names.length; start += batchSize) {
        signal.throwIfAborted();
        const paths = names.slice(start, start + batchSize).map((name) => `${folder}/${name}`);
        const found = (await Promise.all(paths.map((path) => this.find(path)))).flat();
        folders.push(...found.filter(({ stats }) => stats.isDirectory()).map(({ path }) => path));
        yield await Promise.all(found.map((one) => this.describe(one, firstNames, signal)));
      }
    }
  }

  /** Reads the settled files ahead, while tasks still write to others. */
  async readAhead(signal: AbortSignal): Promise<void> {
    const batches = this.list(signal)[Symbol.asyncIterator]();
    while (!(await batches.next()).done);
  }

  private at(path: string): Buffer {
    return Buffer.from(`${this.root}/${path}`, "latin1");
  }

  private async find(path: string): Promise<Found[]> {
    const stats = await lstat(this.at(path), { bigint: true }).catch(unlessVanished);
    return stats ? [{ path, stats }] : [];
  }

  private async describe(
    found: Found,
    firstNames: Map<string, string>,
    signal: AbortSignal,
  ): Promise<Entry> {
    const { path, stats } = found;
    const entry = attributesOf(found);
    if (stats.isSymbolicLink())
      return {
        ...entry,
        target: (await readlink(this.at(path), "latin1").catch(unlessVanished)) ?? "",
      };
    if (!stats.isFile()) return entry;
    const inode = `${stats.dev}:${stats.ino}`;
    const firstName = firstNames.get(inode);
    if (firstName !== undefined) return { ...entry, firstName };
    if (stats.nlink > 1n) firstNames.set(inode, path);
    return { ...entry, size: String(stats.size), content: await this.digest(found, signal) };
  }

  private async digest({ path, stats }: Found, signal: AbortSignal): Promise<string> {
    const key = `${stats.dev}:${stats.ino}:${stats.ctimeNs}`;
    const digest =
      this.digests.get(key) ?? (await digestOf(this.at(path), stats, signal).catch(unlessVanished));
    const hasRoom = this.digests.size < rememberedMax || stats.size > blockBytes;
    if (digest && hasRoom && stats.ctimeMs < this.settledMs) this.digests.set(key, digest);
    return digest ?? "";
  }
}

/**
 * Skips blocks of zeros, so a hole costs no hashing and equals zeros that were written.
 * undefined: another file has taken the name.
 */
async function digestOf(
  path: Buffer,
  { ino, size }: BigIntStats,
  signal: AbortSignal,
): Promise<string | undefined> {
  // A running task may have put a link or a FIFO in the file's place.
  const file = await open(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    if ((await file.stat({ bigint: true })).ino !== ino) return undefined;
    const hash = createHash("sha256");
    const buffer = Buffer.allocUnsafe(Math.min(blockBytes, Number(size)));
    for (let offset = 0; offset < size;) {
      signal.throwIfAborted();
      const { bytesRead } = await file.read(buffer, 0, buffer.length, offset);
      if (bytesRead === 0) return undefined;
      const block = buffer.subarray(0, bytesRead);
      if (!block.equals(zeros.subarray(0, bytesRead))) hash.update(`${offset}:`).update(block);
      offset += bytesRead;
    }
    return hash.digest("base64");
  } finally {
    await file.close();
  }
}

/** These codes mean that the name is gone, or belongs to another kind of file by now. */
function unlessVanished(error: NodeJS.ErrnoException): undefined {
  if (!["ENOENT", "ENOTDIR", "ELOOP", "EINVAL", "ENXIO"].includes(error.code ?? "")) throw error;
}
