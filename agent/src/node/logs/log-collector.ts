import { errorMessage } from "../../model/error-message";
import { Semaphore } from "../../model/semaphore";
import { type Clock, every, sleep, type Timer, withinMs } from "../../ports/clock";
import type { Log } from "../../ports/log";
import type { GrowingLog, LinePlace, OpenGrowingLog } from "../../ports/log-search";
import { outputTimeOf } from "../../ports/output-copies";
import { cutEnd, type EndSize, type LogEnd } from "./log-end";
import { roleOf } from "./week/log-files";
import type { LogStore } from "./week/log-store";
import { TaskWriter } from "./week/task-writer";

interface CollectorWorld {
  readonly clock: Clock;
  readonly log: Log;
  readonly store: LogStore;
  readonly open: OpenGrowingLog;
}

export interface ReadEnd extends LogEnd, Pick<GrowingLog, "startedAtMs" | "exit"> {
  /** Calendar time. All earlier lines were read. */
  readonly readAtMs: number;
  /** Resolves when later lines may exist, or the container ends. undefined: nothing will tell. */
  readonly grown: Promise<void> | undefined;
}

interface Source {
  readonly task: string;
  readonly container: string;
  readonly writer: TaskWriter;
  log?: GrowingLog | undefined;
  /** Ends with the log's next growth. The week and all copies share it. */
  watch?: (Timer & { readonly grown: Promise<void> }) | undefined;
  reading?: Promise<void> | undefined;
  /** The log may have lines that the week lacks. */
  isBehind: boolean;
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
const removalWaitsMs = 30_000;
const stopWithinMs = 2000;

/**
 * Watches and reads the logs of this node's containers: all lines for the week, and the end for
 * copies. Silent containers need no timer.
 */
export class LogCollector {
  /** By container. An ended one stays until the week has its log. */
  private readonly sources = new Map<string, Source>();
  /** The reads of ends that are under way. */
  private readonly ends = new Map<string, Promise<ReadEnd | undefined>>();
  private readonly turns = new Semaphore(2);
  private looks: Timer | undefined;
  private isWorking = false;
  private isStopped = false;

  constructor(private readonly world: CollectorWorld) {}

  /** The container runs, or has ended. Saying so again changes nothing. */
  add(task: string, container: string, isEnded: boolean): void {
    const known = this.sources.get(container);
    if (this.isStopped || (known && (known.isEnded || !isEnded))) return;
    const one = known ?? {
      task,
      container,
      writer: new TaskWriter(this.world.store, task),
      isBehind: true,
      isEnded,
      hasFailed: false,
      readAtMs: -Infinity,
      dueAtMs: 0,
      restsUntilMs: 0,
    };
    one.isEnded = isEnded;
    one.watch?.cancel();
    this.sources.set(container, one);
    this.plan(one, gatherMs.first);
  }

  /**
   * Reads the last lines of a log, or of its part after a place. This waits neither for the week's
   * turns nor for its disk, because a flood or a full disk must not cost a copy. Equal questions
   * share one read. undefined: there is no such log. Throws ContainerError.
   */
  endOf(container: string, size: EndSize, after?: LinePlace): Promise<ReadEnd | undefined> {
    const question = JSON.stringify([container, size, after]);
    return this.ends.getOrInsertComputed(question, () =>
      this.readEnd(container, size, after).finally(() => this.ends.delete(question)),
    );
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
        ({ task, isBehind, reading, readAtMs }) =>
          (isBehind || reading !== undefined) && readAtMs < nowMs - ageMs && isChosen(task),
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
    this.looks?.cancel();
    for (const one of all) this.forget(one);
    const reads = Promise.all(all.flatMap(({ reading }) => reading ?? []));
    await withinMs(this.world.clock, stopWithinMs, reads);
  }

  private async readEnd(
    container: string,
    size: EndSize,
    after: LinePlace | undefined,
  ): Promise<ReadEnd | undefined> {
    const one = this.sources.get(container);
    // Only a log that is opened after the container's end knows of that end.
    const log = await (one?.isEnded === false ? this.logOf(one) : this.world.open(container));
    if (!log) return undefined;
    const grown = one && this.watch(one, log);
    const readAtMs = this.world.clock.wallMs();
    // One more line shows whether the end is the whole.
    const end = await cutEnd(log.newest(size.lines + 1, after), size);
    return { ...end, startedAtMs: log.startedAtMs, exit: log.exit, readAtMs, grown };
  }

  private async logOf(one: Source): Promise<GrowingLog | undefined> {
    return (one.log ??= await this.world.open(one.container));
  }

  /** INVARIANT: it comes before each read, so that no line falls in between. */
  private watch(one: Source, log: GrowingLog): Promise<void> | undefined {
    if (one.watch || one.isEnded || this.isStopped) return one.watch?.grown;
    const { promise: grown, resolve } = Promise.withResolvers<undefined>();
    const cancel = (): void => {
      timer?.cancel();
      one.watch = undefined;
      resolve(undefined);
    };
    const timer = log.onGrowth(() => {
      cancel();
      if (!one.isBehind) this.plan(one, gatherMs.watched);
    });
    one.watch = timer && { grown, cancel };
    return one.watch?.grown;
  }

  private forget(one: Source): void {
    one.watch?.cancel();
    this.sources.delete(one.container);
  }

  private plan(one: Source, delayMs: number): void {
    const { clock } = this.world;
    one.isBehind = true;
    one.dueAtMs = clock.nowMs() + delayMs;
    this.looks ??= every(clock, lookEveryMs, () => void this.readDue());
  }

  private async readDue(): Promise<void> {
    if (this.isWorking) return;
    const { clock } = this.world;
    const waiting = [...this.sources.values()].filter(({ isBehind }) => isBehind);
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
    const log = await this.logOf(one);
    if (!log && one.hasFailed) await one.writer.giveUp(outputTimeOf(this.world.clock.wallMs()));
    // The tasks of other frameworks may have any id, and other rights apply to them.
    if (!log || log.spec.framework !== roleOf(one.task)) {
      this.forget(one);
      return;
    }
    const isLast = one.isEnded;
    this.plan(one, gatherMs.unwatched);
    one.isBehind = !this.watch(one, log);
    await one.writer.copy(log);
    if (isLast) this.forget(one);
  }
}

function isDue({ isBehind, restsUntilMs, dueAtMs, log }: Source, nowMs: number): boolean {
  return isBehind && nowMs >= restsUntilMs && (nowMs >= dueAtMs || log?.hasGrownMuch() === true);
}
