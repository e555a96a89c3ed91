import { constraintsConfig } from "./constraint";
import type { Constraint } from "./constraint";
import { dependOn } from "./depend-on";
import { Construct } from "./engine";
import { Volume as VolumeResource } from "./generated/volume";
import { given } from "./given";
import { fromStack } from "./image";
import { type BackupHome, backupOf, originalOf, sourceOf } from "./inherited-backup";
import { literal, readable } from "./literal";
import { checkedName } from "./names";
import type { Node } from "./node";
import { sharingConfig } from "./sharing";
import type { Size } from "./size";
import { backupConfig, durationOf, repositoryConfig } from "./volume-backup";
import type { Backup, BackupTerms, Interval, RefreshSource, RestoreSource } from "./volume-backup";
import type { InCluster, VolumeMount } from "./workload";

/** A storage that several nodes reach, such as the result of `addCeph`. */
export interface VolumeStorage {
  /** The name of the service that connects each node to it. */
  readonly storageName: string;
  /** Adds that service's constraints to a volume's own. */
  constraintsFor(own: readonly Constraint[]): readonly Constraint[];
}

export interface DataVolumeProps {
  /** The size of each member. It can grow, but not shrink. */
  readonly size: Size;
  /**
   * The data is stored there, and follows its tasks to any node. A change applies from the next
   * `covey volumes move`.
   * @default the disk of its first task's node
   */
  readonly storage?: VolumeStorage;
  /**
   * How the node stores the data. A directory does not enforce its size.
   * @default the first that works of btrfs and image; on hosts without SSH also directory
   */
  readonly form?: "auto" | "directory" | "image" | "btrfs";
  /**
   * How many tasks may mount it, and whether they may write.
   * @default "single": one task at a time
   */
  readonly access?: "single" | "shared" | "read_only";
  /** Numbered volumes on different nodes, only for programs that replicate their data. @default 1 */
  readonly members?: number;
  /**
   * Whether its program cannot work without any one member. `covey status` then names their nodes.
   * @default true if it has one member
   */
  readonly essential?: boolean;
  /** When a lost member starts empty on another node. @default 10 minutes */
  readonly replaceAfter?: Interval;
  /** Which nodes may hold it. @default all; its first task decides */
  readonly constraints?: readonly Constraint[];
  /** The Docker volume, or the subvolume of `storage`, that a new volume takes over without copying. @default none */
  readonly adopt?: string;
  /**
   * A new volume starts with the content of this folder, or with this file. Later changes of it have
   * no effect. A relative path begins in the folder where the program runs.
   * @default it starts empty
   */
  readonly fillFrom?: string;
  /** `UID` or `UID:GID` for the folder of a new volume, and for filled or imported files. @default the agent's user, and all may write */
  readonly owner?: string;
  /**
   * `NAME--at-0.service.consul` answers with the node that holds member 0, and so on. It also answers
   * while no task runs there, and while that node is dead.
   * @default false
   */
  readonly names?: boolean;
  /**
   * The former name. The volume takes over that one's data, even if it was destroyed and kept.
   * @default none
   */
  readonly renamedFrom?: string;
  /** Takes snapshots on its node, and keeps the newest. @default none */
  readonly snapshots?: { readonly every: Interval; readonly keep: number };
  /**
   * Keeps a copy on a second node, which becomes the volume when you forget its own node. A volume
   * with several `members` or a `storage` has none.
   * @default a copy that is updated every 30 s, where another node has room
   */
  readonly standby?: false | { readonly every: Interval };
  /**
   * Saves it to a restic repository on a schedule. With `false`, its data may be lost.
   * @default the cluster's; without one, the plan refuses the volume on servers
   */
  readonly backup?: BackupTerms | false;
  /**
   * A new volume may start empty although it takes the place of another, or its repository has
   * backups under its name.
   * @default false
   */
  readonly startEmpty?: boolean;
  /**
   * A new volume starts with this backup: by default the latest of a volume with the same name.
   * @default it starts empty
   */
  readonly restoreFrom?: RestoreSource;
  /**
   * `covey volumes refresh` replaces its data with the newest backup of that volume, as for a staging. A
   * deploy copies nothing.
   * @default it cannot be refreshed
   */
  readonly refreshFrom?: RefreshSource;
  /** The reaction when its node is declared gone, and it has no standby copy. @default "wait" */
  readonly onNodeGone?: "wait" | "restore";
  /**
   * Other stacks may mount it, or restore its backups, only if this names them or their scope. `"pr-*"` stands for all that
   * begin so.
   * @default none
   */
  readonly sharedWith?: readonly string[];
  /**
   * `false` excuses it from the promise that the cluster survives the death of any one server.
   * @default true
   */
  readonly survives?: boolean;
  /** Whether a destroy keeps the data. @default "keep" */
  readonly onDestroy?: "keep" | "delete";
  /** How long deleted data can still be brought back. @default 1 hour */
  readonly deleteAfter?: Interval;
}

