/** How much of something a node has. */
export interface Room {
  readonly free: number;
  readonly total: number;
}

/** The disk that holds the containers' own files. */
export interface DiskRoom {
  readonly mebibytes: Room;
  /** The total is 0 if the file system has no fixed number of them. */
  readonly inodes: Room;
}

/** What a container has written outside its mounts, and into the volumes that end with it. */
export interface OwnFiles {
  readonly containerId: string;
  readonly taskId: string;
  readonly mebibytes: number;
  /** 0: unknown. */
  readonly inodes: number;
}

/** Tells how short a node is of memory and disk, and who has them. undefined: the agent cannot see it. */
export interface Gauges {
  /** In MiB. Cheap. `running`: any running container, which shows where the engine's cgroups are. */
  memory(running: string): Promise<Room | undefined>;
  /** The MiB that the kernel cannot take back from each of these containers. */
  heldMemory(containerIds: readonly string[]): ReadonlyMap<string, number>;
  /** Cheap. */
  disk(): Promise<DiskRoom | undefined>;
  /** Of all containers of tasks, ended ones too. Costly: it reads all their folders. */
  ownFiles(): Promise<readonly OwnFiles[]>;
}
