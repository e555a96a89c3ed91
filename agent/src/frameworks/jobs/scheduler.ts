import type {
  JobView,
  JobWhyView,
  OneOffRequest,
  OneOffView,
  RunRequest,
  RunView,
} from "../../contract/index";
import { readStored } from "../../model/definition/read";
import { jobFields, jobLimits, type JobSpec } from "../../model/job";
import type { SchedulerCall, SchedulerEvent } from "../../model/sharing/scheduler";
import { ControlError, stillRecovering } from "../../ports/control";
import { oneOffOf } from "../../model/task/one-off";
import type { TaskSpec } from "../../model/task/task";
import type { Instant } from "../../ports/framework";
import type { Steps } from "../../ports/slices";
import type { Step, StepState } from "../kit/step";
import { nextTimes } from "../../lib/calendar/schedule";
import type { StoredItems } from "../kit/stored-items";
import type { Volumes } from "../kit/volume-places";
import { noRoomFor } from "./admission";
import { advanceRuns, seekingParts } from "./advance";
import { beginDueRuns, beginWanted, isOverdue } from "./begin";
import {
  type DamagedRecord,
  damagedJob,
  dropDamaged,
  refuseDamaged,
  resumeDamaged,
} from "./damaged";
import { forget, stopRun } from "./end";
import {
  type JobRecord,
  type JobState,
  newJob,
  newRecord,
  specOf,
  hasSameTimes,
} from "./job-state";
import { useOffers } from "./launch";
import { figuresOf, type JobFigures } from "./metrics";
import { OneOffPlacer } from "./one-offs";
import { Outbox } from "./outbox";
import type { JobTrouble } from "./problems";
import { runRecords, stateRecords } from "./records";
import { RoomWants } from "./room-wants";
import { beginFollowing } from "./rounds";
import { dueOf, type Run, viewRun } from "./run";
import { JobsState } from "./state";
import { renewStep, takeStep } from "./steps";
import { takeStatus } from "./take-status";
import { explainJob, troublesOf, viewJob } from "./views";

/** How often the calendar is compared with the monotonic clock, in case somebody sets it. */
const clockCheckMs = 5000;
/** A smaller difference is drift. */
const clockJumpMs = 500;
/** How often a job for every node looks whether all agents have returned to a new master. */
const recoveryCheckMs = 500;
/** The most that definitions of started runs may add to a job's record. */
const pinnedBytes = 200_000;
/** The most records of ended runs in one write. */
const endingsAtOnce = 40;

interface BackfillTimes {
  readonly fromMs: number;
  /** Exclusive. */
  readonly toMs: number;
  readonly done: ReadonlySet<number>;
}

/** A record's name and its new text; undefined deletes it. */
type RecordChange = readonly [name: string, text: string | undefined];

/** The records of one job to write, as one change. */
export interface JobWrite {
  readonly job: string;
  readonly revision: number;
  readonly changes: ReadonlyMap<string, string | undefined>;
}

/**
 * Runs the jobs. It is a pure machine: it is told the time, the jobs, the records and what happens
 * to tasks, and answers with calls to the master and with records to write. It does nothing before
 * both jobs and records have been read from the store in this term.
 */
export class JobsScheduler {
  readonly outbox: Outbox;
  readonly roomWants: RoomWants;
  readonly oneOffs: OneOffPlacer;
  private readonly state: JobsState;
  private isLoaded = false;
  private stored: StoredItems<JobSpec> | undefined;
  private suppressed = false;
  private early: SchedulerEvent[] = [];
  /** Jobs that were on the agenda when a slice was over. Ticks look at them. */
  private readonly backlog = new Set<string>();
  private wallAheadMs: number | undefined;
  private nextClockCheckMs = -Infinity;

  constructor(...world: ConstructorParameters<typeof JobsState>) {
    this.state = new JobsState(...world);
    this.outbox = new Outbox(this.state);
    this.roomWants = new RoomWants(this.state);
    this.oneOffs = new OneOffPlacer(this.state);
  }

  /** The tasks for this node that wait until their attempts are stored. */
  heldOn(node: string): TaskSpec[] {
    const held = [...this.state.tasks.values()].filter((one) => one.isHeld && one.node === node);
    return held.map(({ spec }) => spec);
  }

