/** Which problems are one alert. `problemTable` has the rule of each cause. */
import type { StandingProblem } from "../../contract/index";
import { alertRuleOf, type Causes } from "../../contract/problem-table";
import { problemKey } from "../../contract/standing-problem";
import { jobsOf } from "../../model/volume/volume";

export const timing = {
  /** A problem that returns within this time after its end is flapping. */
  flapsWithinMs: 1_800_000,
  /** A flapping problem has ended when it has stayed away for this time. */
  calmMs: 900_000,
  /** Effects begin within this time after a node's loss or return, and end within it after the return. */
  effectsMs: 300_000,
} as const;

function is<Kind extends keyof Causes>(
  problem: StandingProblem,
  kind: Kind,
  cause: Causes[Kind],
): boolean {
  return problem.kind === kind && problem.cause === cause;
}

export function alertKey(problem: StandingProblem): string {
  const { sameAs } = alertRuleOf(problem);
  return problemKey(sameAs === undefined ? problem : { ...problem, cause: sameAs });
}

export function isLostNode(problem: StandingProblem): boolean {
  return is(problem, "node", "lost");
}

/**
 * Whether a lost node explains the problem. An error that may as well be news counts only if the
 * node's message can still name it.
 */
export function mayBeEffect(problem: StandingProblem, canBeNamed: boolean): boolean {
  const { ofLostNode } = alertRuleOf(problem);
  if (ofLostNode === "maybe") return canBeNamed || problem.severity === "warning";
  return ofLostNode === "always";
}

/** Whether the list cannot show the problem now, so that its absence proves nothing. */
export function isHidden(problem: StandingProblem, present: ReadonlyMap<string, unknown>): boolean {
  if (problem.kind !== "node" && present.has("store Consul down")) return true;
  return present.has(problemKey({ ...problem, cause: "lost" }));
}

/** By `alertKey`. The problem of a volume's backup or drill stands for that of its job. */
export function distinct(problems: readonly StandingProblem[]): Map<string, StandingProblem> {
  const jobs = new Set(problems.flatMap(jobBehind).map((job) => `job ${job} failed`));
  const byKey = new Map<string, StandingProblem>();
  for (const problem of problems) {
    const key = alertKey(problem);
    if (!jobs.has(key) && !byKey.has(key)) byKey.set(key, problem);
  }
  return byKey;
}

function jobBehind(problem: StandingProblem): string[] {
  const { backup, restore } = jobsOf(problem.name);
  if (is(problem, "volume", "backup-fails")) return [backup];
  return is(problem, "volume", "drill-fails") ? [restore] : [];
}
