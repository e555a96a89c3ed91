import { errorMessage } from "../../../model/error-message";
import { attemptNameOf } from "../../../model/task/output-copies";
import type { Clock, Timer } from "../../../ports/clock";
import type { Log } from "../../../ports/log";
import type { CopyPiece, CopyState } from "../../../ports/output-copies";
import { isPlain, readWhole, type Shelf } from "../../../ports/shelf";
import type { OutputQuery } from "../../../ports/task-output";
import { type CopyLine, decodeLines } from "../copy-lines";
import { readCopy } from "./read-copy";
import {
  entryBytes,
  type HeldRun,
  isFilled,
  limitOf,
  runsBeyond,
  type Segment,
  segmentName,
  segmentsIn,
  spentRuns,
  spentSegments,
} from "./retention";

interface KeeperWorld {
  readonly clock: Clock;
  readonly log: Log;
  readonly shelf: Shelf;
}

/** How often old copies are removed, at most. */
const tidyEveryMs = 10_000;
/**
 * Measuring reads all folders, so an agent that has just started does it only once it has taken
 * much, or after this time.
 */
const measureAfterMs = 3_600_000;
const unmeasuredShare = 1 / 16;
/** Enough to find where a copy ends, even if its last line is long. */
const tailBytes = 256 * 1024;
const timesTold = 8;
const newline = 10;

/**
 * Keeps the ends of other nodes' output on this node's shelf, as `JOB/RUN/ATTEMPT/SEGMENT`. It
 * remembers nothing about a copy: all facts are in the files and their names.
 */
export class OutputKeeper {
  private readonly turns = new Map<string, Promise<unknown>>();
  /** Jobs with new runs, and how many runs each keeps. */
  private readonly grown = new Map<string, number>();
  private readonly beganMs: number;
  private held = { bytes: 0, isMeasured: false };
  private timer: Timer | undefined;
  private hasLogged = false;

  constructor(private readonly world: KeeperWorld) {
    this.beganMs = world.clock.nowMs();
  }

  /** As `CopyKeeper.keep`. `from`: the node that sends the piece, as its certificate says. */
  async keep(from: string, piece: CopyPiece): Promise<CopyState> {
    const folder = folderOf(piece.task);
    if (folder === undefined || !isPlain(from) || !isPlain(piece.container))
      throw new Error(`'${piece.task}' is not a job's task on a node`);
    try {
      return await this.inTurn(folder, () => this.append(folder, from, piece));
    } catch (error) {
      this.failed(error);
      throw error;
    }
  }

  /** undefined: this node has no copy. */
  async find(task: string): Promise<CopyState | undefined> {
    const folder = folderOf(task);
    if (folder === undefined || (await this.segmentsOf(folder)).length === 0) return undefined;
    return this.inTurn(folder, () => this.stateOf(folder));
  }

  /** undefined: this node has no copy. */
  async read(task: string, query: OutputQuery): Promise<AsyncIterable<Uint8Array> | undefined> {
    const folder = folderOf(task);
    const segments = folder === undefined ? [] : await this.segmentsOf(folder);
    const [first] = segments;
    const { shelf } = this.world;
    async function* bytes(): AsyncGenerator<Uint8Array> {
      for (const { name } of segments) yield* shelf.read(`${folder ?? ""}/${name}`);
    }
    return first && readCopy(() => decodeLines(bytes()), query, first.node);
  }

  stop(): void {
    this.timer?.cancel();
  }

  private async append(folder: string, node: string, piece: CopyPiece): Promise<CopyState> {
    const { shelf } = this.world;
    const { offset, data, keepBytes } = piece;
    const container = piece.container.slice(0, 12);
    const found = await this.segmentsOf(folder);
    const segments = found.filter((one) => one.container === container);
    if (segments.length < found.length) await shelf.remove(folder);
    const last = segments.length < found.length ? undefined : segments.at(-1);
    const end = last ? last.offset + last.bytes : 0;
    if (offset !== end || data.length === 0) return this.stateOf(folder);
    const open = last && !isFilled(last, keepBytes) ? last : undefined;
    const name = open?.name ?? segmentName({ offset: end, node, container });
    await shelf.append(`${folder}/${name}`, data);
    this.grew(piece, open === undefined, last === undefined);
    const grown = { name, offset: end, bytes: data.length, node, container };
    for (const spent of spentSegments([...segments, grown], keepBytes))
      if (spent.name !== name) await shelf.remove(`${folder}/${spent.name}`);
    return { end: end + data.length, last: [], isComplete: false };
  }