  /** Some job's record cannot be read, so its open runs are not known. */
  get hasDamaged(): boolean {
    return [...this.state.jobs.values()].some(({ damaged }) => damaged);
  }

  get isReady(): boolean {
    return this.isLoaded && this.stored !== undefined;
  }

  /**
   * Takes the records `state/JOB` as the store has them, by job. Later calls bring repaired records.
   * Nothing begins before `loaded`.
   */
  *loading(records: ReadonlyMap<string, JobRecord | DamagedRecord>): Steps {
    for (const [name, read] of records) {
      yield;
      this.takeRecord(name, read);
    }
    // So that `loaded` finds only what has changed meanwhile.
    for (const [name, spec] of this.stored?.items ?? []) {
      if (this.isLoaded) return;
      this.want(this.jobNamed(name), spec);
      yield;
    }
  }

  private takeRecord(name: string, read: JobRecord | DamagedRecord): void {
    const known = this.state.jobs.get(name);
    if (this.isLoaded && (!known?.damaged || !("open" in read))) return;
    const job = !("open" in read) ? damagedJob(name, read) : newJob(name, read);
    this.state.jobs.set(name, Object.assign(job, { spec: known?.spec, unread: known?.unread }));
    if (job.record.notices.length > 0) this.state.telling.add(name);
    this.state.agenda.touch(name);
  }

  loaded(at: Instant): SchedulerCall[] {
    this.isLoaded = true;
    if (this.stored) this.wantAll(this.stored);
    return this.decide(at);
  }

  /** The jobs as the store has them in this term. */
  desired(stored: StoredItems<JobSpec>, at: Instant): SchedulerCall[] {
    if (this.isLoaded && stored !== this.stored) this.wantAll(stored);
    this.stored = stored;
    return this.decide(at);
  }

  private wantAll({ items, unread }: StoredItems<JobSpec>): void {
    const { state } = this;
    for (const job of state.jobs.values())
      if (job.spec && !items.has(job.name) && !unread.has(job.name)) this.want(job, undefined);
    for (const [name, spec] of items) this.want(this.jobNamed(name), spec);
    for (const [name, why] of unread) {
      this.jobNamed(name).unread = why;
      state.agenda.touch(name);
    }
  }

  event(event: SchedulerEvent, at: Instant): SchedulerCall[] {
    if (!this.isReady && event.kind === "update") {
      this.early.push(event);
      return [];
    }
    const calls = this.take(event, at);
    return [...calls, ...this.decide(at)];
  }

  setVolumes(volumes: Volumes): void {
    this.state.volumes = volumes;
  }

  node(
    name: string,
    attributes: Readonly<Record<string, string>> | undefined,
    at: Instant,
  ): SchedulerCall[] {
    this.state.nodes.setFit(name, attributes);
    return this.decide(at);
  }

  tick(at: Instant): SchedulerCall[] {
    if (this.backlog.size === 0) return this.decide(at);
    return [...this.lookAt(this.backlog, at), ...this.decide(at)];
  }

  deadlineMs(): number | undefined {
    if (this.backlog.size > 0) return 0;
    const { agenda, nodes, jobs } = this.state;
    const clockMs = this.isReady && jobs.size > 0 ? this.nextClockCheckMs : Infinity;
    const oneOffsMs = this.oneOffs.deadlineMs();
    const nextMs = Math.min(agenda.nextMs() ?? Infinity, nodes.nextMs(), clockMs, oneOffsMs);
    return nextMs === Infinity ? undefined : nextMs;
  }

  /** Whether some record differs from the store and is not being written. */
  get hasChanges(): boolean {
    return this.state.unwritten.size > 0;
  }

  /** The changed records of one job that is not among `busy`. */
  nextWrite(busy: ReadonlySet<string>): JobWrite | undefined {
    const { unwritten, jobs } = this.state;
    for (const name of this.state.toWrite()) {
      if (busy.has(name)) continue;
      unwritten.delete(name);
      const job = jobs.get(name);
      if (!job || job.damaged) continue;
      if (job.endings.size > endingsAtOnce) unwritten.add(name);
      return { job: name, revision: job.revision, changes: changesOf(job) };
    }
    return undefined;
  }

