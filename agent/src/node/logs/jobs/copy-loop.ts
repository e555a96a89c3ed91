import { backOffMs } from "../../../model/back-off";
import { errorMessage } from "../../../model/error-message";
import { type Clock, sleep, untilRoundMs } from "../../../ports/clock";
import type { Log } from "../../../ports/log";
import type { LinePlace } from "../../../ports/log-search";
import type { CopyKeeper, CopyPiece, CopyState } from "../../../ports/output-copies";
import { encodeLines, endAt, headBytes } from "../copy-lines";
import type { LogCollector } from "../log-collector";
import { lackedBy, piecesOf } from "./pieces";

export interface CopyWorld {
  readonly clock: Clock;
  readonly log: Log;
  readonly collector: Pick<LogCollector, "endOf">;
  /** The node that keeps this copy. */
  readonly keeper: Pick<CopyKeeper, "keep">;
}

/** The task, its container, and how much to keep of its output. */
export type CopyOrder = Omit<CopyPiece, "offset" | "data">;

export const pieceBytes = 256 * 1024;
const pieceEveryMs = 1000;
/** A timer may fire a little early, and must not cause two rounds in one second. */
const leastRoundMs = 10;
const retry = { firstMs: 1000, maxMs: 60_000 };
const nothing = new Uint8Array();

/**
 * Copies one container's output to one node, beginning where the copy ends. It sends at most
 * `pieceBytes` in `pieceEveryMs`. Each round takes no more lines than the copy holds, so the loop
 * skips to the last ones if a task writes more for long.
 */
export class CopyLoop {
  private end = 0;
  private failures = 0;
  private isOver = false;
  /** Aborts at the task's end, because its node may stop right after it. */
  private readonly pacing = new AbortController();

  constructor(
    private readonly world: CopyWorld,
    private readonly order: CopyOrder,
  ) {}

  /** Resolves when the copy is complete, when the container is gone, or after `stop`. */
  async run(): Promise<void> {
    while (!this.isOver) {
      try {
        await this.copy();
        return;
      } catch (error) {
        await this.pauseAfter(error);
      }
    }
  }

  /** The task has ended, so the rest is sent without pauses. */
  hurry(): void {
    this.pacing.abort();
  }

  /** The copy stays as it is. Another loop can continue it. */
  stop(): void {
    this.isOver = true;
  }

  private async copy(): Promise<void> {
    const { collector } = this.world;
    const { container, keepBytes } = this.order;
    const state = await this.keep(undefined, nothing);
    if (state.isComplete) return;
    this.end = state.end;
    const bytes = Math.max(keepBytes, pieceBytes);
    const size = { bytes, lines: Math.ceil(bytes / headBytes), hasHeads: true };
    for (let place: LinePlace | undefined; !this.isOver;) {
      const round = this.nextRound();
      const read = await collector.endOf(container, size, place);
      if (!read) return;
      await this.forward(place ? read.data : lackedBy(state.last, read.data));
      if (read.exit) return this.send(encodeLines([endAt(read.exit.time, read.exit.code)]));
      place = read.last ?? place;
      await Promise.all([round, read.grown]);
    }
  }

  /** Rounds begin at whole seconds, so that all copies of a task share one read. */
  private nextRound(): Promise<void> {
    const { clock } = this.world;
    const { signal } = this.pacing;
    const ms = untilRoundMs(clock, pieceEveryMs + leastRoundMs, pieceEveryMs);
    // The engine may learn of the end later than the agent, so only one round follows at once.
    return sleep(clock, ms, signal.aborted ? undefined : signal);
  }

  private async forward(data: Buffer): Promise<void> {
    for (const piece of piecesOf(data, pieceBytes)) {
      const pauseMs = (pieceEveryMs * piece.length) / pieceBytes;
      await Promise.all([this.send(piece), sleep(this.world.clock, pauseMs, this.pacing.signal)]);
    }
  }

  private async send(data: Uint8Array): Promise<void> {
    if (this.isOver) throw new Error("the agent stops");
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
