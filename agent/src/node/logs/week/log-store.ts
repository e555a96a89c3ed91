import { grouped } from "../../../model/groups";
import { Semaphore } from "../../../model/semaphore";
import type { Clock } from "../../../ports/clock";
import { weekMs } from "../../../ports/history";
import type { Gzip } from "../../../ports/log-search";
import { outputTimeOf } from "../../../ports/output-copies";
import { readWhole, type Shelf } from "../../../ports/shelf";
import { copiesBeyond } from "../instances/instance-retention";
import { entryBytes } from "../jobs/retention";
import { compare, entryAt, type LogFile, type Loss, pathOf } from "./log-files";

interface StoreWorld {
  readonly clock: Clock;
  readonly shelf: Shelf;
  readonly gzip: Gzip;
  readonly budgetMiB: number | undefined;
}

const defaultBudgetMiB = 1024;
/** Tasks need the disk more than old output does. This is a share of what is free without the logs. */
const freeShare = 1 / 4;
/** Cleaning goes on below the limit, so that it is not needed again at once. */
const lowShare = 0.95;
/** The list of files is in memory. Each file counts for at least this part of the budget. */
const filesMost = 30_000;
const draft = "draft";

/** Keeps the files of one node for a week and within its budget. */
export class LogStore {
  private readonly files = new Set<LogFile>();
  private readonly losses = new Set<Loss>();
  private readonly turns = new Semaphore(1);
  private readonly budgetBytes: number;
  private heldBytes = 0;
  private isLoaded = false;

  constructor(private readonly world: StoreWorld) {
    this.budgetBytes = (world.budgetMiB ?? defaultBudgetMiB) * 2 ** 20;
  }

  /** The entry of a file changes when the file grows. */
  list(): Promise<{ readonly files: LogFile[]; readonly losses: Loss[] }> {
    return this.inTurn(() => ({ files: [...this.files], losses: [...this.losses] }));
  }

  /** A file that has been removed is whole and empty. */
  async read(file: LogFile): Promise<{ readonly data: Buffer; readonly isWhole: boolean }> {
    const { shelf, gzip } = this.world;
    const { packed, bytes, textBytes } = await this.inTurn(async () => ({
      ...file,
      packed: this.files.has(file) ? await readWhole(shelf, pathOf(file)) : undefined,
    }));
    if (!packed) return { data: Buffer.alloc(0), isWhole: true };
    const data = await gzip.unpack(packed.subarray(0, bytes), textBytes);
    return { data, isWhole: data.length === textBytes };
  }

  /**
   * Appends to `open` if that still exists, and else begins a file. Returns the file that has the text.
   * After a failure, nothing more may be appended to `open`.
   */
  async add(
    piece: Omit<LogFile, "bytes" | "textBytes">,
    text: Uint8Array,
    open: LogFile | undefined,
  ): Promise<LogFile> {
    const { shelf, gzip } = this.world;
    const packed = await gzip.pack(text);
    return this.inTurn(async () => {
      await this.makeRoom(packed.length);
      const isOpen = open !== undefined && this.files.has(open);
      const file = isOpen ? open : { ...piece, bytes: 0, textBytes: 0 };
      const sizes = { bytes: file.bytes + packed.length, textBytes: file.textBytes + text.length };
      const grown = { ...file, ...sizes, last: piece.last, place: piece.place };
      const path = isOpen ? pathOf(file) : `${file.folder}/${draft}`;
      if (!isOpen) await shelf.remove(path);
      await shelf.append(path, packed);
      await shelf.rename(path, pathOf(grown));
      this.heldBytes += this.costOf(grown) - (isOpen ? this.costOf(file) : 0);
      this.files.add(Object.assign(file, grown));
      return file;
    });
  }

  addLoss(loss: Loss): Promise<void> {
    return this.inTurn(() => this.note(loss));
  }

  /** Removes what is older than a week, or no longer fits. */
  tidy(): Promise<void> {
    const { clock, shelf } = this.world;
    return this.inTurn(async () => {
      const oldest = outputTimeOf(clock.wallMs() - weekMs);
      const used = new Set<string>();
      for (const entry of [...this.files, ...this.losses])
        if (entry.last < oldest) await this.remove(entry);
        else used.add(entry.folder);
      for (const { name } of await shelf.list("")) if (!used.has(name)) await shelf.remove(name);
      await this.makeRoom(0);
    });
  }

  private inTurn<T>(work: () => T | Promise<T>): Promise<T> {
    return this.turns.run(async () => {
      if (!this.isLoaded) await this.load();
      return work();
    });
  }

  private async load(): Promise<void> {
    const { shelf } = this.world;
    const entries: (LogFile | Loss)[] = [];
    for (const { name: folder } of (await shelf.list("")).filter(({ bytes }) => bytes === 0))
      for (const { name, bytes } of await shelf.list(folder)) {
        const entry = entryAt(folder, name);
        if (!entry) continue;
        entries.push(entry);
        if ("bytes" in entry && bytes > entry.bytes)
          await shelf.truncate(pathOf(entry), entry.bytes);
      }
    for (const entry of entries)
      if ("cause" in entry) this.losses.add(entry);
      else this.files.add(entry);
    for (const file of this.files) this.heldBytes += this.costOf(file);
    this.isLoaded = true;
  }

  private costOf({ bytes }: LogFile): number {
    return Math.max(Math.ceil(bytes / entryBytes) * entryBytes, this.budgetBytes / filesMost);
  }

  /** The service or job that holds the most gives up its oldest files. */
  private async makeRoom(bytes: number): Promise<void> {
    if (this.files.size === 0) return;
    const diskBytes = (this.heldBytes + (await this.world.shelf.freeBytes())) * freeShare;
    const limit = Math.min(this.budgetBytes, diskBytes) - bytes;
    if (this.heldBytes <= limit) return;
    const cause = diskBytes < this.budgetBytes ? "disk" : "budget";
    const all = [...this.files]
      .sort((a, b) => compare(a.last, b.last))
      .map((file) => ({ file, bytes: this.costOf(file) }));
    const owners = [...grouped(all, ({ file }) => file.folder).values()];
    const spent = copiesBeyond(owners, limit * lowShare).map(({ file }) => file);
    for (const [folder, files] of grouped(spent, (file) => file.folder)) {
      // The note comes last, because a full disk has no room even for that.
      for (const file of files) await this.remove(file);
      await this.note({ folder, task: "", cause, ...spanOf(files) });
    }
  }

  /** Joins the loss with an earlier one of its kind, so that a flood leaves only one. */
  private async note(loss: Loss): Promise<void> {
    const earlier = [...this.losses].find(
      ({ folder, task, cause }) =>
        folder === loss.folder && task === loss.task && cause === loss.cause,
    );
    const joined = { ...loss, ...spanOf([loss, earlier ?? loss]) };
    if (earlier && pathOf(earlier) === pathOf(joined)) return;
    await this.world.shelf.append(pathOf(joined), new Uint8Array());
    this.losses.add(joined);
    if (earlier) await this.remove(earlier);
  }

  private async remove(entry: LogFile | Loss): Promise<void> {
    await this.world.shelf.remove(pathOf(entry));
    if ("cause" in entry) this.losses.delete(entry);
    else if (this.files.delete(entry)) this.heldBytes -= this.costOf(entry);
  }
}

function spanOf(entries: readonly (LogFile | Loss)[]): Pick<Loss, "first" | "last"> {
  const times = entries.flatMap(({ first, last }) => [first, last]).sort();
  return { first: times[0] ?? "", last: times.at(-1) ?? "" };
}
