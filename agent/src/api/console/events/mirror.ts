import type { Steps } from "../../../ports/slices";

/** A step costs more than an item that has not changed. */
const itemsPerStep = 10;

/** One item of a collection, ready to be sent to any number of readers. */
export interface Entry {
  readonly key: string;
  /** Readers need `read` in this role. undefined: everybody may read it. */
  readonly role: string | undefined;
  /** A principal with scopes sees the item if this name is in them. */
  readonly thing: string | undefined;
  /** The service of a task. */
  readonly service: string | undefined;
  /** undefined: the item has been removed. */
  readonly json: string | undefined;
}

export interface Shape<Item> {
  key(item: Item): string;
  role(item: Item): string | undefined;
  thing?(item: Item): string;
  service?(item: Item): string | undefined;
}

interface Held<Item> {
  item: Item;
  readonly entry: Entry;
  /** The number of the last update that had the item. */
  seenIn: number;
}

/** The last known state of a collection, which tells what has changed since. */
export class Mirror<Item> {
  private readonly held = new Map<string, Held<Item>>();
  private updates = 0;

  constructor(private readonly shape: Shape<Item>) {}

  entries(): Entry[] {
    return Array.from(this.held.values(), ({ entry }) => entry);
  }

  /**
   * Takes the whole collection, and returns the entries that are new, changed or removed. An item
   * that is the same object as before costs one lookup.
   */
  *update(items: Iterable<Item>): Steps<Entry[]> {
    this.updates += 1;
    const changed: Entry[] = [];
    let count = 0;
    for (const item of items) {
      const entry = this.put(item);
      if (entry) changed.push(entry);
      if (++count % itemsPerStep === 0) yield;
    }
    if (this.held.size === count) return changed;
    for (const { entry, seenIn } of this.held.values()) {
      if (seenIn === this.updates) continue;
      this.held.delete(entry.key);
      changed.push({ ...entry, json: undefined });
    }
    return changed;
  }

  /** undefined: the item has not changed. */
  private put(item: Item): Entry | undefined {
    const key = this.shape.key(item);
    const before = this.held.get(key);
    if (before) before.seenIn = this.updates;
    if (before?.item === item) return undefined;
    const json = JSON.stringify(item);
    if (before?.entry.json === json) {
      before.item = item;
      return undefined;
    }
    const { shape } = this;
    const [thing, service] = [shape.thing?.(item), shape.service?.(item)];
    const entry = { key, role: shape.role(item), thing, service, json };
    this.held.set(key, { item, entry, seenIn: this.updates });
    return entry;
  }
}
