import type { ChildProcess } from "node:child_process";
import { mkdir } from "node:fs/promises";
import { type ProgramOptions, runProgram, type Words } from "../../system/run-program";

export interface UnpackLimits {
  /** The size of all files together. */
  readonly maxBytes: number;
  /** Files, directories and links. */
  readonly maxEntries: number;
}

interface Unpacking extends UnpackLimits {
  readonly signal: AbortSignal;
}

const mebibyte = 1024 * 1024;
/** The last bytes of a program's error output. */
const saidBytes = 4096;

/**
 * Unpacks an archive into a new directory. An archive of a few KiB may hold terabytes, so the sizes
 * that it states are not trusted. Throws Error if it is too large, not an archive, or its
 * program is missing. Files written by then stay.
 */
export async function unpack(
  archive: string,
  directory: string,
  unpacking: Unpacking,
): Promise<void> {
  await mkdir(directory, { mode: 0o755 });
  const { signal } = unpacking;
  const head = await run(["head", "--bytes=2", archive], { signal });
  if (head === "PK") await unzip(archive, directory, unpacking);
  else await untar(archive, directory, unpacking);
}

/**
 * GNU tar detects the compression, lets nothing out of the directory, and lists each entry before
 * it writes it.
 */
async function untar(archive: string, directory: string, unpacking: Unpacking): Promise<void> {
  const extract = ["--extract", "--verbose", "--verbose", "--numeric-owner", "--no-same-owner"];
  const place = ["--file", archive, "--directory", directory];
  const sum = new Sum(unpacking);
  await follow("tar", [...extract, ...place], unpacking.signal, (line) => {
    sum.add(1, Number(/^\S+ \d+\/\d+ +(\d+) /.exec(line)?.[1] ?? 0));
  });
}

/** The sizes that a zip states may be false, so it is unpacked once to nowhere to measure them. */
async function unzip(archive: string, directory: string, unpacking: Unpacking): Promise<void> {
  const { signal } = unpacking;
  const sum = new Sum(unpacking);
  await follow("unzip", ["-Z", "-1", archive], signal, () => sum.add(1, 0));
  await listen("unzip", ["-p", archive], signal, (chunk) => sum.add(0, chunk.length));
  await run(["unzip", "-q", archive, "-d", directory], { signal });
}

class Sum {
  private entries = 0;
  private bytes = 0;

  constructor(private readonly limits: UnpackLimits) {}

  add(entries: number, bytes: number): void {
    const { maxEntries, maxBytes } = this.limits;
    this.entries += entries;
    this.bytes += bytes;
    if (this.entries > maxEntries) throw new Error(`its archive has more than ${maxEntries} files`);
    if (this.bytes > maxBytes)
      throw new Error(`the files in its archive are larger than ${maxBytes / mebibyte} MiB`);
  }
}

async function follow(
  program: string,
  words: readonly string[],
  signal: AbortSignal,
  line: (text: string) => void,
): Promise<void> {
  let rest = "";
  await listen(program, words, signal, (chunk) => {
    const lines = (rest + chunk.toString("latin1")).split("\n");
    rest = lines.pop() ?? "";
    for (const one of lines) line(one);
  });
}

/**
 * Runs a program to its end, or kills it when `heard` throws. Throws that error, or the program's
 * own.
 */
async function listen(
  program: string,
  words: readonly string[],
  signal: AbortSignal,
  heard: (chunk: Buffer) => void,
): Promise<void> {
  let wrong: Error | undefined;
  const connect = (child: ChildProcess): void => {
    child.stdout?.on("data", (chunk: Buffer) => {
      if (wrong) return;
      try {
        heard(chunk);
      } catch (error) {
        wrong = error instanceof Error ? error : new Error(String(error));
        child.kill("SIGKILL");
      }
    });
  };
  await run([program, ...words], {
    signal,
    talk: { stdio: ["ignore", "pipe", "pipe"], connect },
  }).catch((error: unknown) => {
    throw wrong ?? error;
  });
  if (wrong) throw wrong;
}

/** Runs a program for an artifact. `artifact-files.ts` finds the way out by the words of its errors. */
export async function run(words: Words, options: ProgramOptions): Promise<string> {
  // The agent's locale decides how unzip writes names that are not ASCII.
  const end = await runProgram(words, { ...options, env: process.env });
  options.signal?.throwIfAborted();
  if (end.code === 0) return end.output;
  if (end.isMissing) throw new Error(`spawn ${words[0]} ENOENT`);
  throw new Error(`Command failed: ${words[0]}: ${end.errors.slice(-saidBytes)}`);
}
