/**
 * Keeps the node's catalog entries up to date in the background, so that nobody waits for Consul.
 * The wanted entries are compared with the catalog periodically. A catalog that lost its data
 * receives everything again.
 */
import { type BackOff, backOffMs } from "../../model/back-off";
import type { Catalog, CatalogEntry } from "../../ports/catalog";
import type { Clock, Timer } from "../../ports/clock";
import type { Log } from "../../ports/log";
import { Semaphore } from "../../model/semaphore";

export interface CatalogSyncOptions {
  /** How often a passing entry's TTL is refreshed. */
  readonly refreshMs: number;
  /** How often the entries are compared with the catalog. */
  readonly compareMs: number;
  readonly retry: BackOff;
  /** Whether an entry that nobody here wants should be removed. Entries of others stay. */
  readonly isStray: (id: string) => boolean;
}

/** By this time a master has finished removing the entries of a lost node. */
const removedWithinMs = 5000;

interface Health {
  readonly passing: boolean;
  readonly note: string;
}

interface Item {
  /** undefined: the entry should not exist. */
  entry: CatalogEntry | undefined;
  /**
   * undefined: leave the health as it is in the catalog (after a restart of the agent, until it is
   * known).
   */
  health: Health | undefined;
  registered: boolean;
  /** The catalog has an older form of the entry, for example with other tags. */
  outdated: boolean;
  /** Why the entry should not exist. */
  gone: string | undefined;
  /** The health that the catalog was last told. undefined: unknown. */
  toldHealth: boolean | undefined;
  refreshDue: boolean;
  /**
   * Increases with every change of the wanted or known state. A comparison that began before is
   * void.
   */
  version: number;
  settling: Promise<void> | undefined;
}

export class CatalogSync {
  private readonly items = new Map<string, Item>();
  private readonly semaphore = new Semaphore(8);
  private held = new Set<string>();
  private sweeping = false;
  /** How many more comparisons use Consul's catalog rather than the local agent. */
  private catalogComparisons = 0;
  private failures = 0;
  private stopped = false;
  private compareTimer: Timer | undefined;
  private compareDueAtMs = 0;
  private refreshTimer: Timer | undefined;

  constructor(
    private readonly deps: { readonly catalog: Catalog; readonly clock: Clock; readonly log: Log },
    private readonly options: CatalogSyncOptions,
  ) {}

  /**
   * Reads which entries an earlier agent registered, so that they are left undisturbed. Never
   * throws.
   */
  async learn(): Promise<void> {
    try {
      this.held = new Set(await this.deps.catalog.listOwn());
    } catch (error) {
      this.deps.log.warn("the catalog does not answer; this node's entries will follow", {
        error: text(error),
      });
    }
  }

  /** From now on entries of unknown tasks are removed. */
  start(): void {
    this.sweeping = true;
    this.scheduleCompare(0);
    this.scheduleRefresh();
  }

  stop(): void {
    this.stopped = true;
    this.compareTimer?.cancel();
    this.refreshTimer?.cancel();
  }

  /**
   * The master may have taken this node for dead and removed its entries, or may be doing so right
   * now.
   */
  returned(): void {
    this.catalogComparisons = 2;
    this.scheduleCompare(0);
  }

  want(entry: CatalogEntry, health: Health | undefined): void {
    const item = this.itemOf(entry.id);
    item.entry = entry;
    item.gone = undefined;
    item.health = health;
    this.changed(entry.id, item);
  }

  /** Changes an entry that is already wanted. Its health stays. */
  amend(entry: CatalogEntry): void {
    const item = this.items.get(entry.id);
    if (!item?.entry) return;
    item.entry = entry;
    item.outdated = true;
    this.changed(entry.id, item);
  }

  setHealth(id: string, passing: boolean, note: string): void {
    const item = this.items.get(id);
    if (!item?.entry || item.health?.passing === passing) return;
    item.health = { passing, note };
    this.changed(id, item);
  }

  /**
   * Resolves when the entry is gone or the first attempt has failed. Failures are retried. `why` is
   * for the log.
   */
  async drop(id: string, why: string): Promise<void> {
    if (!this.items.has(id) && !this.held.has(id)) return;
    const item = this.itemOf(id);
    item.entry = undefined;
    item.gone ??= why;
    this.changed(id, item);
    await item.settling;
  }

  /** Resolves when the catalog has the entry as it is wanted, or an attempt has failed. */
  async settled(id: string): Promise<void> {
    const item = this.items.get(id);
    while (item?.settling) await item.settling;
  }

  /** Resolves when no call is in progress. */
  async idle(): Promise<void> {
    for (const item of [...this.items.values()]) await item.settling;
  }

