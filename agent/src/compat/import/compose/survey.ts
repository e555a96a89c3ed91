/** The facts that an import takes from the files beside the compose files. */
import { isUtf8 } from "node:buffer";
import {
  accessSync,
  constants,
  lstatSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
} from "node:fs";
import { join } from "node:path";
import { provisionLimits } from "../../../model/task/limits";

/** A deploy carries this much into a new volume. More is for `covey volumes import`. */
const fillLimits = { bytes: 64 * 1024 * 1024, entries: 10_000 };
const textBytesMost = 1024 * 1024;

export interface Found {
  readonly kind: "file" | "folder";
  /** The text of each file. undefined: a file is binary, or they exceed the limits of `files`. */
  readonly texts: readonly string[] | undefined;
  /** All paths in it but folders. undefined: one is unreadable, or a deploy cannot carry them all. */
  readonly files: readonly string[] | undefined;
}

export interface Survey {
  /** undefined: nothing is at this path. */
  readonly look: (path: string) => Found | undefined;
  /** A file that Docker reads in any encoding, such as a Dockerfile. undefined: it cannot be read. */
  readonly text: (path: string) => string | undefined;
  /** The path without symbolic links. undefined: nothing is there. */
  readonly real: (path: string) => string | undefined;
  /** The names in a folder. */
  readonly list: (folder: string) => readonly string[];
}

export function diskSurvey(): Survey {
  const seen = new Map<string, Found | undefined>();
  const texts = new Map<string, string | undefined>();
  return {
    look: (path) => (seen.has(path) ? seen : seen.set(path, look(path))).get(path),
    text: (path) =>
      (texts.has(path)
        ? texts
        : texts.set(
            path,
            attempt(() => textAt(path)),
          )
      ).get(path),
    real: (path) => attempt(() => realpathSync(path)),
    list: (folder) => attempt(() => readdirSync(folder).sort()) ?? [],
  };
}

function look(path: string): Found | undefined {
  const stats = attempt(() => statSync(path));
  if (!stats) return undefined;
  const files = attempt(() => filesAt(path));
  const texts = files && attempt(() => textsOf(files));
  return { kind: stats.isDirectory() ? "folder" : "file", files, texts };
}

function textAt(path: string): string | undefined {
  const stats = statSync(path);
  if (!stats.isFile() || stats.size > textBytesMost) return undefined;
  return new TextDecoder().decode(readFileSync(path));
}

/** The walk ends at the limits, so a folder such as node_modules costs little. */
function filesAt(start: string): string[] | undefined {
  const files: string[] = [];
  const paths = [start];
  let room = fillLimits.bytes;
  for (const path of paths) {
    const stats = path === start ? statSync(path) : lstatSync(path);
    if (stats.isFile()) accessSync(path, constants.R_OK);
    if (stats.isDirectory()) for (const name of readdirSync(path)) paths.push(join(path, name));
    else files.push(path);
    room -= stats.size;
    if (room < 0 || paths.length > fillLimits.entries) return undefined;
  }
  return files;
}

function textsOf(files: readonly string[]): string[] | undefined {
  if (files.length > provisionLimits.files) return undefined;
  const texts: string[] = [];
  let room = provisionLimits.secretsAndFilesBytes;
  for (const path of files) {
    const stats = statSync(path);
    room -= stats.size;
    if (!stats.isFile() || room < 0) return undefined;
    const content = readFileSync(path);
    if (!isUtf8(content) || content.includes(0)) return undefined;
    texts.push(content.toString());
  }
  return texts;
}

/** A database's folder often belongs to another user, and then cannot be read. */
function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
