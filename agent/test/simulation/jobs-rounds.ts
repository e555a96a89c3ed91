/** The promises of rounds. A round is known only by the time that its containers got. */
import type { RunView } from "../../src/contract/index";
import type { JobSpec } from "../../src/model/job";
import type { JobContainer } from "./jobs-containers";

export interface RoundsJob {
  readonly spec: JobSpec;
  readonly containers: readonly JobContainer[];
  readonly runs: readonly RunView[];
  readonly keys?: readonly string[];
  readonly pauses?: readonly unknown[];
  /** `isSure` false: the master may have seen another end. */
  readonly successes: readonly {
    readonly forMs: number;
    readonly atMs: number;
    readonly isSure: boolean;
  }[];
}

type Jobs = ReadonlyMap<string, RoundsJob>;

function parentsOf(name: string, jobs: Jobs): readonly string[] {
  return jobs.get(name)?.spec.after ?? [];
}

export function rootOf(name: string, jobs: Jobs): string {
  const roots = new Set(parentsOf(name, jobs).map((parent) => rootOf(parent, jobs)));
  const [root] = roots;
  return root !== undefined && roots.size === 1 ? root : name;
}

/** The job itself, and those above it up to its root. */
function lineOf(name: string, jobs: Jobs): string[] {
  const above = rootOf(name, jobs) === name ? [] : parentsOf(name, jobs);
  return [name, ...above.flatMap((parent) => lineOf(parent, jobs))];
}

function isAsked({ keys = [] }: RoundsJob, { run }: JobContainer): boolean {
  return keys.some((key) => run.endsWith(`-${key}`));
}

/** By the time of each round that reaches the job: the parents that it reaches. */
function roundsOf(name: string, jobs: Jobs): Map<number, string[]> {
  const rounds = lineOf(name, jobs)
    .slice(1)
    .flatMap((origin) => {
      const job = jobs.get(origin);
      const isRoot = rootOf(origin, jobs) === origin;
      const reached = parentsOf(name, jobs).filter((one) => lineOf(one, jobs).includes(origin));
      const begun = job?.containers.filter((one) => isRoot || isAsked(job, one)) ?? [];
      return begun.map(({ forMs }) => [forMs, reached] as const);
    });
  return new Map(rounds);
}

/** The job runs once for each round in which its parents succeed, after them, and for no other. */
export function brokenRounds(name: string, jobs: Jobs): string[] {
  const job = jobs.get(name);
  if (!job) return [];
  const rounds = roundsOf(name, jobs);
  const following = job.containers.filter((one) => !isAsked(job, one));
  const successOf = (parent: string, forMs: number) =>
    jobs.get(parent)?.successes.find((one) => one.forMs === forMs);
  const wrong = following.flatMap(({ task, run, forMs, fromMs }) => {
    const reached = rounds.get(forMs);
    if (!reached) return [`${task} stands for a time at which no round began`];
    const twin = following.find((one) => one.forMs === forMs && one.run !== run);
    if (twin) return [`runs ${run} and ${twin.run} belong to one round`];
    return reached
      .filter((parent) => (successOf(parent, forMs)?.atMs ?? Infinity) > fromMs)
      .map((parent) => `${task} started before ${parent} had succeeded in its round`);
  });
  const lost = [...rounds]
    .filter(([forMs, reached]) => reached.every((parent) => successOf(parent, forMs)?.isSure))
    .filter(([forMs]) => following.every((one) => one.forMs !== forMs))
    .filter(([forMs, reached]) => !isExcused(job, forMs, reached))
    .map(([forMs]) => `nothing followed the round of ${new Date(forMs).toISOString()}`);
  return [...wrong, ...lost];
}

/** A round that is left out must be listed, and the job must have had a reason. */
function isExcused(
  { spec, runs, pauses = [] }: RoundsJob,
  forMs: number,
  reached: string[],
): boolean {
  const { after = [], everywhere = false } = spec;
  const mayLeaveOut = pauses.length > 0 || reached.length < after.length || everywhere;
  return mayLeaveOut && runs.some((run) => run.state === "skipped" && run.nominalMs === forMs);
}
