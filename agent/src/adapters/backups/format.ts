/**
 * The file `cluster.backup`: a header in JSON, a line break, gzip of one JSON line for each key, and
 * the SHA-256 of all that in hex.
 */
import { createHash } from "node:crypto";
import { createInterface } from "node:readline";
import { buffer } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { createGunzip, createGzip } from "node:zlib";
import { backupLimits } from "../../model/backup/backup";
import type { Backup, BackupHeader, Contents } from "../../model/backup/contents";
import { sizeText } from "../../model/image/blob";

const format = "covey-backup-1";
const checksumLength = 64;
const parts = ["state", "records", "keys"] as const;

/** Works in small steps, so that a master with a large store keeps its heartbeats. */
export async function encode({ state, records, keys, ...header }: Backup): Promise<Buffer> {
  const body = await pipeline(textOf({ state, records, keys }), createGzip(), buffer);
  const file = Buffer.concat([Buffer.from(`${JSON.stringify({ format, ...header })}\n`), body]);
  return Buffer.concat([file, Buffer.from(checksumOf(file))]);
}

function* textOf(contents: Contents): Generator<string> {
  let [text, length] = ["", 0];
  for (const part of parts)
    for (const entry of contents[part]) {
      // The reader of lines would break at these two characters, which JSON leaves as they are.
      const line = JSON.stringify([part, ...entry])
        .replaceAll("\u2028", "\\u2028")
        .replaceAll("\u2029", "\\u2029");
      refuseLarge((length += line.length));
      text += `${line}\n`;
      if (text.length < 65_536) continue;
      yield text;
      text = "";
    }
  yield text;
}

/** Throws Error unless the file is a whole backup. */
export function verify(file: Buffer): void {
  const [, found] = /^\{"format":"(covey-backup-\d+)"/.exec(file.toString("latin1", 0, 40)) ?? [];
  if (found === undefined) throw new Error("the file is not a backup of a cluster");
  if (found !== format)
    throw new Error(`the backup has the format ${found}: upgrade the cluster first`);
  if (checksumOf(file.subarray(0, -checksumLength)) !== file.subarray(-checksumLength).toString())
    throw new Error(
      "the backup is damaged or cut short, because its checksum is wrong: take another copy",
    );
}

export async function decode(file: Buffer): Promise<Backup> {
  verify(file);
  const end = file.indexOf("\n");
  const { cluster, version, atMs, line, passwords } = JSON.parse(
    file.toString("utf8", 0, end),
  ) as BackupHeader;
  const texts = (): Map<string, string> => new Map();
  const contents = { state: texts(), records: texts(), keys: texts() };
  const input = createGunzip().end(file.subarray(end + 1, -checksumLength));
  let length = 0;
  for await (const entry of createInterface({ input })) {
    refuseLarge((length += entry.length));
    const [part, key, text] = JSON.parse(entry) as [keyof Contents, string, string];
    contents[part].set(key, text);
  }
  return { cluster, version, atMs, line, passwords, ...contents };
}

function refuseLarge(length: number): void {
  if (length > backupLimits.storeBytes)
    throw new Error(
      `a backup takes at most ${sizeText(backupLimits.storeBytes)} of the store: let jobs keep fewer runs`,
    );
}

function checksumOf(data: Uint8Array): string {
  return createHash("sha256").update(data).digest("hex");
}
