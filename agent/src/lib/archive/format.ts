/**
 * The archive that fills a volume. It is JSON lines: a head, the entries, `null`, the listing of a
 * second reading of the source, and `null`. A file's blocks follow its entry, each after one byte
 * that tells data from a hole.
 */
import { createHash, type Hash } from "node:crypto";
import type { ByteReader } from "./byte-reader";
import type { Entry } from "./entry";

const format = 1;
/** This many small files are read or written at once, because each call waits for another thread. */
export const filesAtOnce = 16;
export const blockBytes = 128 * 1024;
const zeros = Buffer.alloc(blockBytes);
const marks = { hole: Buffer.of(0), data: Buffer.of(1) } as const;

export interface TimedEntry extends Entry {
  /** When it was modified, in seconds. */
  readonly time: number;
}

export interface Item {
  readonly entry: TimedEntry;
  /** In the lengths of `blockLengths`. Read them before the next item. */
  readonly blocks?: AsyncIterable<Buffer> | readonly Buffer[];
}

export interface Source {
  /** For messages. */
  readonly title: string;
  /** Containers could use its files whoever owned them, as on a Mac. */
  readonly ignoresOwners: boolean;
  /** Depth first, sorted by the bytes of the names. It begins with ".", unless it is one file. */
  items(wanted?: "without blocks"): AsyncIterable<Item>;
}

export function* blockLengths(size: number): Generator<number> {
  for (let left = size; left > 0; left -= blockBytes) yield Math.min(left, blockBytes);
}

function isHole(block: Buffer): boolean {
  return block.equals(zeros.subarray(0, block.length));
}

export function hasChanged(what: string): Error {
  return new Error(`${what} has changed while it was read: stop what writes to it, and try again`);
}

/** Reads the source twice. It throws before the archive's end if the readings differ. */
export async function* pack(source: Source): AsyncGenerator<Buffer> {
  const parts: Buffer[] = [];
  let bytes = 0;
  for await (const part of partsOf(source)) {
    parts.push(part);
    bytes += part.length;
    if (bytes < blockBytes) continue;
    yield Buffer.concat(parts.splice(0));
    bytes = 0;
  }
  yield Buffer.concat(parts);
}

async function* partsOf(source: Source): AsyncGenerator<Buffer> {
  const [first, second] = [createHash("sha256"), createHash("sha256")];
  yield lineOf({ format, ignoresOwners: source.ignoresOwners });
  for await (const { entry, blocks = [] } of source.items()) {
    const hash = createHash("sha256");
    yield lineOf(entry);
    for await (const block of blocks) {
      const stored = storedForm(block);
      hash.update(stored);
      yield stored;
    }
    first.update(lineOf(withContent(entry, hash)));
  }
  yield lineOf(null);
  for await (const entry of listItems(source.items())) {
    second.update(lineOf(entry));
    yield lineOf(entry);
  }
  if (!first.digest().equals(second.digest())) throw hasChanged(source.title);
  yield lineOf(null);
}

/** The entries, with the checksums of their files. */
export async function* listItems(
  items: AsyncIterable<Item>,
  signal?: AbortSignal,
): AsyncGenerator<TimedEntry> {
  for await (const { entry, blocks = [] } of items) {
    const hash = createHash("sha256");
    for await (const block of blocks) {
      signal?.throwIfAborted();
      hash.update(storedForm(block));
    }
    yield withContent(entry, hash);
  }
}

export async function readHead(reader: ByteReader): Promise<Pick<Source, "ignoresOwners">> {
  const head = JSON.parse(await reader.line()) as { format?: number; ignoresOwners: boolean };
  if (head.format === format) return head;
  throw new Error("this agent does not know the format of the archive: upgrade it");
}

/** Reads the entries or the listing. */
export async function* readEntries(reader: ByteReader): AsyncGenerator<TimedEntry> {
  for (;;) {
    const entry = JSON.parse(await reader.line()) as TimedEntry | null;
    if (!entry) return;
    yield entry;
  }
}

/** The data of the file whose entry was just read, without its holes. */
export async function* readData(
  reader: ByteReader,
  size: number,
): AsyncGenerator<{ offset: number; data: Buffer }> {
  let offset = 0;
  for (const length of blockLengths(size)) {
    if (marks.data.equals(await reader.take(1))) yield { offset, data: await reader.take(length) };
    offset += length;
  }
}

function storedForm(block: Buffer): Buffer {
  return isHole(block) ? marks.hole : Buffer.concat([marks.data, block]);
}

function withContent(entry: TimedEntry, hash: Hash): TimedEntry {
  return entry.size === undefined ? entry : { ...entry, content: hash.digest("base64") };
}

function lineOf(value: object | null): Buffer {
  return Buffer.from(`${JSON.stringify(value)}\n`);
}
