import { SeededRandom } from "../../../../test/fakes/seeded-random";
import { someOf } from "../../../../test/share";
import { type KeyReader, type Part, readDifference } from "./difference";
import type { StoredPair } from "./layout";

/** Consul's KV with its indexes and tombstones. `meanwhile` runs before each call. */
class Keys implements KeyReader {
  pairs = new Map<string, StoredPair>();
  readonly tombstones = new Map<string, number>();
  valuesRead = 0;
  meanwhile = (): void => undefined;
  private index = 0;

  constructor(count: number) {
    for (let at = 0; at < count; at++) this.set(keyOf(at));
  }

  set(key: string): void {
    this.pairs.set(key, { key, modifyIndex: ++this.index, value: `value ${this.index}` });
  }

  remove(key: string): void {
    if (this.pairs.delete(key)) this.tombstones.set(key, ++this.index);
  }

  below(prefix: string): StoredPair[] {
    const found = [...this.pairs.values()].filter(({ key }) => key.startsWith(prefix));
    return found.sort((a, b) => (a.key < b.key ? -1 : 1));
  }

  list(prefix: string) {
    this.meanwhile();
    const keys = this.below(prefix).map(({ key }) => key);
    return Promise.resolve({ keys, index: this.lastIndex(prefix) });
  }

  indexOf(prefix: string) {
    this.meanwhile();
    return Promise.resolve(this.lastIndex(prefix));
  }

  read(parts: readonly Part[]) {
    this.meanwhile();
    const found = parts.flatMap(({ key, verb }) =>
      verb === "get" ? [this.pairs.get(key)] : this.below(key),
    );
    this.valuesRead += found.length;
    return Promise.resolve(found.every((one) => one !== undefined) ? found : undefined);
  }

  private lastIndex(prefix: string): number {
    let last = 0;
    for (const { key, modifyIndex } of this.pairs.values())
      if (key.startsWith(prefix)) last = Math.max(last, modifyIndex);
    for (const [key, index] of this.tombstones)
      if (key.startsWith(prefix)) last = Math.max(last, index);
    return last;
  }
}

function keyOf(number: number): string {
  return `c/${["items/job-", "services/web-", "nodes/", "😀", "😁"][number % 5] ?? ""}${number}`;
}

it.each([1000, 100_000])("reads a few values of %i after a change", async (count) => {
  const keys = new Keys(count);
  const snapshot = keys.below("c/");
  keys.set(keyOf(5));
  keys.set("c/term");
  keys.remove(keyOf(77));
  const found = await readDifference(keys, "c/", snapshot);
  expect(JSON.stringify(found)).toBe(JSON.stringify(keys.below("c/")));
  expect(keys.valuesRead).toBeLessThan(260);
});

it.each(Array.from({ length: someOf(50) }, (_, seed) => seed))(
  "gives a follower that has missed writes, expired tombstones or a restore no old value: seed %i",
  async (seed) => {
    const random = new SeededRandom(String(seed));
    const below = (count: number): number => Math.floor(random.next() * count);
    const keys = new Keys(1500);
    let [snapshot, saved, differences] = [keys.below("c/"), new Map(keys.pairs), 0];
    const write = (): void => keys[below(3) === 0 ? "remove" : "set"](keyOf(below(1600)));
    const events = [
      ...Array.from({ length: 5 }, () => write),
      () => keys.tombstones.clear(),
      () => (saved = new Map(keys.pairs)),
      () => {
        keys.pairs = new Map(saved);
        keys.tombstones.clear();
      },
    ];
    for (let round = 0; round < 20; round++) {
      for (let left = below(8); left > 0; left--) events[below(events.length)]?.();
      keys.meanwhile = () => (below(60) === 0 ? write() : undefined);
      const found = await readDifference(keys, "c/", snapshot);
      snapshot = keys.below("c/");
      if (!found) continue;
      differences += 1;
      expect(JSON.stringify(found)).toBe(JSON.stringify(snapshot));
    }
    expect(differences).toBeGreaterThan(3);
  },
);
