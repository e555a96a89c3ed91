import { createHash } from "node:crypto";
import { chmodSync, createReadStream, mkdirSync, readFileSync } from "node:fs";
import { statfs } from "node:fs/promises";
import { join } from "node:path";
import { replaceFile, replaceFileSync } from "../../lib/files/index";
import { usedPercent } from "../../model/node/disk-use";
import type { Disk } from "../../ports/disk";
import { jsonInPieces } from "../../model/json-pieces";

const checksumMark = "sha256:";

/**
 * Small JSON files in a private folder of the node (0700, files 0600): the value NAME is kept in
 * `DIR/NAME.json`.
 * After a crash at any moment the old or the new value is there, complete. The value is
 * read back and carries a checksum, because disks can damage what they keep. Only one process may
 * use a folder.
 */
export function openDisk(dir: string): Disk {
  try {
    mkdirSync(dir, { recursive: true, mode: 0o700 });
    // The folder may exist already, and a umask must not change its mode.
    chmodSync(dir, 0o700);
  } catch (cause) {
    throw new Error(
      `cannot use folder ${dir}: ${reasonOf(cause)}; make it writable for this agent`,
      { cause },
    );
  }
  return {
    boot: bootId(),
    writeBehind: writerBehind(dir),
    usedPercent: () => statfs(dir).then(usedPercent),
    read: (name) => readValue(pathOf(dir, name)),
    write: (name, value) => writeValue(pathOf(dir, name), value),
  };
}

function pathOf(dir: string, name: string): string {
  if (!/^[a-z][a-z0-9-]{0,63}$/.test(name))
    throw new Error(
      `'${name}' is not a valid name for a stored value: 1 to 64 of a-z, 0-9 and '-', a letter first`,
    );
  return join(dir, `${name}.json`);
}

function readValue(path: string): unknown {
  let text: string;
  try {
    text = readFileSync(path, "utf8");
  } catch (cause) {
    if (isMissing(cause)) return undefined;
    throw new Error(`cannot read ${path}: ${reasonOf(cause)}`, { cause });
  }
  const json = verified(text);
  if (json === undefined) throw damaged(path, text, "its checksum is wrong");
  try {
    return JSON.parse(json) as unknown;
  } catch {
    throw damaged(path, text, "no JSON");
  }
}

/** The message has nothing of the content, which may be secret. */
function damaged(path: string, text: string, fault: string): Error {
  return new Error(
    `${path} is damaged (${fault}, ${text.length} characters): with a majority of the other voters running, stop this agent, ` +
      `remove the file and start the agent again; it then gets the lost value from the others`,
  );
}

function writeValue(path: string, value: unknown): void {
  const json = JSON.stringify(value) as string | undefined;
  if (json === undefined)
    throw new Error(`cannot write ${path}: the value cannot be written as JSON`);
  const text = `${json}\n${checksumMark}${checksum(json)}\n`;
  try {
    replaceFileSync(path, text);
    if (readFileSync(path, "utf8") !== text) throw new Error("it reads back differently");
  } catch (cause) {
    throw notWritten(path, cause);
  }
}

function writerBehind(dir: string): Disk["writeBehind"] {
  /** By path: the last write that was asked for, and the value of one that has not begun. */
  const writes = new Map<string, Promise<void>>();
  const waiting = new Map<string, object>();
  return async (name, value) => {
    const path = pathOf(dir, name);
    const begin = (): Promise<void> => {
      const last = waiting.get(path) ?? value;
      waiting.delete(path);
      return writeValueAside(path, last);
    };
    if (!waiting.has(path))
      writes.set(path, (writes.get(path) ?? Promise.resolve()).then(begin, begin));
    waiting.set(path, value);
    await writes.get(path);
  };
}

/** The steps of `writeValue`, on the threads of Node.js and a piece at a time. */
async function writeValueAside(path: string, value: object): Promise<void> {
  const [written, read] = [createHash("sha256"), createHash("sha256")];
  function* pieces(): Generator<string> {
    for (const piece of jsonInPieces(value)) {
      written.update(piece);
      yield piece;
    }
    const last = `\n${checksumMark}${written.copy().digest("hex")}\n`;
    written.update(last);
    yield last;
  }
  try {
    await replaceFile(path, pieces());
    for await (const chunk of createReadStream(path)) read.update(chunk as Buffer);
    if (!read.digest().equals(written.digest())) throw new Error("it reads back differently");
  } catch (cause) {
    throw notWritten(path, cause);
  }
}

function notWritten(path: string, cause: unknown): Error {
  return new Error(`cannot write ${path}: ${reasonOf(cause)}; is the disk full or read-only?`, {
    cause,
  });
}

/**
 * The value's JSON; undefined if the checksum in the second line is wrong. Earlier versions
 * wrote no second line.
 */
function verified(text: string): string | undefined {
  const [json = "", mark = ""] = text.split("\n");
  return mark === "" || mark === `${checksumMark}${checksum(json)}` ? json : undefined;
}

function checksum(json: string): string {
  return createHash("sha256").update(json).digest("hex");
}

/** Linux creates a new id at each boot. */
function bootId(): string {
  return readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim();
}

function isMissing(error: unknown): boolean {
  return fieldOf(error, "code") === "ENOENT";
}

function reasonOf(error: unknown): string {
  return String(fieldOf(error, "message") ?? error);
}

function fieldOf(error: unknown, name: "code" | "message"): unknown {
  return typeof error === "object" && error !== null
    ? (error as Record<string, unknown>)[name]
    : undefined;
}
