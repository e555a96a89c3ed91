import { listOf } from "./late";

/** The attribute by which a thing's owner lets other stacks use it. */
export function sharingConfig(sharedWith: readonly string[] | undefined): {
  sharedWith?: string[];
} {
  return sharedWith ? { sharedWith: listOf("sharedWith", sharedWith) } : {};
}
