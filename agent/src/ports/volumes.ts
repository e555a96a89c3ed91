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
import type { Changes, RoundAnswer, RoundRequest } from "../model/volume/standby";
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

/** A standby copy's node asks the node of its source. Rejects with that node's reason. */
export type AskSource = (node: string, request: RoundRequest) => Promise<RoundAnswer>;

/** A driver refuses work that would fill the node's disk. */
export class NoRoom extends Error {}

/**
 * Makes, mounts and copies the data of volumes on one node. Every call may be repeated, has a
 * deadline, and rejects with an Error that names the cause.
 */
export interface VolumeDriver extends CopyDriver {
  readonly shared: SharedStorages;
  readonly standby: StandbyDriver;
  /** The folder on the node that has a folder for each copy. */
  readonly root: string;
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

/** Both ends of a standby copy's rounds. A source gets `scan` once or more, `cut`, and `endRound`. */
export interface StandbyDriver {
  /** Why this node can be neither end. undefined: it can. */
  lack(): Promise<string | undefined>;
  /** Whether the disk is too full for standby copies. */
  isCramped(): Promise<boolean>;
  /** Finds the changes since the round's last scan, or since the round `base`, while tasks write. */
  scan(copy: LocalCopy, round: string, base: string | undefined): Promise<Changes>;
  /** Sets the remaining changes aside, of all copies at one moment. `still` is as for a snapshot, and runs only if there are any. */
  cut(
    copies: readonly LocalCopy[],
    round: string,
    still: (work: () => Promise<void>) => Promise<void>,
  ): Promise<Changes[]>;
  endRound(copy: LocalCopy, round: string): Promise<void>;
  /** Begins a round on the standby copy. `isFirst`: it holds no state, so the round writes its data. */
  prepare(copy: LocalCopy, isFirst: boolean): Promise<void>;
  /** Fetches the changes of the source's last step. After the cut, they are complete and durable. */
  fetch(
    copy: LocalCopy,
    from: DataSource,
    step: {
      readonly round: string;
      readonly isCut: boolean;
      readonly isFirst: boolean;
      /** As the source's step has said. */
      readonly isSent: boolean;
      readonly kiB: number;
      readonly signal: AbortSignal;
    },
  ): Promise<void>;
  /** Puts the fetched changes into the data, durably. */
  apply(copy: LocalCopy): Promise<void>;
  /** Removes the fetched changes. */
  clear(copy: LocalCopy): Promise<void>;
  /** Compares the copy with a source that stands still, as the last pass of `pull` does. */
  isEqual(copy: LocalCopy, from: DataSource, signal: AbortSignal): Promise<boolean>;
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
