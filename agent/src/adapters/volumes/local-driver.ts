import { createHash } from "node:crypto";
import { mkdir, readdir, readFile, rmdir, stat } from "node:fs/promises";
import { join } from "node:path";
import type { Duplex, Readable } from "node:stream";
import { moveIntoPlace, replaceFile, syncFolder } from "../../lib/files/index";
import { readStored } from "../../model/definition/read";
import { Semaphore } from "../../model/semaphore";
import {
  type ArchiveSource,
  type LocalCopy,
  localFields,
  type MakeOrder,
} from "../../model/volume/order";
import type { Shortage } from "../../model/volume/shortage";
import type { VolumeForm } from "../../model/volume/volume";
import type { StorageServices } from "../../ports/storage-services";
import type { VolumeDriver } from "../../ports/volumes";
import { LocalStandbyDriver } from "./changes/standby-driver";
import { forms, giveTo, removeSubvolumes, unmount } from "./forms";
import { removeTree, succeeds } from "./program";
import { countMiB, isCramped, needRoom, needRoomFor, shortageOf } from "./room";
import { flush } from "./rsync";
import { SharedDriver } from "./shared-driver";
import { answer, copyStill, pullFirst, pullLast, type Question, type Request } from "./transfer";
import { unpack } from "./unpack";

const recordFile = "copy.json";
const idRule = /^[0-9a-f]{16}$/;
/** Counting files reads all folders of a volume. */
const countEveryMs = 300_000;

interface Options {
  readonly cluster: string;
  readonly services: StorageServices;
  /** Each copy has a folder here. It exists only while there are copies. */
  readonly root: string;
  /** For a new volume, the form `auto` does not fall back to a directory. */
  readonly enforcesSizes?: boolean | undefined;
  /** The folder of a Docker volume of the cluster. undefined: there is none. */
  findNamed(name: string): Promise<string | undefined>;
  /** A stream to `send` on the source's node. */
  dial(request: Request): Duplex;
  /** The archive, compressed by gzip. */
  openArchive(source: ArchiveSource): Promise<Readable>;
}

/** Volumes on the node's own disk: directories, image files and btrfs subvolumes. */
export class LocalDriver implements VolumeDriver {
  readonly root: string;
  readonly shared: SharedDriver;
  readonly standby: LocalStandbyDriver;
  private readonly turns = new Map<string, Semaphore>();
  private readonly counted = new Map<string, { atMs: number; usedMiB?: number | undefined }>();

  constructor(private readonly options: Options) {
    this.root = options.root;
    this.shared = new SharedDriver({ ...options, folderOf: (id) => this.folderOf(id) });
    this.standby = new LocalStandbyDriver({
      ...options,
      folderOf: (id) => this.folderOf(id),
      dataOf: (copy) => this.pathOf(copy),
    });
  }

  async list(): Promise<LocalCopy[]> {
    const ids = (await readdir(this.options.root).catch(unlessMissing)) ?? [];
    const copies: LocalCopy[] = [];
    for (const id of ids.filter((one) => idRule.test(one))) {
      const file = join(this.folderOf(id), recordFile);
      const text = await readFile(file, "utf8").catch(unlessMissing);
      try {
        if (text !== undefined) copies.push(readStored(localFields, JSON.parse(text)));
      } catch (cause) {
        throw new Error(`${file} is damaged: repair it, or move its folder away`, { cause });
      }
    }
    return copies;
  }

  async save(copy: LocalCopy): Promise<void> {
    const folder = this.folderOf(copy.id);
    if (copy.storage !== undefined) await mkdir(folder, { recursive: true, mode: 0o700 });
    await replaceFile(join(folder, recordFile), JSON.stringify(copy));
  }

  async canAdopt(name: string): Promise<boolean> {
    return (await this.options.findNamed(name)) !== undefined;
  }

  async make(id: string, order: MakeOrder, signal?: AbortSignal): Promise<VolumeForm> {
    const { sizeMiB, adopted, owner, archive, subpaths, layout } = order;
    const folder = this.folderOf(id);
    // Remains of an interrupted attempt.
    await this.clear(folder);
    await mkdir(folder, { recursive: true, mode: 0o700 });
    await syncFolder(this.options.root);
    if (adopted !== undefined) return "directory";
    if (order.needsRoom) await needRoom(folder, sizeMiB);
    if (order.isStandby && (await isCramped(folder, sizeMiB)))
      throw new Error(`its disk would be nearly full with ${sizeMiB} MiB more`);
    const form = await chooseForm(order, folder, this.options.enforcesSizes);
    await forms[form].make(folder, sizeMiB);
    const data = await forms[form].mount(folder);
    if (owner !== undefined) await giveTo(owner, data);
    if (archive) {
      const isImage = form === "image";
      const target = { folder: data, sizeMiB, owner, subpaths, layout, signal, isImage };
      await unpack(await this.options.openArchive(archive), target);
    }
    await syncFolder(data);
    return form;
  }

  async mount(copy: LocalCopy, snapshot?: string): Promise<string> {
    const path = await this.pathOf(copy, snapshot);
    // By name, so that Docker knows that the volume is in use.
    return snapshot === undefined ? (copy.adopted ?? path) : path;
  }

  unmount({ id }: LocalCopy): Promise<void> {
    return this.inTurn(id, unmount);
  }

