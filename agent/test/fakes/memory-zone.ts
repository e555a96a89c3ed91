import { type DnsZone, type RecordSet, type SetChange, ZoneError } from "../../src/ports/dns-zone";
import { changedValuesMost } from "../../src/ports/dns-zone";

/** A zone in memory, which all masters of a test share. */
export class MemoryZone implements DnsZone {
  /** Each call that has changed something. */
  readonly made: (readonly SetChange[])[] = [];
  calls = 0;
  /** Called before each call. What it throws is the provider's answer. */
  before: (changes?: readonly SetChange[]) => void | Promise<void> = () => undefined;
  private readonly sets = new Map<string, RecordSet>();

  /** As a person does it. Without values, the set is deleted. */
  put(name: string, type: string, ...values: string[]): void {
    if (values.length === 0) this.sets.delete(`${name} ${type}`);
    else this.sets.set(`${name} ${type}`, { name, type, ttlSeconds: 3600, values });
  }

  valuesOf(name: string, type = "A"): string[] {
    return this.sets.get(`${name} ${type}`)?.values.toSorted() ?? [];
  }

  all(): RecordSet[] {
    return [...this.sets.values()];
  }

  async read(): Promise<RecordSet[]> {
    this.calls++;
    await this.before();
    return this.all();
  }

  async change(changes: readonly SetChange[]): Promise<void> {
    this.calls++;
    await this.before(changes);
    const sets = changes.flatMap(({ before, after }) => [before ?? [], after ?? []].flat());
    if (sets.flatMap(({ values }) => values).length > changedValuesMost)
      throw new ZoneError("too many values");
    if (sets.some(({ values }) => values.length === 0)) throw new ZoneError("an empty set");
    for (const { before, after } of changes) {
      const { name, type } = (before ?? after)!;
      if (this.valuesOf(name, type).join() !== (before?.values.toSorted().join() ?? ""))
        throw new ZoneError("other records than expected", { isRefusal: true });
    }
    for (const { before, after } of changes)
      if (after) this.sets.set(`${after.name} ${after.type}`, after);
      else if (before) this.sets.delete(`${before.name} ${before.type}`);
    this.made.push(changes);
  }
}
