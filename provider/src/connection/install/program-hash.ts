import { mkdir, readFile, stat } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { replaceFile } from "@covey/agent/files";
import { digestOf, fileDigest } from "../digest";

/**
 * Identifies the file that was hashed. npm, apt and cp change all of these fields when they replace
 * a file.
 */
interface Known {
  readonly path: string;
  readonly size: number;
  readonly mtimeMs: number;
  readonly ino: number;
  readonly hash: string;
}

/**
 * SHA-256 of programs, in hex. Hashing Node.js' 99 MB takes 165 ms, too long for every plan, so the
 * user's cache keeps each hash as long as path, size, time and inode stay the same.
 */
export class ProgramHashes {
  readonly #hashes = new Map<string, Promise<string>>();

  constructor(private readonly folder = join(cacheHome(), "covey/hashes")) {}

  /** Rejects if the file cannot be read. */
  of(path: string): Promise<string> {
    let hash = this.#hashes.get(path);
    if (!hash) this.#hashes.set(path, (hash = this.#find(path)));
    return hash;
  }

  async #find(path: string): Promise<string> {
    const { size, mtimeMs, ino } = await stat(path);
    const file = join(this.folder, digestOf(path).slice(0, 32));
    const known = await readKnown(file);
    const isSame =
      known?.path === path && known.size === size && known.mtimeMs === mtimeMs && known.ino === ino;
    if (isSame) return known.hash;
    const hash = await fileDigest(path);
    await remember(this.folder, file, { path, size, mtimeMs, ino, hash });
    return hash;
  }
}

async function readKnown(file: string): Promise<Known | undefined> {
  try {
    const known = JSON.parse(await readFile(file, "utf8")) as Known;
    return /^[0-9a-f]{64}$/.test(known.hash) ? known : undefined;
  } catch {
    return undefined;
  }
}

/** Writes the cache. A failure costs only time. */
async function remember(folder: string, file: string, known: Known): Promise<void> {
  try {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    await replaceFile(file, JSON.stringify(known), { draft: `${file}.${process.pid}` });
  } catch {
    return;
  }
}

export function cacheHome(): string {
  const configured = process.env["XDG_CACHE_HOME"];
  return configured?.startsWith("/") === true ? configured : join(homedir(), ".cache");
}
