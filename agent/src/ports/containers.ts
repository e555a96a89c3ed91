import type { OutputCopies } from "../model/task/output-copies";
import type { Artifact } from "../model/task/provision";
import type { ImageBuild, TaskSpec } from "../model/task/task";

export interface FoundContainer {
  readonly id: string;
  /** From the container's labels. */
  readonly spec: TaskSpec;
  readonly state: "created" | "running" | "exited";
  readonly exitCode: number | undefined;
  readonly oomKilled: boolean;
  /** It ran when its machine lost power or crashed. */
  readonly rebooted?: true;
  readonly startedAtMs: number | undefined;
  /** Its first process, on the engine's machine. undefined: it has none in that machine's kernel. */
  readonly pid?: number;
  readonly imageCheck?: ImageCheck;
  /** Docker's message if the container could not be started. Otherwise ''. */
  readonly error: string;
}

/** The `HEALTHCHECK` of a container's image. */
export interface ImageCheck {
  readonly command: readonly string[];
  readonly timeoutMs: number;
}

export interface Mount {
  /** A path on the node, or the name of a Docker volume. */
  readonly source: string;
  readonly target: string;
  readonly readOnly: boolean;
  /** undefined: the source is mounted whole, and as it is. */
  readonly part?: VolumePart | undefined;
}

/** The folder or file of a volume that a task mounts. */
export interface VolumePart {
  readonly task: string;
  readonly volume: string;
  /** The subpath, name by name. Empty: the volume's root. */
  readonly names: readonly string[];
  readonly copyFromImage: boolean;
  /** The source must not change, so a missing subpath is not made there. */
  readonly frozen: boolean;
}

export interface ContainerEnd {
  readonly containerId: string;
  readonly exitCode: number;
  readonly oomKilled: boolean;
}

/** A container whose task is over. It is kept only for its log. */
export interface EndedContainer {
  readonly id: string;
  readonly taskId: string;
  /** The container's service. undefined: it belonged to none. */
  readonly owner: string | undefined;
  readonly endedAtMs: number;
  /** undefined: no other node keeps a copy of its output. */
  readonly copies?: OutputCopies | undefined;
}

/**
 * An image with the name it was pulled by, which may belong to another image by now. Or an artifact
 * with its source and the id from `artifactId`.
 */
export interface PulledImage {
  readonly image: string;
  readonly id: string;
}

/** The ended containers, images and disk of an engine. */
export interface Stock {
  readonly ended: readonly EndedContainer[];
  /** The requested images that still exist. */
  readonly images: readonly HeldImage[];
  /** The fuller of the disks that the engine uses. undefined: the agent cannot see them. */
  readonly disk:
    | { readonly usedBytes: number; readonly totalBytes: number; readonly usedPercent?: number }
    | undefined;
}

interface HeldImage extends PulledImage {
  readonly bytes: number;
  /** A container uses the image, or its name is wanted. */
  readonly inUse: boolean;
  /** The image is not on the fuller disk, so removing it makes no room there. */
  readonly isElsewhere?: boolean;
}

/** Variables of one command, beside those of its container. */
export type ExecEnv = Readonly<Record<string, string>>;

export interface ExecOutcome {
  /** undefined: the command did not end in time and still runs. */
  readonly exitCode: number | undefined;
  /** The end of the output, on one line. */
  readonly output: string;
}

export type ContainerEvent =
  | {
      readonly kind: "changed";
      readonly taskId: string;
      /**
       * The exit, if the engine reported it at once. Asking the engine would take until it has
       * cleaned up.
       */
      readonly ended?: ContainerEnd;
    }
  /**
   * A container's process has ended, possibly not one of Covey's. The engine has yet to free its
   * host ports and other resources. `changed` follows when they are free.
   */
  | { readonly kind: "exited"; readonly ended: ContainerEnd }
  /** The kernel has killed a process of the task for lack of memory. Its container may live on. */
  | { readonly kind: "starved"; readonly taskId: string }
  /** The event stream broke, so anything may have changed. */
  | { readonly kind: "resync" };

/**
 * Reports the end of containers' processes until the signal aborts. Without such a source it
 * reports nothing. Containers that may have run out of memory are left out.
 */
