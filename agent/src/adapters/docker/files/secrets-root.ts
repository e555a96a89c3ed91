import { rmdir, statfs } from "node:fs/promises";
import { dirname, join } from "node:path";
import { ContainerError } from "../../../ports/containers";
import type { Root } from "./task-directories";

/** Where a node's secrets may be kept: in the first of these that is in memory. */
const memoryFolders = ["/run", "/dev/shm"] as const;
/** TMPFS_MAGIC and RAMFS_MAGIC of linux/magic.h. */
const inMemory: ReadonlySet<number> = new Set([0x01021994, 0x858458f6]);

/**
 * Secrets are in memory only, so that they vanish when the machine loses power. `located` throws
 * ContainerError `refused` if the node has no directory in memory.
 */
export function secretsRoot(cluster: string, node: string): Root {
  return {
    async located() {
      for (const memory of memoryFolders) {
        const found = await statfs(memory).catch(() => undefined);
        if (!found || !inMemory.has(found.type)) continue;
        return join(memory, "covey", "secrets", cluster, node);
      }
      throw new ContainerError(
        "refused",
        `node ${node} has no tmpfs for secrets, which must not be on a disk: mount one on ${memoryFolders.join(" or ")}`,
      );
    },
    tidy: (root) =>
      rmdir(root)
        .then(() => rmdir(dirname(root)))
        .catch(() => undefined),
  };
}
