/**
 * Holds what containers did against what the jobs' definitions promise. It asks the product only
 * which runs it says it has left out, and why.
 */
import type { RunView } from "../../src/contract/index";
import type { JobSpec } from "../../src/model/job";
import { dueTimes } from "./jobs-calendar";
import type { JobContainer } from "./jobs-containers";
import type { Pause } from "./jobs-people";
import { brokenRounds, rootOf, type RoundsJob } from "./jobs-rounds";

/** Simulated time, which passes evenly. The calendar leaps where nothing is due. */
export interface Span {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** A job from its definition until everything had ended. */
export interface WatchedJob extends Span {
  readonly spec: JobSpec;
  /** The calendar when it was defined and at the end. */
  readonly calendar: Span;
  /** All containers that the job has had. */
  readonly containers: readonly JobContainer[];
  /** All runs that the API remembers. */
  readonly runs: readonly RunView[];
  /** Keys of requests to run the job. Each was made until a master had answered. */
  readonly keys?: readonly string[];
  /** Its schedules one after the other, if it has had several; each counts from `sinceMs`. */
  readonly schedules?: readonly Pick<JobSpec, "schedule" | "timeZone" | "sinceMs">[];
  readonly pauses?: readonly Pause[];
}

export interface JobsHistory {
  readonly jobs: readonly WatchedJob[];
  /** When nothing was broken: a master led all agents, clocks were right, and the store answered. */
  readonly calm: readonly Span[];
  /** When the calendar of the world showed this time. */
  readonly timeOf: (calendarMs: number) => number;
  readonly nodes: readonly string[];
  /** The latest time that a machine's calendar has shown. A master cannot know that it is ahead. */
  readonly latestShownMs?: number;
}

const noMaster = "no master could start it in time";

/** How long after its cause something may happen while all is calm. */
const soonMs = 6000;

/** A sentence for each promise that was broken. */
export function brokenPromises(history: JobsHistory): string[] {
  return history.jobs.flatMap((job) =>
    [
      ...lostRuns(job, history),
      ...wrongRequests(job),
      ...falseReasons(job, history),
      ...forgottenLatest(job),
      ...doubledRuns(job, history),
      ...overlappingRuns(job, history),
      ...incompleteRuns(job, history),
      ...(job.spec.after ? wrongFollowing(job, history) : []),
    ].map((what) => `${job.spec.name}: ${what}`),
  );
}

const date = (calendarMs: number): string => new Date(calendarMs).toISOString();
const shown = (ms: number): string => `at ${(ms / 1000).toFixed(3)} s`;

function isCalm({ calm }: JobsHistory, fromMs: number, untilMs = fromMs): boolean {
  return calm.some((span) => span.fromMs <= fromMs && untilMs <= span.untilMs);
}

/** The next moment at which everything was calm. */
function calmFrom({ calm }: JobsHistory, ms: number): number {
  return Math.max(ms, calm.find(({ untilMs }) => untilMs >= ms)?.fromMs ?? Infinity);
}

/** All times of its schedules. */
function timesOf({ spec, calendar, schedules = [] }: WatchedJob): number[] {
  const first = { ...spec, sinceMs: calendar.fromMs };
  return [first, ...schedules.slice(1)].flatMap(({ schedule, timeZone, sinceMs = 0 }, index) => {
    if (schedule === undefined) return [];
    const untilMs = schedules[index + 1]?.sinceMs ?? Infinity;
    return dueTimes({ schedule, timeZone }, sinceMs + 1, Math.min(calendar.untilMs, untilMs + 1));
  });
}

/** The times at which the job must run, or say why not. */
function dueOf(job: WatchedJob): number[] {
  const { pauses = [] } = job;
  return timesOf(job).filter((time) =>
    pauses.every(({ askedMs, resumedMs }) => time < askedMs || resumedMs < time),
  );
}

/** "0 runs lost": each due time has a container, or a record that says why not. */
function lostRuns(job: WatchedJob, { latestShownMs = 0 }: JobsHistory): string[] {
  const { pauses = [] } = job;
  const ran = new Set(job.containers.filter(isTimed).map(({ forMs }) => forMs));
  const excused = job.runs.filter(({ state }) => state === "skipped" || state === "stopped");
  const isExcused = (time: number): boolean =>
    excused.some((run) => run.nominalMs <= time && time <= (run.untilMs ?? run.nominalMs));
  const lost = dueOf(job).filter((time) => !ran.has(time) && !isExcused(time));
  const shownUntilMs = Math.max(job.calendar.untilMs, latestShownMs);
  const times = new Set(timesOf({ ...job, calendar: { ...job.calendar, untilMs: shownUntilMs } }));
  const extra = job.spec.schedule === undefined ? [] : [...ran].filter((time) => !times.has(time));
  const paused = [...ran].filter((time) =>
    pauses.some(({ pausedMs, resumingMs }) => pausedMs < time && time < resumingMs),
  );
  return [
    ...lost.map((time) => `lost the run of ${date(time)}: it has neither container nor reason`),
    ...extra.map((time) => `ran for ${date(time)}, which is no time of its schedule`),
    ...paused.map((time) => `ran for ${date(time)}, when it was paused`),
  ];
}

/** Runs with other causes than the schedule have a suffix. */
function isTimed({ run }: JobContainer): boolean {
  return !run.includes("-");
}

/** A request leads to one run, however often it was made. */
function wrongRequests({ keys = [], runs }: WatchedJob): string[] {
  return keys.flatMap((key) => {
    const begun = runs.filter(({ id }) => id.endsWith(`-${key}`));
    return begun.length === 1 ? [] : [`request ${key} led to ${begun.length} runs`];
  });
}

/** A run may be left out only for a reason that is true. */
function falseReasons(job: WatchedJob, history: JobsHistory): string[] {
  const ran = new Set(job.containers.filter(isTimed).map(({ forMs }) => forMs));
  const due = dueOf(job).filter((time) => !ran.has(time));
  const isFalse = (time: number, message: string): boolean => {
    const isOverlap = message.endsWith("had not ended");
    if (isOverlap && job.spec.overlap !== "skip") return true;
    if (message === noMaster && job.spec.missed === "all") return true;
    const atMs = history.timeOf(time);
    return isCalm(history, atMs - 1, atMs + soonMs) && !(isOverlap && isBusy(job, time, history));
  };
  return job.runs
    .filter(({ state }) => state === "skipped")
    .flatMap(({ nominalMs, untilMs = nominalMs, message }) =>
      due
        .filter((time) => nominalMs <= time && time <= untilMs && isFalse(time, message))
        .map((time) => `left out ${date(time)} although all was well: ${message}`),
    );
}

/** After a time without a master, `latest` means that the job runs for the last time that passed. */
function forgottenLatest(job: WatchedJob): string[] {
  if (job.spec.missed !== "latest") return [];
  const due = dueOf(job);
  const left = job.runs.filter(({ message }) => message === noMaster);
  return left.flatMap(({ nominalMs, untilMs = nominalMs }) => {
    const latest = due.find((time) => time > untilMs);
    return left.some((run) => run.nominalMs === latest)
      ? [`did not run for the latest time before ${date(latest ?? 0)}`]
      : [];
  });
}

/** Whether some earlier run had containers then, or still needed one. */
function isBusy({ containers }: WatchedJob, time: number, { timeOf }: JobsHistory): boolean {
  return containers.some((one) => one.forMs < time && timeOf(time) - 1000 <= one.untilMs);
}

function partOf({ spec }: WatchedJob, { run, node, index }: JobContainer): string {
  return `${run} ${spec.everywhere ? node : index}`;
}

function grouped<T>(items: readonly T[], keyOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const group = groups.get(keyOf(item)) ?? [];
    groups.set(keyOf(item), [...group, item]);
  }
  return groups;
}