  async usedMiB(copy: LocalCopy): Promise<number | undefined> {
    const [form, data] = [forms[copy.form], await this.pathOf(copy)];
    if (form.usedMiB) return form.usedMiB(data);
    const last = this.counted.get(copy.id) ?? { atMs: -Infinity };
    this.counted.set(copy.id, last);
    if (performance.now() - last.atMs > countEveryMs) {
      last.atMs = Infinity;
      void countMiB(data)
        .catch(() => undefined)
        .then((usedMiB) => Object.assign(last, { usedMiB, atMs: performance.now() }));
    }
    return last.usedMiB;
  }

  async shortage(copy: LocalCopy): Promise<Shortage | undefined> {
    return shortageOf(await this.pathOf(copy));
  }

  async grow(copy: LocalCopy, sizeMiB: number, isIdle: boolean): Promise<void> {
    await this.pathOf(copy);
    await this.inTurn(copy.id, (folder) => forms[copy.form].grow(folder, sizeMiB, isIdle));
  }

  async snapshot(...[copy, name, still]: Parameters<VolumeDriver["snapshot"]>): Promise<void> {
    const [form, target] = [forms[copy.form], this.snapshotOf(copy, name)];
    if (await succeeds(stat(target))) return;
    const data = await this.pathOf(copy);
    if (form.snapshot) {
      await form.snapshot(data, target);
      return;
    }
    const unfinished = join(this.folderOf(copy.id), "unfinished");
    await removeTree(unfinished);
    await needRoom(this.options.root, await countMiB(data));
    try {
      await copyStill(data, unfinished, still);
      await flush(unfinished);
      await moveIntoPlace(unfinished, target);
    } finally {
      await removeTree(unfinished);
    }
  }

  dropSnapshot(copy: LocalCopy, name: string): Promise<void> {
    const path = this.snapshotOf(copy, name);
    return removeSubvolumes(path).then(() => removeTree(path));
  }

  async pull(...[copy, from, pass]: Parameters<VolumeDriver["pull"]>): Promise<void> {
    const folder = await this.pathOf(copy);
    const dial = (question?: Question): Duplex => this.options.dial({ ...from, question });
    const target = { folder, dial, signal: pass.signal };
    if (pass.last) await pullLast(target);
    else await pullFirst(target, (source) => needRoomFor(source, folder, copy.form === "image"));
  }

  /** The other end of `pull`. */
  async send(copy: LocalCopy, request: Request, peer: Duplex): Promise<void> {
    const { snapshot, question, round } = request;
    if (round !== undefined) return this.standby.send(copy, request, peer);
    const folder = await (copy.storage === undefined
      ? this.pathOf(copy, snapshot)
      : this.shared.mount(copy, snapshot));
    await answer(
      question,
      { folder, configFile: join(this.folderOf(copy.id), "rsync.conf") },
      peer,
    );
  }

  /** An adopted Docker volume stays, as all Docker volumes do. */
  async remove(id: string): Promise<void> {
    await this.clear(this.folderOf(id));
    this.counted.delete(id);
    this.turns.delete(id);
    await succeeds(rmdir(this.options.root));
  }

  private async clear(folder: string): Promise<void> {
    if (!(await succeeds(stat(folder)))) return;
    await unmount(folder);
    // A round of a standby copy keeps its snapshot three levels down.
    await removeSubvolumes(join(folder, "rounds"), 2);
    await removeSubvolumes(folder);
    await removeTree(folder);
  }

  /** Mounts the data if necessary. It is never created here. */
  private async pathOf(copy: LocalCopy, snapshot?: string): Promise<string> {
    const path = snapshot === undefined ? await this.dataOf(copy) : this.snapshotOf(copy, snapshot);
    if (path !== undefined && (await succeeds(stat(path)))) return path;
    throw new Error(
      `its data (${path ?? copy.adopted ?? ""}) is missing: bring it back, or see 'covey volumes restore --help'`,
    );
  }

  private dataOf({ id, form, adopted }: LocalCopy): Promise<string | undefined> {
    if (adopted !== undefined) return this.options.findNamed(adopted);
    return this.inTurn(id, (folder) => forms[form].mount(folder));
  }

  /** Mounting, unmounting and growing of one copy exclude each other. */
  private inTurn<T>(id: string, work: (folder: string) => Promise<T>): Promise<T> {
    const turn = this.turns.get(id) ?? new Semaphore(1);
    this.turns.set(id, turn);
    return turn.run(() => work(this.folderOf(id)));
  }

  /** By a hash, so that no name from outside becomes a path. */
  private snapshotOf({ id }: LocalCopy, name: string): string {
    return join(
      this.folderOf(id),
      `snapshot-${createHash("sha256").update(name).digest("hex").slice(0, 16)}`,
    );
  }

  private folderOf(id: string): string {
    if (!idRule.test(id)) throw new Error(`'${id}' is not the id of a copy`);
    return join(this.options.root, id);
  }
}

async function chooseForm(
  { form: wanted, volume, wasDirectory }: MakeOrder,
  folder: string,
  enforcesSizes = false,
): Promise<VolumeForm> {
  const usual = (Object.keys(forms) as VolumeForm[]).filter(
    (form) => form !== "directory" || !enforcesSizes || wasDirectory,
  );
  let lack = "";
  for (const form of wanted === "auto" ? usual : [wanted]) {
    const found = await forms[form].lack(folder);
    if (found === undefined) return form;
    lack = found;
  }
  throw new Error(
    wanted === "auto"
      ? `its size cannot be enforced there, because the form 'image' is not possible (${lack}): mend that, or add 'form: "directory"' to volume '${volume}', which may then fill the node's disk`
      : `the form '${wanted}' is not possible there (${lack}): choose another form or node`,
  );
}

function unlessMissing(error: unknown): undefined {
  if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
}