  /** The write is stored. */
  written({ job: name, revision, changes }: JobWrite, at: Instant): SchedulerCall[] {
    const job = this.state.jobs.get(name);
    const calls = this.state.written(name, revision);
    for (const [key, text] of changes) {
      const number = numberIn(key);
      if (number !== undefined && job?.endings.get(number) === text) job?.endings.delete(number);
    }
    if (job && isGone(job) && job.written === job.revision) this.state.jobs.delete(name);
    this.state.agenda.touch(name);
    return [...calls, ...this.decide(at)];
  }

  /** The write has failed, or nobody knows. It is made again with what has changed since. */
  notWritten({ job }: JobWrite): void {
    if (this.state.jobs.has(job)) this.state.unwritten.add(job);
  }

  revisionOf(name: string): number {
    return this.state.jobs.get(name)?.revision ?? 0;
  }

  /** Infinity: nothing is left of the job. */
  writtenOf(name: string): number {
    return this.state.jobs.get(name)?.written ?? Infinity;
  }

  /**
   * Prepares the job for another definition: runs that have started keep the present one. Throws
   * ControlError `recovering` while a run of the present one is due that has not begun.
   */
  giveWay(name: string, at: Instant): void {
    const job = this.state.jobs.get(name);
    if (job) this.catchUp(job, at);
    this.pin(name);
  }

  /** Begins the runs that are due, because a pause or a new schedule would drop them unrecorded. */
  private catchUp(job: JobState, at: Instant): void {
    if (!isOverdue(job, at)) return;
    if (this.waitsForAgents(job)) throw stillRecovering();
    beginDueRuns(this.state, job, at);
  }

  /** A run with `everywhere` would miss the nodes whose agents have yet to reach a new master. */
  private waitsForAgents({ spec }: JobState): boolean {
    return spec?.everywhere === true && this.state.recovering();
  }

  private pin(name: string): void {
    const job = this.state.jobs.get(name);
    const { spec } = job ?? {};
    if (!job || !spec) return;
    const started = job.record.open.filter(
      (run) => !run.spec && run.parts.some(({ count }) => count > 0),
    );
    // A record has a limited size. Beyond it, the new definition applies to their next attempts.
    if (started.length === 0 || JSON.stringify(spec).length * started.length > pinnedBytes) return;
    for (const run of started) run.spec = spec;
    this.state.changed(job);
  }

  /** The earlier definitions that open runs still go by. */
  pinned(): JobSpec[] {
    const runs = [...this.state.jobs.values()].flatMap(({ record }) => record.open);
    return runs.flatMap(({ spec }) => spec ?? []);
  }

  /** By name. Each view is made when it is taken, so the reader may pause. */
  *views(now: () => Instant): Generator<JobView> {
    for (const name of [...this.state.jobs.keys()].sort()) {
      const job = this.state.jobs.get(name);
      if (job?.spec) yield viewJob(this.state, job, now());
    }
  }

  troubles(): Iterable<JobTrouble> {
    return troublesOf(this.state);
  }

  view(name: string, at: Instant): JobView {
    return viewJob(this.state, this.wanted(name), at);
  }

  why(name: string, at: Instant): JobWhyView {
    return explainJob(this.state, this.wanted(name), at);
  }

  *figures(at: Instant): Generator<JobFigures> {
    if (!this.isReady) return;
    for (const job of this.state.jobs.values()) if (job.spec) yield figuresOf(job, at);
  }

  /** The runs that have not ended, newest first. */
  openRuns(name: string): RunView[] {
    return this.wanted(name)
      .record.open.map((run) => viewRun(name, run))
      .reverse();
  }

  /** The changes to the records of ended runs that the store may not have yet. */
  unwrittenEndings(name: string): RecordChange[] {
    const job = this.state.jobs.get(name);
    return job ? endingsOf(job) : [];
  }

  /** The definition to store: it remembers since when its schedule or its parents count. */
  settle(before: JobSpec | undefined, next: JobSpec, at: Instant): JobSpec {
    const sinceMs = before && hasSameTimes(before, next) ? before.sinceMs : undefined;
    return readStored(jobFields, { ...next, sinceMs: sinceMs ?? at.wallMs });
  }

