import type { CollectionChange } from "../contract";

/** The collection after a change. Items that did not change stay the same objects. */
export function applyChange<Item>(
  before: ReadonlyMap<string, Item> | undefined,
  { whole, put, removed }: CollectionChange<Item>,
  keyOf: (item: Item) => string,
): ReadonlyMap<string, Item> {
  const after = new Map(whole ? [] : before);
  for (const key of removed) after.delete(key);
  for (const item of put) after.set(keyOf(item), item);
  return after;
}

/** Items without a key are left out. */
export function groupBy<Item>(
  items: Iterable<Item>,
  keyOf: (item: Item) => string | undefined,
): Map<string, Item[]> {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (key === undefined) continue;
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return groups;
}
