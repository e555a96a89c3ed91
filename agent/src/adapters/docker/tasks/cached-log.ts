/**
 * Reads the copy that Docker keeps of a log which a driver sends away. To serve an ended container's
 * copy, Docker starts the driver again, so it refuses while the receiver is down.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { promisify } from "node:util";
import { gunzip } from "node:zlib";
import { Root } from "protobufjs";
import type { OutputLine } from "../../../ports/task-output";
import type { LogPart } from "./read-log";

/** Docker accepts `cache-max-size` and `cache-max-file`, but uses neither (moby/moby, issue 45668). */
export const cacheLimits = { files: 5, megabytes: 20 } as const;

const sizeBytes = 4;
const linesAtOnce = 1000;

/** @param folder the container's own, in Docker's data. undefined: the agent finds no copy there. */
export async function readCachedLog(
  folder: string,
  { tail = Infinity, since = "0" }: LogPart,
): Promise<AsyncIterable<readonly OutputLine[]> | undefined> {
  const files: Buffer[] = [];
  let count = 0;
  do {
    const file = await fileOf(folder, files.length);
    if (!file) break;
    files.push(file);
    count += entriesIn(file).reduce((sum) => sum + 1, 0);
  } while (count < tail && files.length < cacheLimits.files);
  if (files.length === 0) return undefined;
  return linesOf(files.reverse(), count - tail, Number(since));
}

/** Docker packs a file a moment after it has begun the next. */
async function fileOf(folder: string, age: number): Promise<Buffer | undefined> {
  const path = join(folder, `container-cached.log${age === 0 ? "" : `.${age}`}`);
  return readFile(path)
    .catch(async () => promisify(gunzip)(await readFile(`${path}.gz`)))
    .catch(() => undefined);
}

async function* linesOf(
  files: readonly Buffer[],
  skipped: number,
  sinceSeconds: number,
): AsyncGenerator<readonly OutputLine[]> {
  let lines: OutputLine[] = [];
  let count = 0;
  for (const file of files)
    for (const entry of entriesIn(file)) {
      if (count++ < skipped) continue;
      const line = lineIn(entry);
      if (secondsOf(line) >= sinceSeconds) lines.push(line);
      if (count % linesAtOnce !== 0) continue;
      if (lines.length > 0) yield lines;
      lines = [];
      await setImmediate();
    }
  if (lines.length > 0) yield lines;
}

/** Each entry has its size before and behind it. A power cut may have torn the last one. */
function* entriesIn(file: Buffer): Generator<Buffer> {
  for (let at = 0; at + sizeBytes <= file.length;) {
    const end = at + sizeBytes + file.readUInt32BE(at);
    if (end + sizeBytes > file.length || end === at + sizeBytes) return;
    yield file.subarray(at + sizeBytes, end);
    at = end + sizeBytes;
  }
}

/** The message `LogEntry` of Docker's API for log plugins. */
const logEntry = Root.fromJSON({
  nested: {
    LogEntry: {
      fields: {
        source: { id: 1, type: "string" },
        timeNano: { id: 2, type: "int64" },
        line: { id: 3, type: "bytes" },
        part: { id: 5, type: "Part" },
      },
    },
    Part: { fields: { last: { id: 1, type: "bool" } } },
  },
}).lookupType("LogEntry");

interface LogEntry {
  readonly source?: string;
  readonly timeNano?: string;
  readonly line?: Uint8Array;
  readonly part?: { readonly last?: boolean };
}

function lineIn(bytes: Buffer): OutputLine {
  const entry: LogEntry = logEntry.toObject(logEntry.decode(bytes), { longs: String });
  const { source, timeNano = "0", line = Buffer.alloc(0), part } = entry;
  const second = new Date(Number(timeNano.slice(0, -9)) * 1000).toISOString().slice(0, 19);
  return {
    time: `${second}.${timeNano.slice(-9).padStart(9, "0")}Z`,
    stream: source === "stderr" ? "stderr" : "stdout",
    text: line,
    isEnd: !part || part.last === true,
  };
}

function secondsOf({ time }: OutputLine): number {
  return Number(`${Date.parse(`${time.slice(0, 19)}Z`) / 1000}.${time.slice(20, 29)}`);
}