  /** `ended`: runs as they are stored. One of them may be what the request has begun before. */
  start(name: string, request: RunRequest, ended: readonly Run[], at: Instant): RunView {
    const job = this.changeable(name);
    const { spec, record } = job;
    const { key } = request;
    const known = [...record.open, ...(record.last ? [record.last] : []), ...ended];
    const same = known.find(({ id }) => key !== undefined && id.endsWith(`-${key}`));
    if (same) return viewRun(name, same);
    if (!spec) throw unknownJob(name);
    const full = noRoomFor(job, request);
    if (full !== undefined) throw new ControlError("conflict", full);
    const wanted = { spec, cause: "request", nominalMs: at.wallMs, key, request } as const;
    return viewRun(name, beginWanted(this.state, job, wanted, at));
  }

  startOneOff(name: string, request: OneOffRequest, at: Instant): OneOffView {
    const { spec } = this.wanted(name);
    if (!spec) throw unknownJob(name);
    return this.oneOffs.start({ spec, request }, at);
  }

  stop(name: string, id: string, why = "a person stopped it"): RunView {
    const job = this.wanted(name);
    const run = job.record.open.find((one) => one.id === id);
    if (!run) throw new ControlError("conflict", `run '${id}' of job '${name}' does not run`);
    stopRun(this.state, job, run, why);
    return viewRun(name, run);
  }

  /** `ended`: the run as it is stored. */
  retry(name: string, ended: Run): RunView {
    const job = this.changeable(name);
    if (job.record.open.some(({ id }) => id === ended.id))
      throw new ControlError("conflict", `run '${ended.id}' is being tried again already`);
    if (ended.state === "succeeded" || ended.state === "skipped" || ended.parts.length === 0)
      throw new ControlError(
        "conflict",
        `run '${ended.id}' is ${ended.state ?? "open"}: only what has failed can be tried again. 'covey run ${name}' begins another run`,
      );
    const obstacle = this.state.explainNoRetry(job) ?? noRoomFor(job, ended);
    if (obstacle !== undefined) throw new ControlError("conflict", obstacle);
    const {
      state: _state,
      stop: _stop,
      expired: _expired,
      blocked: _blocked,
      endedMs: _endedMs,
      ...again
    } = ended;
    const parts = ended.parts.map((part) =>
      part.state === "succeeded" ? part : { ...part, state: "waiting" as const, failures: 0 },
    );
    const run: Run = { ...again, parts, message: "" };
    job.record.open.push(run);
    for (const step of Object.values(job.record.steps)) if (step.run === run.id) delete step.end;
    this.state.changed(job);
    return viewRun(name, run);
  }

  pause(name: string, paused: boolean, at: Instant): void {
    if (!paused && this.wanted(name).damaged) resumeDamaged(this.state, this.wanted(name), at);
    const job = this.changeable(name);
    const { record } = job;
    if ((record.paused ?? false) === paused) return;
    if (paused) {
      this.catchUp(job, at);
      record.paused = true;
    } else {
      delete record.paused;
      // Runs that were due in the meantime are not made up for: the pause was wanted.
      // Successes of the jobs in `after` still count.
      if (!job.spec?.after) record.decidedMs = at.wallMs;
    }
    job.nextMs = undefined;
    this.state.changed(job);
  }

  /**
   * Begins a run for each time of the schedule in the range, except those that are `done` or have a
   * run that has not ended.
   */
  backfill(name: string, range: BackfillTimes, at: Instant): string[] {
    const job = this.changeable(name);
    const { schedule, timeZone, sinceMs } = job.spec ?? {};
    if (!job.spec || schedule === undefined)
      throw new ControlError("invalid", noScheduleSentence(name, job.spec));
    const { fromMs, toMs, done } = range;
    const times = nextTimes(
      { schedule, timeZone, sinceMs },
      fromMs - 1,
      jobLimits.waiting + 1,
    ).filter((time) => time < Math.min(toMs, at.wallMs));
    const { record, spec } = job;
    const open = record.open.length;
    if (times.length + open > jobLimits.waiting)
      throw new ControlError(
        "invalid",
        `the range has too many times of '${schedule}': ${jobLimits.waiting} runs may wait, and ${open} do. Ask for a shorter range`,
      );
    const underWay = new Set(
      record.open.flatMap((run) => (run.cause === "request" ? [] : [run.nominalMs])),
    );
    return times
      .filter((time) => !done.has(time) && !underWay.has(time))
      .map((nominalMs) => {
        const wanted = { spec, cause: "backfill", nominalMs } as const;
        return beginWanted(this.state, job, wanted, at).id;
      });
  }

