import type { LocalCopy, MakeOrder } from "../../src/model/volume/order";
import type { Shortage } from "../../src/model/volume/shortage";
import type { Clock } from "../../src/ports/clock";
import { NoRoom, type SharedStorages, type VolumeDriver } from "../../src/ports/volumes";
import { MemoryStandbyDriver, type StandbyAround } from "./memory-standby";

/** The volumes on one machine's disk. Data is a number: how many rows were written. */
export class MemoryVolumes {
  readonly records = new Map<string, LocalCopy>();
  /** By `COPY` or `COPY/SNAPSHOT`. NaN: half copied. */
  readonly data = new Map<string, number>();
  /** By copy: the machine's mount of a shared storage. A power cut ends them all. */
  readonly clients = new Map<string, string>();
  /** Rows of Docker volumes, by name. */
  readonly named = new Map<string, number>();
  readonly mounted = new Set<string>();
  /** How long an archive takes to arrive. */
  unpackMs = 5000;
  /** The `subpaths` of each order with an archive. */
  readonly unpacked: MakeOrder["subpaths"][] = [];
  /** The `layout` of each such order. */
  readonly layouts: MakeOrder["layout"][] = [];
  shortage: Shortage | undefined;
  /** By `COPY/ROUND`: the rows that a round of a standby copy has set aside. */
  readonly cuts = new Map<string, number>();
  /** By standby copy: the rows that wait beside its data. */
  readonly incoming = new Map<string, number>();
  /** How long a round pauses tasks, and how much processor time its scan takes. */
  cutMs = 50;
  scanMs = 10;
  lack: string | undefined;
  isCramped = false;
  /** No copy is made while the disk has this many. */
  roomForCopies = Infinity;
  /** Called before the data of a copy is overwritten, unmounted or removed. */
  touching: (what: string, id: string) => void = () => undefined;
}

interface Around extends Pick<StandbyAround, "read" | "broken"> {
  /** Belongs to the agent's process, so that its work ends with it. */
  readonly clock: Clock;
  readonly disk: MemoryVolumes;
  readonly shared: SharedStorages;
  isFull(): boolean;
}

/** The driver of one agent's process. */
export class MemoryDriver implements VolumeDriver {
  readonly root = "/volumes";
  readonly shared: SharedStorages;
  readonly standby: MemoryStandbyDriver;
  private readonly disk: MemoryVolumes;
  private readonly busy = new Set<string>();

  constructor(private readonly around: Around) {
    ({ disk: this.disk, shared: this.shared } = around);
    this.standby = new MemoryStandbyDriver({
      ...around,
      write: (takesMs) => this.write(takesMs),
      alone: (id, work) => this.alone(id, work),
    });
  }

  list = (): Promise<LocalCopy[]> => Promise.resolve([...this.disk.records.values()]);
  canAdopt = (name: string): Promise<boolean> => Promise.resolve(this.disk.named.has(name));
  usedMiB = (copy: LocalCopy): Promise<number> => this.mount(copy).then(() => 1);
  shortage = (): Promise<Shortage | undefined> => Promise.resolve(this.disk.shortage);
  grow = ({ id }: LocalCopy): Promise<void> => this.alone(id, () => this.write(300));

  async save(copy: LocalCopy): Promise<void> {
    await this.write(4);
    this.disk.records.set(copy.id, copy);
  }

  async make(id: string, { adopted = "", archive, subpaths, layout }: MakeOrder): Promise<"image"> {
    if (this.disk.records.size >= this.disk.roomForCopies) throw new NoRoom("its disk has no room");
    if (archive) this.disk.unpacked.push(subpaths);
    if (archive) this.disk.layouts.push(layout);
    await this.alone(id, () => this.write(archive ? this.disk.unpackMs : 400));
    this.disk.touching("made", id);
    this.disk.data.set(id, this.disk.named.get(adopted) ?? 0);
    return "image";
  }

  mount({ id }: LocalCopy, snapshot?: string): Promise<string> {
    const source = snapshot === undefined ? id : `${id}/${snapshot}`;
    if (!this.disk.data.has(source)) return Promise.reject(new Error("its data is missing"));
    this.disk.mounted.add(source);
    return Promise.resolve(source);
  }

  unmount({ id }: LocalCopy): Promise<void> {
    this.disk.touching("unmounted", id);
    this.disk.mounted.delete(id);
    return Promise.resolve();
  }

  async snapshot(...[{ id }, name, still]: Parameters<VolumeDriver["snapshot"]>): Promise<void> {
    let rows = NaN;
    await still(async () => {
      const before = this.disk.data.get(id);
      await this.write(1500);
      if (before !== undefined && before === this.disk.data.get(id)) rows = before;
    });
    if (Number.isNaN(rows)) this.around.broken(`the snapshot ${name} is not of one moment`);
    this.disk.data.set(`${id}/${name}`, rows);
  }

  dropSnapshot({ id }: LocalCopy, name: string): Promise<void> {
    this.disk.data.delete(`${id}/${name}`);
    return Promise.resolve();
  }

  pull(...[{ id }, from, { last }]: Parameters<VolumeDriver["pull"]>): Promise<void> {
    return this.alone(id, async () => {
      this.disk.touching("overwritten", id);
      this.disk.data.set(id, NaN);
      const rows = await this.around.read(from);
      await this.write(last ? 1500 : 4000);
      await this.around.read(from);
      this.disk.data.set(id, rows);
    });
  }

  remove(id: string): Promise<void> {
    return this.alone(id, async () => {
      if (this.disk.data.has(id)) this.disk.touching("removed", id);
      for (const key of this.disk.data.keys()) if (key.startsWith(id)) this.disk.data.delete(key);
      await this.write(300);
      this.disk.records.delete(id);
    });
  }

  private async alone(id: string, work: () => Promise<void>): Promise<void> {
    if (this.busy.has(id)) this.around.broken(`rule 3: two operations at once on copy ${id}`);
    this.busy.add(id);
    await work().finally(() => this.busy.delete(id));
  }

  private async write(takesMs: number): Promise<void> {
    await new Promise<void>((resolve) => this.around.clock.after(takesMs, resolve));
    if (this.around.isFull()) throw new Error("no space left on device");
  }
}
