import { errorMessage } from "../../model/error-message";
import { type Clock, every, type Timer } from "../../ports/clock";
import type { Log } from "../../ports/log";

/** Work that a part of a node repeats until the agent stops. A failure is only logged. */
export class Chores {
  private readonly timers: Timer[] = [];

  constructor(private readonly world: { readonly clock: Clock; readonly log: Log }) {}

  /** Runs now and then in each period, but never twice at a time. `what` follows "could not". */
  repeat(periodMs: number, what: string, work: () => Promise<void>): void {
    let isBusy = false;
    const run = (): void => {
      if (isBusy) return;
      isBusy = true;
      void work()
        .catch(this.warning(what))
        .finally(() => (isBusy = false));
    };
    this.timers.push(every(this.world.clock, periodMs, run));
    run();
  }

  warning(what: string): (error: unknown) => void {
    return (error) => this.world.log.warn(`could not ${what}`, { reason: errorMessage(error) });
  }

  stop(): void {
    for (const timer of this.timers) timer.cancel();
  }
}
