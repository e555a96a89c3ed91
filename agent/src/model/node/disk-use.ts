/** Both lie above the 85 % at which a node removes old images and logs by default. */
export const fullDisk = { warningPercent: 90, errorPercent: 98 } as const;

/** The higher one of `Use%` in `df` and `IUse%` in `df -i`, from the answer of statfs. */
export function usedPercent({
  blocks,
  bfree,
  bavail,
  files,
  ffree,
}: Readonly<Record<"blocks" | "bfree" | "bavail" | "files" | "ffree", number>>): number {
  // btrfs has no fixed number of inodes, and reports 0.
  return Math.max(percentOf(blocks - bfree, bavail), percentOf(files - ffree, ffree));
}

function percentOf(used: number, free: number): number {
  return Math.ceil((100 * used) / Math.max(1, used + free));
}

/** The verdict of the list of problems and of `covey doctor` on a node's `fullDiskPercent`. */
export function fullDiskVerdict(
  percent: number,
  largestContainers?: string,
): {
  readonly severity: "warning" | "error";
  readonly message: string;
} {
  const largest =
    largestContainers === undefined ? "" : `. The largest containers: ${largestContainers}`;
  return {
    severity: percent >= fullDisk.errorPercent ? "error" : "warning",
    message: `the disk of its agent or of Docker is ${percent} % full, in bytes ('df -h') or in inodes ('df -i'): delete files there, or enlarge it${largest}`,
  };
}
