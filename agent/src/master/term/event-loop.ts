import type { KernelEffect } from "../kernel/events";
import { isSliceOver } from "../../ports/slices";
import { OfferRounds } from "./offer-rounds";
import type { Rest } from "./rest";

/** Runs with a shorter pause between them share a slice. */
const pauseMs = 5;

export interface EventLoopWorld {
  readonly rest: Rest;
  mayAct(): boolean;
  nowMs(): number;
  /** May add work. */
  perform(effect: KernelEffect): void;
  /** Offers what has become free since the last time. */
  offer(): KernelEffect[];
  /** All work is done for now. */
  quiet(): void;
  failed(error: unknown): void;
}

/**
 * Processes one input completely before the next, and then offers what has become free. While the
 * master may not act, work waits.
 */
export class EventLoop {
  /** How many inputs have been processed. */
  processed = 0;
  private readonly inbox: (() => KernelEffect[])[] = [];
  private readonly rounds = new OfferRounds();
  private running = false;
  private isOffering = false;
  private sliceBeganMs = 0;
  private idleSinceMs = -Infinity;
  private ended = false;

  constructor(private readonly world: EventLoopWorld) {}

  /** Adds work to the current run. */
  add(work: () => KernelEffect[]): void {
    this.inbox.push(work);
  }

  /** Runs the work now, or within the current run. */
  run(work: () => KernelEffect[]): void {
    this.inbox.push(work);
    if (this.running || this.ended || !this.world.mayAct()) return;
    this.running = true;
    const beganMs = this.world.nowMs();
    if (beganMs - this.idleSinceMs >= pauseMs) this.beginSlice();
    try {
      for (let next = this.next(); next; next = this.next())
        for (const effect of next()) this.world.perform(effect);
      this.world.quiet();
    } catch (error) {
      this.world.failed(error);
    } finally {
      this.running = false;
      this.idleSinceMs = this.world.nowMs();
      this.world.rest.noteWork(this.idleSinceMs - beganMs);
    }
  }

  /** A timer calls this, so that a steady stream of inputs cannot put off the offers for ever. */
  beginSlice(): void {
    this.sliceBeganMs = this.world.nowMs();
  }

  /** Stops immediately, also within the current run. */
  end(): void {
    this.ended = true;
  }

  /** `dueMs`: when more can be offered without any event. */
  nextOffersMs(dueMs: number | undefined): number {
    return this.rounds.nextMs(dueMs);
  }

  /** When the slice is over, a timer begins the next round of offers. */
  private next(): (() => KernelEffect[]) | undefined {
    if (this.ended) return undefined;
    const work = this.inbox.shift();
    if (work) {
      this.processed += 1;
      this.rounds.change();
      return work;
    }
    // The answers of built-in frameworks belong to a round.
    if (this.isOffering) this.rounds.end(this.world.nowMs());
    this.isOffering =
      !this.world.rest.isOn &&
      !isSliceOver(this.world, this.sliceBeganMs) &&
      this.rounds.begin(this.world.nowMs());
    return this.isOffering ? () => this.world.offer() : undefined;
  }
}
