/**
 * The runs that services and jobs wait for (`beforeUpdate`). Those of one release share a run. The master
 * never sees a release, only single services, so the job's record tells which of them belong together.
 */
import { containerParts } from "../../model/definition/field";
import { fingerprint } from "../../model/fingerprint";
import type { JobSpec } from "../../model/job";
import { shownProvision } from "../../model/task/provision";
import { templateFields, templateOf } from "../../model/task/task";
import type { Instant } from "../../ports/framework";
import type { Step, StepState } from "../kit/step";
import { noRoomFor } from "./admission";
import { beginWanted } from "./begin";
import { definitionOf, type JobState, specOf, type StoredStep } from "./job-state";
import { isAway, nodesOf, type Run } from "./run";
import type { JobsState } from "./state";

/** If the job has not changed, updates to one revision within this time after its run count as one release. */
const releaseMs = 3_600_000;

/** The step before a job's new definition. undefined: it names none, or its container stays the same. */
export function stepBefore(before: JobSpec | undefined, next: JobSpec): Step | undefined {
  if (next.beforeUpdate === undefined) return undefined;
  const version = containerOf(next);
  if (before && containerOf(before) === version) return undefined;
  return { name: next.beforeUpdate, of: `job/${next.name}`, version };
}

function containerOf(spec: JobSpec): string {
  const provision = shownProvision(spec.provision);
  return fingerprint(containerParts(templateFields, { ...templateOf(spec), provision }));
}

/** Gives the step a run unless it has one, and tells how that run is. */
export function takeStep(
  state: JobsState,
  job: JobState | undefined,
  asked: Step,
  at: Instant,
): StepState {
  const { name, of, version, revision } = asked;
  if (!job?.spec) return { state: "failed", run: undefined, message: `there is no job '${name}'` };
  // Only the record knows whether the step has run.
  if (job.damaged) return { state: "running" };
  const { record, spec } = job;
  let step = record.steps[of];
  if (step?.version !== version) {
    const shared = sharedRun(job, spec, asked, at);
    // The step would be skipped, and then never end. It begins when it is asked for again.
    if (!shared && noRoomFor(job) !== undefined) return { state: "running" };
    const wanted = { spec, cause: "update", nominalMs: at.wallMs } as const;
    step = {
      run: shared?.run ?? beginWanted(state, job, wanted, at).id,
      ...shared,
      version,
      revision,
    };
    record.steps[of] = step;
    state.changed(job);
  }
  const { end, run } = step;
  if (!end) return openStep(record.open.find(({ id }) => id === run));
  return end.state === "failed"
    ? { state: "failed", message: end.message, run }
    : { state: end.state };
}

function openStep(run: Run | undefined): StepState {
  return run && isAway(run) ? { state: "running", lostOn: nodesOf(run) } : { state: "running" };
}

/** The step gets another run if its run has failed, or if the job has changed since. */
export function renewStep(state: JobsState, job: JobState | undefined, step: Step): void {
  const stored = job?.record.steps[step.of];
  if (!job?.spec || stored?.version !== step.version) return;
  if (stored.end?.state !== "failed" && ranAs(job, stored) === definitionOf(job.spec)) return;
  // The rest stays, so that no success from before this run is taken for the latest.
  job.record.steps[step.of] = { ...stored, version: "" };
  state.changed(job);
}

/**
 * The job's latest run, if it also serves this step.
 * A failure never does: a service that comes after it tries again.
 */
function sharedRun(
  job: JobState,
  spec: JobSpec,
  asked: Step,
  at: Instant,
): Omit<StoredStep, "version"> | undefined {
  const definition = definitionOf(spec);
  const open = job.record.open.findLast(({ cause }) => cause === "update");
  if (open) return runsAs(job, open, definition) ? { run: open.id } : undefined;
  const [latest] = Object.values(job.record.steps).sort((a, b) => endedMs(b) - endedMs(a));
  if (latest?.end?.state !== "succeeded" || latest.end.definition !== definition) return undefined;
  const own = job.record.steps[asked.of];
  // A job that is new to the service is the sign of a release, however long ago it ran.
  return own?.end?.definition !== definition || isSameRelease(latest, own, asked, at)
    ? latest
    : undefined;
}

/** Whether an open run goes by this definition, and nobody has stopped it. */
function runsAs(job: JobState, run: Run, definition: string): boolean {
  const spec = specOf(job, run);
  return run.stop === undefined && spec !== undefined && definitionOf(spec) === definition;
}

/** For a job that has not changed since the service's `own` last run. */
function isSameRelease(
  latest: StoredStep,
  own: StoredStep,
  { revision }: Step,
  at: Instant,
): boolean {
  if (latest.run === own.run || latest.revision !== revision) return false;
  return own.end?.state === "failed" || at.wallMs - endedMs(latest) < releaseMs;
}

function endedMs({ end }: StoredStep): number {
  return end?.atMs ?? 0;
}

/** The definition that the step's run goes by, or went by. undefined: it is not known. */
function ranAs(job: JobState, { run: id, end }: StoredStep): string | undefined {
  const run = job.record.open.find((one) => one.id === id);
  const spec = run && specOf(job, run);
  return spec ? definitionOf(spec) : end?.definition;
}