  step(step: Step, at: Instant): StepState {
    if (!this.isReady) return { state: "running" };
    return takeStep(this.state, this.state.jobs.get(step.name), step, at);
  }

  renewStep(step: Step): void {
    renewStep(this.state, this.state.jobs.get(step.name), step);
  }

  private take(event: SchedulerEvent, at: Instant): SchedulerCall[] {
    const { state } = this;
    switch (event.kind) {
      case "offers": {
        const { calls, left } = this.oneOffs.useOffers(event.offers);
        // An event without offers tells the runs that all nodes are full, so that they preempt.
        const isUsedUp = left.length === 0 && event.offers.length > 0;
        return isUsedUp ? calls : [...calls, ...useOffers(state, left, at)];
      }
      case "update":
        if (oneOffOf(event.spec)) return this.oneOffs.takeStatus(event, at);
        return takeStatus(state, event.status, event.spec, at);
      case "inverse-offers":
        state.nodes.takeInverseOffers(event.offers, at);
        return [];
      case "rescind-inverse":
        state.nodes.rescindInverse(event.offerId, at);
        return [];
      // An offer that is withdrawn while it is held is answered with TASK_DROPPED.
      default:
        return [];
    }
  }

  private decide(at: Instant): SchedulerCall[] {
    const { state } = this;
    state.nodes.passTime(at);
    if (!this.isReady) return [];
    const calls = this.early.splice(0).flatMap((event) => this.take(event, at));
    this.checkClock(at);
    const due = state.agenda.take(at.nowMs);
    due.forEach((name) => this.backlog.add(name));
    return calls.concat(this.oneOffs.advance(at), this.lookAt(due, at));
  }

  /** Takes these jobs from the backlog until the slice is over, and at least one. */
  private lookAt(names: Iterable<string>, at: Instant): SchedulerCall[] {
    const { state } = this;
    const calls: SchedulerCall[] = [];
    let seeksMore = this.oneOffs.takeNews();
    for (const name of names) {
      this.backlog.delete(name);
      const job = state.jobs.get(name);
      if (job) seeksMore = this.look(job, at, calls) || seeksMore;
      else for (const set of [state.seeking, state.yielding]) set.delete(name);
      if (state.isSliceOver(at)) break;
    }
    const asked = this.askForOffers(seeksMore);
    if (asked) calls.push({ kind: asked });
    return calls;
  }

  /** Returns whether the job seeks a node that it did not seek before. */
  private look(job: JobState, at: Instant, calls: SchedulerCall[]): boolean {
    const { state } = this;
    const { name, record } = job;
    if (job.damaged && isOver(job)) calls.push(...dropDamaged(state, job));
    if (!job.spec && job.unread === undefined)
      for (const run of record.open) stopRun(state, job, run, "the job was deleted");
    const waits = this.waitsForAgents(job);
    if (!waits) {
      beginDueRuns(state, job, at);
      beginFollowing(state, job, at);
    }
    const progress = advanceRuns(state, job, at);
    calls.push(...progress.calls);
    if (isOver(job) && record.first < record.next) {
      forget(job);
      state.changed(job);
    }
    const timeMs = at.nowMs + ((job.nextMs ?? Infinity) - at.wallMs);
    const againMs = waits ? at.nowMs + recoveryCheckMs : Infinity;
    state.agenda.schedule(name, Math.min(timeMs, progress.dueMs, againMs));
    return this.noteSeeking(job, progress.seeks, at);
  }

