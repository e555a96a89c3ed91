import { hashOf } from "../hash";

/**
 * Sorts nodes into the order in which they keep images: voters first, because they stay longest, and
 * then by a hash of their names. Nodes that look for an image ask in the same order.
 */
export function byKeeperOrder(
  a: { readonly name: string; readonly voter: boolean },
  b: { readonly name: string; readonly voter: boolean },
): number {
  return (
    Number(b.voter) - Number(a.voter) ||
    hashOf(a.name) - hashOf(b.name) ||
    (a.name < b.name ? -1 : 1)
  );
}
