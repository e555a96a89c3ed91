import type { Clock, Timer } from "../../../ports/clock";
import type { RootLog } from "../../../ports/log";
import { CallRefused } from "../refusal";
import type { SetLoggingLevel } from "./messages";

/** Limits the time, because a log of everything fills a disk. */
const longestMs = 24 * 3600 * 1000;

/**
 * The log level of the master's agent on Mesos' scale: 0 is the configured level, any higher one
 * logs everything.
 */
export class LoggingLevel {
  level = 0;
  private timer: Timer | undefined;

  constructor(private readonly world: { readonly clock: Clock; readonly log: RootLog }) {}

  /** Throws CallRefused. */
  set({ level, duration }: SetLoggingLevel): void {
    const forMs = duration.nanoseconds / 1e6;
    if (!(forMs > 0 && forMs <= longestMs))
      throw new CallRefused(
        400,
        `set_logging_level.duration is ${forMs / 1000} s: it must be above 0, and a day at most`,
      );
    this.take(level);
    if (level > 0) this.timer = this.world.clock.after(forMs, () => this.take(0));
  }

  /** Restores the configured level. */
  close(): void {
    this.take(0);
  }

  private take(level: number): void {
    this.timer?.cancel();
    this.timer = undefined;
    this.level = level;
    this.world.log.writeAll(level > 0);
  }
}
