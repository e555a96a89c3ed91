import { jobSchema, toJobSpec, type JobInput } from "../../src/contract/index";
import type { JobsCommands } from "../../src/frameworks/jobs/commands";
import { jobsFramework } from "../../src/frameworks/jobs/jobs";
import type { JobSpec } from "../../src/model/job";
import { SeededRandom } from "../fakes/seeded-random";
import { within } from "./cluster-stories";
import { ClusterWorld } from "./cluster-world";
import { dueTimes, type PlainSchedule } from "./jobs-calendar";
import { JobContainers } from "./jobs-containers";
import { People } from "./jobs-people";
import { fateOf } from "./jobs-plan";
import type { JobsHistory, WatchedJob } from "./jobs-promises";

const nodes = 5;
const lookMs = 200;
/** All is calm if nothing has been wrong for so long. Before that, a new master may still be at work. */
const calmAfterMs = 5000;
/** The scheduler looks at the calendar every 5 s, so it needs to see it before a time is due. */
const aheadMs = 5300;
/** A run must end within this time. Of missed times, 100 runs may wait for one another. */
const drainedMs = 7_200_000;

interface KnownJob {
  readonly spec: JobSpec;
  /** The first is that of the definition. */
  schedules: NonNullable<WatchedJob["schedules"]>;
  /** Somebody wants it to have another one. */
  changing?: boolean;
}

/**
 * A cluster of real agents that runs jobs through the calendar. Where no job is due the calendar is
 * set forward, so that a year takes an hour or two of simulated time.
 */
export class JobsYear {
  readonly world: ClusterWorld;
  readonly random: SeededRandom;
  readonly containers: JobContainers;
  readonly people: People;
  /** How many things are broken now. */
  troubles = 0;
  /** How often something broke. */
  broken = 0;
  /** Kills of a master between the storing of a run and the report of its start. */
  between = 0;
  private readonly calm: { fromMs: number; untilMs: number }[] = [];
  private wellSinceMs: number | undefined;
  private latestShownMs = 0;
  /** Of the whole time, by schedule and zone. */
  private readonly times = new Map<string, readonly number[]>();
  /** When the calendar was set forward, and to which time. */
  private readonly leaps: { readonly atMs: number; readonly toMs: number }[] = [];
  private readonly beganMs: number;
  private readonly jobs = new Map<string, KnownJob>();

  constructor(
    readonly seed: string,
    fate = fateOf,
  ) {
    this.world = new ClusterWorld({ seed, nodes });
    this.random = new SeededRandom(`${seed}/year`);
    this.containers = new JobContainers(this.world, fate);
    this.people = new People(this.world);
    this.beganMs = this.wallMs;
  }

  async start(): Promise<void> {
    await this.world.startAll();
    await within(this.world, 8000, "all are attached", () => this.isWell());
  }

  get wallMs(): number {
    return this.world.clock.wallMs();
  }

  names(): string[] {
    return [...this.jobs.keys()];
  }

  commands(): JobsCommands {
    return this.world.masterControl().commandsOf(jobsFramework);
  }

  /** `promised`: the definition that the job is held against. */
  async put(input: JobInput, promised = input): Promise<void> {
    await this.world.settled(this.commands().putJob(specOf(input)));
    const spec = specOf(promised);
    this.jobs.set(input.name, { spec, schedules: [{ ...spec, sinceMs: this.wallMs }] });
  }

  /** Somebody gives a random job another schedule. */
  reschedule(scheduleOf: () => string): boolean {
    const timed = [...this.jobs.values()].filter(
      ({ spec, changing }) => spec.schedule !== undefined && !changing,
    );
    if (timed.length === 0) return false;
    const job = this.random.pick(timed);
    const changed = { ...job.spec, schedule: scheduleOf() };
    job.changing = true;
    this.people.want(
      (jobs) => jobs.putJob(changed),
      // It counts from when a master has stored it, which may be long before somebody hears of it.
      ({ spec: { sinceMs = 0 } }) => {
        job.schedules = [...job.schedules, { ...changed, sinceMs }];
        job.changing = false;
      },
    );
    return true;
  }

  /** The next time at which some job is due, not before this one. */
  private nextMoment(fromMs: number, untilMs: number): number {
    return Math.min(
      ...[...this.jobs.values()].flatMap(({ schedules }) => {
        const last = schedules.at(-1);
        return last?.schedule === undefined
          ? []
          : (this.timesOf({ ...last, schedule: last.schedule }, untilMs).find(
              (time) => time >= fromMs,
            ) ?? []);
      }),
    );
  }

  private timesOf({ schedule, timeZone }: PlainSchedule, untilMs: number): readonly number[] {
    const key = `${schedule} ${timeZone ?? ""}`;
    const known = this.times.get(key) ?? dueTimes({ schedule, timeZone }, this.wallMs, untilMs);
    this.times.set(key, known);
    return known;
  }

  /** Sets the calendar of all machines to shortly before this time, unless it is past that. */
  skipTo(ms: number): void {
    if (ms - aheadMs > this.wallMs) this.leap(ms - aheadMs - this.wallMs);
  }

