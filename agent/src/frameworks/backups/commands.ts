import type * as contract from "../../contract/backup";
import {
  clusterBackupSchema,
  downloadSchema,
  restorePlanSchema,
  restoreSchema,
  uploadSchema,
} from "../../contract/backup";
import type { RaisedProblem } from "../../contract/index";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import { backupIdPattern } from "../../model/backup/backup";
import { everyRole } from "../../model/principal";
import type { UploadedPiece } from "../../ports/backups";
import type { BuiltInFramework, FrameworkRoute } from "../../ports/framework";

/** The commands for users. Each throws ControlError. */
export interface BackupsCommands {
  backup(): contract.BackupView;
  backups(): Promise<contract.KeptBackupView[]>;
  backUp(): Promise<contract.NewBackupView>;
  /** The first piece of a backup. It is a command of its own, so that the log names who took the secrets. */
  beginDownload(id: string): Promise<contract.DownloadView>;
  download(file: string, offset: number): Promise<contract.DownloadView>;
  /** `digest`: as `FrameworkRequest.digest`. */
  putRepository(
    asked: contract.ParsedClusterBackup,
    digest: (text: string) => string,
  ): Promise<void>;
  deleteRepository(): Promise<void>;
  upload(piece: UploadedPiece): Promise<{ offset: number }>;
  planRestore(wish: contract.RestoreWish): Promise<contract.RestorePlanView>;
  /** Resolves when the restore is decided. The next term writes it. */
  restore(order: contract.RestoreOrder): Promise<void>;
  resumeJobs(): Promise<string[]>;
  backupProblems(): RaisedProblem[];
}

/** A backup holds the secrets of all roles, and a restore changes principals. */
function operating(doing: string, done?: string) {
  const deed = { kind: "cluster", name: "", text: done ?? "" } as const;
  return {
    right: "operate",
    role: everyRole,
    doing: () => doing,
    ...(done && { done: () => deed }),
  } as const;
}

const reading = { right: "read", doing: () => "see the cluster's backups" } as const;

export const rules: BuiltInFramework<BackupsCommands>["rules"] = {
  backup: reading,
  backups: reading,
  backupProblems: { ...reading, unseen: () => [] },
  backUp: operating("back the cluster up", "backed the cluster up"),
  beginDownload: operating("download the cluster's backups", "downloaded a backup of the cluster"),
  download: operating("download the cluster's backups"),
  putRepository: operating("set the cluster's repository", "set the cluster's repository"),
  deleteRepository: operating(
    "remove the cluster's repository",
    "removed the cluster's repository",
  ),
  upload: operating("restore the cluster"),
  planRestore: operating("restore the cluster"),
  restore: {
    ...operating("restore the cluster"),
    done: ({ backup }) => ({ kind: "cluster", name: "", text: `restored backup ${backup}` }),
  },
  resumeJobs: operating("resume restored jobs", "resumed the restored jobs"),
};

export const routes: readonly FrameworkRoute<BackupsCommands>[] = [
  serve(api.backup, (backups) => backups.backup()),
  serve(api.backups, (backups) => backups.backups()),
  serve(api.backUp, (backups) => backups.backUp()),
  serve(api.downloadBackup, (backups, request) => {
    const { file, offset } = request.query(downloadSchema);
    if (offset === 0 && backupIdPattern.test(file)) return backups.beginDownload(file);
    return backups.download(file, offset);
  }),
  serve(api.putRepository, (backups, request) =>
    backups.putRepository(request.body(clusterBackupSchema, "the repository"), (text) =>
      request.digest(text),
    ),
  ),
  serve(api.deleteRepository, (backups) => backups.deleteRepository()),
  serve(api.uploadBackup, (backups, request) => {
    const { last: isLast, ...piece } = request.query(uploadSchema);
    return backups.upload({ ...piece, isLast, data: request.bytes() });
  }),
  serve(api.planRestore, (backups, request) =>
    backups.planRestore(request.body(restorePlanSchema, "the restore")),
  ),
  serve(api.restore, (backups, request) =>
    backups.restore(request.body(restoreSchema, "the restore")),
  ),
  serve(api.resumeRestoredJobs, (backups) => backups.resumeJobs()),
];
