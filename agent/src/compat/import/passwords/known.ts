/** Finds known passwords in one pass over a text, however many there are (Rabin-Karp). */
import { isDistinctive, login, shortestDistinctive } from "./names";
import type { Span } from "./span";

const base = 16_777_619;

/** The hash of each start of the text, by its length. */
function hashesOf(text: string): Int32Array {
  const hashes = new Int32Array(text.length + 1);
  for (let at = 0; at < text.length; at++)
    hashes[at + 1] = Math.imul(hashes[at] ?? 0, base) + text.charCodeAt(at);
  return hashes;
}

class Index {
  /** How many entries of the list it has read. */
  private count = 0;
  private readonly passwords = new Set<string>();
  private readonly hashes = new Set<number | undefined>();
  /** By the first characters: each length, with `base` to the power of it. */
  private readonly lengths = new Map<string, Map<number, number>>();

  catchUp(known: readonly string[]): void {
    for (const password of known.slice(this.count)) {
      this.add(password);
      const [, withoutUser = ""] = login.exec(password) ?? [];
      if (isDistinctive(withoutUser)) this.add(withoutUser);
    }
    this.count = known.length;
  }

  find(text: string): Span[] {
    const hashes = hashesOf(text);
    const spans: Span[] = [];
    for (let start = 0; start < text.length;) {
      const end = this.longestEnd(text, hashes, start);
      if (end > start) spans.push({ start, end });
      start = Math.max(end, start + 1);
    }
    return spans;
  }

  private longestEnd(text: string, hashes: Int32Array, start: number): number {
    let longest = start;
    const lengths = this.lengths.get(text.slice(start, start + shortestDistinctive)) ?? [];
    for (const [length, power] of lengths) {
      const end = start + length;
      if (end <= longest || end > text.length) continue;
      const hash = ((hashes[end] ?? 0) - Math.imul(hashes[start] ?? 0, power)) | 0;
      if (this.hashes.has(hash) && this.passwords.has(text.slice(start, end))) longest = end;
    }
    return longest;
  }

  private add(password: string): void {
    const head = password.slice(0, shortestDistinctive);
    const hashes = hashesOf(password);
    const power = hashes.subarray(1).reduce((product) => Math.imul(product, base), 1);
    const lengths = this.lengths.get(head) ?? new Map<number, number>();
    this.lengths.set(head, lengths.set(password.length, power));
    this.hashes.add(hashes.at(-1));
    this.passwords.add(password);
  }
}

const indexes = new WeakMap<readonly string[], Index>();

/** @param known distinctive passwords. The list may only grow, because its index is kept. */
export function knownIn(text: string, known: readonly string[]): Span[] {
  if (known.length === 0) return [];
  const index = indexes.get(known) ?? new Index();
  indexes.set(known, index);
  index.catchUp(known);
  return index.find(text);
}