  /** Sets the calendar of all machines forward. */
  leap(ms: number): void {
    const { clock } = this.world;
    clock.setWallMs(this.wallMs + ms);
    this.leaps.push({ atMs: clock.nowMs(), toMs: this.wallMs });
  }

  /** When the calendar showed this time; the moment of the leap if it was left out. */
  private timeOf(calendarMs: number): number {
    const index = this.leaps.findLastIndex(({ toMs }) => toMs <= calendarMs);
    const { atMs, toMs } = this.leaps[index] ?? { atMs: 0, toMs: this.beganMs };
    return Math.min(atMs + calendarMs - toMs, this.leaps[index + 1]?.atMs ?? Infinity);
  }

  /** Counts a trouble until it is mended, this much later. */
  during(ms: number, mend: () => void): void {
    this.troubles++;
    this.world.clock.after(ms, () => {
      this.troubles--;
      mend();
    });
  }

  /**
   * Goes from one time at which a job is due to the next, until the calendar shows this time. Around
   * each of them something breaks, and may still be broken at the next one.
   */
  async live(untilMs: number, breakSomething: () => boolean): Promise<void> {
    const { random, world, people } = this;
    const whims = random.fork("people");
    let dueMs = this.nextMoment(this.wallMs, untilMs);
    while (dueMs < untilMs) {
      this.skipTo(dueMs);
      world.clock.after(aheadMs + random.between(-1000, 4000), () => {
        if (breakSomething()) this.broken++;
      });
      if (whims.chance(0.1)) people.run(whims.pick(this.names()));
      await this.pass(aheadMs + random.between(500, 15_000));
      dueMs = this.nextMoment(Math.max(dueMs + 1, this.wallMs), untilMs);
    }
  }

  async pass(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= lookMs) {
      await this.world.advance(Math.min(left, lookMs));
      this.look();
    }
  }

  /** Waits until nothing runs or waits, and returns what has happened. */
  async history(): Promise<JobsHistory> {
    const untilMs = this.world.clock.nowMs() + drainedMs;
    let busyWith: string | undefined;
    do {
      await this.pass(5000);
      busyWith = this.busyWith();
    } while (busyWith !== undefined && this.world.clock.nowMs() < untilMs);
    if (busyWith !== undefined)
      throw new Error(`not over after ${drainedMs / 1000} s: ${busyWith}`);
    const jobs: WatchedJob[] = [];
    for (const { spec, schedules } of this.jobs.values()) {
      const { name } = spec;
      const runs = await this.world.settled(this.commands().runs(name));
      const containers = this.containers.all.filter((one) => one.job === name);
      const calendar = { fromMs: schedules[0]?.sinceMs ?? 0, untilMs: this.wallMs };
      const [fromMs, untilMs] = [this.timeOf(calendar.fromMs), this.world.clock.nowMs()];
      const { keys, pauses } = this.people;
      jobs.push({
        spec,
        schedules,
        fromMs,
        untilMs,
        calendar,
        containers,
        runs,
        keys: keys.get(name) ?? [],
        pauses: pauses.get(name) ?? [],
      });
    }
    const { calm, world, latestShownMs } = this;
    return { jobs, calm, nodes: world.names, latestShownMs, timeOf: (ms) => this.timeOf(ms) };
  }

  /** Names the work that has not ended; undefined if there is none. */
  private busyWith(): string | undefined {
    const { paused, waiting } = this.people;
    if (paused + waiting > 0) return `${paused} pauses and ${waiting} requests`;
    if (!this.isWell()) return "a trouble";
    const open = [...this.commands().jobs()].find((job) => job.open > 0);
    return open && JSON.stringify(this.commands().whyJob(open.spec.name));
  }

  private isWell(): boolean {
    const { world } = this;
    return (
      this.troubles === 0 &&
      this.people.waiting === 0 &&
      world.master() !== undefined &&
      world.names.every((name) => world.control(name)?.agent.agent().attached === true)
    );
  }

  private look(): void {
    const { clock, names } = this.world;
    // A clock that is set right before the next look can have got that much further.
    const shown = names.map((name) => this.world.machine(name).time.wallMs() + lookMs);
    this.latestShownMs = Math.max(this.latestShownMs, ...shown);
    if (!this.isWell()) {
      this.wellSinceMs = undefined;
      return;
    }
    const isNew = this.wellSinceMs === undefined;
    this.wellSinceMs ??= clock.nowMs();
    if (isNew) this.calm.push({ fromMs: Infinity, untilMs: -Infinity });
    const span = this.calm.at(-1);
    if (!span || clock.nowMs() - this.wellSinceMs < calmAfterMs) return;
    span.fromMs = Math.min(span.fromMs, clock.nowMs());
    span.untilMs = clock.nowMs();
  }
}

function specOf(input: JobInput): JobSpec {
  return toJobSpec(jobSchema.parse(input), (_, value) => `digest of ${value}`);
}
