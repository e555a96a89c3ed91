import { DEFAULT_NAMES } from "../../../../cli/init/compose-project";
import { join } from "node:path";
import type { Files } from "./files";

const OVERRIDE_NAMES = [
  "compose.override.yml",
  "compose.override.yaml",
  "docker-compose.override.yml",
  "docker-compose.override.yaml",
];

/** The paths of the files that Compose reads in a folder by default: the main one and its override. */
export function findComposeFiles(directory: string, files: Files): string[] {
  const first = (names: readonly string[]) =>
    names.map((name) => join(directory, name)).find((path) => files.read(path) !== undefined);
  const main = first(DEFAULT_NAMES);
  if (main === undefined) return [];
  const override = first(OVERRIDE_NAMES);
  return override === undefined ? [main] : [main, override];
}
