import { join } from "node:path";
import { run as runProgram } from "../command";
import { repository } from "../paths";
import { addCounts, formatCounts, type Counts } from "./counts";
import { laneCount } from "./lanes";
import { jestProgram, runJest, workerMemoryLimit } from "./run-jest";
import type { TestRun } from "./test-run";

/** Projects of jest whose files run side by side. */
export interface Round {
  readonly projects: readonly [string, ...string[]];
  /** Its tests keep the processors busy, and would starve real agents in the same round. */
  readonly needsOnlyNode?: true;
  /** Each of its files needs the whole machine. */
  readonly isSerial?: true;
}

/** What `npm test` runs. */
export const quickRounds: readonly Round[] = [
  { projects: ["unit", "simulation"], needsOnlyNode: true },
];

/** What `npm run test:integration` runs. */
export const integrationRounds: readonly Round[] = [
  { projects: ["e2e", "integration", "programs"] },
  { projects: ["smoke"], isSerial: true },
];

/** The paths of the projects' test files: those that match a pattern, or all if none is given. */
export async function testFiles(
  projects: readonly string[],
  patterns: readonly string[] = [],
): Promise<readonly string[]> {
  const args = ["--selectProjects", ...projects, "--listTests", "--json", "--", ...patterns];
  const listed = await runProgram(process.execPath, [jestProgram, ...args], { cwd: repository });
  return JSON.parse(listed) as string[];
}

/**
 * The rounds, of both commands, that have a matching file.
 * @throws Error if a pattern matches no file
 */
export async function roundsMatching(patterns: readonly string[]): Promise<readonly Round[]> {
  const all = [...quickRounds, ...integrationRounds];
  const found = await Promise.all(all.map(({ projects }) => testFiles(projects, patterns)));
  const files = found.flat();
  for (const pattern of patterns)
    if (!files.some((file) => new RegExp(pattern.replace(/^(\^|\.\/)/, ""), "i").test(file)))
      throw new Error(
        `no test file matches '${pattern}'; for a long test, run \`npm run test:long -- NAME\``,
      );
  return all.filter((_, index) => found[index]?.length);
}

export async function runRounds(
  run: TestRun,
  rounds: readonly Round[],
  patterns: readonly string[] = [],
): Promise<readonly Counts[]> {
  const all: Counts[] = [];
  for (const { projects, needsOnlyNode, isSerial } of rounds) {
    if (run.isInterrupted) break;
    const options = [
      `--maxWorkers=${isSerial ? 1 : laneCount()}`,
      `--testSequencer=${join(__dirname, "longest-first.cjs")}`,
      ...(needsOnlyNode ? [workerMemoryLimit] : []),
    ];
    const args = ["--selectProjects", ...projects, ...options, "--", ...patterns];
    all.push(await runJest({ name: projects[0], args }));
  }
  return all;
}

/** Prints the last line of a run, and returns the exit code. */
export function report(all: readonly Counts[]): number {
  const counts = addCounts(all);
  process.stdout.write(`${formatCounts(counts)}\n`);
  return counts.failed === 0 ? 0 : 1;
}
