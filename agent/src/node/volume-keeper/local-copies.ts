import { Semaphore } from "../../model/semaphore";
import { sharedRuns } from "../../model/shared-runs";
import { mountOf } from "../../model/volume/mount";
import type { LocalCopy } from "../../model/volume/order";
import type { Clock } from "../../ports/clock";
import type { Containers, FoundContainer } from "../../ports/containers";
import type { Disk } from "../../ports/disk";
import type { Random } from "../../ports/random";
import type { AskSource, VolumeDriver } from "../../ports/volumes";
import { Inventory } from "./inventory";

export interface VolumeWorld {
  readonly clock: Clock;
  readonly random: Random;
  readonly containers: Containers;
  readonly driver: VolumeDriver;
  readonly disk: Disk;
  readonly askSource: AskSource;
}

/** The records of the copies on this node. A change counts once it is on the disk. */
export class LocalCopies {
  private readonly known = new Map<string, LocalCopy>();
  private readonly confirmed = new Set<string>();
  /** A late order must not bring these records back. Such an order does not outlive the process. */
  private readonly left = new Map<string, number>();
  private readonly writing = new Semaphore(1);
  private readonly pausing = new Semaphore(1);
  private readonly waiting: (() => void)[] = [];
  private readonly inventory: Inventory;
  /** A listing inspects every container, so one for each of many volumes would swamp the engine. */
  private readonly listContainers = sharedRuns(() => this.world.containers.list());
  private loading: Promise<void> | undefined;

  constructor(private readonly world: VolumeWorld) {
    this.inventory = new Inventory(world.disk);
  }

  /** Reads the records once, and resumes containers that the agent before has left paused. */
  load(): Promise<void> {
    this.loading ??= this.read().catch((error: unknown) => {
      this.loading = undefined;
      throw error;
    });
    return this.loading;
  }

  all(): LocalCopy[] {
    return [...this.known.values()];
  }

  get(id: string): LocalCopy | undefined {
    return this.known.get(id);
  }

  /** Ids of the copies that were here and are not found. undefined: the node cannot tell. */
  hidden(): string[] | undefined {
    const { inventory, known } = this;
    return inventory.isWhole ? inventory.all().filter((id) => !known.has(id)) : undefined;
  }

  /** Reads the records that have appeared, because a disk may be mounted after the agent has started. */
  readAgain(): Promise<void> {
    return this.writing.run(async () => {
      for (const copy of await this.world.driver.list())
        if (!this.known.has(copy.id) && !this.left.has(copy.id)) this.keep(copy);
    });
  }

  /** Throws unless the node has the very copy that it once made under this id. */
  marked(id: string, mark: string | undefined): LocalCopy {
    const copy = this.known.get(id);
    if (copy && copy.mark === mark) return copy;
    throw new Error(
      `its data (copy ${id}) is missing: bring the node's disk back, or see 'covey volumes why'`,
    );
  }

  async put(copy: LocalCopy): Promise<LocalCopy> {
    if (JSON.stringify(copy) === JSON.stringify(this.known.get(copy.id))) return copy;
    await this.world.driver.save(copy);
    this.keep(copy);
    return copy;
  }

  /** A master has just told the copy's claims. */
  confirm(id: string): void {
    this.confirmed.add(id);
    this.inventory.note(id, this.known.has(id));
    for (const wake of this.waiting.splice(0)) wake();
  }

  /** Claims from before the agent's start do not count: the copy may have been replaced meanwhile. */
  claimedBy(task: string): LocalCopy[] {
    return this.all().filter(
      ({ id, claims }) =>
        this.confirmed.has(id) && claims.some((one) => one.task === task && !one.releasing),
    );
  }

  /** Throws if `changes` has a lower epoch than the record. */
  change({ id, mark }: LocalCopy, changes: Partial<LocalCopy>): Promise<LocalCopy> {
    return this.writing.run(() => {
      const before = this.marked(id, mark);
      const { epoch = before.epoch } = changes;
      if (epoch < before.epoch)
        throw new Error(
          `the order is from epoch ${epoch}, but copy ${id} has seen ${before.epoch}`,
        );
      return this.put({ ...before, ...changes });
    });
  }

  /** The epoch in which the node gave up its record of the copy. undefined: it never has. */
  leftAt(id: string): number | undefined {
    return this.left.get(id);
  }

  /** Before a removal. No later change is written, because it would bring the record back. */
  forget(id: string, epoch: number): Promise<void> {
    this.left.set(id, Math.max(epoch, this.left.get(id) ?? 0));
    return this.writing.run(async () => {
      const copy = this.known.get(id);
      // If the removal is interrupted, nobody may take the remains for the volume's data.
      if (copy) await this.put({ ...copy, role: "partial", claims: [], standby: undefined });
      this.known.delete(id);
      this.confirmed.delete(id);
      this.inventory.note(id, false);
    });
  }

  nextClaims(): Promise<void> {
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  /** Containers that use the copy or may start to. Only the engine knows that after a restart. */
  async users({ id, volume, member, adopted }: LocalCopy): Promise<FoundContainer[]> {
    // A restore fills another copy of the same member beside the running task.
    const filling = this.all()
      .filter((one) => one.id !== id && one.role === "partial")
      .filter((one) => one.volume === volume && one.member === member)
      .flatMap(({ claims }) => claims.map(({ task }) => task));
    return (await this.listContainers()).filter(
      ({ spec, state }) =>
        state !== "exited" &&
        !filling.includes(spec.id) &&
        (mountOf(spec, volume, member) ??
          spec.container?.volumes?.some(({ source }) => source === adopted)),
    );
  }

  /** Notes the containers first, so that they are resumed even if the agent dies. Resolves to the pause's start. */
  pause(copy: LocalCopy, containers: readonly string[]): Promise<number> {
    return this.pausing.run(async () => {
      await this.change(copy, { paused: containers });
      const sinceMs = this.world.clock.nowMs();
      for (const id of containers) await this.world.containers.pause(id, true);
      return sinceMs;
    });
  }

  /** A container with two volumes stays paused until the snapshots of both are taken. Resolves to the pause's end. */
  resume(copy: LocalCopy): Promise<number> {
    return this.pausing.run(async () => {
      const others = this.all().flatMap(({ id, paused }) => (id === copy.id ? [] : paused));
      for (const id of this.get(copy.id)?.paused ?? [])
        if (!others.includes(id)) await this.world.containers.pause(id, false);
      const endMs = this.world.clock.nowMs();
      await this.change(copy, { paused: [] });
      return endMs;
    });
  }

  private keep(copy: LocalCopy): void {
    this.known.set(copy.id, copy);
    this.inventory.note(copy.id, true);
  }

  private async read(): Promise<void> {
    await this.readAgain();
    for (const copy of this.all()) await this.resume(copy);
  }
}
