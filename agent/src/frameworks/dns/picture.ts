import type { RecordSet, SetChange } from "../../ports/dns-zone";

/** A zone as it was last read, with the changes that were made since. */
export class Picture {
  /** By name, then by type. */
  private readonly byName = new Map<string, Map<string, RecordSet>>();

  constructor(sets: readonly RecordSet[]) {
    this.apply(sets.map((after) => ({ before: undefined, after })));
  }

  apply(changes: readonly SetChange[]): void {
    for (const { before, after } of changes) {
      if (before) this.byName.get(before.name)?.delete(before.type);
      if (after)
        this.byName.getOrInsertComputed(after.name, () => new Map()).set(after.type, after);
      else if (before && this.byName.get(before.name)?.size === 0) this.byName.delete(before.name);
    }
  }

  get(name: string, type: string): RecordSet | undefined {
    return this.byName.get(name)?.get(type);
  }

  valuesOf(name: string, ...types: readonly string[]): string[] {
    return types.flatMap((type) => this.get(name, type)?.values ?? []);
  }

  names(): string[] {
    return [...this.byName.keys()];
  }
}

/** The name and all above it, the longest first. */
export function lineOf(name: string): string[] {
  return name.split(".").map((_, index, labels) => labels.slice(index).join("."));
}
