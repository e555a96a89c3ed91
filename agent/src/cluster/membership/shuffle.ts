/** A new array in random order (Fisher and Yates). */
export function shuffle<T>(items: readonly T[], random: () => number): T[] {
  const shuffled = [...items];
  for (let left = shuffled.length; left > 0; left--) {
    const pick = Math.floor(random() * left);
    const item = shuffled[pick] as T;
    shuffled[pick] = shuffled[left - 1] as T;
    shuffled[left - 1] = item;
  }
  // The first drawn stands last.
  return shuffled.reverse();
}

/**
 * Up to `count` different items that `accept` allows, in random order. The cost depends on `count`,
 * not on the number of items.
 */
export function sample<T>(
  items: readonly T[],
  count: number,
  random: () => number,
  accept: (item: T) => boolean = () => true,
): T[] {
  const chosen: T[] = [];
  // Fisher and Yates on an imaginary array of indices: `moved` has only those that have moved.
  const moved = new Map<number, number>();
  for (let left = items.length; left > 0 && chosen.length < count; left--) {
    const pick = Math.floor(random() * left);
    const place = moved.get(pick) ?? pick;
    moved.set(pick, moved.get(left - 1) ?? left - 1);
    // An index below the length has an item, even if that is undefined.
    const item = items[place] as T;
    if (accept(item)) chosen.push(item);
  }
  return chosen;
}