/** "0 runs doubled": a container follows another of the same run only where the job allows it. */
function doubledRuns(job: WatchedJob, history: JobsHistory): string[] {
  const parts = [...grouped(job.containers, (one) => partOf(job, one)).values()];
  return parts.flatMap((attempts) => {
    let count = 0;
    return attempts.slice(1).flatMap((next, index) => {
      const last = attempts[index];
      // The master cannot know what becomes of a container on a lost node. Repeating it costs no retry.
      if (!last || (job.spec.mayRepeat && !isCalm(history, last.fromMs, next.fromMs))) return [];
      const why = whyNotAgain(job.spec, last, next, ++count);
      return why === undefined
        ? []
        : [`${next.task} started ${shown(next.fromMs)} although ${last.task} ${why}`];
    });
  });
}

/** `count`: how many attempts before the next one count against `retries`. */
function whyNotAgain(
  { retries = 0, timeoutMs = Infinity }: JobSpec,
  last: JobContainer,
  next: JobContainer,
  count: number,
): string | undefined {
  if (last.untilMs > next.fromMs) return "still ran";
  if (last.exitCode === 0 && last.untilMs - last.fromMs < timeoutMs) return "had succeeded";
  return count > retries ? `was the last of ${retries} retries` : undefined;
}

/** "0 runs overlapping" where it is forbidden. */
function overlappingRuns(job: WatchedJob, history: JobsHistory): string[] {
  const { spec, containers } = job;
  if (spec.overlap === "allow") return [];
  // A task on a node that is away does not hold up these jobs.
  const leavesBehind = spec.mayRepeat === true || spec.everywhere === true;
  return containers.flatMap((next) =>
    containers
      .filter((one) => one.run !== next.run)
      .filter((one) => one.fromMs <= next.fromMs && next.fromMs < one.untilMs)
      .filter(() => !leavesBehind || isCalm(history, next.fromMs))
      .map((one) => `${next.task} started ${shown(next.fromMs)} while ${one.task} still ran`),
  );
}

