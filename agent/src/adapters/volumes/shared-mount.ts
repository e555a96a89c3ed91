import { mkdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { MountState, StorageServices } from "../../ports/storage-services";
import { run, succeeds } from "./program";

const withinMs = 120_000;
const politeMs = 3000;
const lookEveryMs = 50;

/** The storage's program keeps this in the file `state.json`. */
export interface MountReport {
  readonly client: string;
  readonly sizeMiB: number;
  readonly usedMiB: number;
}

/**
 * One node's mount of one copy. The agent never touches a path inside it to learn its state, because
 * such a call hangs for as long as the storage does, and takes one of Node's four threads with it.
 */
export class SharedMount {
  readonly data: string;

  constructor(
    private readonly services: StorageServices,
    private readonly id: string,
    private readonly folder: string,
  ) {
    this.data = join(folder, "mounted");
  }

  /** undefined: it is not mounted, or the mount has failed. */
  async report(): Promise<MountReport | undefined> {
    const text = await readFile(join(this.folder, "state.json"), "utf8").catch(() => undefined);
    if (text === undefined || (await this.services.mountOf(this.id))?.kind !== "running")
      return undefined;
    return JSON.parse(text) as MountReport;
  }

  async open(storage: string, handle: string): Promise<MountReport> {
    const { services, id, folder } = this;
    await this.abandon();
    await mkdir(this.data, { recursive: true, mode: 0o700 });
    // A container's mount reaches the node only through a shared mount.
    await run(["mount", "--bind", "--make-private", "--make-shared", folder, folder]);
    await services.startMount(id, { storage, words: ["mount", handle], folder });
    for (let waitedMs = 0; waitedMs < withinMs; waitedMs += lookEveryMs) {
      const report = await this.report();
      if (report) return report;
      const state = waitedMs % 500 === 0 ? await services.mountOf(id) : undefined;
      if (state?.kind === "ended") throw new Error(`storage '${storage}': ${state.lastWords}`);
      await sleep(lookEveryMs);
    }
    throw new Error(`storage '${storage}' has not mounted it within ${withinMs / 1000} s`);
  }

  /** Rejects unless all writes have reached the storage. A mount that has failed stays for `abandon`. */
  async close(): Promise<void> {
    const state = await this.stop(withinMs);
    if (state?.kind === "running")
      throw new Error(`the storage has not taken its last writes within ${withinMs / 1000} s`);
    if (state && state.exitCode !== 0)
      throw new Error(`its mount has failed, and may have lost writes: ${state.lastWords}`);
    await this.abandon();
  }

  async abandon(): Promise<void> {
    // The storage would keep the locks of a mount that is killed for a minute.
    await this.stop(politeMs);
    await this.services.removeMount(this.id);
    // Without this option, `umount` would first look at the path.
    const unmount = ["umount", "--no-canonicalize", "--lazy"] as const;
    await succeeds(run([...unmount, "--force", this.data]));
    await succeeds(run([...unmount, this.folder]));
    await rm(join(this.folder, "state.json"), { force: true });
  }

  private async stop(forMs: number): Promise<MountState | undefined> {
    await this.services.stopMount(this.id);
    for (let waitedMs = 0; ; waitedMs += lookEveryMs) {
      const state = await this.services.mountOf(this.id);
      if (state?.kind !== "running" || waitedMs >= forMs) return state;
      await sleep(lookEveryMs);
    }
  }
}
