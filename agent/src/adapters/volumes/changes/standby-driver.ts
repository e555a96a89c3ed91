import { stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Duplex } from "node:stream";
import type { LocalCopy } from "../../../model/volume/order";
import type { Changes } from "../../../model/volume/standby";
import type { StandbyDriver } from "../../../ports/volumes";
import { isInstalled } from "../../system/run-program";
import { removeTree, succeeds } from "../program";
import { isCramped, needRoom } from "../room";
import { answer, differenceFrom, type Question, type Request, sendLines } from "../transfer";
import { apply, fetchChanges, incomingOf, listsIn, prepare } from "./incoming";
import { cut, removeWork, scan, type Source, workOf } from "./outgoing";

type Arguments<Name extends keyof StandbyDriver> = Parameters<StandbyDriver[Name]>;

interface Options {
  readonly root: string;
  folderOf(id: string): string;
  /** Mounts the data if necessary. */
  dataOf(copy: LocalCopy): Promise<string>;
  dial(request: Request): Duplex;
}

/** Both ends of the rounds of standby copies, for volumes on the node's own disk. */
export class LocalStandbyDriver implements StandbyDriver {
  constructor(private readonly options: Options) {}

  lack(): Promise<string | undefined> {
    return Promise.resolve(isInstalled("rsync") ? undefined : "it lacks the package rsync");
  }

  isCramped(): Promise<boolean> {
    const { root } = this.options;
    return isCramped(root).catch(() => isCramped(dirname(root)));
  }

  async scan(copy: LocalCopy, round: string, base: string | undefined): Promise<Changes> {
    return scan(await this.placeOf(copy), round, base);
  }

  async cut(...[copies, round, still]: Arguments<"cut">): Promise<Changes[]> {
    return cut(await Promise.all(copies.map((copy) => this.placeOf(copy))), round, still);
  }

  endRound({ id }: LocalCopy, round: string): Promise<void> {
    return removeWork(workOf(this.options.folderOf(id), round));
  }

  /** The other end of `fetch`. It serves the volume's own files until the cut has set some aside. */
  async send(copy: LocalCopy, { round = "", question }: Request, peer: Duplex): Promise<void> {
    const work = workOf(this.options.folderOf(copy.id), round);
    if (question === "lists") return sendLines(peer, () => listsIn(work));
    const isCut = await succeeds(stat(join(work, "expected")));
    const folder = isCut ? join(work, "files") : await this.options.dataOf(copy);
    return answer(undefined, { folder, configFile: join(work, "rsync.conf") }, peer);
  }

  async prepare(copy: LocalCopy, isFirst: boolean): Promise<void> {
    await prepare(await this.placeOf(copy), isFirst);
  }

  async fetch(...[copy, from, step]: Arguments<"fetch">): Promise<void> {
    const { round, kiB, isFirst } = step;
    const place = await this.placeOf(copy);
    if (!isFirst || copy.form !== "image") await needRoom(place.folder, Math.ceil(kiB / 1024));
    const dial = (question?: Question): Duplex => this.options.dial({ ...from, round, question });
    await fetchChanges(place, { ...step, dial });
  }

  async apply(copy: LocalCopy): Promise<void> {
    await apply(await this.placeOf(copy));
  }

  async clear({ id }: LocalCopy): Promise<void> {
    const incoming = incomingOf(this.options.folderOf(id));
    if (await succeeds(stat(incoming))) await removeTree(incoming);
  }

  async isEqual(...[copy, from, signal]: Arguments<"isEqual">): Promise<boolean> {
    const dial = (question?: Question): Duplex => this.options.dial({ ...from, question });
    const target = { folder: await this.options.dataOf(copy), dial, signal };
    return (await differenceFrom(target)) === undefined;
  }

  private async placeOf(copy: LocalCopy): Promise<Source> {
    const { id, form } = copy;
    return { folder: this.options.folderOf(id), data: await this.options.dataOf(copy), form };
  }
}
