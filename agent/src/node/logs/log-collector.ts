import { errorMessage } from "../../model/error-message";
import { Semaphore } from "../../model/semaphore";
import { isTerminal, type TaskRecord } from "../../model/task/task";
import { type Clock, every, sleep, type Timer, withinMs } from "../../ports/clock";
import type { Log } from "../../ports/log";
import type { GrowingLog, OpenGrowingLog } from "../../ports/log-search";
import { outputTimeOf } from "../../ports/output-copies";
import { roleOf } from "./week/log-files";
import type { LogStore } from "./week/log-store";
import { TaskWriter } from "./week/task-writer";

interface CollectorWorld {
  readonly clock: Clock;
  readonly log: Log;
  readonly store: LogStore;
  readonly open: OpenGrowingLog;
  /** undefined: the agent does not know its tasks yet. */
  readonly tasks: () => readonly TaskRecord[] | undefined;
  /** The containers that the engine keeps of ended tasks. */
  readonly ended: () => Promise<readonly { readonly id: string; readonly taskId: string }[]>;
}

interface Source {
  readonly task: string;
  readonly container: string;
  readonly writer: TaskWriter;
  log?: GrowingLog | undefined;
  /** Set while the log is known to have no news. */
  watch?: Timer | undefined;
  reading?: Promise<void> | undefined;
  isEnded: boolean;
  hasFailed: boolean;
  /** When the last successful read began. */
  readAtMs: number;
  dueAtMs: number;
  restsUntilMs: number;
}

/** New lines wait this long unless there are many, so that one read carries and packs them together. */
const gatherMs = { first: 2000, watched: 60_000, unwatched: 15_000 } as const;
const lookEveryMs = 1000;
/** Each read is followed by a longer rest, so floods take about a fifth of the agent's time. */
const restFactor = 4;
/** A read that was slow because the engine was must not hold up all others. */
const restMostMs = 30_000;
const tidyEveryMs = 600_000;
const removalWaitsMs = 30_000;
const stopWithinMs = 2000;

/** Decides when each container's log is copied to the store. Silent containers need no timer. */
export class LogCollector {
  /** By container. An ended one stays until its log has been read. */
  private readonly sources = new Map<string, Source>();
  private readonly turns = new Semaphore(2);
  private looks: Timer | undefined;
  private tidying: Timer | undefined;
  private isWorking = false;
  private isStopped = false;
  private hasListedEnded = false;

  constructor(private readonly world: CollectorWorld) {}

  start(): void {
    const tidy = (): void =>
      void this.tidy().catch((error: unknown) => {
        this.world.log.warn("could not tidy the kept logs", { reason: errorMessage(error) });
      });
    this.tidying = every(this.world.clock, tidyEveryMs, tidy);
    tidy();
    this.adopt();
  }

  /** Something happened to a task of this node. */
  heard({ spec, status: { state, containerId } }: TaskRecord): void {
    if (containerId === undefined || roleOf(spec.id) !== spec.framework) return;
    if (state === "TASK_RUNNING" || isTerminal(state))
      this.add(spec.id, containerId, isTerminal(state));
  }

  /**
   * Reads the logs of the chosen tasks that may have unread lines older than `ageMs`. Returns those
   * that still may after `waitMs`.
   */
  async catchUp(
    isChosen: (task: string) => boolean,
    ageMs: number,
    waitMs: number,
  ): Promise<readonly Pick<Source, "task" | "hasFailed">[]> {
    const { clock } = this.world;
    const nowMs = clock.nowMs();
    const behind = (): Source[] =>
      [...this.sources.values()].filter(
        ({ task, watch, reading, readAtMs }) =>
          (!watch || reading !== undefined) && readAtMs < nowMs - ageMs && isChosen(task),
      );
    const reads = behind().map(async (one) => {
      const restMs = one.restsUntilMs - nowMs;
      if (restMs > 0) await sleep(clock, Math.min(restMs, waitMs));
      if (restMs < waitMs) await this.read(one);
    });
    await withinMs(clock, waitMs, Promise.all(reads));
    return behind();
  }

  /** The container's log is about to go with it. */
  async beforeRemoval(container: string): Promise<void> {
    const one = this.sources.get(container);
    if (!one) return;
    one.isEnded = true;
    const last = Promise.resolve(one.reading).then(() => this.read(one));
    await withinMs(this.world.clock, removalWaitsMs, last);
  }

