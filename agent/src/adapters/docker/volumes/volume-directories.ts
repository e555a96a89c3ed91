import { chmod, mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { sandboxDirectory } from "../../../model/task/provision";
import { taskPortions } from "../../../model/task/task";
import type { TaskSpec } from "../../../model/task/task";
import { ContainerError, type Mount } from "../../../ports/containers";

/**
 * The form of the names that the master makes up. Any other name could lead out of the directory of
 * volumes.
 */
const nameRule = /^\d+-\d+$/;

/** The node's persistent volumes: one directory each, which stays until its volume is destroyed. */
export class VolumeDirectories {
  constructor(private readonly root: string) {}

  /**
   * The mounts of a task's volumes. Missing directories are created. Throws ContainerError
   * `refused`.
   */
  async mountsOf(spec: TaskSpec): Promise<Mount[]> {
    const volumes = taskPortions(spec).flatMap(({ volume }) => volume ?? []);
    return Promise.all(
      volumes.map(async ({ id, directory = "", path, readOnly = false }) => {
        const source = this.path(directory);
        if (source === undefined)
          throw new ContainerError("refused", `volume '${id}' has no directory on this node`);
        await this.ensure(source);
        return {
          source,
          target: path.startsWith("/") ? path : join(sandboxDirectory, path),
          readOnly,
        };
      }),
    );
  }

  /** Removes volumes with their files. A volume that is already gone is no error. */
  async discard(directories: readonly string[]): Promise<void> {
    for (const path of directories.flatMap((name) => this.path(name) ?? []))
      await rm(path, { recursive: true, force: true });
  }

  private path(directory: string): string | undefined {
    return nameRule.test(directory) ? join(this.root, directory) : undefined;
  }

  /** Any user of a container may write here; the directory above keeps all others out. */
  private async ensure(path: string): Promise<void> {
    await mkdir(this.root, { recursive: true, mode: 0o700 });
    const made = await mkdir(path, { recursive: true });
    if (made !== undefined) await chmod(path, 0o777);
  }
}
