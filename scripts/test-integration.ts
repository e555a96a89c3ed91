/** `npm run test:integration [-- PATTERN]`: runs the tests against real programs. */
import { integrationRounds, report, roundsMatching, runRounds } from "./test-run/rounds";
import { inTestRun } from "./test-run/test-run";

inTestRun(async (run) => {
  const patterns = process.argv.slice(2);
  const rounds = patterns.length > 0 ? await roundsMatching(patterns) : integrationRounds;
  return report(await runRounds(run, rounds, patterns));
});