/** A run has all of its parts, and each is tried as often as the job says. */
function incompleteRuns(job: WatchedJob, history: JobsHistory): string[] {
  const { parallel = 1, everywhere, retries = 0 } = job.spec;
  const stopped = new Set(job.runs.filter((run) => run.state === "stopped").map(({ id }) => id));
  const runs = grouped(job.containers, ({ run }) => run);
  return [...runs].flatMap(([run, containers]) => {
    if (stopped.has(run)) return [];
    const parts = grouped(containers, (one) => partOf(job, one));
    const forMs = containers[0]?.forMs ?? 0;
    const dueMs = history.timeOf(forMs);
    // A run may have waited for others. Its nodes must still be there.
    const startMs = Math.max(dueMs, ...containers.map(({ fromMs }) => fromMs));
    const wanted = everywhere && isCalm(history, dueMs - 1, startMs + soonMs);
    const missing = (wanted ? history.nodes.length : everywhere ? 1 : parallel) - parts.size;
    const given = [...parts.values()].flatMap((attempts) => {
      const last = attempts.at(-1);
      if (!last?.exitCode || attempts.length > retries) return [];
      // With `everywhere`, a run does not wait for a node that has left.
      const mayWait = !everywhere || isCalm(history, last.untilMs, last.untilMs + soonMs);
      return mayWait ? [last.task] : [];
    });
    return [
      ...(missing > 0 ? [`run ${run} lacks ${missing} of its containers`] : []),
      ...given.map((task) => `${task} failed and was not tried again`),
    ];
  });
}

/** When a run succeeded at the earliest, and when the master knew it at the latest. */
interface Success {
  /** The calendar time that the run stands for. */
  readonly forMs: number;
  readonly atMs: number;
  readonly knownMs: number;
  /** false: a node was lost meanwhile, so the master may have seen something else. */
  readonly isSure: boolean;
}

