/** Which problems are one alert, and how long each must last. docs/operations/alerts.md has the same in tables. */
import type { StandingProblem } from "../../contract/index";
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

/** Causes that turn into each other while the trouble goes on. Such a turn is no end. */
const sameTrouble: Readonly<Record<string, string>> = {
  "job stuck": "failed",
  "service crashing": "failing",
  "service no-place": "failing",
  "service not-ready": "failing",
  "volume nearly-full": "full",
  "volume unreachable": "lost",
  "volume backup-old": "backup-fails",
  "backup backup-old": "backup-fails",
  "image few-copies": "lost",
};

function typeOf({ kind, cause }: StandingProblem): string {
  return `${kind} ${cause}`;
}

export function alertKey(problem: StandingProblem): string {
  return problemKey({ ...problem, cause: sameTrouble[typeOf(problem)] ?? problem.cause });
}

export function isLostNode(problem: StandingProblem): boolean {
  return typeOf(problem) === "node lost";
}

/** Longer than the same state lasts in a deploy, which restarts agents, Consul and instances. */
export function beginsAfterMs(problem: StandingProblem): number {
  if (["node lost", "job failed", "service rolled-back"].includes(typeOf(problem))) return 10_000;
  return problem.kind === "service" || problem.kind === "job" ? 60_000 : 30_000;
}

/** An agent that has restarted needs a minute to measure its disk again. */
export function endsAfterMs(problem: StandingProblem): number {
  if (isLostNode(problem) || problem.kind === "store") return 10_000;
  return problem.kind === "node" || problem.kind === "service" ? 90_000 : 30_000;
}

/** A new master needs minutes to see again that instances crash or stay unready, or that copies lack. */
export function rediscoveryMs(problem: StandingProblem): number {
  if (problem.kind === "node" || problem.kind === "store") return endsAfterMs(problem);
  return problem.kind === "image" ? 1_200_000 : 360_000;
}

const plainEffects = [
  "service no-place",
  "volume unreachable",
  "job stuck",
  "image few-copies",
  "backup backup-fails",
];
const neverEffects = ["rolled-back", "certificate", "own-certificate", "blocked", "unreadable"];

/**
 * Whether a lost node explains the problem. Another error of a service counts only if the node's
 * message can still name it, because it may as well be news.
 */
export function mayBeEffect(problem: StandingProblem, canBeNamed: boolean): boolean {
  const { kind, cause, severity } = problem;
  if (plainEffects.includes(typeOf(problem))) return true;
  if (kind !== "service" || neverEffects.includes(cause)) return false;
  return canBeNamed || severity === "warning";
}

/** Whether the list cannot show the problem now, so that its absence proves nothing. */
export function isHidden(problem: StandingProblem, present: ReadonlyMap<string, unknown>): boolean {
  if (problem.kind !== "node" && present.has("store Consul down")) return true;
  return present.has(problemKey({ ...problem, cause: "lost" }));
}

/** By `alertKey`. The problem of a volume's backup stands for that of the job which makes it. */
export function distinct(problems: readonly StandingProblem[]): Map<string, StandingProblem> {
  const backups = problems.filter((one) => typeOf(one) === "volume backup-fails");
  const jobs = new Set(backups.map(({ name }) => `job ${jobsOf(name).backup} failed`));
  const byKey = new Map<string, StandingProblem>();
  for (const problem of problems) {
    const key = alertKey(problem);
    if (!jobs.has(key) && !byKey.has(key)) byKey.set(key, problem);
  }
  return byKey;
}
