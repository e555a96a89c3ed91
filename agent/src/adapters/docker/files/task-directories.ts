import { chmod, chown, mkdir, mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { moveIntoPlace } from "../../../lib/files/index";

export interface Entry {
  readonly name: string;
  readonly content: string | Buffer;
  readonly mode: number;
}

/** Where the directories of a node's tasks are. */
export interface Root {
  /** The same path as long as the machine runs. Throws if the node has no such place. */
  located(): Promise<string>;
  /** A directory was removed, perhaps the last. */
  tidy?(root: string): Promise<void>;
}

/**
 * One directory for each task that needs one. Only root can enter the directories above, so only
 * the task's container gets at its files, whatever their mode.
 */
export class TaskDirectories {
  /** Tasks whose container is being created: their directories are not swept. */
  private readonly making = new Set<string>();

  constructor(private readonly root: Root) {}

  /** Runs `make` with the task's directory; undefined: there is nothing to put into one. */
  async with<T>(
    taskId: string,
    entries: readonly Entry[],
    make: (directory: string | undefined) => Promise<T>,
  ): Promise<T> {
    if (entries.length === 0) return await make(undefined);
    this.making.add(taskId);
    try {
      return await make(await this.write(taskId, entries));
    } finally {
      this.making.delete(taskId);
    }
  }

  /** Gives the directory and its files to this user. Without `mode`, the files keep theirs. */
  async give(taskId: string, uid: number, mode?: number): Promise<void> {
    const directory = join(await this.root.located(), taskId);
    for (const name of await readdir(directory)) {
      const file = join(directory, name);
      if (mode !== undefined) await chmod(file, mode);
      await chown(file, uid, 0);
    }
    if (mode !== undefined) await chmod(directory, mode | (mode >> 2));
    await chown(directory, uid, 0);
  }

  async remove(taskId: string): Promise<void> {
    const root = await this.root.located();
    await rm(join(root, taskId), { recursive: true, force: true });
    await this.root.tidy?.(root);
  }

  /**
   * Call this before the containers are listed. The returned function removes directories that no
   * container owns.
   */
  async sweeping(): Promise<(owners: ReadonlySet<string>) => Promise<void>> {
    const root = await this.root.located().catch(() => undefined);
    const found = root === undefined ? [] : await readdir(root).catch(() => []);
    const doubtful = found.filter((name) => !this.making.has(name.split("~", 1)[0] ?? ""));
    return async (owners) => {
      if (root === undefined || doubtful.length === 0) return;
      for (const name of doubtful)
        if (!owners.has(name)) await rm(join(root, name), { recursive: true, force: true });
      await this.root.tidy?.(root);
    };
  }

  /** Writes all files or none. An existing directory belongs to the same task and may be in use. */
  private async write(taskId: string, entries: readonly Entry[]): Promise<string> {
    const root = await this.root.located();
    await mkdir(root, { recursive: true, mode: 0o700 });
    const directory = join(root, taskId);
    const draft = await mkdtemp(join(root, `${taskId}~`));
    try {
      for (const { name, content, mode } of entries) {
        // A container that is first started after a power cut must not find empty files.
        // eslint-disable-next-line one-way/durable-write -- The whole folder is the draft.
        await writeFile(join(draft, name), content, { flush: true });
        await chmod(join(draft, name), mode);
      }
      await chmod(draft, 0o500);
      await moveIntoPlace(draft, directory);
    } catch (error) {
      await rm(draft, { recursive: true, force: true });
      if (!isThere(error)) throw error;
    }
    return directory;
  }
}

function isThere(error: unknown): boolean {
  const code = error instanceof Error && "code" in error ? error.code : undefined;
  return code === "ENOTEMPTY" || code === "EEXIST";
}