/** Storage that outlives the tasks which mount it. Made by `Cluster.addVolume`. */
export class DataVolume extends Construct {
  /** With the prefix of its scope. */
  readonly name: string;
  readonly scopeName: string | undefined;
  readonly resource: VolumeResource;
  /** Its own or the cluster's. undefined: it has none. @internal */
  readonly backup: Backup | undefined;

  /** @internal */
  constructor(scope: Construct, id: string, config: DataVolumeProps & InCluster, home: BackupHome) {
    super(scope, id);
    this.name = checkedName("volume", config.name);
    this.scopeName = config.scopeName;
    const { size, replaceAfter, deleteAfter, snapshots, storage, constraints = [] } = config;
    const backup = (this.backup = backupOf(config, home));
    const restoreFrom = sourceOf(config, backup, home);
    const volume = {
      name: this.name,
      ...given({ scope: this.scopeName }, "scope"),
      ...sharingConfig(config.sharedWith),
      cluster: config.accessKey,
      sizeMib: size.toMebibytes(),
      ...given(config, "form", "access", "members", "adopt", "owner", "onNodeGone", "onDestroy"),
      ...given(config, "renamedFrom", "names", "essential", "startEmpty", "survives"),
      ...fillConfig(this, config),
      ...standbyConfig(config),
      ...refreshConfig(config, home),
      ...(storage && { storage: storage.storageName }),
      ...constraintsConfig(storage?.constraintsFor(constraints) ?? constraints),
      ...(replaceAfter && { replaceAfterMs: durationOf(replaceAfter).toMilliseconds() }),
      ...(deleteAfter && { deleteAfterMs: durationOf(deleteAfter).toMilliseconds() }),
      ...(snapshots && {
        snapshots: { everyMs: durationOf(snapshots.every).toMilliseconds(), keep: snapshots.keep },
      }),
      ...(backup && { backup: backupConfig(backup) }),
      ...((config.backup ?? home.backup) === false && { withoutBackup: true }),
      ...(restoreFrom && {
        restoreFrom: {
          ...repositoryConfig(restoreFrom),
          ...given(restoreFrom, "volume", "backup", "time"),
        },
      }),
    };
    this.resource = new VolumeResource(this, "resource", readable(`volume '${this.name}'`, volume));
  }

  /** Mounts the volume at this path. The service or job is then deployed after it. */
  at(target: string, options: Omit<VolumeMount, "volume" | "target"> = {}): VolumeMount {
    return { volume: this.resource.name, target, ...options };
  }

  /** Deploys the volume after `node`, and destroys it before. */
  dependOn(node: Node): void {
    dependOn(this.resource, node);
  }
}

function standbyConfig({ standby }: DataVolumeProps) {
  if (standby === undefined) return {};
  return standby ? { standbyEveryMs: durationOf(standby.every).toMilliseconds() } : { standby };
}

function refreshConfig(config: DataVolumeProps & InCluster, home: BackupHome) {
  const source = originalOf(config, home);
  if (!source) return {};
  const scrub = source.scrub ? { scrub: source.scrub as string[] } : { withoutScrub: true };
  return { refreshFrom: { ...repositoryConfig(source), ...given(source, "volume"), ...scrub } };
}

function fillConfig(scope: Construct, { name, fillFrom }: DataVolumeProps & InCluster) {
  if (fillFrom === "")
    throw new Error(`volume '${name}': fillFrom is empty; name a folder or a file`);
  return fillFrom === undefined ? {} : { fillFrom: literal(fromStack(scope, fillFrom)) };
}
