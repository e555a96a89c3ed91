import type { Clock } from "../ports/clock";
import { isSliceOver } from "../ports/slices";

interface Source {
  pause(): void;
  resume(): void;
  /** Whether its work must wait, whatever is left of the slice. It must not last. */
  mustWait?(): boolean;
}

/**
 * Gives all its work one slice of each turn of the event loop. Node.js delivers all that has arrived
 * in one turn: thousands of messages after a failover, or twenty lists, would cost a master its lease.
 */
export class PacedQueue {
  readonly #waiting: { readonly work: () => void; readonly source: Source | undefined }[] = [];
  /** Their further work must not overtake what waits. */
  readonly #paused = new Set<Source | undefined>();
  /** The source whose work has waited and runs now. */
  #resumed: Source | undefined;
  /** When the first work of this turn began. */
  #beganMs: number | undefined;

  constructor(private readonly clock: Pick<Clock, "nowMs"> = { nowMs: () => performance.now() }) {}

  /**
   * Runs the work now, or pauses its source until a later turn has run it. Work may hand in its own
   * rest, which comes before the source's other work.
   */
  run(work: () => void, source?: Source): void {
    if (!this.#paused.has(source) && !source?.mustWait?.() && this.#hasTime(afterTimers)) {
      work();
      return;
    }
    source?.pause();
    this.#paused.add(source);
    this.#waiting[source && source === this.#resumed ? "unshift" : "push"]({ work, source });
    setImmediate(this.#runFirst);
  }

  /** Each work has a callback of its own, so its promises have run before the next looks at the time. */
  readonly #runFirst = (): void => {
    if (this.#waiting[0]?.source?.mustWait?.() || !this.#hasTime(setImmediate)) {
      setImmediate(this.#runFirst);
      return;
    }
    const { work, source } = this.#waiting.shift() ?? {};
    this.#paused.delete(source);
    this.#resumed = source;
    work?.();
    this.#resumed = undefined;
    if (!this.#paused.has(source)) source?.resume();
  };

  #hasTime(inNextTurn: (run: () => void) => void): boolean {
    if (this.#beganMs !== undefined) return !isSliceOver(this.clock, this.#beganMs);
    this.#beganMs = this.clock.nowMs();
    inNextTurn(() => (this.#beganMs = undefined));
    return true;
  }
}

/** Work that arrives by a socket is followed by the immediates of its own turn, and only then by timers. */
function afterTimers(run: () => void): void {
  setImmediate(() => setImmediate(run));
}
