/** Whether `a` comes before `b`. The order is total. */
export type Before = (a: number, b: number) => boolean;

/**
 * Ids in order. A change costs a binary search and a memory move. With thousands of ids that is
 * faster than any tree, and unlike a heap the list can be walked in order.
 */
export class Ranking {
  private ids = new Int32Array(4);
  private count = 0;

  constructor(private readonly before: Before) {}

  get size(): number {
    return this.count;
  }

  at(position: number): number {
    return this.ids[position] as number;
  }

  /** The id must not be in the list yet. */
  insert(id: number): void {
    if (this.count === this.ids.length) {
      const larger = new Int32Array(this.ids.length * 2);
      larger.set(this.ids);
      this.ids = larger;
    }
    const position = this.positionOf(id);
    this.ids.copyWithin(position + 1, position, this.count);
    this.ids[position] = id;
    this.count++;
  }

  /** The id must still compare as it did when it was inserted. */
  remove(id: number): void {
    const position = this.positionOf(id);
    this.ids.copyWithin(position, position + 1, this.count);
    this.count--;
  }

  /** Replaces all ids. They may come in any order. */
  rebuild(ids: number[]): void {
    ids.sort((a, b) => (this.before(a, b) ? -1 : 1));
    if (ids.length > this.ids.length) this.ids = new Int32Array(ids.length * 2);
    this.ids.set(ids);
    this.count = ids.length;
  }

  /** How many ids come before this one. */
  private positionOf(id: number): number {
    let low = 0;
    let high = this.count;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.before(this.at(middle), id)) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
