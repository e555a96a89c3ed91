import type { Declared } from "../../model/access/declared";
import type { PoolMember } from "../../model/sharing/room-want";
import { inTurn } from "../kit/in-turn";
import { instantOf } from "../kit/instant";
import type {
  BackfillRange,
  BackfillView,
  JobNotice,
  JobView,
  OneOffRequest,
  OneOffView,
  RunRequest,
  RunView,
} from "../../contract/index";
import { findCycle } from "../../model/cycle";
import type { DesiredState } from "../../model/desired-state";
import { readStored } from "../../model/definition/read";
import { jobFields, type JobSpec } from "../../model/job";
import type { SchedulerCall, SchedulerEvent } from "../../model/sharing/scheduler";
import type { TaskSpec } from "../../model/task/task";
import { ControlError } from "../../ports/control";
import type { BuiltInFramework, Framework, FrameworkHost, Instant } from "../../ports/framework";
import type { ImageUse, ImageUsers } from "../../ports/images";
import { parseTime } from "../../lib/calendar/time";
import { loadZone } from "../../lib/calendar/zone";
import { noFacts } from "../kit/node-facts";
import { inSlices, isSliceOver, mapInSlices, type Steps } from "../../ports/slices";
import { RetryLoop } from "../kit/retry-loop";
import type { JobsWorld } from "./state";
import type { Step, StepState } from "../kit/step";
import { StoredCollection } from "../kit/stored-items";
import { storedVolumes } from "../kit/volume-places";
import {
  parseRecords,
  RecordReader,
  readTexts,
  repairSentence,
  unreadSentence,
} from "../kit/record-reader";
import type { DamagedRecord } from "./damaged";
import type { JobRecord } from "./job-state";
import { runRecords, stateRecords } from "./records";
import { type JobsCommands, routes, rules } from "./commands";
import { Ledger } from "./ledger";
import { jobMetrics } from "./metrics";
import { NoticeSender } from "../kit/notice-sender";
import { outputs } from "./output";
import { jobProblems } from "./problems";
import { type Run, viewRun } from "./run";
import { JobsScheduler, unknownJob } from "./scheduler";
import { wishOfService } from "./service-one-off";
import { stepBefore } from "./steps";
import { frameworkName } from "./task";

/** The delay before a failed read is retried. */
const readAgainMs = 1000;

export const jobsFramework: BuiltInFramework<JobsCommands> = {
  name: frameworkName,
  rules,
  routes,
  metrics: jobMetrics,
  readAhead,
  outputs,
  *problems(commands) {
    for (const trouble of commands.troubles()) yield* jobProblems(trouble);
  },
};

function readJob(value: unknown): JobSpec {
  return readStored(jobFields, value);
}

function* readAhead(state: DesiredState): Steps {
  const { items } = yield* new StoredCollection(frameworkName, readJob).reading(state);
  for (const zone of new Set(Array.from(items.values(), ({ timeZone = "UTC" }) => timeZone))) {
    yield;
    loadZone(zone);
  }
}

/** The jobs framework in the master: the scheduler, its records, and the commands of its users. */
export class JobsFramework implements Framework<JobsCommands>, ImageUsers {
  readonly commands: JobsCommands;
  readonly readAhead = readAhead;
  /** A backup or a restore may overdraw a full node, so any rest of one is worth an offer. */
  readonly minimum = [{ cpus: 0.001 }, { memMiB: 1 }, { diskMiB: 1 }];
  private readonly stored = new StoredCollection(frameworkName, readJob);
  private readonly volumes = storedVolumes();
  private readonly scheduler: JobsScheduler;
  private readonly ledger: Ledger;
  private readonly states: RecordReader<JobRecord>;
  private readonly ended: RecordReader<Run>;
  private readonly notices: NoticeSender<JobNotice>;
  /** Why the records could not be read. */
  private unread: ControlError | undefined;

