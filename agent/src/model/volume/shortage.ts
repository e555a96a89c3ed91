import type { Copy } from "./record";

/** The resource of which a copy's file system has none left. */
export type Shortage = "bytes" | "inodes";

/** undefined: the copy is not full. A directory and btrfs share the node's disk. */
export function explainFull(
  { form, node, storage }: Copy,
  shortage?: Shortage,
): string | undefined {
  if (shortage === undefined) return undefined;
  const lack = shortage === "bytes" ? "less than 1 MiB free" : "no inode left for another file";
  return form === "image" || storage !== undefined
    ? `it is full, with ${lack}: delete files, or give it a larger size`
    : `it is full, because the disk of node ${node} has ${lack}: free some, or move the volume`;
}