function successesOf(job: WatchedJob, history: JobsHistory): Success[] {
  const { parallel = 1, everywhere = false } = job.spec;
  const givenUp = new Set(
    (everywhere ? job.runs : [])
      .flatMap(({ attempts }) => attempts)
      .filter(({ state }) => state === "TASK_UNREACHABLE")
      .map(({ task }) => task),
  );
  return [...grouped(job.containers, ({ run }) => run).values()].flatMap((containers) => {
    const all = [...grouped(containers, (one) => partOf(job, one)).values()];
    const parts = all.map((attempts) =>
      attempts.flatMap((one) => {
        if (one.exitCode === 0) return [one.untilMs];
        // With `everywhere`, a run goes on without the nodes that it has lost.
        const isLost = job.spec.everywhere && !isCalm(history, one.fromMs, one.untilMs);
        return isLost ? [one.fromMs] : [];
      }),
    );
    if (parts.length < parallel || parts.some((ends) => ends.length === 0)) return [];
    const fromMs = Math.min(...containers.map((one) => one.fromMs));
    // A container on a node that the run has given up may start or succeed after the run's end.
    const isGivenUp = (one: JobContainer): boolean =>
      givenUp.has(one.task) && !isCalm(history, fromMs, one.untilMs);
    const awaited = parts.filter((_, index) => !all[index]?.some(isGivenUp));
    const atMs = Math.max(fromMs, ...awaited.map((ends) => Math.min(...ends)));
    const knownMs = calmFrom(history, Math.max(...parts.flat())) + soonMs;
    const isPlain = !job.spec.everywhere || isCalm(history, fromMs, knownMs - soonMs);
    const isSure = isPlain && all.every((attempts) => attempts.at(-1)?.exitCode === 0);
    return [{ forMs: containers[0]?.forMs ?? 0, atMs, knownMs, isSure }];
  });
}

function wrongFollowing(job: WatchedJob, history: JobsHistory): string[] {
  const jobs = new Map(
    history.jobs.map((one): [string, RoundsJob] => [
      one.spec.name,
      { ...one, successes: successesOf(one, history) },
    ]),
  );
  const { name } = job.spec;
  return rootOf(name, jobs) === name ? followedRoots(job, history) : brokenRounds(name, jobs);
}

/** With different roots: one run for each time that all parents have succeeded anew. */
function followedRoots(job: WatchedJob, history: JobsHistory): string[] {
  const { timeOf } = history;
  const { after = [] } = job.spec;
  const parents = after.map((name) => {
    const parent = history.jobs.find(({ spec }) => spec.name === name);
    return parent ? successesOf(parent, history) : [];
  });
  const begun: FollowingRun = {
    run: "",
    decidedMs: job.fromMs,
    fromMs: job.fromMs,
    untilMs: job.fromMs,
  };
  const runs = [begun, ...runsOf(job, history)];
  return runs.flatMap((run, index) => {
    const before = runs[index - 1];
    const next = runs[index + 1];
    const follows = (all: readonly Success[], { decidedMs }: FollowingRun): boolean =>
      all.some(({ atMs, knownMs }) => atMs <= run.fromMs && knownMs >= decidedMs);
    if (before && !parents.every((all) => follows(all, before)))
      return [`run ${run.run} follows no new success of ${after.join(" and ")}`];
    // Successes after this run's start make the next round.
    const round = parents.map((all) => all.find(({ atMs, isSure }) => isSure && atMs > run.fromMs));
    // It waits for the job's other runs too.
    const others = job.containers.filter(({ fromMs }) => fromMs < (next?.fromMs ?? Infinity));
    const completeMs = Math.max(
      ...others.map(({ untilMs }) => untilMs),
      ...round.map((one) => one?.knownMs ?? Infinity),
    );
    const pauses = (job.pauses ?? []).filter(({ askedMs }) => timeOf(askedMs) <= completeMs);
    const readyMs = Math.max(completeMs, ...pauses.map(({ resumedMs }) => timeOf(resumedMs)));
    const isLost = calmFrom(history, readyMs) + soonMs < (next?.fromMs ?? job.untilMs);
    return isLost ? [`nothing followed the round that was complete ${shown(readyMs)}`] : [];
  });
}

interface FollowingRun extends Span {
  readonly run: string;
  /** When the master decided to begin it, which is also the time that it stands for. */
  readonly decidedMs: number;
}

function runsOf({ containers, keys = [] }: WatchedJob, { timeOf }: JobsHistory): FollowingRun[] {
  const isAsked = (run: string): boolean => keys.some((key) => run.endsWith(`-${key}`));
  const following = containers.filter(({ run }) => !isAsked(run));
  return [...grouped(following, ({ run }) => run)].map(([run, own]) => {
    const fromMs = Math.min(...own.map((one) => one.fromMs));
    const untilMs = Math.max(...own.map((one) => one.untilMs));
    const decidedMs = Math.min(fromMs, ...own.map(({ forMs }) => timeOf(forMs)));
    return { run, fromMs, untilMs, decidedMs };
  });
}
