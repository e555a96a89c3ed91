import type { Isolation } from "../../model/node/cluster-network";
import { hasOwner, type ScopeTable } from "../../model/node/scope-table";
import type { TaskSpec } from "../../model/task/task";
import { addressOwnerOf, isIsolated } from "../../model/task/task-network";
import type { WatchScopes } from "../../ports/links";

/** The node's table of scopes: the master's latest, or else the one of the last agent. */
export class KnownScopes {
  private unwatch: (() => void) | undefined;
  private readonly waiting = new Set<() => void>();

  constructor(
    private readonly watch: WatchScopes,
    private table: ScopeTable | undefined,
    private readonly changed: () => void,
  ) {}

  /** Only the isolation "scopes" needs the table, and gets it. */
  follow(isolation: Isolation | undefined): ScopeTable | undefined {
    if (isolation === "scopes") this.unwatch ??= this.watch((table) => this.hear(table));
    else {
      this.unwatch?.();
      this.unwatch = this.table = undefined;
    }
    return this.table;
  }

  /** @param wait gets a promise that resolves when the task's scope is known */
  async whileWaiting(
    spec: TaskSpec,
    wait: (told: Promise<void>) => Promise<unknown>,
  ): Promise<void> {
    let look = (): void => undefined;
    const told = new Promise<void>((resolve) => {
      look = () => {
        const { table } = this;
        if (!this.concerns(spec) || (table && hasOwner(table, addressOwnerOf(spec)))) resolve();
      };
    });
    this.waiting.add(look);
    look();
    await wait(told);
    this.waiting.delete(look);
  }

  /** A task that the table lacks has only its links until the next. Without any table, it would reach everything. */
  obstacleTo(spec: TaskSpec): string | undefined {
    if (this.table || !this.concerns(spec)) return undefined;
    return "the master has not told the node which tasks belong together; 'covey status' shows whether the master has its store";
  }

  private concerns(spec: TaskSpec): boolean {
    return this.unwatch !== undefined && isIsolated(spec);
  }

  private hear(table: ScopeTable): void {
    this.table = table;
    this.changed();
    for (const look of this.waiting) look();
  }
}
