/**
 * `npm test [-- PATTERN]`: runs unit tests, simulations and one real cluster, or any matching files
 * that are not long. It skips the tests against real programs if setup could not get those.
 */
import { existsSync, readFileSync } from "node:fs";
import { missingFile } from "./setup-steps/missing";
import { quickRounds, report, roundsMatching, runRounds } from "./test-run/rounds";
import { inTestRun, say } from "./test-run/test-run";

inTestRun(async (run) => {
  const patterns = process.argv.slice(2);
  const wanted = patterns.length > 0 ? await roundsMatching(patterns) : quickRounds;
  const missing = existsSync(missingFile) ? readFileSync(missingFile, "utf8") : "";
  const rounds = wanted.filter(({ needs }) => needs === "node" || missing === "");
  if (rounds.length === 0) throw new Error(`these tests cannot run, ${reason(missing)}`);
  const counts = await runRounds(run, rounds, patterns);
  if (rounds.length < wanted.length)
    say(`SKIPPED the tests with a real cluster or real programs, ${reason(missing)}`);
  return report(counts);
});

function reason(missing: string): string {
  return `because this machine lacks:\n${missing}Get these and run \`npm test\` again. As root on Debian, it installs them itself.`;
}
