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
  /** Only Node.js, or the tools of setup too, or also the images of `scripts/images`. */
  readonly needs: "node" | "tools" | "images";
  /** A limit for the number of files that run at the same time. */
  readonly mostLanes?: number;
}

/** What `npm test` runs. The first round keeps the processors busy, and would starve real agents. */
export const quickRounds: readonly Round[] = [
  { projects: ["unit", "simulation"], needs: "node" },
  { projects: ["demo"], needs: "tools" },
];

/** What `npm run test:integration` runs. */
export const integrationRounds: readonly Round[] = [
  { projects: ["slow"], needs: "node" },
  // The images are built beside it.
  { projects: ["programs"], needs: "tools", mostLanes: 2 },
  { projects: ["e2e", "integration"], needs: "images" },
  { projects: ["smoke"], needs: "images", mostLanes: 1 },
];

/** The paths of the projects' test files: those that match a pattern, or all if none is given. */
export async function testFiles(
  projects: readonly string[],
  patterns: readonly string[] = [],
): Promise<readonly string[]> {
  const args = ["--selectProjects", ...projects, "--listTests", "--json", "--", ...patterns];
  const listed = await runProgram(process.execPath, [jestProgram, ...args], {
    cwd: repository,
    deadlineMs: 300_000,
  });
  return JSON.parse(listed) as string[];
}

/**
 * The rounds, of both commands, that have a matching file.
 * @throws Error if a pattern matches no file
 */
export async function roundsMatching(patterns: readonly string[]): Promise<readonly Round[]> {
  const all = [...quickRounds, ...integrationRounds];
  const allProjects = all.flatMap(({ projects }) => projects);
  for (const pattern of patterns)
    if ((await testFiles(allProjects, [pattern])).length === 0)
      throw new Error(
        `no test file matches '${pattern}'; for a long test, run \`npm run test:long -- NAME\``,
      );
  const found = await Promise.all(all.map(({ projects }) => testFiles(projects, patterns)));
  return all.filter((_, index) => found[index]?.length);
}

export async function runRounds(
  run: TestRun,
  rounds: readonly Round[],
  patterns: readonly string[] = [],
): Promise<readonly Counts[]> {
  const all: Counts[] = [];
  for (const { projects, needs, mostLanes = Infinity } of rounds) {
    if (run.isInterrupted) break;
    const options = [
      `--maxWorkers=${Math.min(mostLanes, laneCount())}`,
      `--testSequencer=${join(__dirname, "longest-first.cjs")}`,
      ...(needs === "node"
        ? [workerMemoryLimit, `--filter=${join(__dirname, "runnable-files.cjs")}`]
        : []),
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
