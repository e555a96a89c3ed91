import type { Clock, Timer } from "../../ports/clock";

/** Timers that end with their term. A pending one would keep the term's whole state in memory. */
export class TermTimers {
  private readonly pending = new Set<Timer>();
  private isStopped = false;

  constructor(private readonly clock: Clock) {}

  after(delayMs: number, run: () => void): Timer {
    if (this.isStopped) return { cancel: () => undefined };
    const timer = this.clock.after(delayMs, () => {
      this.pending.delete(timer);
      run();
    });
    this.pending.add(timer);
    return {
      cancel: () => {
        this.pending.delete(timer);
        timer.cancel();
      },
    };
  }

  stop(): void {
    this.isStopped = true;
    for (const timer of this.pending) timer.cancel();
    this.pending.clear();
  }
}
