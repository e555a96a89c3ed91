import { type DataSource, type LocalCopy, needsMount } from "../../src/model/volume/order";
import type { Clock } from "../../src/ports/clock";
import type { SharedStorages } from "../../src/ports/volumes";
import type { MemoryVolumes } from "./memory-volumes";

/** A storage that every machine reaches, whatever cuts it off from the mesh. */
export class MemoryStorage {
  /** As `MemoryVolumes.data`. */
  readonly data = new Map<string, number>();
  readonly fenced = new Set<string>();
  /** The volume of each copy. */
  readonly volumes = new Map<string, string>();
  /** It takes no commands and no new mounts. */
  isDown = false;
  mountsMade = 0;
}

interface Around {
  /** Belongs to the agent's process, so that its work ends with it. */
  readonly clock: Clock;
  readonly disk: MemoryVolumes;
  readonly storage: MemoryStorage;
  read(from: DataSource): Promise<number>;
}

/** One agent's access to the storage. A mount that is locked out does not notice. */
export class MemoryStorageDriver implements SharedStorages {
  constructor(private readonly around: Around) {}

  clientOf = ({ id }: LocalCopy): Promise<string | undefined> =>
    Promise.resolve(this.around.disk.clients.get(id));
  usedMiB = (): Promise<number> => Promise.resolve(1);
  shortage = (): Promise<undefined> => Promise.resolve(undefined);
  grow = (): Promise<void> => this.ask(300);
  unmount = ({ id }: LocalCopy): Promise<void> => this.ask(200).then(() => this.abandon(id));

  async make(...[, id, { volume, known }]: Parameters<SharedStorages["make"]>): Promise<string> {
    const { data, volumes } = this.around.storage;
    await this.ask(600);
    for (const [other, name] of volumes)
      if (name === volume && known?.includes(other) === false)
        throw new Error(`the storage has the unknown data ${other}`);
    volumes.set(id, volume);
    if (!data.has(id)) data.set(id, 0);
    return `/volumes/${id}`;
  }

  async attach({ id }: LocalCopy): ReturnType<SharedStorages["attach"]> {
    const { disk, storage } = this.around;
    await this.abandon(id);
    await this.ask(900);
    if (!storage.data.has(id)) throw new Error("its data is missing");
    const client = `client-${++storage.mountsMade}`;
    disk.clients.set(id, client);
    return { client, sizeMiB: 100 };
  }

  abandon(id: string): Promise<void> {
    const { disk } = this.around;
    if (disk.clients.has(id)) disk.touching("detached", id);
    disk.clients.delete(id);
    return Promise.resolve();
  }

  async fence(_storage: string, client: string): Promise<void> {
    await this.ask(400);
    this.around.storage.fenced.add(client);
    await this.ask(400);
  }

  async remove(_storage: string, id: string): Promise<void> {
    const { disk, storage } = this.around;
    await this.ask(300);
    disk.touching("removed", id);
    for (const key of storage.data.keys()) if (key.startsWith(id)) storage.data.delete(key);
    storage.volumes.delete(id);
  }

  async mount(copy: LocalCopy, snapshot?: string): Promise<string> {
    const { disk, storage } = this.around;
    if (needsMount(copy, disk.clients.get(copy.id))) await this.attach(copy);
    const source = snapshot === undefined ? copy.id : `${copy.id}/${snapshot}`;
    if (!storage.data.has(source)) throw new Error("its data is missing");
    disk.mounted.add(source);
    return source;
  }

  async snapshot(...[copy, name, still]: Parameters<SharedStorages["snapshot"]>): Promise<void> {
    const { data } = this.around.storage;
    await this.mount(copy);
    await still(async () => {
      await this.ask(500);
      data.set(`${copy.id}/${name}`, data.get(copy.id) ?? NaN);
    });
  }

  async dropSnapshot({ id }: LocalCopy, name: string): Promise<void> {
    await this.ask(100);
    this.around.storage.data.delete(`${id}/${name}`);
  }

  async pull(...[copy, from, { last }]: Parameters<SharedStorages["pull"]>): Promise<void> {
    const { disk, storage } = this.around;
    await this.mount(copy);
    disk.touching("overwritten", copy.id);
    storage.data.set(copy.id, NaN);
    const rows = await this.around.read(from);
    await this.ask(last ? 1500 : 4000);
    await this.around.read(from);
    if (storage.data.has(copy.id)) storage.data.set(copy.id, rows);
  }

  private async ask(takesMs: number): Promise<void> {
    await new Promise<void>((resolve) => this.around.clock.after(takesMs, resolve));
    if (this.around.storage.isDown) throw new Error("the storage does not answer");
  }
}
