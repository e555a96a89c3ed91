/**
 * Jobs that follow each other form a graph. A run names its round, unless its job's parents have
 * different roots. Then the times tell which runs led to it: its parents' last successes.
 */
import type { RunResult } from "../../contract";

export interface Step {
  readonly name: string;
  readonly after: readonly string[];
  /** In any order. */
  readonly runs: readonly RunResult[];
}

/** The steps that are connected to this one, in any direction, and the step itself. */
export function connectedSteps(name: string, all: readonly Step[]): Step[] {
  const names = new Set([name]);
  // A set's loop also visits the names that it adds.
  for (const reached of names)
    for (const step of all) {
      if (step.name === reached) for (const parent of step.after) names.add(parent);
      if (step.after.includes(reached)) names.add(step.name);
    }
  return all.filter((step) => names.has(step.name));
}

/** By job: the runs that led to this run or followed from it. Other jobs are missing. */
export function roundOf(
  steps: readonly Step[],
  job: string,
  run: RunResult,
): Map<string, RunResult> {
  const round = new Map([[job, run]]);
  for (const [name, known] of round) {
    const own = steps.find((step) => step.name === name);
    for (const step of steps) {
      if (!own || round.has(step.name)) continue;
      const found = neighbourRun(own, known, step);
      if (found) round.set(step.name, found);
    }
  }
  return round;
}

function neighbourRun(step: Step, run: RunResult, other: Step): RunResult | undefined {
  if (step.after.includes(other.name)) return causeOf(run, other);
  if (!other.after.includes(step.name)) return undefined;
  return other.runs
    .filter((candidate) => causeOf(candidate, step)?.id === run.id)
    .sort((a, b) => a.nominalMs - b.nominalMs)[0];
}

/** The parent's run in the same round, or else its last success before the run began. */
function causeOf(run: RunResult, parent: Step): RunResult | undefined {
  if (run.cause !== "after") return undefined;
  const { round } = run;
  if (round)
    return parent.runs.find((one) => {
      const own = one.round ?? { job: parent.name, run: one.id };
      return own.job === round.job && own.run === round.run;
    });
  return parent.runs
    .filter(({ state, endedMs = Infinity }) => state === "succeeded" && endedMs <= run.nominalMs)
    .sort((a, b) => (b.endedMs ?? 0) - (a.endedMs ?? 0))[0];
}
