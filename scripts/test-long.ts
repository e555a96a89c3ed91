/**
 * `npm run test:long [-- NAME ...] [--changed REV] [--list]`: runs the rare and long tests, and prints
 * one line with the numbers and the time.
 */
import { parseArgs } from "node:util";
import { addCounts, formatCounts, type Counts } from "./test-run/counts";
import { chooseLongTests, longTests } from "./test-run/long-tests";
import { runJest } from "./test-run/run-jest";
import { testsChangedSince } from "./test-run/subjects";
import { inTestRun, type TestRun } from "./test-run/test-run";

async function main(run: TestRun): Promise<number> {
  const startedMs = performance.now();
  const { positionals: names, values } = parseArgs({
    allowPositionals: true,
    options: { changed: { type: "string" }, list: { type: "boolean", default: false } },
  });
  const named = chooseLongTests(longTests(), names);
  const { changed, list } = values;
  const chosen = changed === undefined ? named : await testsChangedSince(named, changed);
  if (list || changed !== undefined || names.length === 0)
    process.stderr.write(chosen.map(({ name, what }) => `${name}: ${what}\n`).join(""));
  if (list) return 0;
  const all: Counts[] = [];
  for (const { name, args } of chosen) {
    if (run.isInterrupted) break;
    all.push(await runJest({ name: `long-${name}`, args, env: { COVEY_TEST_FULL: "1" } }));
  }
  const counts = addCounts(all);
  const seconds = Math.round((performance.now() - startedMs) / 1000);
  process.stdout.write(`${formatCounts(counts)} in ${seconds} s\n`);
  return counts.failed === 0 ? 0 : 1;
}

inTestRun(main);
