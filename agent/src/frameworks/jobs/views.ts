import type { JobView, JobWhyView } from "../../contract/index";
import type { JobSpec } from "../../model/job";
import type { Refusal } from "../../model/sharing/scheduler";
import { shownProvision } from "../../model/task/provision";
import { jobsOf, ownerVariable } from "../../model/volume/volume";
import type { Instant } from "../../ports/framework";
import { nextTimes } from "../../lib/calendar/schedule";
import { formatTime } from "../../lib/calendar/time";
import { causeOnOnlyNode } from "../kit/leading-cause";
import { listRefusals } from "../kit/refusals";
import { earlierRun } from "./begin";
import { damagedSentence } from "./damaged";
import type { JobState } from "./job-state";
import { undeliveredOf, undeliveredSentence } from "./outbox";
import type { JobTrouble } from "./problems";
import { awaited } from "./rounds";
import { isAway, nodesOf, type Run, stateOf, viewRun } from "./run";
import { noIdleRoom, volumeWaitOf } from "./start-limit";
import type { JobsState } from "./state";

const timesShown = 3;

export function viewJob(state: JobsState, job: JobState, at: Instant): JobView {
  const { name, spec, record } = job;
  const { open, last, success, failures, skipped, paused = false } = record;
  const undelivered = undeliveredOf(job);
  const newest = open.at(-1) ?? last;
  return {
    spec: shownSpec(spec ? inScopeOfVolume(state, spec) : unreadableSpec(name)),
    paused,
    nextMs: paused ? [] : comingTimes(job, at),
    open: open.length,
    last: newest && viewRun(name, newest),
    lastEnded: last && viewRun(name, last),
    lastSuccessMs: success?.atMs,
    failures,
    skipped,
    ...(troubleOf(state, job) ?? { problem: undeliveredSentence(undelivered) }),
    undelivered,
  };
}

/** The jobs that have a problem, by name. Each status asks, so it computes no times of schedules. */
export function* troublesOf(state: JobsState): Generator<JobTrouble> {
  for (const name of [...state.jobs.keys()].sort()) {
    const job = state.jobs.get(name);
    if (!job?.spec) continue;
    const trouble = troubleOf(state, job);
    const undelivered = undeliveredOf(job);
    if (!(trouble ?? undelivered)) continue;
    const { spec, record } = job;
    const { failures, open } = record;
    const newest = open.at(-1) ?? record.last;
    const last = newest && { state: stateOf(newest) };
    yield { spec, failures, open: open.length, last, undelivered, problem: undefined, ...trouble };
  }
}

/** A volume's jobs are stored without a scope, and belong to that of their volume. */
function inScopeOfVolume({ volumes }: JobsState, spec: JobSpec): JobSpec {
  const { name = "", scope } = volumes.get(spec.env[ownerVariable] ?? "") ?? {};
  const isOwn = scope !== undefined && Object.values(jobsOf(name)).includes(spec.name);
  return isOwn ? { ...spec, scope } : spec;
}

function shownSpec({ provision, notify, ...spec }: JobSpec): JobView["spec"] {
  const { url = "", lateAfterMs } = notify ?? {};
  return {
    ...spec,
    ...(provision && { provision: shownProvision(provision) }),
    ...(notify && { notify: { host: hostOf(url), lateAfterMs } }),
  };
}