  /** Returns whether the job did not seek an offer before. */
  private noteSeeking(job: JobState, seeks: boolean, at: Instant): boolean {
    const { seeking, yielding } = this.state;
    const { name, record } = job;
    const seeksOffer = (): boolean => seeking.has(name) && !yielding.has(name);
    const sought = seeksOffer();
    const isFirm = (run: Run): boolean =>
      !specOf(job, run)?.yields && seekingParts(this.state, job, run, at).length > 0;
    if (seeks) seeking.set(name, record.open[0] ? dueOf(record.open[0]) : 0);
    else seeking.delete(name);
    yielding[seeks && !record.open.some(isFirm) ? "add" : "delete"](name);
    if (!seeks) job.unplaced = false;
    return seeksOffer() && !sought;
  }

  /** Somebody may set the calendar while timers run by the monotonic clock. */
  private checkClock({ nowMs, wallMs }: Instant): void {
    const aheadMs = wallMs - nowMs;
    this.wallAheadMs ??= aheadMs;
    if (Math.abs(aheadMs - this.wallAheadMs) > clockJumpMs) {
      this.wallAheadMs = aheadMs;
      for (const job of this.state.jobs.values()) {
        job.nextMs = undefined;
        this.state.agenda.touch(job.name);
      }
    }
    if (this.nextClockCheckMs <= nowMs) this.nextClockCheckMs = nowMs + clockCheckMs;
  }

  /** `revive` also clears filters, so it is called only for a need that is new. */
  private askForOffers(seeksMore: boolean): "revive" | "suppress" | undefined {
    const seeks = this.state.seeking.size > this.state.yielding.size || this.oneOffs.seeks;
    if (seeksMore || (seeks && this.suppressed)) {
      this.suppressed = false;
      return "revive";
    }
    if (seeks || this.suppressed) return undefined;
    this.suppressed = true;
    return "suppress";
  }

  /** The definition of a job without a record says since when it counts. */
  private jobNamed(name: string): JobState {
    const job = this.state.jobs.get(name) ?? newJob(name, newRecord());
    this.state.jobs.set(name, job);
    return job;
  }

  private want(job: JobState, spec: JobSpec | undefined): void {
    const { state } = this;
    if (job.spec === spec && job.unread === undefined) return;
    if (spec) this.pin(job.name);
    state.lineage.set(job.name, spec?.after ?? []);
    Object.assign(job, { spec, unread: undefined, nextMs: undefined });
    state.agenda.touch(job.name);
  }

  /** Throws ControlError if the job's record cannot be read. */
  private changeable(name: string): JobState {
    const job = this.wanted(name);
    refuseDamaged(job);
    return job;
  }

  private wanted(name: string): JobState {
    const job = this.state.jobs.get(name);
    if (job && (job.spec ?? job.unread) !== undefined) return job;
    throw unknownJob(name);
  }
}

/** The job is not wanted, and nothing of it runs. */
function isOver({ spec, unread, record }: JobState): boolean {
  return spec === undefined && unread === undefined && record.open.length === 0;
}

/** Nothing of the job is left to delete. */
function isGone(job: JobState): boolean {
  return isOver(job) && job.record.first >= job.record.next;
}

function changesOf(job: JobState): Map<string, string | undefined> {
  const { name, record } = job;
  return new Map([
    [stateRecords.folder + name, isGone(job) ? undefined : JSON.stringify(record)],
    ...endingsOf(job).slice(0, endingsAtOnce),
  ]);
}

function endingsOf({ name, endings }: JobState): RecordChange[] {
  return [...endings].map(([number, text]) => [`${runRecords.folder}${name}/${number}`, text]);
}

function numberIn(key: string): number | undefined {
  return key.startsWith(runRecords.folder)
    ? Number(key.slice(key.lastIndexOf("/") + 1))
    : undefined;
}

function noScheduleSentence(name: string, spec: JobSpec | undefined): string {
  const [parent] = spec?.after ?? [];
  const wayOut = parent ? `: backfill the jobs that it follows, such as '${parent}'` : "";
  return `job '${name}' has no schedule, so it has no missed times${wayOut}`;
}

export function unknownJob(name: string): ControlError {
  return new ControlError(
    "not-found",
    `there is no job '${name}': 'covey jobs' lists those there are`,
  );
}
