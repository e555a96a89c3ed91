import * as z from "zod";
import {
  backupIdPattern,
  clusterBackupInputFields,
  type ClusterBackupSpec,
} from "../model/backup/backup";
import type { SavedBlob } from "../model/backup/contents";
import { type ParsedOf, schemaOf } from "./from-definition";
import { digestSchema, pieceSchema, type PieceQuery } from "./image";
import { withRule } from "./rule";
import { nameSchema } from "./service";
import { backupProblems } from "./volume-rules";

/** `PUT /v1/backup/repository` */
export const clusterBackupSchema = withRule(schemaOf(clusterBackupInputFields), backupProblems);
export type ParsedClusterBackup = ParsedOf<typeof clusterBackupInputFields>;

/** The id of a backup on the voters, or the digest of a file. */
const backupFileSchema = z.union([z.string().regex(backupIdPattern), digestSchema], {
  error: "must be an id from 'covey backups', or the digest of a file",
});

export const downloadSchema = pieceSchema.pick({ offset: true }).extend({ file: backupFileSchema });

export const uploadSchema = pieceSchema.extend({
  kind: z.enum(["store", "image"]),
  digest: digestSchema,
});
export type UploadQuery = PieceQuery & Pick<z.output<typeof uploadSchema>, "kind" | "digest">;

/** `POST /v1/restore/plan` */
export const restorePlanSchema = z.strictObject({
  backup: backupFileSchema,
  /** Jobs that return are not paused. */
  resumeJobs: z.boolean().default(false),
  /** Volumes that start empty if no node has their data. */
  startEmpty: z.array(nameSchema).max(1000).default([]),
});
export type RestoreWish = z.output<typeof restorePlanSchema>;

/** `POST /v1/restore` */
export const restoreSchema = restorePlanSchema.extend({
  /** The plan's `mark`. The restore is refused if it would do something else by now. */
  mark: z.string().max(16),
  /** Any word. A repeated request with the same key does nothing. */
  key: z.string().min(1).max(64),
});
export type RestoreOrder = z.output<typeof restoreSchema>;

/** `GET /v1/backup`. Times are calendar time. */
export interface BackupView {
  /** When the voters last got a backup. */
  readonly savedMs?: number | undefined;
  readonly repository?: RepositoryView | undefined;
  /** The key of the last restore that is wholly written. */
  readonly restored?: string | undefined;
  /** The jobs that a restore has paused, and that are still paused. */
  readonly pausedJobs: readonly string[];
}

export interface RepositoryView {
  readonly spec: ClusterBackupSpec;
  /** The digests of its job's secrets, by name: `password`, `join-key` and the credentials. */
  readonly digests: Readonly<Record<string, string>>;
  /** When its last backup was read back. */
  readonly savedMs: number | undefined;
  /** Why the last run failed. */
  readonly error: string | undefined;
}

/** A backup on the voters. */
export interface KeptBackupView {
  readonly id: string;
  readonly bytes: number;
  readonly nodes: readonly string[];
  /** false: it was made before the store was emptied, or before another store's backup was restored. */
  readonly isOwn: boolean;
}

export interface NewBackupView {
  readonly id: string;
  readonly nodes: readonly string[];
  /** Why other voters have no copy, each as `NODE: why`. */
  readonly faults: readonly string[];
  /** The files of its images. */
  readonly blobs: readonly SavedBlob[];
}

export interface DownloadView {
  /** The size of the whole file. */
  readonly bytes: number;
  /** Base64. */
  readonly data: string;
}

export interface RestoreChange {
  /** Such as `service` or `principal`. */
  readonly kind: string;
  readonly name: string;
  /** `keep`: it differs from the backup, and stays as it is. */
  readonly action: "add" | "change" | "remove" | "keep";
  /** The consequence, for people. It holds no secret. */
  readonly effect: string;
}

export interface RestorePlanView {
  /** When the backup was made. */
  readonly atMs: number;
  readonly changes: readonly RestoreChange[];
  readonly warnings: readonly string[];
  /** The files of images that no available node has. Upload them before the restore. */
  readonly missing: readonly SavedBlob[];
  readonly mark: string;
}