/** The rest of the URL may hold a secret. */
function hostOf(url: string): string {
  return /^https?:\/\/(?:[^/@]*@)?([^/?#]+)/.exec(url)?.[1] ?? "";
}

/** Kept with the job, because a list of jobs asks for each of them. */
function comingTimes(job: JobState, { wallMs }: Instant): readonly number[] {
  const { schedule, timeZone, sinceMs } = job.spec ?? {};
  if (schedule === undefined) return [];
  if (job.coming?.[0] === undefined || job.coming[0] !== job.nextMs || job.coming[0] <= wallMs)
    job.coming = nextTimes({ schedule, timeZone, sinceMs }, wallMs, timesShown);
  return job.coming;
}

type Trouble = Pick<JobView, "problem" | "brief">;

function troubleOf(state: JobsState, job: JobState): Trouble | undefined {
  const problem = storedProblem(state, job);
  if (problem !== undefined) return { problem };
  const [oldest] = job.record.open;
  return (oldest && troubleOfRun(state, job, oldest)) ?? lastFailure(job);
}

function storedProblem(
  state: JobsState,
  { name, spec, unread, damaged }: JobState,
): string | undefined {
  if (damaged !== undefined) return damagedSentence(name, damaged.why);
  if (unread !== undefined) return `its stored definition cannot be read: ${unread}`;
  const missing = spec?.after?.find((parent) => !state.jobs.get(parent)?.spec);
  return missing === undefined ? undefined : `it follows job '${missing}', which does not exist`;
}

function troubleOfRun(state: JobsState, job: JobState, run: Run): Trouble | undefined {
  const { name, refusals, isEarly } = job;
  const { id, blocked } = run;
  if (isAway(run)) return { problem: awaySentence(run) };
  if (isEarly) return undefined;
  if (refusals.length > 0 && stateOf(run) === "waiting") return withoutNode(state, job, run);
  if (blocked === undefined)
    return isOutdated(run) ? { problem: outdatedSentence(name, run) } : undefined;
  const cause = volumeWaitOf(state, run);
  const problem = `run ${id} has not ended, so ${blocked} later ${blocked === 1 ? "time was" : "times were"} skipped${cause ? `: ${cause}` : ""}`;
  return { problem };
}

function withoutNode(state: JobsState, job: JobState, { id }: Run): Trouble {
  // Each status asks, so the master's reasons are read only for a job that a volume binds.
  const only = job.home && causeOnOnlyNode(state.refusalsOf(job), job.home);
  return {
    problem: `run ${id} finds no node: ${only ? `${only.cause}. ${only.wayOut}` : `'covey why ${job.name}' says why`}`,
    brief: `its run waits, because ${only?.cause ?? "no node takes its container"}`,
  };
}

/** The first refusal is the one that matters most. */
function refusedSentence({ home }: JobState, { id }: Run, refusals: readonly Refusal[]): string {
  const only = causeOnOnlyNode(refusals, home);
  return only
    ? `run ${id} waits, because ${only.cause}. ${only.wayOut}`
    : `no node takes a container of run ${id} (${listRefusals(refusals.slice(0, 1))}): ask for less, relax the constraints, or add a node`;
}

/** Whether the run has failed by a definition that has changed since. */
function isOutdated({ spec, parts }: Run): boolean {
  return spec !== undefined && parts.some(({ failures }) => failures > 0);
}

function outdatedSentence(job: string, { id }: Run): string {
  return `run ${id} repeats the job as it was before its last change: 'covey stop ${job} ${id}' ends it`;
}

function lastFailure({ record: { last, failures, failure } }: JobState): Trouble | undefined {
  if (failures === 0 || !last || failure === undefined) return undefined;
  return {
    problem: failure,
    brief: last.state === "failed" ? `its last run failed: ${last.message}` : undefined,
  };
}

/** Why the job's oldest open run does not go on, or why none begins. */
export function explainJob(state: JobsState, job: JobState, at: Instant): JobWhyView {
  const [run] = job.record.open;
  const seeks = run && stateOf(run) === "waiting" && state.seeking.has(job.name);
  const refusals = seeks ? state.refusalsOf(job) : [];
  const summary = run ? summaryOf(state, job, run, { at, refusals }) : idleSentence(state, job, at);
  const outdated = run && isOutdated(run) && outdatedSentence(job.name, run);
  const remarks = [outdated, undeliveredSentence(undeliveredOf(job))].filter(Boolean);
  const brief = run || job.record.paused ? undefined : troubleOf(state, job)?.brief;
  return {
    job: job.name,
    run: run?.id,
    summary: [summary, ...remarks].join("; "),
    brief: brief && [brief, ...remarks].join("; "),
    refusals,
  };
}

function summaryOf(
  state: JobsState,
  job: JobState,
  run: Run,
  { at, refusals }: { readonly at: Instant; readonly refusals: readonly Refusal[] },
): string {
  if (run.stop !== undefined) return `run ${run.id} is being stopped: ${run.stop}`;
  if (isAway(run)) return awaySentence(run);
  const shown = stateOf(run);
  if (shown === "running") return `run ${run.id} runs on ${nodesOf(run).join(", ")}`;
  const earlier = earlierRun(job, run);
  if (earlier) return `run ${run.id} waits until run ${earlier.id} has ended`;
  const retryMs = Math.max(...run.parts.map((part) => state.retryAtMs(part))) - at.nowMs;
  if (retryMs > 0) return `run ${run.id} is tried again in ${Math.ceil(retryMs / 1000)} s`;
  if (refusals.length > 0) return refusedSentence(job, run, refusals);
  const cause = state.yielding.has(job.name) ? noIdleRoom : volumeWaitOf(state, run);
  return cause
    ? `run ${run.id} waits, because ${cause}`
    : `a container of run ${run.id} is starting`;
}

function idleSentence(state: JobsState, job: JobState, at: Instant): string {
  const { name, record, spec } = job;
  const problem = troubleOf(state, job)?.problem;
  if (record.paused) return `job '${name}' is paused: 'covey jobs resume ${name}' lets it go on`;
  if (problem !== undefined) return problem;
  const [next] = comingTimes(job, at);
  if (next !== undefined) return `nothing runs; the next run is due at ${formatTime(next)}`;
  const waiting = record.rounds?.waiting.at(-1);
  if (waiting) {
    const { job: origin, run } = waiting.round;
    return `nothing runs; the round of run ${run} of job '${origin}' waits for ${awaited(state, job, waiting).join(" and ")}`;
  }
  if (spec?.after)
    return `nothing runs; the next run begins when ${spec.after.join(" and ")} have succeeded`;
  return spec?.schedule === undefined
    ? `nothing runs; 'covey run ${name}' runs it`
    : `nothing runs, and its schedule has no further time`;
}

function awaySentence(run: Run): string {
  const nodes = nodesOf(run).join(", ");
  return `nobody knows whether run ${run.id} still runs on ${nodes}, which is lost: it goes on when the node is back, or when you declare it gone (covey forget ${nodes})`;
}

/** Stands for a definition that no version of this agent has read. */
function unreadableSpec(name: string): JobSpec {
  return {
    name,
    image: "",
    env: {},
    cpus: 0,
    memMiB: 0,
    network: "bridge",
    killGraceMs: 0,
    ports: [],
    constraints: [],
    overlap: "skip",
    missed: "latest",
    keep: { runs: 0, outputKiB: 0 },
  };
}
