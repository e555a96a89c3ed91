/** Both lie above the 85 % at which a node removes old images and logs by default. */
export const fullDisk = { warningPercent: 90, errorPercent: 98 } as const;

/** The `Use%` of `df`, from the answer of statfs. */
export function usedPercent({
  blocks,
  bfree,
  bavail,
}: Readonly<Record<"blocks" | "bfree" | "bavail", number>>): number {
  const used = blocks - bfree;
  return Math.ceil((100 * used) / Math.max(1, used + bavail));
}
