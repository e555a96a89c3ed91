/** `npm run check`: the checks that read the sources and run no test, one on each processor. */
import { availableParallelism } from "node:os";
import { runCheck, sourceChecks, type Check } from "./test-run/checks";

/** Runs checks from the list until it is empty. Resolves to the names of the failed ones. */
async function runLane(left: Check[]): Promise<readonly string[]> {
  const failed: string[] = [];
  for (let check = left.shift(); check; check = left.shift())
    if (!(await runCheck(check, console.log))) failed.push(check.name);
  return failed;
}

async function main(): Promise<void> {
  const left = [...sourceChecks];
  const lanes = Array.from({ length: availableParallelism() }, () => runLane(left));
  const failed = (await Promise.all(lanes)).flat();
  if (failed.length === 0) return;
  console.log(`check failed: ${failed.join(", ")}`);
  process.exitCode = 1;
}

void main();
