import { type ScopeAnswer, type ScopeQuestion, scopeWaitMs } from "../../model/node/scope-table";
import { sleep, withinMs } from "../../ports/clock";
import type { FrameworkHost } from "../../ports/framework";
import { type ScopedNode, type ScopeTables, scopeTablesOf } from "./scope-tables";

/** Changes that come within this time reach the nodes together. */
const gatherMs = 10;
/** Nothing tells a framework that a new master has heard of all tasks. */
const lookAgainMs = 250;

interface Sources {
  readonly declared: () => ReadonlyMap<string, string>;
  readonly nodes: () => readonly ScopedNode[];
}

/** Holds each node's question until its table of scopes changes. */
export class ScopeNews {
  private tables: ScopeTables | undefined;
  private isOutdated = true;
  private readonly waiting = new Set<() => void>();

  constructor(
    private readonly host: Pick<FrameworkHost, "clock" | "recovering" | "unread">,
    private readonly sources: Sources,
  ) {}

  definitionsChanged(): void {
    this.isOutdated = true;
    for (const wake of this.waiting) wake();
  }

  taskChanged(): void {
    if (this.tables?.areSeveral) this.definitionsChanged();
  }

  async answer(node: string, { has }: ScopeQuestion): Promise<ScopeAnswer> {
    const { clock } = this.host;
    const untilMs = clock.nowMs() + scopeWaitMs;
    while (clock.nowMs() < untilMs) {
      const news = this.current()?.of(node);
      if (news && news.digest !== has) return { news };
      await this.change(news ? untilMs - clock.nowMs() : lookAgainMs);
      await sleep(clock, gatherMs);
    }
    return {};
  }

  /** undefined: a table could lack tasks or definitions, so the nodes keep the one that they have. */
  private current(): ScopeTables | undefined {
    const { host, sources } = this;
    if (host.recovering() || host.unread()) return undefined;
    if (this.isOutdated)
      this.tables = scopeTablesOf(
        sources.declared(),
        this.tables?.scopes ?? new Map(),
        sources.nodes(),
      );
    this.isOutdated = false;
    return this.tables;
  }

  private async change(patienceMs: number): Promise<void> {
    let wake = (): void => undefined;
    const changed = new Promise<void>((resolve) => (wake = resolve));
    this.waiting.add(wake);
    await withinMs(this.host.clock, patienceMs, changed);
    this.waiting.delete(wake);
  }
}
