import { backOffMs } from "../../model/back-off";
import type { Member } from "../../model/mesh/member";
import type { Catalog } from "../../ports/catalog";
import type { Clock, Timer } from "../../ports/clock";
import type { Log } from "../../ports/log";

const retries = { firstMs: 500, maxMs: 30_000 };
/**
 * If only a node's agent died, its Consul registers the entries again within about a minute, and
 * they pass until their TTL (2 min) expires.
 */
const lookAgainMs = 15_000;
const looksForMs = 180_000;
/** By this time every living node has been seen. */
const unknownAfterMs = 60_000;

interface SweeperWorld {
  readonly clock: Clock;
  readonly catalog: Catalog;
  readonly log: Log;
  members(): readonly Member[];
  /** Whether the lease is valid right now. */
  mayAct(): boolean;
}

interface Job {
  readonly begunMs: number;
  /** undefined: an attempt is in progress. */
  timer: Timer | undefined;
}

/**
 * Removes the catalog entries of lost nodes. It repeats this until the entries stay away, the node
 * is back or the term ends. Each node has one attempt at a time. The catalog's calls have their own
 * deadlines.
 */
export class CatalogSweeper {
  private readonly pending = new Map<string, Job>();
  private unknown: Timer | undefined;
  private stopped = false;

  constructor(private readonly world: SweeperWorld) {}

  sweep(node: string): void {
    const pending = this.pending.get(node);
    if (pending && !pending.timer) return;
    pending?.timer?.cancel();
    const job = { begunMs: this.world.clock.nowMs(), timer: undefined };
    this.pending.set(node, job);
    void this.attempt(node, job, 0);
  }

  /**
   * Sweeps once, a minute from now: entries of nodes that are neither admitted nor alive remain
   * from a term that ended too early. `admitted` returns undefined while the admitted nodes are
   * unknown.
   */
  sweepUnknown(admitted: () => Iterable<string> | undefined, afterMs = unknownAfterMs): void {
    this.unknown = this.world.clock.after(afterMs, () => {
      void this.findUnknown(admitted).then((found) => {
        if (!found && !this.stopped) this.sweepUnknown(admitted, retries.maxMs);
      });
    });
  }

  /** The node's own agent maintains its entries again. */
  spare(node: string): void {
    this.pending.get(node)?.timer?.cancel();
    this.pending.delete(node);
  }

  stop(): void {
    this.stopped = true;
    this.unknown?.cancel();
    for (const node of [...this.pending.keys()]) this.spare(node);
  }

  /** Returns whether the unknown nodes could be determined. Never rejects. */
  private async findUnknown(admitted: () => Iterable<string> | undefined): Promise<boolean> {
    const { catalog, log } = this.world;
    try {
      const nodes = await catalog.listNodes();
      const names = admitted();
      if (!names || this.stopped) return false;
      const known = new Set(names);
      for (const { record, status } of this.world.members())
        if (status === "alive") known.add(record.name);
      for (const node of nodes) if (!known.has(node)) this.sweep(node);
      return true;
    } catch (error) {
      log.debug("cannot look for catalog entries of unknown nodes", { error: String(error) });
      return false;
    }
  }

  private async attempt(node: string, job: Job, failures: number): Promise<void> {
    const { catalog, clock, log } = this.world;
    // A master that wakes from a pause runs its timers before it hears that the node is back.
    if (!this.world.mayAct()) {
      job.timer = clock.after(retries.firstMs, () => void this.attempt(node, job, failures));
      return;
    }
    job.timer = undefined;
    try {
      const removed = await catalog.removeNode(node);
      if (removed > 0) log.info("removed the catalog entries of a lost node", { node, removed });
      if (this.pending.get(node) !== job) return;
      if (clock.nowMs() - job.begunMs >= looksForMs) this.pending.delete(node);
      else job.timer = clock.after(lookAgainMs, () => void this.attempt(node, job, 0));
    } catch (error) {
      if (this.pending.get(node) !== job) return;
      const retryMs = backOffMs(retries, failures);
      log.warn("cannot remove the catalog entries of a lost node yet", {
        node,
        error: String(error),
        retryMs,
      });
      job.timer = clock.after(retryMs, () => void this.attempt(node, job, failures + 1));
    }
  }
}
