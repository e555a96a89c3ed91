import type { Clock } from "../../ports/clock";

/** Two slices, so that work in slices never causes a rest. */
const longMs = 30;

/**
 * Lasts from the end of long work until the timers have run, which send the heartbeats. Work that can
 * wait does so meanwhile, because an agent's attach and a round of offers are too long for one turn.
 * Ticks go first after a long message, and messages after a long tick, so that neither starves.
 */
export class Rest {
  isOn = false;
  private isTicking = false;
  private isTurnOfMessages = false;
  private tick: (() => void) | undefined;

  constructor(private readonly clock: Pick<Clock, "after">) {}

  noteWork(tookMs: number): void {
    if (tookMs < longMs || this.isOn) return;
    this.isOn = true;
    const wasTick = this.isTicking;
    this.clock.after(0, () => {
      this.isOn = false;
      if (wasTick) this.yieldToMessages();
      else this.tickIfFree();
    });
  }

  /** Runs the tick now, or after the rest. It replaces the tick that waits. */
  after(tick: () => void): void {
    this.tick = tick;
    this.tickIfFree();
  }

  private yieldToMessages(): void {
    this.isTurnOfMessages = true;
    this.clock.after(0, () => {
      this.isTurnOfMessages = false;
      this.tickIfFree();
    });
  }

  private tickIfFree(): void {
    if (this.isOn || this.isTurnOfMessages) return;
    const { tick } = this;
    [this.tick, this.isTicking] = [undefined, true];
    try {
      tick?.();
    } finally {
      this.isTicking = false;
    }
  }
}
