import { isUtf8 } from "node:buffer";
import { closeSync, openSync, readSync } from "node:fs";
import JSON5 from "json5";
import { errorMessage } from "../../model/error-message";
import { UsageError } from "../../cli/usage-error";

const mebibyte = 1024 * 1024;
export const mostImportBytes = 16 * mebibyte;
/** The readers of a document call themselves for each level. Marathon's deepest groups need 75. */
const deepest = 128;

/**
 * The JSON in a file that a person may have edited: in UTF-8 or UTF-16, with comments or a comma too
 * many. `-` is the standard input. Throws UsageError.
 */
export function readJsonFile(file: string): unknown {
  return parseJson(readTextFile(file), file);
}

/** Throws UsageError with the line and the column. */
export function parseJson(text: string, name: string): unknown {
  const json = parseAnyJson(text, name);
  let level = [json];
  for (let depth = 0; level.length > 0; depth++) {
    if (depth > deepest)
      throw new UsageError(
        `${name} is nested more than ${deepest} levels deep, the most that Covey reads: check that it is the right file`,
      );
    level = level.flatMap((one): unknown[] =>
      one && typeof one === "object" ? Object.values(one) : [],
    );
  }
  return json;
}

function parseAnyJson(text: string, name: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // JSON5 forgives more and names the line, but it is many times slower.
  }
  try {
    return JSON5.parse(text);
  } catch (error) {
    const why = errorMessage(error).replace(/^JSON5: /, "");
    throw new UsageError(`${name} is not JSON: ${why}`, { cause: error });
  }
}

/** The text of a file, as `decodeText` gives it. `-` is the standard input. Throws UsageError. */
export function readTextFile(file: string, mostBytes = mostImportBytes): string {
  const bytes = firstBytes(file, mostBytes + 1);
  if (bytes.length > mostBytes) throw tooLarge(file, mostBytes);
  return decodeText(bytes, file);
}

export function tooLarge(name: string, mostBytes: number): UsageError {
  return new UsageError(
    `${name} is larger than ${mostBytes / mebibyte} MiB, the most that an import reads: import it in parts`,
  );
}

/** Pipes and devices have no size, so the limit applies to the reading itself. */
function firstBytes(file: string, most: number): Buffer {
  let descriptor = 0;
  try {
    if (file !== "-") descriptor = openSync(file, "r");
    const bytes = Buffer.allocUnsafe(most);
    let length = 0;
    for (let got = 1; got > 0 && length < most; length += got)
      got = readSync(descriptor, bytes, length, most - length, null);
    return bytes.subarray(0, length);
  } catch (error) {
    throw new UsageError(`cannot read ${file}: ${errorMessage(error)}`, { cause: error });
  } finally {
    if (descriptor !== 0) closeSync(descriptor);
  }
}

/** Reads UTF-8 or UTF-16, drops a byte order mark and turns CRLF into LF. Throws UsageError. */
export function decodeText(bytes: Buffer, name: string): string {
  const encoding = encodingOf(bytes);
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes).replaceAll("\r\n", "\n");
  } catch (cause) {
    const line = firstBadLine(bytes, encoding);
    throw new UsageError(`${name}:${line}: is not text in UTF-8 or UTF-16: save it as UTF-8`, {
      cause,
    });
  }
}

function firstBadLine(bytes: Buffer, encoding: string): number {
  if (encoding !== "utf-8")
    return new TextDecoder(encoding).decode(bytes).split("\uFFFD", 1).join("").split("\n").length;
  const lines = bytes.toString("latin1").split("\n");
  return lines.findIndex((line) => !isUtf8(Buffer.from(line, "latin1"))) + 1;
}

/** Such a file begins with an ASCII character, so a zero among the first two bytes tells the order. */
function encodingOf([first, second]: Buffer): string {
  if (first === 0xfe || first === 0) return "utf-16be";
  return first === 0xff || second === 0 ? "utf-16le" : "utf-8";
}
