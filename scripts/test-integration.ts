/** `npm run test:integration [-- PATTERN]`: runs what `npm test` leaves out, except the long tests. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { integrationRounds, report, roundsMatching, runRounds } from "./test-run/rounds";
import { inTestRun } from "./test-run/test-run";

inTestRun(async (run) => {
  const patterns = process.argv.slice(2);
  if (patterns.length > 0)
    return report(await runRounds(run, await roundsMatching(patterns), patterns));
  // A process of its own has a lower priority, and ends with the run after Ctrl-C.
  const images = once(fork(join(__dirname, "test-run/build-images.ts")), "exit");
  const all = [];
  for (const round of integrationRounds) {
    // Otherwise a test would build its image a second time, and the builds would starve its agents.
    if (round.needs === "images") await images;
    all.push(...(await runRounds(run, [round])));
  }
  return report(all);
});
