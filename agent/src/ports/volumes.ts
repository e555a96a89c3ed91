import type { MemberAnswer, MemberQuestion } from "../model/task/stop";
import type { TaskSpec } from "../model/task/task";
import type { ImportPiece, NodeSource } from "../model/volume/import";
import type {
  DataSource,
  LocalCopy,
  MakeOrder,
  VolumeAnswer,
  VolumeOrder,
} from "../model/volume/order";
import type { Shortage } from "../model/volume/shortage";
import type { VolumeForm } from "../model/volume/volume";
import type { Mount } from "./containers";

/** Sends an order to a node. Rejects if there is no answer within some seconds. */
export type OrderVolume = (node: string, order: VolumeOrder) => Promise<VolumeAnswer>;

/** The master's calls to the nodes of an import. Each rejects with the node's reason. */
export interface ImportCalls {
  /** The node checks the source, and then sends it once to the node that shows the key. */
  offer(key: string, source: NodeSource): Promise<unknown>;
  /** Resolves to whether the node has the piece. false: it is not ready for it yet. */
  send(node: string, piece: ImportPiece): Promise<boolean>;
}

/** Asks a task on this node. Rejects if the node does not answer, or cannot ask the task. */
export type AskMember = (node: string, question: MemberQuestion) => Promise<MemberAnswer>;

/**
 * Makes, mounts and copies the data of volumes on one node. Every call may be repeated, has a
 * deadline, and rejects with an Error that names the cause.
 */
export interface VolumeDriver extends CopyDriver {
  readonly shared: SharedStorages;
  /** The records of all copies on this node. */
  list(): Promise<LocalCopy[]>;
  /** The record is durable when this resolves. */
  save(copy: LocalCopy): Promise<void>;
  /** Whether the node has a Docker volume of the cluster with this name. */
  canAdopt(name: string): Promise<boolean>;
  make(id: string, order: MakeOrder, signal?: AbortSignal): Promise<VolumeForm>;
  /** Removes the record, and the data and snapshots that lie on the node. */
  remove(id: string): Promise<void>;
}

/** The storages that all nodes reach. Each has a service on the node, by whose name it is known. */
export interface SharedStorages extends CopyDriver {
  /** Resolves to the storage's name for the data. */
  make(storage: string, id: string, order: MakeOrder): Promise<string>;
  /** Replaces the node's mount, if it has one, with a new one. */
  attach(copy: LocalCopy): Promise<{ readonly client: string; readonly sizeMiB: number }>;
  /** The node's mount. undefined: it has none that works. */
  clientOf(copy: LocalCopy): Promise<string | undefined>;
  /** Ends the mount without waiting for its writes. `unmount` waits for them. */
  abandon(id: string): Promise<void>;
  /** Resolves only when the storage has confirmed that this mount cannot write any more. */
  fence(storage: string, client: string): Promise<void>;
  /** Deletes the data and its snapshots. */
  remove(storage: string, id: string): Promise<void>;
}

/** The work on one copy's data, wherever that lies. */
export interface CopyDriver {
  /** Resolves to the source for a container's mount. Rejects if the data is missing. */
  mount(copy: LocalCopy, snapshot?: string): Promise<string>;
  unmount(copy: LocalCopy): Promise<void>;
  /** undefined: it is still being measured. */
  usedMiB(copy: LocalCopy): Promise<number | undefined>;
  /** undefined: tasks can still write to it. */
  shortage(copy: LocalCopy): Promise<Shortage | undefined>;
  /** `isIdle`: no task has the copy, so it may be unmounted. */
  grow(copy: LocalCopy, sizeMiB: number, isIdle: boolean): Promise<void>;
  /** `still` runs its work while no task writes. A form with atomic snapshots does not need it. */
  snapshot(
    copy: LocalCopy,
    name: string,
    still: (work: () => Promise<void>) => Promise<void>,
  ): Promise<void>;
  dropSnapshot(copy: LocalCopy, name: string): Promise<void>;
  /**
   * Makes the copy equal to the source, durably. A pass before the last rejects if the source does
   * not fit. The last pass resolves only after a comparison of both has found no difference.
   */
  pull(
    copy: LocalCopy,
    from: DataSource,
    pass: { readonly last: boolean; readonly signal: AbortSignal },
  ): Promise<void>;
}

export function driverFor(driver: VolumeDriver, { storage }: LocalCopy): CopyDriver {
  return storage === undefined ? driver : driver.shared;
}

/** The worker's questions about the volumes of its tasks. Throws ContainerError `refused`. */
export interface TaskVolumes {
  /** Waits for the task's claims, or for its end, and takes the snapshots that it reads. */
  prepare(task: TaskSpec, told: (progress: string) => void, ended: Promise<void>): Promise<void>;
  /** Checks the claims and mounts the data: before a container is created, and before it starts. */
  mounts(task: TaskSpec): Promise<Mount[]>;
  /** Whether the container is paused for a snapshot, so that its checks say nothing. */
  isPaused(containerId: string): boolean;
}
