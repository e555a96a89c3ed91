import { link, mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { backupParts } from "../../model/backup/backup";
import { type Backup, blobsOf } from "../../model/backup/contents";
import type { Blob } from "../../model/image/blob";
import { Semaphore } from "../../model/semaphore";
import type { Mount } from "../../ports/containers";
import type { BlobHolder, OpenClusterBlob } from "../../ports/images";
import { encode } from "./format";
import { demandRoom } from "./kept-files";

export interface NodeImages extends Pick<BlobHolder, "doubt"> {
  readonly folder: string;
  readonly open: OpenClusterBlob;
}

/** The folder from which restic reads a backup. It exists while its task runs. */
export class Outgoing {
  private readonly turn = new Semaphore(1);

  constructor(
    private readonly root: string,
    private readonly images: NodeImages,
  ) {}

  /** Runs do not overlap, so this also removes what an earlier one has left. */
  fill(task: string, backup: Backup): Promise<void> {
    const folder = join(this.root, task);
    const images = join(folder, backupParts.images);
    return this.turn.run(async () => {
      await rm(this.root, { recursive: true, force: true });
      await mkdir(images, { recursive: true, mode: 0o700 });
      await writeFile(join(folder, backupParts.store), await encode(backup), { mode: 0o600 });
      for (const blob of blobsOf(backup))
        if (!(await this.place(blob, images)) && blob.isCurrent)
          await writeFile(join(images, "incomplete"), "");
    });
  }

  mounts(task: string): Mount[] {
    return [backupParts.store, backupParts.images].map((name) => ({
      source: join(this.root, task, name),
      target: `/data/${name}`,
      readOnly: true,
    }));
  }

  remove(task: string): Promise<void> {
    return this.turn.run(() => rm(join(this.root, task), { recursive: true, force: true }));
  }

  /** Both ways check the digest. false: no available node has the blob. */
  private async place({ digest, bytes }: Blob, folder: string): Promise<boolean> {
    const name = digest.replace("sha256:", "");
    await this.images.doubt(digest);
    try {
      await link(join(this.images.folder, name), join(folder, name));
    } catch {
      const found = await this.images.open(digest, 0);
      if (!found) return false;
      await demandRoom(folder, bytes);
      await writeFile(join(folder, name), found.data, { mode: 0o600 });
    }
    return true;
  }
}
