import type { Backup, BackupHeader, Contents } from "../model/backup/contents";
import type { BlobPart } from "../model/image/blob";

export interface KeptFile {
  readonly id: string;
  readonly bytes: number;
}

/** The backups on one voter's disk. Each call rejects with the reason. */
export interface BackupHolder {
  list(): Promise<KeptFile[]>;
  /** Copies the backup from that node, unless it has it whole. */
  fetch(id: string, from: string): Promise<void>;
  /** undefined: there is no such backup. */
  read(id: string, offset: number): Promise<BlobPart | undefined>;
}

/** A part of a file that a restore needs: the store's backup, or a blob of an image. */
export interface UploadedPiece {
  readonly kind: "store" | "image";
  /** Of the whole file. */
  readonly digest: string;
  readonly offset: number;
  readonly isLast: boolean;
  readonly data: Uint8Array;
}

/** The disk of the master's node, and the store. Each call rejects with the reason. */
export interface BackupWorks {
  readContents(): Promise<Contents>;
  /** Writes records and keys of services. It overwrites none: it rejects if one exists. */
  add(contents: Omit<Contents, "state">): Promise<void>;
  /** Writes the backup to this node's disk, and reads it back. */
  keep(id: string, backup: Backup): Promise<void>;
  /** `from` undefined: `id` is the digest of the last upload. Rejects if the file is damaged. */
  open(id: string, from: string | undefined): Promise<Backup>;
  /** Resolves to the offset of the next piece. A piece at another offset changes nothing. */
  upload(piece: UploadedPiece): Promise<number>;
  /** undefined: no available node has the blob. */
  readBlob(digest: string, offset: number): Promise<BlobPart | undefined>;
  hasBlob(digest: string): Promise<boolean>;
}

export interface BackupsWorld {
  /** The master's node. */
  readonly self: string;
  readonly identity: Pick<BackupHeader, "cluster" | "version" | "passwords">;
  voters(): readonly string[];
  holderOn(node: string): BackupHolder;
  /** Loads the code at its first use. */
  works(): Promise<BackupWorks>;
}