  /** Each copy does one thing at a time. */
  private async inTurn<T>(folder: string, work: () => Promise<T>): Promise<T> {
    const turn = (this.turns.get(folder) ?? Promise.resolve()).then(work);
    const settled = turn.catch(() => undefined);
    this.turns.set(folder, settled);
    try {
      return await turn;
    } finally {
      if (this.turns.get(folder) === settled) this.turns.delete(folder);
    }
  }

  private async segmentsOf(folder: string): Promise<readonly Segment[]> {
    return segmentsIn(await this.world.shelf.list(folder));
  }

  /** Where the copy ends. What a crash has cut off or spoilt there is removed. */
  private async stateOf(folder: string): Promise<CopyState> {
    const { shelf } = this.world;
    const segment = (await this.segmentsOf(folder)).at(-1);
    if (!segment) return { end: 0, last: [], isComplete: false };
    const path = `${folder}/${segment.name}`;
    const from = Math.max(0, segment.bytes - tailBytes);
    const tail = await readWhole(shelf, path, from);
    const whole = tail.subarray(0, tail.lastIndexOf(newline) + 1);
    const lines: CopyLine[] = [];
    for await (const some of decodeLines([whole])) lines.push(...some);
    if (lines.length === 0) {
      await shelf.remove(path);
      return this.stateOf(folder);
    }
    const end = from + whole.length;
    if (end < segment.bytes) await shelf.truncate(path, end);
    const isComplete = lines.at(-1)?.kind === "end";
    return { end: segment.offset + end, last: lastTimes(lines), isComplete };
  }

  private grew({ task, runs, data }: CopyPiece, isNewFile: boolean, isNewCopy: boolean): void {
    const job = attemptNameOf(task)?.job ?? "";
    if (isNewCopy) this.grown.set(job, runs);
    this.held.bytes +=
      data.length + (isNewFile ? entryBytes : 0) + (isNewCopy ? 2 * entryBytes : 0);
    this.hasLogged = false;
    this.tidySoon();
  }

  private failed(error: unknown): void {
    const { log } = this.world;
    if (!this.hasLogged)
      log.error("copies of other nodes' output cannot be kept here", {
        reason: errorMessage(error),
      });
    this.hasLogged = true;
    this.tidySoon();
  }

  private tidySoon(): void {
    this.timer ??= this.world.clock.after(tidyEveryMs, () => {
      this.timer = undefined;
      this.tidy().catch((error: unknown) =>
        this.world.log.warn("old copies of output could not be removed", {
          reason: errorMessage(error),
        }),
      );
    });
  }

  private async tidy(): Promise<void> {
    const { shelf, clock } = this.world;
    for (const [job, runs] of this.grown) {
      this.grown.delete(job);
      for (const { name } of spentRuns(await shelf.list(job), runs))
        await shelf.remove(`${job}/${name}`);
    }
    const { bytes, isMeasured } = this.held;
    const limit = limitOf({ heldBytes: bytes, freeBytes: await shelf.freeBytes() });
    const isLate = !isMeasured && clock.nowMs() - this.beganMs > measureAfterMs;
    if (isLate || bytes > (isMeasured ? limit : limit * unmeasuredShare)) await this.shrink(limit);
  }

  private async shrink(limitBytes: number): Promise<void> {
    const runs = await this.measure();
    const spent = new Set(runsBeyond(runs, limitBytes));
    for (const { folder } of spent) await this.world.shelf.remove(folder);
    const left = runs.filter((one) => !spent.has(one));
    this.held = { bytes: left.reduce((sum, { bytes }) => sum + bytes, 0), isMeasured: true };
    if (spent.size > 0)
      this.world.log.info("removed the oldest copies of output", { runs: spent.size, limitBytes });
  }

  private async measure(): Promise<readonly HeldRun[]> {
    const { shelf } = this.world;
    const runs: HeldRun[] = [];
    for (const { name: job } of await shelf.list(""))
      for (const { name, changedMs } of await shelf.list(job)) {
        const folder = `${job}/${name}`;
        let bytes = entryBytes;
        for (const attempt of await shelf.list(folder))
          for (const file of [attempt, ...(await shelf.list(`${folder}/${attempt.name}`))])
            bytes += file.bytes + entryBytes;
        runs.push({ folder, bytes, changedMs });
      }
    return runs;
  }
}

function folderOf(task: string): string | undefined {
  const name = attemptNameOf(task);
  return name && `${name.job}/${name.run}/${name.attempt}`;
}

function lastTimes(lines: readonly CopyLine[]): CopyState["last"] {
  const times = new Map<string, number>();
  for (const { time, kind } of lines)
    if (kind === "stdout" || kind === "stderr") times.set(time, (times.get(time) ?? 0) + 1);
  return [...times].slice(-timesTold).map(([time, count]) => ({ time, lines: count }));
}
