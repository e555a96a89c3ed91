import type { Clock } from "../../ports/clock";

/** Two slices, so that work in slices never causes a rest. */
const longMs = 30;

/**
 * Lasts from the end of long work until the timers have run, which send the heartbeats. Work that can
 * wait does so meanwhile, because an agent's attach and a round of offers are too long for one turn.
 */
export class Rest {
  isOn = false;
  private next: (() => void) | undefined;

  constructor(private readonly clock: Pick<Clock, "after">) {}

  noteWork(tookMs: number): void {
    if (tookMs < longMs || this.isOn) return;
    this.isOn = true;
    this.clock.after(0, () => {
      const { next } = this;
      [this.isOn, this.next] = [false, undefined];
      next?.();
    });
  }

  /** Runs the work now, or first after the rest. It replaces the work that waits. */
  after(work: () => void): void {
    if (this.isOn) this.next = work;
    else work();
  }
}
