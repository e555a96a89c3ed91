import type { Clock, Timer } from "../../src/ports/clock";
import { EventHeap } from "./event-heap";

/** A future event. Classes instead of closures, because a simulation makes millions of timers. */
class Due implements Timer {
  cancelled = false;

  constructor(protected readonly run: () => void) {}

  cancel(): void {
    this.cancelled = true;
  }

  come(): void {
    if (!this.cancelled) this.run();
  }
}

/**
 * Time that moves only when a test says so. Timers run in the order of their time, then of their
 * creation, so every run is the same.
 */
export class VirtualClock implements Clock {
  private readonly heap = new EventHeap<Due>();
  private timeMs = 0;
  private wallOffsetMs = Date.UTC(2026, 0, 1);

  nowMs(): number {
    return this.timeMs;
  }

  wallMs(): number {
    return this.timeMs + this.wallOffsetMs;
  }

  /** Calendar time jumps. `nowMs` and timers are not affected. */
  setWallMs(wallMs: number): void {
    this.wallOffsetMs = wallMs - this.timeMs;
  }

  after(delayMs: number, run: () => void): Timer {
    return this.schedule(delayMs, new Due(run));
  }

  /** As `after`, for an event that exists already. */
  schedule(delayMs: number, due: Due): Timer {
    const atMs = this.timeMs + Math.max(0, delayMs);
    // A timer that never fires needs no entry.
    if (atMs !== Infinity) this.heap.push(atMs, due);
    return due;
  }

  /**
   * Runs everything that is due within the next `ms`, including what that makes due. For code
   * without promises.
   */
  advance(ms: number): void {
    const untilMs = this.timeMs + ms;
    while (this.runNext(untilMs));
    this.timeMs = untilMs;
  }

  /** As `advance`, but lets promises settle before the first timer and after each one. */
  advanceSettled(ms: number): Promise<void> {
    return inOwnTurn(() => this.runSettled(ms));
  }

  /**
   * `advanceSettled` without waiting, for callers within `inOwnTurn`: many steps in one turn of the
   * event loop.
   */
  runSettled(ms: number, afterEach: () => void = () => undefined): void {
    const untilMs = this.timeMs + ms;
    settle();
    while (this.runNext(untilMs)) {
      settle();
      afterEach();
    }
    this.timeMs = untilMs;
  }

  /** A process's view of this clock, which can be paused and stopped independently. */
  view(): ClockView {
    return new ClockView(this);
  }

  private runNext(untilMs: number): boolean {
    const atMs = this.heap.nextAtMs;
    if (atMs > untilMs) return false;
    const due = this.heap.pop();
    if (!due) return false;
    if (due.cancelled) return true;
    this.timeMs = atMs;
    due.come();
    return true;
  }
}

class ViewDue extends Due {
  constructor(
    private readonly view: ClockView,
    run: () => void,
  ) {
    super(run);
  }

  override come(): void {
    this.view.reached(this);
  }

  runNow(): void {
    super.come();
  }
}

/**
 * One process's clock. `pause` stands for a stalled event loop (GC, SIGSTOP, no CPU): time goes on,
 * and its timers wait and run together on `resume`. `stop` is the end of the process: none of its
 * timers ever runs again.
 */
export class ClockView implements Clock {
  private waiting: ViewDue[] | undefined;
  private stopped = false;

  constructor(private readonly clock: VirtualClock) {}

  nowMs(): number {
    return this.clock.nowMs();
  }

  wallMs(): number {
    return this.clock.wallMs();
  }

  after(delayMs: number, run: () => void): Timer {
    return this.clock.schedule(delayMs, new ViewDue(this, run));
  }

  /** Called when the event is due. */
  reached(due: ViewDue): void {
    if (this.waiting) this.waiting.push(due);
    else if (!this.stopped) due.runNow();
  }

  pause(): void {
    this.waiting ??= [];
  }

  resume(): void {
    const waiting = this.waiting ?? [];
    this.waiting = undefined;
    for (const due of waiting) if (!this.stopped) due.runNow();
  }

  stop(): void {
    this.stopped = true;
  }
}

/**
 * Runs the work in a turn of the event loop of its own, in which promises can be settled on demand.
 */
export function inOwnTurn<T>(work: () => T): Promise<T> {
  return new Promise((resolve, reject) => {
    setImmediate(() => {
      try {
        resolve(work());
      } catch (error) {
        reject(error instanceof Error ? error : new Error(String(error)));
      }
    });
  });
}

/**
 * What Node itself calls after each callback. A turn of the event loop for each timer would take
 * longer than the timers themselves.
 */
const { _tickCallback: runMicrotasks } = process as { readonly _tickCallback?: () => void };

/**
 * Afterwards promises have done everything they can do by themselves. INVARIANT: works only within
 * `inOwnTurn`.
 */
function settle(): void {
  if (!runMicrotasks) throw new Error("this Node cannot be told to run its microtasks");
  runMicrotasks();
}

/**
 * The wait in simulated time: takes a step, then checks, until the condition holds.
 * Returns how long that took; undefined if it never held.
 */
export function stepUntil(
  clock: VirtualClock,
  holds: () => boolean,
  limitMs: number,
  step = (): void => clock.advance(10),
): number | undefined {
  const fromMs = clock.nowMs();
  while (clock.nowMs() - fromMs < limitMs) {
    step();
    if (holds()) return clock.nowMs() - fromMs;
  }
  return undefined;
}
