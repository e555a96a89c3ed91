/**
 * `npm test [-- PATTERN]`: runs all tests except the long ones, and prints one line with the
 * numbers.
 */
import { join } from "node:path";
import { ensureHaproxyImage } from "./images/haproxy-image";
import { ensureNodeImage } from "./images/node-image";
import { ensureOldPostgresImage } from "./images/postgres-image";
import { ensureResticImage } from "./images/restic-image";
import { addCounts, formatCounts, type Counts } from "./test-run/counts";
import { laneCount } from "./test-run/lanes";
import { runJest, workerMemoryLimit } from "./test-run/run-jest";
import { inTestRun, type TestRun } from "./test-run/test-run";

/** The jest projects that run side by side. */
type Round = readonly [string, ...string[]];

/** Tests that need only Node.js keep the processors busy, and would starve the agents of real ones. */
const nodeRound: Round = ["unit", "simulation"];
const realRound: Round = ["e2e", "integration", "programs"];

const say = (line: string): void => void process.stderr.write(`test: ${line}\n`);

async function main(run: TestRun, chosen: readonly string[]): Promise<number> {
  const all = chosen.length > 0 ? await runChosen(run, chosen) : await runAll(run);
  const counts = addCounts(all);
  process.stdout.write(`${formatCounts(counts)}\n`);
  return counts.failed === 0 ? 0 : 1;
}

async function runChosen(run: TestRun, chosen: readonly string[]): Promise<readonly Counts[]> {
  return runRounds(run, [nodeRound, realRound], ["--passWithNoTests", "--", ...chosen]);
}

async function runAll(run: TestRun): Promise<readonly Counts[]> {
  const images = buildImages();
  const first = await runRounds(run, [nodeRound]);
  await images;
  return [...first, ...(await runRounds(run, [realRound]))];
}

async function runRounds(
  run: TestRun,
  rounds: readonly Round[],
  more: readonly string[] = [],
): Promise<readonly Counts[]> {
  const order = join(__dirname, "test-run/longest-first.cjs");
  const options = [`--maxWorkers=${laneCount()}`, `--testSequencer=${order}`];
  const all: Counts[] = [];
  for (const projects of rounds) {
    if (run.isInterrupted) break;
    const limits = projects === nodeRound ? [workerMemoryLimit] : [];
    const args = ["--selectProjects", ...projects, ...options, ...limits, ...more];
    all.push(await runJest({ name: projects[0], args }));
  }
  return all;
}

/**
 * Builds the images while the unit tests run, so that files do not each build them. If that fails,
 * the tests that need an image report the reason.
 */
async function buildImages(): Promise<void> {
  for (const ensure of [
    ensureNodeImage,
    ensureHaproxyImage,
    ensureResticImage,
    ensureOldPostgresImage,
  ])
    await ensure(say).catch(() => undefined);
}

inTestRun((run) => main(run, process.argv.slice(2)));
