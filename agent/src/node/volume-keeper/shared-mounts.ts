import type {
  Addressed,
  AttachOrder,
  CopyOrder,
  DetachOrder,
  LocalCopy,
  VolumeAnswer,
} from "../../model/volume/order";
import type { VolumeDriver } from "../../ports/volumes";
import type { LocalCopies } from "./local-copies";
import type { Operations } from "./operations";

type SharedOrder = Extract<CopyOrder, { kind: "attach" | "detach" | "fence" }> & Addressed;

/** Every record has a form, and an older agent that reads this one only finds the data missing. */
export const sharedForm = "directory" as const;

const working = { kind: "working" } as const;

/** Carries out the orders that begin and end this node's mounts of shared storages. */
export class SharedMounts {
  constructor(
    private readonly driver: VolumeDriver,
    private readonly copies: LocalCopies,
    private readonly operations: Operations,
  ) {}

  async obey(order: SharedOrder): Promise<VolumeAnswer> {
    if (order.kind === "attach") return this.attach(order);
    if (order.kind === "detach") return this.detach(order);
    const { storage, client } = order;
    const fence = (): Promise<void> => this.driver.shared.fence(storage, client);
    return (await this.operations.run(client, "fence", fence)) ? { kind: "done" } : working;
  }

  private async attach(order: AttachOrder & Addressed): Promise<VolumeAnswer> {
    const { copy: id, epoch, volume, uid, storage } = order;
    if (epoch <= (this.copies.leftAt(id) ?? -1))
      throw new Error(`the node has given up copy ${id}`);
    const copy = this.copies.get(id) ?? (await this.copies.put(recordOf(order)));
    if (!(await this.isGivenUp(copy, epoch))) return working;
    const attach = async (): Promise<unknown> => {
      // The storage may have been renamed since the node made its record.
      const { sizeMiB } = await this.driver.shared.attach({ ...copy, storage });
      return this.copies.change(copy, { sizeMiB, volume, uid, storage });
    };
    if (!(await this.operations.run(id, "attach", attach))) return working;
    return { kind: "done", client: await this.driver.shared.clientOf(copy) };
  }

  private async detach(order: DetachOrder & Addressed): Promise<VolumeAnswer> {
    const { copy: id, epoch, flush, keep } = order;
    const copy = this.copies.get(id);
    if (copy && !(await this.isGivenUp(copy, epoch))) return working;
    const detach = async (): Promise<void> => {
      await (copy && flush ? this.driver.shared.unmount(copy) : this.driver.shared.abandon(id));
      if (keep) return;
      await this.copies.forget(id, epoch);
      await this.driver.remove(id);
    };
    const isDone = await this.operations.run(id, `detach ${flush} ${keep}`, detach);
    // The outcome may be that of an earlier order which nobody has collected.
    return isDone && (keep || !this.copies.get(id)) ? { kind: "done" } : working;
  }

  /** Lets no further task start on the present mount, and says whether those that had it have ended. */
  private async isGivenUp(copy: LocalCopy, epoch: number): Promise<boolean> {
    const claims = copy.claims.map((one) => ({ ...one, releasing: true }));
    await this.copies.change(copy, { epoch, claims, client: undefined });
    const users = await this.copies.users(copy);
    return !users.some(({ spec }) => claims.some(({ task }) => task === spec.id));
  }
}

function recordOf(order: AttachOrder & Addressed): LocalCopy {
  const { copy: id, mark = "", epoch, volume, uid, member, storage, handle } = order;
  return {
    ...{ id, mark, epoch, volume, uid, member, storage, handle },
    ...{ form: sharedForm, role: "current", sizeMiB: 0, claims: [], hooks: {}, paused: [] },
  };
}
