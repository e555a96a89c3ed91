/** The nouns of the cluster's backup of itself. */
import { list, type StoredOf, text } from "../definition/field";
import type { DesiredChange, DesiredState } from "../desired-state";
import { jobFields } from "../job";
import type { TaskSpec } from "../task/task";
import { taskLabels } from "../task/task-labels";
import { count } from "../volume/record";
import { credentialFields, repositoryFields, scheduleFields } from "../volume/volume";

/** The framework, and the role whose readers see its status. */
export const backupsRole = "backups";
/** The job that saves the cluster to its repository. */
export const backupJob = "covey-backup";
/** Tells that job from a user's own with the same name. */
export const backupVariable = "COVEY_CLUSTER_BACKUP";

/** The parts of a backup in a folder or a repository. */
export const backupParts = {
  store: "cluster.backup",
  joinKey: "join-key",
  images: "images",
} as const;

export const backupLimits = {
  /** Between two backups on the voters. */
  everyMs: 12 * 3_600_000,
  /** Backups of each cause on a voter. */
  kept: 5,
  /** The store's part of a backup, before compression. The master holds it in memory. */
  storeBytes: 256 * 1024 * 1024,
  pieceBytes: 1024 * 1024,
} as const;

/** `TIME-LINE-CAUSE`. `undo` is the state before a restore or a migration. */
export const backupIdPattern = /^\d{8}T\d{6}Z-[0-9a-f]{16}-(scheduled|manual|undo)$/;
export type BackupCause = "scheduled" | "manual" | "undo";

export const clusterBackupFields = {
  ...repositoryFields,
  ...scheduleFields,
  constraints: list({ ...jobFields.constraints, says: "Which nodes may run restic." }),
} as const;

export const clusterBackupInputFields = {
  ...clusterBackupFields,
  ...credentialFields,
  notify: jobFields.notify,
  joinKey: text({
    min: 1,
    max: 32_768,
    sensitive: true,
    says: "The cluster's `join_key`. Each backup holds it, so that the cluster can be made anew.",
  }),
} as const;

export type ClusterBackupSpec = StoredOf<typeof clusterBackupFields>;

export const statusFields = {
  /** The identity of the store's data. An empty store gets a new one, and a restore brings its own. */
  line: text({}),
  /** When the voters last got a backup, calendar time. */
  savedMs: { ...count, optional: true },
  /** The key of the last restore. */
  restored: text({ optional: true }),
  /** The jobs that restores have paused. */
  paused: list({ default: [], max: Infinity, of: text({}) }),
} as const;

export type BackupStatus = StoredOf<typeof statusFields>;

/** The framework's items. `restoring` marks a restore that is decided and not wholly written. */
type Item = "status" | "repository" | "restoring";

/** undefined deletes the item. */
export function putItem(name: Item, item: unknown): DesiredChange {
  return { kind: "put-item", framework: backupsRole, name, item };
}

export function itemOf({ items }: DesiredState, name: Item): unknown {
  return items?.[`${backupsRole}/${name}`];
}

export function isRestoring(state: DesiredState): boolean {
  return itemOf(state, "restoring") !== undefined;
}

/** Whether the task's node must give it a fresh backup of the cluster. */
export function savesCluster({ labels, env }: TaskSpec): boolean {
  return labels[taskLabels.job] === backupJob && backupVariable in env;
}
