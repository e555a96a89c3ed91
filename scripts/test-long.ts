/**
 * `npm run test:long [-- NAME ...] [--changed REV] [--list]`: runs the rare and long tests, and prints
 * one line with the numbers and the time. `--official [SYSTEM ...] [--mirror HOST:PORT] [--record FILE]`
 * runs the systems on their default images instead.
 */
import { join } from "node:path";
import { parseArgs } from "node:util";
import { coveyDir } from "./paths";
import { addCounts, formatCounts, type Counts } from "./test-run/counts";
import { chooseLongTests, longTests } from "./test-run/long-tests";
import { testOfficialImages } from "./test-run/official-images";
import { runJest } from "./test-run/run-jest";
import { testsChangedSince } from "./test-run/subjects";
import { inTestRun, type TestRun } from "./test-run/test-run";

async function main(run: TestRun): Promise<number> {
  const startedMs = performance.now();
  const { positionals: names, values } = parseArgs({
    allowPositionals: true,
    options: {
      changed: { type: "string" },
      list: { type: "boolean", default: false },
      official: { type: "boolean", default: false },
      mirror: { type: "string" },
      record: { type: "string", default: join(coveyDir, "official.json") },
    },
  });
  const { changed, list, official, mirror, record } = values;
  if (official && (list || changed !== undefined))
    throw new Error("--official takes neither --list nor --changed; name the systems instead");
  if (official) return report(await testOfficialImages(run, { names, mirror, record }), startedMs);
  const named = chooseLongTests(longTests(), names);
  const chosen = changed === undefined ? named : await testsChangedSince(named, changed);
  if (list || changed !== undefined || names.length === 0)
    process.stderr.write(chosen.map(({ name, what }) => `${name}: ${what}\n`).join(""));
  if (list) return 0;
  const all: Counts[] = [];
  for (const { name, args } of chosen) {
    if (run.isInterrupted) break;
    all.push(await runJest({ name: `long-${name}`, args, env: { COVEY_TEST_FULL: "1" } }));
  }
  return report(addCounts(all), startedMs);
}

/** Returns the exit code. */
function report(counts: Counts, startedMs: number): number {
  const seconds = Math.round((performance.now() - startedMs) / 1000);
  process.stdout.write(`${formatCounts(counts)} in ${seconds} s\n`);
  return counts.failed === 0 ? 0 : 1;
}

inTestRun(main);