export type FollowExits = (heard: (ended: ContainerEnd) => void, signal: AbortSignal) => void;

export type ContainerFault =
  | "image-not-found"
  | "artifact-failed"
  | "port-taken"
  | "name-taken"
  | "not-found"
  | "unavailable"
  | "refused";

/**
 * An operation that the engine refused. `message` is for people and names the object and the way
 * out.
 */
export class ContainerError extends Error {
  constructor(
    readonly fault: ContainerFault,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
    this.name = "ContainerError";
  }
}

/** An image that is needed, and how to get it. */
export interface ImageWant {
  readonly image: string;
  /** Only this build of the image will do, and `always` has no effect if the node has it. */
  readonly build?: ImageBuild | undefined;
  /** Ask the registry even if the image is present. */
  readonly always: boolean;
  /** undefined: ask the registry without credentials. */
  readonly auth?: { readonly username: string; readonly password: string } | undefined;
}

export function imageWantOf({
  image,
  imageBuild: build,
  provision,
}: Pick<TaskSpec, "image" | "imageBuild" | "provision">): ImageWant {
  const { pull, registryAuth } = provision ?? {};
  const auth = registryAuth && {
    username: registryAuth.username,
    password: registryAuth.password.value,
  };
  return { image, build, always: pull === "always", auth };
}

/**
 * The node's container engine, limited to containers with this node's labels. Every call has a
 * deadline and throws ContainerError.
 */
export interface Containers {
  list(): Promise<FoundContainer[]>;
  /** Looks up one task's container right now. undefined: the task has none. */
  look(taskId: string): Promise<FoundContainer | undefined>;
  /**
   * Makes the image present on the node. Asks a registry only if the image is missing, or with
   * `always`. `told` hears of a pull's progress when it begins and every few seconds. Resolves with
   * the image's id if a registry supplied a new one.
   */
  ensureImage(want: ImageWant, told?: (progress: string) => void): Promise<string | undefined>;
  /**
   * Makes the artifacts present on the node and resolves with those that were fetched. `told` as
   * above.
   */
  ensureArtifacts(
    artifacts: readonly Artifact[],
    told?: (progress: string) => void,
  ): Promise<PulledImage[]>;
  /** The container is named and labelled after the task. A second one throws `name-taken`. */
  create(spec: TaskSpec, mounts?: readonly Mount[]): Promise<string>;
  /** `mounts`: the same as at its creation. */
  start(id: string, mounts?: readonly Mount[]): Promise<void>;
  /** Freezes or thaws its processes. Succeeds if that is so already, or if it does not run. */
  pause(id: string, paused: boolean): Promise<void>;
  /** Sends TERM, and KILL after `graceMs`. Succeeds if the container has stopped already. */
  stop(id: string, graceMs: number): Promise<void>;
  /** Succeeds if the container does not exist. */
  remove(id: string): Promise<void>;
  /**
   * The task is over and its framework knows. The container is kept for its log and appears only in
   * `stock` from now on.
   */
  retire(id: string): Promise<void>;
  stock(pulled: readonly PulledImage[], wanted: readonly string[]): Promise<Stock>;
  /**
   * Throws `refused` if a container uses the image. Its other names stay, and so does a newer image
   * that has its name.
   */
  removeImage(image: PulledImage): Promise<void>;
  /** Removes destroyed volumes with all their data. Succeeds for those that are already gone. */
  discard(directories: readonly string[]): Promise<void>;
  /**
   * Runs a command in a running container. A command that exceeded its time is not started again
   * before it has ended.
   */
  exec(
    id: string,
    command: readonly string[],
    timeoutMs: number,
    env?: ExecEnv,
  ): Promise<ExecOutcome>;
  /** The time that processors have spent on a running container. undefined: the engine does not count it. */
  cpuMs(id: string): Promise<number | undefined>;
  /**
   * Follows the engine's events until the signal aborts. Reconnects by itself and then reports
   * `resync`.
   */
  watch(listener: (event: ContainerEvent) => void, signal: AbortSignal): void;
  /** undefined: the engine answers. Otherwise the reason. */
  ping(): Promise<string | undefined>;
}
