import { readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { repository } from "../paths";
import { workerMemoryLimit } from "./run-jest";

export interface LongTest {
  readonly name: string;
  readonly what: string;
  /** The name of its file's folder, which chooses all long tests in it. */
  readonly group?: string;
  /** jest's arguments that select the tests. */
  readonly args: readonly string[];
}

const ending = ".long.test.ts";
const folders = ["agent/test", "provider/src", "provider/test", "constructs/test", "test/e2e"];

/** It needs public registries, so only `--official` runs it. */
export const officialTestFile = join(repository, "test/e2e/official/official.long.test.ts");

export function longTestArgs(file: string): string[] {
  return ["--selectProjects", "long", "--runInBand", "--runTestsByPath", file];
}

/** Tests that the other two commands also run, but with fewer seeds, examples and rounds. */
const withAllCounts: readonly LongTest[] = [
  {
    name: "simulations",
    what: "All seeds of the simulated clusters, and all examples of the slow unit tests.",
    args: ["--selectProjects", "simulation", "slow", "--maxWorkers=100%", workerMemoryLimit],
  },
  {
    name: "properties",
    what: "All examples of the property tests.",
    args: ["--selectProjects", "unit", "--maxWorkers=100%", workerMemoryLimit],
  },
  {
    name: "backup-scripts",
    what: "The scripts of backups with the oldest restic, too.",
    args: ["--selectProjects", "integration", "--runInBand", "--", "(backup|log)-scripts"],
  },
  {
    name: "own-project",
    what: "Covey in a project of one's own, from the package file and from a git URL.",
    args: ["--selectProjects", "e2e", "--runInBand", "--", "own-project"],
  },
];

/**
 * All long tests: files that end with `.long.test.ts`, described by their first comment, and the
 * tests above.
 */
export function longTests(): readonly LongTest[] {
  const files = folders.flatMap((folder) =>
    readdirSync(join(repository, folder), { recursive: true, encoding: "utf8" })
      .filter((path) => path.endsWith(ending))
      .map((path) => join(repository, folder, path))
      .filter((file) => file !== officialTestFile)
      .sort(),
  );
  const inFiles = files.map((file) => ({
    name: basename(file, ending),
    group: basename(dirname(file)),
    what: firstComment(readFileSync(file, "utf8")),
    args: longTestArgs(file),
  }));
  return [...inFiles, ...withAllCounts];
}

/**
 * The tests with these names or in these groups, or all if no name is given.
 * @throws Error for an unknown name
 */
export function chooseLongTests(
  all: readonly LongTest[],
  names: readonly string[],
): readonly LongTest[] {
  const isCalled = (test: LongTest, name: string): boolean =>
    test.name === name || test.group === name;
  const unknown = names.filter((name) => !all.some((test) => isCalled(test, name)));
  if (unknown.length > 0)
    throw new Error(
      `there is no long test '${unknown.join("', '")}'; there are: ${all.map(({ name }) => name).join(", ")}`,
    );
  if (names.length === 0) return all;
  return all.filter((test) => names.some((name) => isCalled(test, name)));
}

/** The first comment of a file, on one line. */
export function firstComment(source: string): string {
  const [, text = ""] = /^\/\*\*([^]*?)\*\//.exec(source) ?? [];
  return text.replace(/\s*\n \* ?/g, " ").trim();
}