  constructor(
    private readonly host: FrameworkHost,
    owner: JobsWorld["owner"],
    facts = noFacts,
  ) {
    this.scheduler = new JobsScheduler(
      host.random,
      () => host.recovering(),
      () => host.refusals(),
      {
        owner,
        facts,
        hasService: (name) => Object.hasOwn(host.desired().services, name),
        isSliceOver: ({ nowMs }) => isSliceOver(host.clock, nowMs),
      },
    );
    const loads = new RetryLoop(host, {
      name: "reading the jobs' records",
      pauseMs: readAgainMs,
      attempt: () => this.load(),
    });
    this.states = new RecordReader(host, stateRecords, () => loads.now());
    this.ended = new RecordReader(host, runRecords);
    this.stored.reportUnread(host, "no run of that job begins");
    this.ledger = new Ledger(host, this.scheduler);
    this.notices = new NoticeSender(host, this.scheduler.outbox, () => this.ledger.flush());
    this.commands = {
      jobs: () => this.list(),
      listJobs: async () => mapInSlices(host.clock, this.list(), (view) => view),
      troubles: () => {
        this.refuseEarly();
        return this.scheduler.troubles();
      },
      job: (name) => this.view(name),
      putJob: (spec) => this.put(spec),
      deleteJob: (name) => this.remove(name),
      runs: (job) => this.runs(job),
      run: (job, run) => this.run(job, run),
      startRun: (job, request) => this.start(job, request),
      stopRun: (job, run, why) => this.change(job, () => this.scheduler.stop(job, run, why)),
      retryRun: (job, run) => this.retry(job, run),
      startOneOff: (job, request) =>
        this.startOneOff((at) => this.scheduler.startOneOff(job, request, at)),
      startServiceOneOff: (name, request) =>
        this.startOneOff((at) => this.ofService(name, request, at)),
      oneOff: (job, key) => this.scheduler.oneOffs.ask(job, key, this.now()),
      pauseJob: (name) => this.pause(name, true),
      resumeJob: (name) => this.pause(name, false),
      backfill: (job, range) => this.backfill(job, range),
      whyJob: (name) => {
        this.refuseEarly();
        return this.scheduler.why(name, this.now());
      },
      figures: () => this.scheduler.figures(this.now()),
    };
    loads.now();
  }

  /** A copy of the state does not count, because nothing begins before the store has been read. */
  desired(state: DesiredState, authoritative: boolean, at: Instant): SchedulerCall[] {
    if (!authoritative) return [];
    this.scheduler.setVolumes(this.volumes.in(state).items);
    return this.passOn(this.scheduler.desired(this.stored.in(state), at));
  }

  event(event: SchedulerEvent, at: Instant): SchedulerCall[] {
    return this.passOn(this.scheduler.event(event, at));
  }

  heldOn(node: string): readonly TaskSpec[] {
    return this.scheduler.heldOn(node);
  }

  node(
    name: string,
    attributes: Readonly<Record<string, string>> | undefined,
    at: Instant,
  ): SchedulerCall[] {
    return this.passOn(this.scheduler.node(name, attributes, at));
  }

  tick(at: Instant): SchedulerCall[] {
    return this.passOn(this.scheduler.tick(at));
  }

  deadlineMs(): number | undefined {
    return this.scheduler.deadlineMs();
  }

  readonly pool: PoolMember = {
    wants: (mayPreempt, holders) => [
      ...(mayPreempt.includes("declared") ? this.scheduler.oneOffs.wants() : []),
      ...this.scheduler.roomWants.of(mayPreempt, holders, instantOf(this.host.clock)),
    ],
  };

  /** With the earlier definitions that open runs still use. */
  definitions(): JobSpec[] {
    return [...this.stored.in(this.host.desired()).items.values(), ...this.scheduler.pinned()];
  }

  declared(): Declared[] {
    const stored = this.stored.in(this.host.desired()).items.values();
    return Array.from(stored, (spec) => ({ kind: "job", spec }));
  }

  imagesInUse(): ImageUse[] {
    return this.definitions().map(({ name, image }) => ({ image, user: `job '${name}'` }));
  }

  /** Jobs have no rollback. But their images are known only when all jobs and runs are read. */
  earlierImages(): Promise<ImageUse[]> {
    const [unread] = this.stored.in(this.host.desired()).unread.keys();
    const { isReady, hasDamaged } = this.scheduler;
    if (unread === undefined && isReady && !hasDamaged) return Promise.resolve([]);
    const why =
      unread === undefined ? "the runs are not read yet" : `job '${unread}' cannot be read`;
    return Promise.reject(
      new ControlError("recovering", `the images of jobs are not known: ${why}`),
    );
  }

