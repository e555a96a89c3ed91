import type { Catalog, CatalogEntry } from "../../src/ports/catalog";
import type { Clock } from "../../src/ports/clock";

export interface MemoryCatalogOptions {
  readonly clock: Clock;
  /** This node's name. Entries registered through this catalog belong to it. */
  readonly node: string;
  /** Default 0. */
  readonly latencyMs?: number;
  /** Shared by the catalogs of several nodes. By default each has its own. */
  readonly world?: MemoryCatalogWorld;
}

interface Held {
  readonly node: string;
  /** Another node removed the entry. Only the own node's Consul agent still has it. */
  removed: boolean;
  readonly entry: CatalogEntry;
  passing: boolean;
  note: string;
  refreshedAtMs: number;
}

/** The entries of all nodes together. */
export class MemoryCatalogWorld {
  readonly held = new Map<string, Held>();
  readonly fixed = new Map<string, string>();

  /** The entries that the catalog itself shows. */
  get seen(): readonly Held[] {
    return [...this.held.values()].filter(({ removed }) => !removed);
  }
}

/**
 * One node's access to a catalog in memory. TTL entries that are not refreshed count as critical.
 */
export class MemoryCatalog implements Catalog {
  /** The catalog does not answer: every call fails. */
  down = false;
  /** Every change in order: `register ID`, `passing ID`, `critical ID`, `deregister ID`. */
  readonly journal: string[] = [];
  private readonly world: MemoryCatalogWorld;

  constructor(private readonly options: MemoryCatalogOptions) {
    this.world = options.world ?? new MemoryCatalogWorld();
  }

  register(entry: CatalogEntry): Promise<void> {
    return this.call(() => {
      const known = this.world.held.get(this.key(entry.id));
      this.world.held.set(this.key(entry.id), {
        node: this.options.node,
        removed: false,
        entry,
        passing: known?.passing ?? entry.check.kind === "tcp",
        note: known?.note ?? "",
        refreshedAtMs: known?.refreshedAtMs ?? this.options.clock.nowMs(),
      });
      this.journal.push(`register ${entry.id}`);
    });
  }

  setHealth(id: string, passing: boolean, note: string): Promise<void> {
    return this.call(() => {
      const held = this.world.held.get(this.key(id));
      if (!held) throw new Error(`the catalog knows no check of ${id}`);
      if (held.passing !== passing) this.journal.push(`${passing ? "passing" : "critical"} ${id}`);
      held.passing = passing;
      held.note = note;
      held.refreshedAtMs = this.options.clock.nowMs();
    });
  }

  deregister(id: string): Promise<void> {
    return this.call(() => {
      if (this.world.held.delete(this.key(id))) this.journal.push(`deregister ${id}`);
    });
  }

  listOwn(): Promise<string[]> {
    return this.call(() => this.ofNode(this.options.node).map(({ entry }) => entry.id));
  }

  listEntered(): Promise<string[]> {
    const own = (): Held[] => this.ofNode(this.options.node);
    return this.call(() => own().flatMap(({ removed, entry }) => (removed ? [] : [entry.id])));
  }

  removeNode(node: string): Promise<number> {
    return this.call(() => {
      const theirs = this.ofNode(node).filter(({ removed }) => !removed);
      for (const held of theirs) held.removed = true;
      return theirs.length;
    });
  }

  listNodes(): Promise<string[]> {
    return this.call(() => [...new Set(this.world.seen.map(({ node }) => node))]);
  }

  listFixed(): Promise<ReadonlyMap<string, string>> {
    return this.call(() => new Map(this.world.fixed));
  }

  setFixed(name: string, address: string | undefined): Promise<void> {
    return this.call(() => {
      if (address === undefined) this.world.fixed.delete(name);
      else this.world.fixed.set(name, address);
    });
  }

  grantKeys(service: string): ReturnType<Catalog["grantKeys"]> {
    return Promise.resolve({ token: `token of ${service}`, prefix: `${service}/`, url: "" });
  }

  revokeKeys(): Promise<void> {
    return Promise.resolve();
  }

  ping(): Promise<string | undefined> {
    return Promise.resolve(this.down ? "the catalog is down" : undefined);
  }

  /** The catalog loses all its data. */
  wipe(): void {
    this.world.held.clear();
    this.world.fixed.clear();
  }

  /** The answer of DNS: `address:port` of a service's passing entries on all nodes, sorted. */
  passing(service: string): string[] {
    return this.world.seen
      .filter((held) => held.entry.service === service && this.isPassing(held))
      .map(({ entry }) => `${entry.address}:${entry.port}`)
      .sort();
  }

  entry(id: string): CatalogEntry | undefined {
    return this.world.seen.find(({ node, entry }) => node === this.options.node && entry.id === id)
      ?.entry;
  }

  private isPassing(held: Held): boolean {
    if (!held.passing || held.entry.check.kind === "tcp") return held.passing;
    return this.options.clock.nowMs() - held.refreshedAtMs <= held.entry.check.ttlMs;
  }

  private ofNode(node: string): Held[] {
    return [...this.world.held.values()].filter((held) => held.node === node);
  }

  private key(id: string): string {
    return `${this.options.node}/${id}`;
  }

  private async call<T>(operation: () => T): Promise<T> {
    const { latencyMs = 0, clock } = this.options;
    if (latencyMs > 0)
      await new Promise<void>((resolve) => {
        clock.after(latencyMs, resolve);
      });
    else await Promise.resolve();
    if (this.down) throw new Error("the catalog does not answer");
    return operation();
  }
}
