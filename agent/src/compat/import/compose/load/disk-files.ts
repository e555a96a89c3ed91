import { type Stats, statSync } from "node:fs";
import { readTextFile } from "../../read-file";
import type { Files } from "./files";

/** YAML is slow to parse, so its limit is lower than that of JSON. */
const MAX_FILE_BYTES = 1024 * 1024;

export const diskFiles: Files = {
  // A folder is no file: `.env` is also a common name for a virtual environment of Python.
  read: (path) =>
    path === "-" || statOf(path)?.isDirectory() === false
      ? readTextFile(path, MAX_FILE_BYTES)
      : undefined,
  isDirectory: (path) => statOf(path)?.isDirectory() === true,
};

/** A path that cannot be reached counts as absent. */
function statOf(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}