  /** Begins the step unless it has begun, and tells how it is. Call it within the event loop. */
  step(step: Step, at: Instant): StepState {
    const state = this.scheduler.step(step, at);
    const calls = this.passOn(this.scheduler.tick(at));
    this.host.run(() => calls);
    return state;
  }

  /** Lets a step that has failed, or whose job has changed, run again. Throws ControlError. */
  renewStep(step: Step): Promise<void> {
    return this.change(step.name, () => this.scheduler.renewStep(step));
  }

  /** After each step of the scheduler: writes its records and sends its notices. */
  private passOn(calls: SchedulerCall[]): SchedulerCall[] {
    if (this.scheduler.hasChanges) this.ledger.flush();
    this.notices.send();
    return calls;
  }

  private async load(): Promise<void> {
    try {
      const { found, unread } = await this.states.read();
      const records = new Map<string, JobRecord | DamagedRecord>(found);
      for (const [job, why] of unread) {
        const runs = await readTexts(this.host, `${runRecords.folder}${job}/`);
        records.set(job, { why, numbers: [...runs.keys()].map(Number).filter(Number.isInteger) });
      }
      await inSlices(this.host.clock, this.scheduler.loading(records));
      this.host.run((at) => this.passOn(this.scheduler.loaded(at)));
    } catch (error) {
      if (error instanceof ControlError && error.fault !== "deposed") this.unread = error;
      throw error;
    }
  }

  /** Changes the job's runs within the event loop. Resolves when the change is stored. */
  private async change<T>(job: string, work: (at: Instant) => T): Promise<T> {
    await this.host.settled();
    this.refuseEarly();
    const result = await inTurn(this.host, work, (at) => this.passOn(this.scheduler.tick(at)));
    await this.ledger.stored(job);
    return result;
  }

  private refuseEarly(): void {
    const reason = this.host.unread();
    if (reason) throw reason;
    if (!this.scheduler.isReady && this.unread) throw this.unread;
    if (!this.scheduler.isReady)
      throw new ControlError(
        "recovering",
        "the master has just changed and is still reading the runs: ask again in a moment",
      );
  }

  private list(): Iterable<JobView> {
    this.refuseEarly();
    return this.scheduler.views(() => this.now());
  }

  private view(name: string): JobView {
    this.refuseEarly();
    return this.scheduler.view(name, this.now());
  }

  private async put(wanted: JobSpec): Promise<JobView> {
    await this.host.settled();
    const { items } = this.stored.in(this.host.desired());
    const { name } = wanted;
    const before = items.get(name);
    const spec = this.scheduler.settle(before, wanted, this.now());
    const cycle = findCycle(name, (job) => (job === name ? spec : items.get(job))?.after);
    if (cycle)
      throw new ControlError(
        "invalid",
        `job '${name}' would wait for itself (${cycle.join(" after ")}): take one of them out of 'after'`,
      );
    if (before && JSON.stringify(before) === JSON.stringify(spec)) return this.view(name);
    const step = stepBefore(before, spec);
    if (step) await this.refuseUntilDone(name, step);
    await this.change(name, (at) => this.scheduler.giveWay(name, at));
    await this.host.commit([this.stored.put(name, spec)]);
    // While the master may not act, the scheduler does not know the job yet.
    return this.change(name, (at) => this.scheduler.view(name, at));
  }

  /**
   * A job has no versions, so its new definition is not stored before the step has succeeded. The
   * caller puts it again. If the step has failed by then, that begins another run.
   */
  private async refuseUntilDone(name: string, step: Step): Promise<void> {
    const found = await this.change(step.name, (at) => {
      this.scheduler.renewStep(step);
      return this.scheduler.step(step, at);
    });
    if (found.state === "succeeded") return;
    const waits = `job '${name}' waits for job '${step.name}'`;
    if (found.state === "failed")
      throw new ControlError(
        "invalid",
        `${waits}, and ${found.message}: create it, or leave out beforeUpdate`,
      );
    const run = (await this.runs(step.name)).find(({ cause }) => cause === "update");
    throw new ControlError(
      "conflict",
      `${waits}: put it again when ${run ? `run '${run.id}'` : "that job's next run"} has succeeded`,
    );
  }

