/** Looks at a running container's processes from the node. It finds none where the agent cannot see them. */
import { readdir, stat, statfs } from "node:fs/promises";
import { cgroupNames, textOf, unlessFailing } from "./kernel-counters";

/** OVERLAYFS_SUPER_MAGIC of statfs(2). */
const overlay = 0x79_4c_76_30;

/** `pid`: the container's first process. Its cgroup lists all, in version 2 or else in version 1. */
export function pidsOf(id: string, pid: number): number[] {
  const files = cgroupNames(id, pid, "").flatMap((nameOf) =>
    ["", "memory/"].map((part) => `/sys/fs/cgroup/${part}${nameOf(id)}/cgroup.procs`),
  );
  const listed = files.map((file) => unlessFailing(() => textOf(file))).find(Boolean) ?? "";
  return (listed.match(/\d+/g) ?? []).map(Number);
}

/**
 * The container's own files that are deleted but still open, which no folder shows. Web servers keep
 * uploads in such files.
 */
export async function deletedFilesOf(
  pids: readonly number[],
): Promise<{ readonly bytes: number; readonly inodes: number }> {
  const blocks = new Map<number, number>();
  for (const pid of pids)
    for (const number of await readdir(`/proc/${pid}/fd`).catch(() => [])) {
      const path = `/proc/${pid}/fd/${number}`;
      const file = await stat(path).catch(() => undefined);
      if (!file?.isFile() || file.nlink > 0) continue;
      const system = await statfs(path).catch(() => undefined);
      if (system?.type === overlay) blocks.set(file.ino, file.blocks);
    }
  return { bytes: 512 * [...blocks.values()].reduce((a, b) => a + b, 0), inodes: blocks.size };
}
