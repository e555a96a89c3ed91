import type { Copy } from "./record";

/** The resource of which a copy's file system has none left. */
export type Shortage = "bytes" | "inodes";

/** undefined: the copy is not full. Only an image has a file system to itself. */
export function explainFull({ form, node }: Copy, shortage?: Shortage): string | undefined {
  if (shortage === undefined) return undefined;
  const lack = shortage === "bytes" ? "less than 1 MiB free" : "no inode left for another file";
  return form === "image"
    ? `it is full, with ${lack}: delete files, or give it a larger size`
    : `it is full, because the disk of node ${node} has ${lack}: free some, or move the volume`;
}