  private async remove(name: string): Promise<void> {
    await this.host.settled();
    const { items, unread } = this.stored.in(this.host.desired());
    if (!items.has(name) && !unread.has(name)) throw unknownJob(name);
    await this.host.commit([this.stored.remove(name)]);
  }

  private async runs(job: string): Promise<RunView[]> {
    this.refuseEarly();
    const open = this.scheduler.openRuns(job);
    const ended = (await this.endedRuns(job)).filter(({ id }) =>
      open.every((one) => one.id !== id),
    );
    return [...open, ...ended.map((one) => viewRun(job, one))];
  }

  /** Newest first. `whole`: the caller could repeat a run that is missing, so that is refused. */
  private async endedRuns(job: string, need?: "whole"): Promise<Run[]> {
    // Taken before the read, which may miss a write that ends while it is under way.
    const unwritten = this.scheduler.unwrittenEndings(job);
    const { found, unread } = await this.ended.read(`${job}/`);
    const [first] = unread.keys();
    if (need && first !== undefined)
      throw new ControlError(
        "conflict",
        `${unreadSentence(runRecords, unread)}, and this request could repeat that run. ${repairSentence(runRecords, first)}`,
      );
    const runs = new Map([...found].map(([name, run]) => [runRecords.folder + name, run]));
    for (const [key] of unwritten) runs.delete(key);
    const texts = unwritten.flatMap(([key, text]) => (text ? [[key, text] as const] : []));
    return [...runs.values(), ...parseRecords(runRecords, texts).found.values()].sort(
      (a, b) => (b.number ?? 0) - (a.number ?? 0),
    );
  }

  private async run(job: string, id: string): Promise<RunView> {
    this.refuseEarly();
    // Whoever waits for the end of a run asks often, and the store need not be read for that.
    const open = this.scheduler.openRuns(job).find((one) => one.id === id);
    const run = open ?? (await this.runs(job)).find((one) => one.id === id);
    if (run) return run;
    throw unknownRun(job, id);
  }

  private async start(job: string, request: RunRequest): Promise<RunView> {
    const ended = request.key === undefined ? [] : await this.endedRuns(job, "whole");
    return this.change(job, (at) => this.scheduler.start(job, request, ended, at));
  }

  private async startOneOff(start: (at: Instant) => OneOffView): Promise<OneOffView> {
    this.refuseEarly();
    return inTurn(this.host, start, (at) => this.passOn(this.scheduler.tick(at)));
  }

  private ofService(name: string, request: OneOffRequest, at: Instant): OneOffView {
    const { items, unread } = this.stored.in(this.host.desired());
    const hasJob = items.has(name) || unread.has(name);
    return this.scheduler.oneOffs.start(wishOfService(this.host, { name, hasJob }, request), at);
  }

  private async retry(job: string, id: string): Promise<RunView> {
    this.refuseEarly();
    const isOpen = this.scheduler.openRuns(job).some((one) => one.id === id);
    if (isOpen) throw new ControlError("conflict", `run '${id}' has not ended`);
    const ended = (await this.endedRuns(job)).find((one) => one.id === id);
    if (!ended) throw unknownRun(job, id);
    return this.change(job, () => this.scheduler.retry(job, ended));
  }

  private async pause(name: string, paused: boolean): Promise<JobView> {
    await this.change(name, (at) => this.scheduler.pause(name, paused, at));
    return this.view(name);
  }

  private async backfill(job: string, { from, to }: BackfillRange): Promise<BackfillView> {
    this.refuseEarly();
    const done = new Set(
      (await this.endedRuns(job, "whole"))
        .filter(({ state, cause }) => state === "succeeded" && cause !== "request")
        .map(({ nominalMs }) => nominalMs),
    );
    const range = { fromMs: parseTime(from), toMs: parseTime(to), done };
    const runs = await this.change(job, (at) => this.scheduler.backfill(job, range, at));
    return { job, runs };
  }

  private now(): Instant {
    return { nowMs: this.host.clock.nowMs(), wallMs: this.host.clock.wallMs() };
  }
}

function unknownRun(job: string, run: string): ControlError {
  return new ControlError(
    "not-found",
    `job '${job}' has no run '${run}': 'covey runs ${job}' lists those that are remembered`,
  );
}
