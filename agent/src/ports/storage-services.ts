/**
 * The services on this node that connect it to shared storages. Each has the program
 * `/program/storage`, whose commands docs/decisions/0057 lists. Every call has a deadline.
 */
export interface StorageServices {
  /** Runs the program in the service's task, and resolves to its output. Rejects with that output. */
  run(storage: string, words: readonly string[], deadlineMs: number): Promise<string>;
  /**
   * Starts the program in a container of its own, so that the mount outlives an update of the service.
   * Its mounts below `/mnt/copy` appear in `folder`, which must be a shared mount.
   */
  startMount(id: string, mount: MountWish): Promise<void>;
  /** undefined: there is no such container. */
  mountOf(id: string): Promise<MountState | undefined>;
  /** Asks the program to unmount and to end. It is never killed for taking long. */
  stopMount(id: string): Promise<void>;
  /** Kills and removes the container. Succeeds if there is none. */
  removeMount(id: string): Promise<void>;
}

export interface MountWish {
  readonly storage: string;
  readonly words: readonly string[];
  readonly folder: string;
}

export type MountState =
  | { readonly kind: "running" }
  | { readonly kind: "ended"; readonly exitCode: number; readonly lastWords: string };
