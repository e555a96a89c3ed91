import type { Clock } from "../ports/clock";
import { isSliceOver } from "../ports/slices";

interface Source {
  pause(): void;
  resume(): void;
}

/**
 * Gives all its work one slice of each turn of the event loop. Node.js delivers all that has arrived
 * in one turn: thousands of messages after a failover, or twenty lists, would cost a master its lease.
 */
export class PacedQueue {
  readonly #waiting: (() => void)[] = [];
  /** Their further work must not overtake what waits. */
  readonly #paused = new Set<Source | undefined>();
  /** When the first work of this turn began. */
  #beganMs: number | undefined;

  constructor(private readonly clock: Pick<Clock, "nowMs"> = { nowMs: () => performance.now() }) {}

  /** Runs the work now, or pauses its source until a later turn has run it. */
  run(work: () => void, source?: Source): void {
    if (!this.#paused.has(source) && this.#hasTime()) {
      work();
      return;
    }
    source?.pause();
    this.#paused.add(source);
    this.#waiting.push(() => {
      work();
      this.#paused.delete(source);
      source?.resume();
    });
    setImmediate(this.#runFirst);
  }

  /** Each work has a callback of its own, so its promises have run before the next looks at the time. */
  readonly #runFirst = (): void => {
    if (this.#hasTime()) this.#waiting.shift()?.();
    else setImmediate(this.#runFirst);
  };

  #hasTime(): boolean {
    if (this.#beganMs !== undefined) return !isSliceOver(this.clock, this.#beganMs);
    this.#beganMs = this.clock.nowMs();
    setImmediate(() => (this.#beganMs = undefined));
    return true;
  }
}