  /** The next agent goes on where this one has stopped. */
  async stop(): Promise<void> {
    this.isStopped = true;
    const all = [...this.sources.values()];
    for (const timer of [this.looks, this.tidying]) timer?.cancel();
    for (const one of all) this.forget(one);
    const reads = Promise.all(all.flatMap(({ reading }) => reading ?? []));
    await withinMs(this.world.clock, stopWithinMs, reads);
  }

  /** The tasks that ran before this agent may never report again. */
  private adopt(): void {
    const tasks = this.world.tasks();
    if (tasks) for (const task of tasks) this.heard(task);
    else if (!this.isStopped) this.world.clock.after(lookEveryMs, () => this.adopt());
  }

  private async tidy(): Promise<void> {
    const { ended, store } = this.world;
    await store.tidy();
    if (this.hasListedEnded) return;
    // An earlier agent may have stopped before it had read them.
    for (const { id, taskId } of await ended()) if (roleOf(taskId)) this.add(taskId, id, true);
    this.hasListedEnded = true;
  }

  private add(task: string, container: string, isEnded: boolean): void {
    const known = this.sources.get(container);
    if (this.isStopped || (known && (known.isEnded || !isEnded))) return;
    const one = known ?? {
      task,
      container,
      writer: new TaskWriter(this.world.store, task),
      isEnded,
      hasFailed: false,
      readAtMs: -Infinity,
      dueAtMs: 0,
      restsUntilMs: 0,
    };
    one.isEnded = isEnded;
    this.sources.set(container, one);
    this.plan(one, gatherMs.first);
  }

  private forget(one: Source): void {
    one.watch?.cancel();
    this.sources.delete(one.container);
  }

  private plan(one: Source, delayMs: number): void {
    const { clock } = this.world;
    one.watch?.cancel();
    one.watch = undefined;
    one.dueAtMs = clock.nowMs() + delayMs;
    this.looks ??= every(clock, lookEveryMs, () => void this.readDue());
  }

  private async readDue(): Promise<void> {
    if (this.isWorking) return;
    const { clock } = this.world;
    const waiting = [...this.sources.values()].filter(({ watch }) => !watch);
    if (waiting.length === 0) {
      this.looks?.cancel();
      this.looks = undefined;
    }
    this.isWorking = true;
    for (const one of waiting) {
      if (!isDue(one, clock.nowMs())) continue;
      await this.read(one);
      await sleep(clock, Math.max(0, one.restsUntilMs - clock.nowMs()));
    }
    this.isWorking = false;
  }

  /** Joins a read that is under way. Never rejects. */
  private read(one: Source): Promise<void> {
    const { clock, log } = this.world;
    const turn = async (): Promise<void> => {
      if (this.sources.get(one.container) !== one) return;
      const beganMs = clock.nowMs();
      try {
        await this.copy(one);
        one.readAtMs = beganMs;
        one.hasFailed = false;
        one.restsUntilMs =
          clock.nowMs() + Math.min(restMostMs, restFactor * (clock.nowMs() - beganMs));
      } catch (error) {
        const fields = { task: one.task, reason: errorMessage(error) };
        if (!one.hasFailed) log.warn("could not keep a task's log; trying again", fields);
        one.hasFailed = true;
        // Opening it again tells whether the container is gone.
        one.log = undefined;
        this.plan(one, gatherMs.unwatched);
      }
    };
    return (one.reading ??= this.turns.run(turn).finally(() => (one.reading = undefined)));
  }

  private async copy(one: Source): Promise<void> {
    const log = (one.log ??= await this.world.open(one.container));
    if (!log && one.hasFailed) await one.writer.giveUp(outputTimeOf(this.world.clock.wallMs()));
    // The tasks of other frameworks may have any id, and other rights apply to them.
    if (!log || log.spec.framework !== roleOf(one.task)) {
      this.forget(one);
      return;
    }
    const isLast = one.isEnded;
    this.plan(one, gatherMs.unwatched);
    // The watch begins before the read, so that no line falls in between.
    one.watch = log.onGrowth(() => this.plan(one, gatherMs.watched));
    await one.writer.copy(log);
    if (isLast) this.forget(one);
  }
}

function isDue({ watch, restsUntilMs, dueAtMs, log }: Source, nowMs: number): boolean {
  return !watch && nowMs >= restsUntilMs && (nowMs >= dueAtMs || log?.hasGrownMuch() === true);
}
