import { errorMessage } from "../../model/error-message";
import type {
  Addressed,
  CopyOrder,
  CopyReport,
  DataSource,
  HoldOrder,
  LocalCopy,
  MakeOrder,
  VolumeAnswer,
  VolumeOrder,
} from "../../model/volume/order";
import { driverFor, NoRoom, type TaskVolumes } from "../../ports/volumes";
import { LocalCopies, type VolumeWorld } from "./local-copies";
import { Operations } from "./operations";
import { sharedForm, SharedMounts } from "./shared-mounts";
import { snapshotFor, Snapshots } from "./snapshots";
import { StandbyCopies } from "./standby-copies";
import { StandbySources } from "./standby-sources";
import { TaskMounts } from "./task-mounts";
import { Turns } from "./turns";

type LongOrder = Exclude<CopyOrder, { kind: "hold" | "attach" | "detach" | "fence" }> & Addressed;

/** Carries out the master's orders for the volumes on this node. It decides nothing by itself. */
export class VolumeKeeper {
  readonly tasks: TaskVolumes;
  readonly sources: StandbySources;
  private readonly standbys: StandbyCopies;
  private readonly copies: LocalCopies;
  private readonly snapshots: Snapshots;
  private readonly operations: Operations;
  private readonly shared: SharedMounts;
  private readonly removals = new Turns();

  constructor(private readonly world: VolumeWorld) {
    this.copies = new LocalCopies(world);
    this.snapshots = new Snapshots(world, this.copies, (work) => this.withRoom(work));
    this.operations = new Operations(world.clock);
    this.sources = new StandbySources(world, this.copies, this.snapshots);
    this.standbys = new StandbyCopies(world, this.copies, this.operations);
    this.shared = new SharedMounts(world.driver, this.copies, this.operations);
    this.tasks = new TaskMounts(world.driver, this.copies, this.snapshots);
  }

  /** If the records cannot be read, the next order reports why. */
  start(): void {
    this.copies.load().catch(() => undefined);
  }

  async obey(order: VolumeOrder): Promise<VolumeAnswer> {
    try {
      await this.copies.load();
      if (order.kind === "find") return await this.find(order.volume, order.adopt);
      if (order.kind === "standby") return await this.standbys.obey(order);
      if (order.kind === "hold")
        return (await this.endsStandby(order)) ? await this.hold(order) : { kind: "working" };
      if (order.kind === "attach" || order.kind === "detach" || order.kind === "fence")
        return await this.shared.obey(order);
      return await this.operate(order);
    } catch (error) {
      return { kind: "failed", message: errorMessage(error) };
    }
  }

  /** The copy that another node asks for. Rejects if it is missing. */
  async source({ copy, mark }: DataSource): Promise<LocalCopy> {
    await this.copies.load();
    return this.copies.marked(copy, mark);
  }

  private async operate(order: LongOrder): Promise<VolumeAnswer> {
    const { epoch, ...key } = order;
    const known = this.copies.get(order.copy);
    if (known) await this.copies.change(known, { epoch });
    const isStandby = order.kind === "make" ? order.isStandby : known?.standby;
    const isDone = await this.operations.run(order.copy, JSON.stringify(key), (signal) => {
      const work = (): Promise<unknown> => this.perform(order, signal);
      return isStandby ? work() : this.withRoom(work);
    });
    return isDone ? { kind: "done", copy: this.copies.get(order.copy) } : { kind: "working" };
  }

