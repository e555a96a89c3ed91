/**
 * A restored snapshot of Consul brings old values back with their old indexes, and the fence does not
 * show that within a term. So each write also changes a receipt, a key whose index the master keeps.
 * A receipt with a lower index proves that Consul has lost a write.
 */
import type { Layout, StoredPair } from "./layout";
import type { Operation } from "./transaction";

/** The receipts of one term. The term's key is the receipt of the claim. */
export class Receipts {
  private readonly indexes = new Map<string, number>();
  /** Writes that run side by side each need a receipt of their own. */
  private readonly busy = new Set<string>();
  private writes = 0;

  constructor(
    private readonly layout: Layout,
    readonly term: number,
    private onSetBack: (() => void) | undefined,
  ) {}

  /** Lends the free receipt that was written last, because a snapshot lacks that one if it lacks any. */
  async lend<T>(write: (key: string) => Promise<T>): Promise<T> {
    const count = Math.max(this.indexes.size, this.busy.size + 1);
    const key = Array.from({ length: count }, (_, at) => `${this.layout.receipts}${at}`)
      .filter((one) => !this.busy.has(one))
      .reduce((last, one) => (this.indexOf(one) > this.indexOf(last) ? one : last));
    this.busy.add(key);
    try {
      return await write(key);
    } finally {
      this.busy.delete(key);
    }
  }

  /** Fails its transaction if the receipt is not as this master has last seen it. */
  change(key: string): Operation {
    // Consul keeps the index of a key that gets the same value.
    const value = `${this.term}.${++this.writes}`;
    const index = this.indexes.get(key);
    return index === undefined ? { verb: "set", key, value } : { verb: "cas", key, value, index };
  }

  indexOf(key: string): number {
    return this.indexes.get(key) ?? 0;
  }

  note(key: string, index: number): void {
    this.indexes.set(key, index);
  }

  /**
   * Whether the store was set back, which is also reported. A higher index is from a write whose
   * answer was lost. A store without a term was emptied, and a successor would find nothing in it.
   * @param read the term's key and all receipts; undefined: nothing is known
   */
  async check(read: () => Promise<readonly StoredPair[] | undefined>): Promise<boolean> {
    const expected = [...this.indexes];
    const found = new Map((await read())?.map(({ key, modifyIndex }) => [key, modifyIndex]));
    if (!found.has(this.layout.term)) return false;
    if (expected.some(([key, index]) => (found.get(key) ?? 0) < index)) {
      this.reportSetBack();
      return true;
    }
    for (const [key] of expected) this.note(key, Math.max(this.indexOf(key), found.get(key) ?? 0));
    return false;
  }

  reportSetBack(): void {
    const report = this.onSetBack;
    this.onSetBack = undefined;
    report?.();
  }
}
