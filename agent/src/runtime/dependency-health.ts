import { untilRoundMs } from "../ports/clock";
import type { Clock, Timer } from "../ports/clock";

const probeIntervalMs = 5000;
/** Consul is ready a second or two after its start. */
const faultyIntervalMs = 1000;

/** Whether Consul or Docker answers: asks every few seconds, and more often while it does not. */
export class DependencyHealth {
  private timer: Timer | undefined;
  private stopped = false;
  private answer: string | undefined = "not asked yet";

  constructor(
    private readonly clock: Clock,
    private readonly ping: () => Promise<string | undefined>,
  ) {}

  start(): void {
    void this.probe();
  }

  stop(): void {
    this.stopped = true;
    this.timer?.cancel();
  }

  /** Why the dependency does not work; undefined: it answers. */
  get fault(): string | undefined {
    return this.answer;
  }

  private async probe(): Promise<void> {
    try {
      this.answer = await this.ping();
    } catch (error) {
      this.answer = String(error);
    }
    if (this.stopped) return;
    const delayMs = this.answer === undefined ? probeIntervalMs : faultyIntervalMs;
    this.timer = this.clock.after(untilRoundMs(this.clock, delayMs), () => void this.probe());
  }
}