  /** Standby copies give their room to all other work. The master learns that with its next round. */
  private async withRoom<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      const spare = error instanceof NoRoom ? await this.standbys.spare() : undefined;
      if (!spare) throw error;
      await this.remove(spare.id);
      return this.withRoom(work);
    }
  }

  /** Resolves to whether the copy is an ordinary one. The new epoch keeps late rounds out meanwhile. */
  private async endsStandby({ copy: id, mark, epoch, role }: HoldOrder & Addressed) {
    if (!this.copies.get(id)) await this.copies.readAgain();
    if (!this.copies.get(id)?.standby) return true;
    await this.copies.change(this.copies.marked(id, mark), { epoch });
    return this.operations.run(id, role, () => this.standbys.end(id, role !== "partial"));
  }

  private async find(name: string | undefined, adopt: string | undefined): Promise<VolumeAnswer> {
    if (this.copies.hidden()?.length !== 0) await this.copies.readAgain();
    const all = this.copies.all();
    const isFree =
      adopt !== undefined && all.every((one) => one.adopted !== adopt || one.volume === name);
    const adoptable = isFree && (await this.world.driver.canAdopt(adopt));
    const copies = all.filter(({ volume }) => volume === (name ?? volume));
    return {
      kind: "found",
      copies,
      adoptable,
      hidden: this.copies.hidden(),
      root: this.world.driver.root,
    };
  }

  private async hold(order: HoldOrder & Addressed): Promise<CopyReport> {
    const { epoch, role, claims, readOnly, hooks = {}, client } = order;
    // A node that has lost its record of a shared storage's copy has lost no data.
    if (client !== undefined && !this.copies.get(order.copy)) return { kind: "done" };
    const known = this.copies.marked(order.copy, order.mark);
    const changes = { epoch, uid: order.uid ?? known.uid, role, claims, readOnly, hooks, client };
    const copy = await this.renamed(await this.copies.change(known, changes), order);
    const driver = driverFor(this.world.driver, copy);
    this.copies.confirm(copy.id);
    await this.snapshots.resumeForgotten(copy);
    if (order.backedUpBy !== undefined) this.snapshots.tellStored(copy, order.backedUpBy);
    const users = await this.usersOf(copy);
    if (!order.close) {
      const [usedMiB, shortage] = [await driver.usedMiB(copy), await driver.shortage(copy)];
      const mounted = client && (await this.world.driver.shared.clientOf(copy));
      return { kind: "done", copy, users, usedMiB, shortage, client: mounted };
    }
    // The others use its successor on this node.
    const own = users.filter((user) => claims.some(({ task }) => task === user));
    if (own.length === 0) await driver.unmount(copy);
    return { kind: "done", copy, users: own };
  }

  /** Containers name the volume that they mount, so a new name would hide the copy's users. */
  private async renamed(copy: LocalCopy, { volume, epoch }: HoldOrder & Addressed) {
    if (volume === undefined || volume === copy.volume || copy.claims.length > 0) return copy;
    const isUsed = copy.role === "current" && (await this.copies.users(copy)).length > 0;
    return isUsed ? copy : this.copies.change(copy, { volume, epoch });
  }

  /** A task that has read a snapshot counts as a user until the snapshot is removed. */
  private async usersOf(copy: LocalCopy): Promise<string[]> {
    const users = (await this.copies.users(copy)).map(({ spec }) => spec.id);
    for (const { task, snapshot, releasing } of copy.claims) {
      if (!snapshot || !releasing || users.includes(task)) continue;
      const name = snapshotFor(task);
      const drop = (): Promise<void> => driverFor(this.world.driver, copy).dropSnapshot(copy, name);
      const isTaken = !this.snapshots.underWay(copy).has(name);
      if (!isTaken || !(await this.operations.run(`${copy.id}/${name}`, "drop", drop)))
        users.push(task);
    }
    return users;
  }

  private async perform(order: LongOrder, signal: AbortSignal): Promise<unknown> {
    if (order.kind === "make") return this.copies.get(order.copy) ?? this.make(order, signal);
    if (order.kind === "remove") return this.remove(order.copy, order.storage);
    const copy = this.copies.marked(order.copy, order.mark);
    const driver = driverFor(this.world.driver, copy);
    switch (order.kind) {
      case "grow":
        await this.standbys.between(copy.id, () => driver.grow(copy, order.sizeMiB, order.isIdle));
        return this.copies.change(copy, { sizeMiB: order.sizeMiB });
      case "pull":
        // After the last pass the master may have switched to this copy.
        if (copy.pulled) return copy;
        if (!copy.standby || !(await this.standbys.pull(copy, order.from, order.last, signal)))
          await driver.pull(copy, order.from, { last: order.last, signal });
        return this.copies.change(copy, { pulled: order.last, compared: order.last });
      case "snapshot":
        return this.snapshots.take(copy, order.snapshot);
      case "drop-snapshot":
        return driver.dropSnapshot(copy, order.snapshot);
      default:
        throw new Error("this agent does not know the order: upgrade it");
    }
  }

  private async make(order: MakeOrder & Addressed, signal: AbortSignal): Promise<LocalCopy> {
    const { copy: id, volume, uid, member, sizeMiB, adopted, storage, epoch } = order;
    const { driver } = this.world;
    if (this.copies.leftAt(id) !== undefined) throw new Error(`copy ${id} was removed`);
    const place =
      storage === undefined
        ? { form: await driver.make(id, order, signal), adopted }
        : { form: sharedForm, storage, handle: await driver.shared.make(storage, id, order) };
    return this.copies.put({
      id,
      volume,
      uid,
      member,
      sizeMiB,
      epoch,
      ...place,
      mark: this.world.random.hex(8),
      role: "partial",
      claims: [],
      hooks: {},
      paused: [],
      ...(order.isStandby && { standby: {} }),
    });
  }

  /** A standby copy may yield its room while the master removes it. */
  private remove(id: string, storage?: string): Promise<void> {
    return this.removals.run([id], () => this.removeNow(id, storage));
  }

  private async removeNow(id: string, storage: string | undefined): Promise<void> {
    const { driver } = this.world;
    await this.standbys.end(id, false);
    await this.copies.forget(id, Infinity);
    if (storage !== undefined) {
      await driver.shared.abandon(id);
      await driver.shared.remove(storage, id);
    }
    await driver.remove(id);
  }
}
