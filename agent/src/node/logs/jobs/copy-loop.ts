import { backOffMs } from "../../../model/back-off";
import { errorMessage } from "../../../model/error-message";
import { type Clock, sleep } from "../../../ports/clock";
import type { Log } from "../../../ports/log";
import type { CopyKeeper, CopyPiece, CopyState, OutputSource } from "../../../ports/output-copies";
import type { OutputLine } from "../../../ports/task-output";
import { type CopyLine, encodeLines, endAt, gapAt, ofTask } from "../copy-lines";
import { KnownLines } from "./known-lines";
import { LineQueue } from "./line-queue";

export interface CopyWorld {
  readonly clock: Clock;
  readonly log: Log;
  readonly source: OutputSource;
  /** The node that keeps this copy. */
  readonly keeper: Pick<CopyKeeper, "keep">;
}

/** The task, its container, and how much to keep of its output. */
export type CopyOrder = Omit<CopyPiece, "offset" | "data">;

export const pieceBytes = 256 * 1024;
const pieceEveryMs = 1000;
const retry = { firstMs: 1000, maxMs: 60_000 };
const nothing = new Uint8Array();

/**
 * Copies one container's output to one node, beginning where the copy ends. It sends at most
 * `pieceBytes` in `pieceEveryMs`. If a task writes more for long, the loop skips to the last lines
 * whenever it has sent as much as the copy holds.
 */
export class CopyLoop {
  private end = 0;
  private failures = 0;
  private isOver = false;
  private reading = new AbortController();

  constructor(
    private readonly world: CopyWorld,
    private readonly order: CopyOrder,
  ) {}

  /** Resolves when the copy is complete, when the container is gone, or after `stop`. */
  async run(): Promise<void> {
    let tail: number | undefined;
    while (!this.isOver) {
      try {
        tail = await this.copy(tail);
        if (tail === undefined) return;
      } catch (error) {
        await this.pauseAfter(error);
      }
    }
  }

  /** The copy stays as it is. Another loop can continue it. */
  stop(): void {
    this.isOver = true;
    this.reading.abort();
  }

  /** Returns the number of last lines to skip to. undefined: nothing is left to copy. */
  private async copy(tail: number | undefined): Promise<number | undefined> {
    const { container } = this.order;
    const { isComplete, end, last } = await this.keep(undefined, nothing);
    if (isComplete) return undefined;
    this.end = end;
    const known = new KnownLines(last);
    const since = known.since === undefined ? undefined : { since: known.since };
    const start = tail === undefined ? since : { tail };
    this.reading = new AbortController();
    try {
      const stream = await this.world.source.follow(container, start, this.reading.signal);
      if (!stream) return undefined;
      const skipped = await this.forward(lacked(stream, known));
      if (skipped !== undefined) return skipped;
    } finally {
      this.reading.abort();
    }
    if (this.isOver) return undefined;
    const ended = await this.world.source.endOf(container);
    if (!ended) throw new Error("the engine's log ended before the container");
    await this.send(encodeLines([endAt(ended.time, ended.exitCode)]));
    return undefined;
  }

  /** Sends lines until there are no more. Returns the number of last lines to skip to instead. */
  private async forward(stream: AsyncIterable<readonly CopyLine[]>): Promise<number | undefined> {
    const queue = new LineQueue(pieceBytes);
    void queue.fill(stream);
    const { keepBytes } = this.order;
    let sent = 0;
    try {
      for (;;) {
        const piece = await queue.take();
        if (!piece) return undefined;
        await this.send(piece);
        sent += piece.length;
        await queue.rest(this.world.clock, pieceEveryMs);
        if (sent >= keepBytes && queue.isFull) return Math.ceil(keepBytes / queue.lineBytes);
      }
    } finally {
      queue.close();
    }
  }

  private async send(data: Uint8Array): Promise<void> {
    const { end } = await this.keep(this.end, data);
    if (end !== this.end + data.length) throw new Error("the copy does not end where it did");
    this.end = end;
    this.failures = 0;
  }

  private keep(offset: number | undefined, data: Uint8Array): Promise<CopyState> {
    return this.world.keeper.keep({ ...this.order, offset, data });
  }

  private async pauseAfter(error: unknown): Promise<void> {
    if (this.isOver) return;
    const { clock, log } = this.world;
    log.debug("the output of a task could not be copied; trying again", {
      task: this.order.task,
      reason: errorMessage(error),
    });
    const ms = backOffMs(retry, this.failures++);
    await sleep(clock, ms);
  }
}

async function* lacked(
  stream: AsyncIterable<readonly OutputLine[]>,
  known: KnownLines,
): AsyncGenerator<readonly CopyLine[]> {
  let isFirst = true;
  for await (const read of stream) {
    const lines = known.lacked(read).map(ofTask);
    const [first] = read;
    yield isFirst && known.isGap && first ? [gapAt(first.time), ...lines] : lines;
    isFirst &&= first === undefined;
  }
}
