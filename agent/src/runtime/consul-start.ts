import { backOffMs } from "../model/back-off";
import type { Clock, Timer } from "../ports/clock";
import type { Log } from "../ports/log";
import { withinMs } from "../ports/clock";

/** The node must join the mesh soon, or the others declare it dead. */
const patienceMs = 10_000;
const retry = { firstMs: 1000, maxMs: 30_000 };

/**
 * Starts the node's Consul, and tries again until it runs. The agent works meanwhile: on a full
 * disk its own clean-up makes room for Consul.
 */
export class ConsulStart {
  private timer: Timer | undefined;
  private failed = 0;
  private stopped = false;

  /** Calls `missing` with the reason why Consul does not run, and with undefined once it does. */
  constructor(
    private readonly world: { readonly clock: Clock; readonly log: Log },
    private readonly consul: { start(): Promise<void> },
    private readonly missing: (reason: string | undefined) => void,
  ) {}

  /** Resolves when Consul runs, has failed to start, or takes too long. */
  async begin(): Promise<void> {
    await withinMs(this.world.clock, patienceMs, this.attempt());
  }

  stop(): void {
    this.stopped = true;
    this.timer?.cancel();
  }

  private async attempt(): Promise<void> {
    const { clock, log } = this.world;
    try {
      await this.consul.start();
      if (this.failed > 0 && !this.stopped) this.missing(undefined);
    } catch (error) {
      if (this.stopped) return;
      const reason = error instanceof Error ? error.message : String(error);
      const againInMs = backOffMs(retry, this.failed++);
      log.error("Consul could not be started", { reason, againInMs });
      this.missing(`Consul could not be started: ${reason}`);
      this.timer = clock.after(againInMs, () => void this.attempt());
    }
  }
}
