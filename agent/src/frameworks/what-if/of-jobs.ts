/** The cost of a death for jobs: for the runs that are under way, and for the next ones. */
import type { Effect } from "../../contract/what-if";
import type { JobSpec } from "../../model/job";
import { taskLabels } from "../../model/task/task-labels";
import type { Steps } from "../../ports/slices";
import { type Death, nodeWords, theMaster, untilForgotten, type Verdict } from "./death";
import { type Amounts, explainNoPlace, sumOf } from "./no-place";
import { yieldingOf } from "./replacing";
import type { Survey } from "./survey";
import { Trial } from "./trial";

/**
 * By job: a node that takes its next run before any death. undefined: other tasks must give way for
 * it. A job that has no place at all is absent.
 */
export type Witnesses = ReadonlyMap<string, string | undefined>;

export function* witnessesOf(survey: Survey): Steps<Witnesses> {
  const { away, volumes } = survey.snapshot;
  const dead = new Set(away);
  const plain = new Trial(survey, dead);
  const forced = new Trial(survey, dead, yieldingOf(survey, dead));
  const found = new Map<string, string | undefined>();
  for (const job of survey.jobs) {
    const placement = plain.tryJob(job, volumes);
    if (placement.kind === "placed") found.set(job.name, placement.room.node);
    else if (forced.tryJob(job, volumes).kind === "placed") found.set(job.name, undefined);
    yield;
  }
  return found;
}

interface After {
  readonly death: Death;
  /** They hold the replacements of the services, which come before the next run. */
  readonly trials: readonly Trial[];
  readonly witnesses: Witnesses;
  readonly newNode: Amounts;
}

export function* effectsOnJobs(after: After): Steps<Effect[]> {
  const { death, trials, witnesses } = after;
  const { survey, dead } = death;
  const running = Map.groupBy(
    [...dead].flatMap((node) => survey.tasksOn.get(node) ?? []),
    ({ spec }) => spec.labels[taskLabels.job],
  );
  const effects: Effect[] = [];
  for (const job of survey.jobs) {
    const witness = witnesses.get(job.name);
    const isUntouched =
      witness !== undefined &&
      !dead.has(witness) &&
      trials.every(({ filled }) => !filled.has(witness));
    const nodes = running.get(job.name)?.map(({ node }) => node);
    if (isUntouched && !nodes && death.hasMaster) continue;
    const verdict = death.hasMaster
      ? (ofNextRun(job, after) ?? (nodes && ofRunning(job, nodes, death)))
      : ({ outcome: "down", reason: "no master starts its runs", cause: theMaster } as const);
    if (verdict) effects.push({ kind: "job", name: job.name, ...verdict });
    yield;
  }
  return effects;
}

function ofNextRun(job: JobSpec, after: After): Verdict | undefined {
  const { death, trials, witnesses, newNode } = after;
  const placement = trials
    .map((trial) => trial.tryJob(job, death.takenOver))
    .find((one) => one.kind === "refused");
  if (!placement) return undefined;
  const { refusals } = placement;
  // Its volume says why, and passes that on.
  if (job.volumes && refusals.every(({ rule }) => rule === "volume")) return undefined;
  const { reason, mend } = explainNoPlace({
    thing: { kind: "job", name: job.name },
    need: job,
    refusals,
    quota: undefined,
    newNode: sumOf([
      [newNode, 1],
      [job, 1],
    ]),
  });
  return {
    outcome: "does-not-fit",
    reason: `its next run has no place: ${reason}`,
    mend,
    ...(witnesses.has(job.name) && { breaksPromise: true }),
  };
}

function ofRunning({ name, mayRepeat }: JobSpec, nodes: readonly string[], death: Death): Verdict {
  const where = `its run on ${nodeWords(nodes)}`;
  if (mayRepeat) return { outcome: "pauses", reason: `${where} starts anew on another node` };
  return {
    ...untilForgotten(death, nodes, `${where} must not run twice, so it waits`),
    mend: `set 'mayRepeat: true' on job '${name}', if it may run twice`,
  };
}
