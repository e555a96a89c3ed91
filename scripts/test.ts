/** `npm test [-- PATTERN]`: runs the quick tests, or any that match and are not long. */
import { quickRounds, report, roundsMatching, runRounds } from "./test-run/rounds";
import { inTestRun } from "./test-run/test-run";

inTestRun(async (run) => {
  const patterns = process.argv.slice(2);
  const rounds = patterns.length > 0 ? await roundsMatching(patterns) : quickRounds;
  return report(await runRounds(run, rounds, patterns));
});
