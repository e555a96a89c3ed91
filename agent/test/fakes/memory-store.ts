import { encodeChange, layoutOf } from "../../src/adapters/consul/store/layout";
import { checkSize } from "../../src/adapters/consul/store/transaction";
import type { DesiredChange, DesiredState } from "../../src/model/desired-state";
import { applyChange, emptyDesiredState } from "../../src/model/desired-state";
import type { Clock } from "../../src/ports/clock";
import type { CommitResult, Store } from "../../src/ports/store";

type ClaimResult = Awaited<ReturnType<Store["claim"]>>;
type NotWritten = Exclude<CommitResult, { kind: "committed" }>;

const layout = layoutOf("memory");

/**
 * The store without Consul: one state, fenced by the term of the last claim and shared by all
 * masters of a test. Answers and watches are delayed by `latencyMs`. `away` makes it unavailable,
 * `silent` makes it not answer at all. `test/consul/store-contract.ts` checks that it behaves as
 * the real one.
 */
export class MemoryStore {
  state: DesiredState;
  /** Why the store is unavailable. undefined: it is available. */
  away: string | undefined;
  /** The store neither refuses nor answers, like a black hole in the network. */
  silent = false;
  /** Why the records alone are unavailable, as where Consul's policy forbids them. */
  withoutRecords: string | undefined;
  /** All writes, the oldest first. */
  readonly written: DesiredChange[] = [];
  /** Records of built-in frameworks. */
  readonly records = new Map<string, string>();
  /** Called after each write of records, before its answer. */
  afterRecords: ((changes: ReadonlyMap<string, string | undefined>) => void) | undefined;
  /** While set, writes of records wait for it, as on a slow disk. Reads do not. */
  recordsWaitFor: Promise<void> | undefined;
  private holder: { readonly term: number; readonly node: string } | undefined;
  private readonly watchers = new Set<(state: DesiredState) => void>();

  constructor(
    private readonly clock: Clock,
    private readonly latencyMs = 1,
    initial = emptyDesiredState,
  ) {
    this.state = initial;
  }

  /** The store as one process of that node sees it. */
  door(node: string): Store {
    let claimed: number | undefined;
    const inTerm = async <T>(term: number, act: () => Promise<T>): Promise<T | NotWritten> => {
      if (claimed === undefined || claimed < term)
        throw new Error(`commit for term ${term} without a claim of it`);
      return claimed > term ? { kind: "fenced", term: claimed } : act();
    };
    return {
      claim: async (term) => {
        const result = await this.claim(term, node);
        if (result.kind === "claimed") claimed = term;
        return result;
      },
      commit: (term, changes) =>
        inTerm(term, async () =>
          changes.length === 0 ? { kind: "committed" } : this.commit(term, node, changes),
        ),
      readRecords: (term, folder) => inTerm(term, () => this.readRecords(term, node, folder)),
      writeRecords: (term, changes) => {
        const write = () => inTerm(term, () => this.writeRecords(term, node, changes));
        return this.recordsWaitFor ? this.recordsWaitFor.then(write) : write();
      },
      watch: (listener, signal) => this.watch(listener, signal),
    };
  }

  private claim(term: number, node: string): Promise<ClaimResult> {
    return this.answer<ClaimResult>(() => {
      const refused = this.refusal(term, node);
      if (refused) return refused;
      this.holder = { term, node };
      this.change({ ...this.state, term });
      return { kind: "claimed", state: this.state };
    });
  }

  private commit(
    term: number,
    node: string,
    changes: readonly DesiredChange[],
  ): Promise<CommitResult> {
    const writes = changes.map((change) => encodeChange(layout, change));
    checkSize(writes.map(({ key, value = "" }) => ({ verb: "set", key, value })));
    return this.answer<CommitResult>(() => {
      const refused = this.refusalToWrite(term, node);
      if (refused) return refused;
      this.written.push(...changes);
      this.change(changes.reduce(applyChange, this.state));
      return { kind: "committed" };
    });
  }

  private readRecords(
    term: number,
    node: string,
    folder: string,
  ): ReturnType<Store["readRecords"]> {
    return this.answer<Awaited<ReturnType<Store["readRecords"]>>>(() => {
      const found = [...this.records].filter(([name]) => name.startsWith(folder));
      return this.refusalOfRecords(term, node) ?? { kind: "read", records: new Map(found) };
    });
  }

  private writeRecords(
    term: number,
    node: string,
    changes: ReadonlyMap<string, string | undefined>,
  ): Promise<CommitResult> {
    const writes = [...changes].map(
      ([key, value = ""]) => ({ verb: "set", key: layout.records + key, value }) as const,
    );
    checkSize(writes);
    return this.answer<CommitResult>(() => {
      const refused = this.refusalOfRecords(term, node);
      if (refused) return refused;
      for (const [name, value] of changes)
        if (value === undefined) this.records.delete(name);
        else this.records.set(name, value);
      this.afterRecords?.(changes);
      return { kind: "committed" };
    });
  }

  private watch(listener: (state: DesiredState) => void, signal: AbortSignal): void {
    this.watchers.add(listener);
    signal.addEventListener("abort", () => this.watchers.delete(listener));
    this.tell(listener);
  }

  /** A term has one master. If a test has set the state, its owner is unknown. */
  private refusal(term: number, node: string): NotWritten | undefined {
    const { term: found } = this.state;
    const isOthers = this.holder?.term === term && this.holder.node !== node;
    return term < found || (term === found && isOthers)
      ? { kind: "fenced", term: found }
      : undefined;
  }

  private refusalToWrite(term: number, node: string): NotWritten | undefined {
    const isSetBack = term > this.state.term;
    const reason = `set back to term ${this.state.term}`;
    return this.refusal(term, node) ?? (isSetBack ? { kind: "unavailable", reason } : undefined);
  }

  private refusalOfRecords(term: number, node: string): NotWritten | undefined {
    const { withoutRecords: reason } = this;
    const denied = { kind: "unavailable", reason, onlyRecords: true } as const;
    return (
      this.refusalToWrite(term, node) ?? (reason === undefined ? undefined : { ...denied, reason })
    );
  }

  private change(state: DesiredState): void {
    this.state = state;
    for (const listener of this.watchers) this.tell(listener);
  }

  private tell(listener: (state: DesiredState) => void): void {
    this.clock.after(this.latencyMs, () => {
      if (this.watchers.has(listener) && this.away === undefined) listener(this.state);
    });
  }

  /** Decides when the request arrives, after half of the latency. */
  private answer<T>(decide: () => T | NotWritten): Promise<T | NotWritten> {
    return new Promise((resolve) => {
      this.clock.after(this.latencyMs / 2, () => {
        if (this.silent) return;
        const { away } = this;
        const result =
          away === undefined ? decide() : { kind: "unavailable" as const, reason: away };
        this.clock.after(this.latencyMs / 2, () => resolve(result));
      });
    });
  }
}