  private itemOf(id: string): Item {
    const known = this.items.get(id);
    if (known) return known;
    const registered = this.held.has(id);
    const item: Item = {
      entry: undefined,
      health: undefined,
      registered,
      outdated: false,
      gone: undefined,
      toldHealth: registered ? undefined : false,
      refreshDue: false,
      version: 0,
      settling: undefined,
    };
    this.items.set(id, item);
    return item;
  }

  private changed(id: string, item: Item): void {
    item.version++;
    this.settle(id, item);
  }

  private settle(id: string, item: Item): void {
    if (item.settling || this.stopped) return;
    item.settling = this.converge(id, item)
      .then(
        () => true,
        (error: unknown) => {
          this.failed(id, error);
          return false;
        },
      )
      .then((settled) => {
        item.settling = undefined;
        if (settled && this.nextCall(id, item)) this.settle(id, item);
      });
  }

  /** Makes one call after another until the catalog has what is wanted. */
  private async converge(id: string, item: Item): Promise<void> {
    for (
      let call = this.nextCall(id, item);
      call && !this.stopped;
      call = this.nextCall(id, item)
    ) {
      await this.semaphore.run(call);
      item.version++;
    }
    if (!item.entry && !item.registered) this.items.delete(id);
  }

  private nextCall(id: string, item: Item): (() => Promise<void>) | undefined {
    const { catalog, log } = this.deps;
    const { entry, health } = item;
    if (!entry) {
      if (!item.registered) return undefined;
      return async () => {
        await catalog.deregister(id);
        if (item.toldHealth !== false)
          log.info("out of DNS", { id, why: item.gone ?? "no task has it" });
        item.registered = false;
        this.held.delete(id);
      };
    }
    if (!item.registered || item.outdated)
      return async () => {
        await catalog.register(entry);
        if (!item.registered) item.toldHealth = false;
        item.registered = true;
        item.outdated = item.entry !== entry;
      };
    if (!health || (item.toldHealth === health.passing && !item.refreshDue)) return undefined;
    return async () => {
      await catalog.setHealth(id, health.passing, health.note);
      // A restarted agent repeats the health that the catalog already has. That is not news.
      if ((item.toldHealth ?? true) !== health.passing)
        log.info(health.passing ? "in DNS" : "out of DNS", { id, why: health.note });
      item.toldHealth = health.passing;
      item.refreshDue = false;
    };
  }

  private failed(id: string, error: unknown): void {
    if (this.failures === 0)
      this.deps.log.warn("the catalog did not accept an entry; retrying", {
        id,
        error: text(error),
      });
    this.retry();
  }

  private retry(): void {
    if (this.scheduleCompare(backOffMs(this.options.retry, this.failures))) this.failures++;
  }

  /**
   * Never postpones an earlier comparison, because repeated failures could otherwise postpone it
   * forever.
   */
  private scheduleCompare(delayMs: number): boolean {
    const dueAtMs = this.deps.clock.nowMs() + delayMs;
    if (this.stopped || (this.compareTimer && this.compareDueAtMs <= dueAtMs)) return false;
    this.compareTimer?.cancel();
    this.compareDueAtMs = dueAtMs;
    this.compareTimer = this.deps.clock.after(delayMs, () => {
      this.compareTimer = undefined;
      void this.compare();
    });
    return true;
  }

  private async compare(): Promise<void> {
    const before = new Map([...this.items].map(([id, item]) => [id, item.version]));
    let held: string[];
    try {
      const { catalog } = this.deps;
      held = await (this.catalogComparisons > 0 ? catalog.listEntered() : catalog.listOwn());
    } catch (error) {
      this.deps.log.debug("the catalog does not answer", { error: text(error) });
      this.retry();
      return;
    }
    if (this.stopped) return;
    this.catalogComparisons = Math.max(0, this.catalogComparisons - 1);
    this.scheduleCompare(this.catalogComparisons > 0 ? removedWithinMs : this.options.compareMs);
    this.failures = 0;
    this.correct(new Set(held), before);
  }

  private correct(held: Set<string>, before: ReadonlyMap<string, number>): void {
    this.held = held;
    for (const [id, item] of this.items) {
      if (item.settling) continue;
      if (before.get(id) === item.version && item.registered !== held.has(id)) {
        item.registered = held.has(id);
        item.toldHealth = item.registered ? undefined : false;
      }
      this.settle(id, item);
    }
    if (!this.sweeping) return;
    for (const id of held)
      if (!this.items.has(id) && !before.has(id) && this.options.isStray(id)) {
        this.deps.log.info("removing a stale catalog entry", { id });
        this.changed(id, this.itemOf(id));
      }
  }

  private scheduleRefresh(): void {
    this.refreshTimer = this.deps.clock.after(this.options.refreshMs, () => {
      for (const [id, item] of this.items) {
        if (!item.registered || !item.health?.passing || item.entry?.check.kind !== "ttl") continue;
        item.refreshDue = true;
        this.settle(id, item);
      }
      this.scheduleRefresh();
    });
  }
}

function text(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
