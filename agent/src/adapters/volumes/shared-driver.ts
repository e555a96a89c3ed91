import { createHash } from "node:crypto";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import type { Duplex } from "node:stream";
import { Semaphore } from "../../model/semaphore";
import { type LocalCopy, type MakeOrder, needsMount } from "../../model/volume/order";
import type { Shortage } from "../../model/volume/shortage";
import type { StorageServices } from "../../ports/storage-services";
import type { SharedStorages } from "../../ports/volumes";
import { run } from "./program";
import { needRoomFor } from "./room";
import { SharedMount } from "./shared-mount";
import { pullFirst, pullLast, type Question, type Request } from "./transfer";

const commandMs = 60_000;

interface Options {
  readonly cluster: string;
  readonly services: StorageServices;
  /** The copy's folder on the node. */
  folderOf(id: string): string;
  dial(request: Request): Duplex;
}

/** Volumes on shared storages. Only each storage's own program knows what kind it is. */
export class SharedDriver implements SharedStorages {
  private readonly turns = new Map<string, Semaphore>();

  constructor(private readonly options: Options) {}

  async make(storage: string, id: string, order: MakeOrder): Promise<string> {
    const { volume, sizeMiB, owner, adopted, known } = order;
    await mkdir(this.options.folderOf(id), { recursive: true, mode: 0o700 });
    const words = [
      ...["make", `covey_${this.options.cluster}_${volume}`, id, `${sizeMiB}`],
      ...(owner === undefined ? [] : ["--owner", owner]),
      ...(adopted === undefined ? [] : ["--adopt", adopted]),
      ...(known === undefined ? [] : ["--known", known.join()]),
    ];
    return this.options.services.run(storage, words, commandMs);
  }

  attach({ id, storage = "", handle = "" }: LocalCopy): ReturnType<SharedStorages["attach"]> {
    return this.inTurn(id, (mount) => mount.open(storage, handle));
  }

  async clientOf({ id }: LocalCopy): Promise<string | undefined> {
    return (await this.mountOf(id).report())?.client;
  }

  unmount({ id }: LocalCopy): Promise<void> {
    return this.inTurn(id, (mount) => mount.close());
  }

  abandon(id: string): Promise<void> {
    return this.inTurn(id, (mount) => mount.abandon());
  }

  async fence(storage: string, client: string): Promise<void> {
    await this.options.services.run(storage, ["fence", client], commandMs);
  }

  async remove(storage: string, id: string): Promise<void> {
    await this.options.services.run(storage, ["remove", id], commandMs);
    this.turns.delete(id);
  }

  async mount(copy: LocalCopy, snapshot?: string): Promise<string> {
    const mount = this.mountOf(copy.id);
    if (needsMount(copy, await this.clientOf(copy))) await this.attach(copy);
    return snapshot === undefined ? mount.data : snapshotPath(mount.data, snapshot);
  }

  async usedMiB({ id }: LocalCopy): Promise<number | undefined> {
    return (await this.mountOf(id).report())?.usedMiB;
  }

  async shortage({ id }: LocalCopy): Promise<Shortage | undefined> {
    const report = await this.mountOf(id).report();
    return report && report.usedMiB >= report.sizeMiB ? "bytes" : undefined;
  }

  grow(copy: LocalCopy, sizeMiB: number): Promise<void> {
    return this.command(copy, "grow", `${sizeMiB}`);
  }

  async snapshot(...[copy, name, still]: Parameters<SharedStorages["snapshot"]>): Promise<void> {
    const data = await this.mount(copy);
    await still(async () => {
      // The kernel may hold writes through a memory map.
      await run(["sync", "--file-system", data]);
      await this.command(copy, "snapshot", labelOf(name));
      // Later writes stay out of the snapshot only once this mount has heard of it.
      await snapshotPath(data, name);
    });
  }

  dropSnapshot(copy: LocalCopy, name: string): Promise<void> {
    return this.command(copy, "drop-snapshot", labelOf(name));
  }

  async pull(...[copy, from, pass]: Parameters<SharedStorages["pull"]>): Promise<void> {
    const folder = await this.mount(copy);
    const dial = (question?: Question): Duplex => this.options.dial({ ...from, question });
    const target = { folder, dial, signal: pass.signal };
    // A new mount has no cache, so the comparison reads what the storage has.
    const settle = (): Promise<unknown> => this.unmount(copy).then(() => this.attach(copy));
    if (pass.last) await pullLast(target, settle);
    else await pullFirst(target, (source) => needRoomFor(source, folder, true));
  }

  private async command({ storage = "", handle = "" }: LocalCopy, verb: string, word: string) {
    await this.options.services.run(storage, [verb, handle, word], commandMs);
  }

  private mountOf(id: string): SharedMount {
    return new SharedMount(this.options.services, id, join(this.options.folderOf(id), "shared"));
  }

  private inTurn<T>(id: string, work: (mount: SharedMount) => Promise<T>): Promise<T> {
    const turn = this.turns.get(id) ?? new Semaphore(1);
    this.turns.set(id, turn);
    return turn.run(() => work(this.mountOf(id)));
  }
}

/** By a hash, so that no name from outside becomes a path. */
function labelOf(snapshot: string): string {
  return createHash("sha256").update(snapshot).digest("hex").slice(0, 16);
}

/** The storage shows each snapshot in `.snap`, under a name that contains its label. */
async function snapshotPath(data: string, snapshot: string): Promise<string> {
  const names = await run(["ls", join(data, ".snap")], { deadlineMs: commandMs });
  const name = names.split("\n").find((one) => one.includes(labelOf(snapshot)));
  if (name !== undefined) return join(data, ".snap", name);
  throw new Error(`its snapshot '${snapshot}' is missing on the storage`);
}
