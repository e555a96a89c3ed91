import { createHash, type Hash } from "node:crypto";
import { appendFile, mkdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { moveIntoPlace } from "../../lib/files/index";
import { backupLimits } from "../../model/backup/backup";
import { sizeText } from "../../model/image/blob";
import { Semaphore } from "../../model/semaphore";
import type { UploadedPiece } from "../../ports/backups";
import { ControlError } from "../../ports/control";
import { demandRoom } from "./kept-files";

/** Takes the files of a restore, one at a time. Only the last backup of a store stays. */
export class Incoming {
  private open: { readonly digest: string; readonly hash: Hash; offset: number } | undefined;
  private stored: string | undefined;
  private readonly turn = new Semaphore(1);

  constructor(
    private readonly root: string,
    private readonly images: string,
  ) {}

  /** As `BackupWorks.upload`. */
  take(piece: UploadedPiece): Promise<number> {
    const draft = join(this.root, "upload");
    return this.turn.run(() =>
      this.append(draft, piece).catch(async (error: unknown) => {
        this.open = undefined;
        await rm(draft, { force: true });
        throw error;
      }),
    );
  }

  async read(digest: string): Promise<Buffer> {
    if (digest === this.stored) return readFile(join(this.root, "uploaded"));
    throw new ControlError(
      "not-found",
      "the master does not have the uploaded backup, and may have changed: run the restore again",
    );
  }

  private async append(
    draft: string,
    { kind, digest, offset, data, isLast }: UploadedPiece,
  ): Promise<number> {
    if (offset === 0) {
      await rm(draft, { force: true });
      this.open = { digest, hash: createHash("sha256"), offset };
    }
    const { open } = this;
    if (open?.digest !== digest) return 0;
    if (open.offset !== offset) return open.offset;
    open.offset += data.length;
    if (kind === "store" && open.offset > backupLimits.storeBytes)
      throw new Error(`a backup of the store has at most ${sizeText(backupLimits.storeBytes)}`);
    await demandRoom(this.root, data.length);
    await appendFile(draft, data, { mode: 0o600 });
    open.hash.update(data);
    if (!isLast) return open.offset;
    this.open = undefined;
    const hex = open.hash.digest("hex");
    if (`sha256:${hex}` !== digest)
      throw new Error(`${digest} is damaged, because its data has another digest`);
    await mkdir(this.images, { recursive: true, mode: 0o700 });
    await moveIntoPlace(
      draft,
      kind === "store" ? join(this.root, "uploaded") : join(this.images, hex),
    );
    if (kind === "store") this.stored = digest;
    return open.offset;
  }
}
