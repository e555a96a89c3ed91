import { mkdir, readdir, readFile, rm, stat, statfs } from "node:fs/promises";
import { join } from "node:path";
import { replaceFile } from "../../lib/files/index";
import { backupIdPattern, backupLimits } from "../../model/backup/backup";
import { type BlobPart, sizeText } from "../../model/image/blob";
import { Semaphore } from "../../model/semaphore";
import type { BackupHolder, KeptFile } from "../../ports/backups";
import { readPart } from "../disk/blob-shelf";
import { unlessMissing } from "../disk/shelf";
import { verify } from "./format";

const ending = ".backup";
/** Consul shares the disk, and a backup must not be what fills it. */
const spareBytes = 64 * 1024 * 1024;

/** The backups on this voter's disk. */
export class KeptFiles implements BackupHolder {
  private readonly turn = new Semaphore(1);

  constructor(
    private readonly root: string,
    private readonly holderOn: (node: string) => Pick<BackupHolder, "read">,
  ) {}

  async list(): Promise<KeptFile[]> {
    const names = (await readdir(this.root).catch(unlessMissing)) ?? [];
    const ids = names
      .filter((name) => name.endsWith(ending))
      .map((name) => name.slice(0, -ending.length));
    const files = ids.filter((id) => backupIdPattern.test(id)).sort();
    return Promise.all(
      files.map(async (id) => ({ id, bytes: (await stat(this.pathOf(id))).size })),
    );
  }

  async read(id: string, offset: number): Promise<BlobPart | undefined> {
    return readPart(this.pathOf(id), offset, backupLimits.pieceBytes);
  }

  async fetch(id: string, from: string): Promise<void> {
    await readFile(this.pathOf(id))
      .then(verify)
      .catch(async () => this.write(id, await this.download(id, from)));
  }

  async download(id: string, from: string): Promise<Buffer> {
    const parts: Uint8Array[] = [];
    for (let offset = 0; ;) {
      const part = await this.holderOn(from).read(id, offset);
      if (!part) throw new Error(`node ${from} has no backup ${id}`);
      parts.push(part.data);
      offset += part.data.length;
      if (offset >= part.bytes) return Buffer.concat(parts);
    }
  }

  /** Older backups go only when the new one has been read back. */
  write(id: string, file: Buffer): Promise<void> {
    const draft = join(this.root, "draft");
    return this.turn.run(async () => {
      await demandRoom(this.root, file.length);
      await replaceFile(this.pathOf(id), file, {
        draft,
        check: () => readFile(draft).then(verify),
      });
      await this.prune(id);
    });
  }

  /** Only backups of the same line and cause push each other out. */
  private async prune(newest: string): Promise<void> {
    const kind = newest.slice(newest.indexOf("-"));
    const others = (await this.list())
      .map(({ id }) => id)
      .filter((id) => id.endsWith(kind) && id !== newest);
    // A later time than the newest backup's comes from a clock that was wrong, and would stay for ever.
    const byAge = [...others.filter((id) => id > newest), ...others.filter((id) => id < newest)];
    for (const id of byAge.slice(0, 1 - backupLimits.kept)) await rm(this.pathOf(id));
  }

  private pathOf(id: string): string {
    if (!backupIdPattern.test(id)) throw new Error(`'${id}' is not the id of a backup`);
    return join(this.root, id + ending);
  }
}

/** Also makes the folder. */
export async function demandRoom(folder: string, bytes: number): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const { bavail, bsize } = await statfs(folder);
  if (bavail * bsize < bytes + spareBytes)
    throw new Error(
      `the disk of ${folder} has ${sizeText(bavail * bsize)} free, but ${sizeText(bytes)} must fit and ${sizeText(spareBytes)} stay free`,
    );
}
