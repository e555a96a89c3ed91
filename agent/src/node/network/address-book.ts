import { errorMessage } from "../../model/error-message";
import { taskAddressesOf } from "../../model/node/cluster-network";
import type { Clock } from "../../ports/clock";
import type { Disk } from "../../ports/disk";
import type { Log } from "../../ports/log";

/** By then no other node's rules lead to a freed address, unless that node's agent is down. */
const restMs = 120_000;
const file = "addresses";

interface Entry {
  readonly owner: string;
  /** The last time at which a task had the address. */
  readonly heldAtMs: number;
}

/**
 * Chooses the addresses of a node's tasks. An address stays with its service or job, so a rule that
 * another node has failed to update leads to the same program or nowhere.
 */
export class AddressBook {
  /** By address, the longest unused first. */
  private readonly entries = new Map<string, Entry>();

  constructor(private readonly world: { clock: Clock; disk: Disk; log: Log }) {
    // The last agent may have freed any of them a moment ago.
    const heldAtMs = world.clock.nowMs();
    for (const [address, owner] of this.read()) this.entries.set(address, { owner, heldAtMs });
  }

  /** @param held the owners of the addresses that tasks have at this moment */
  note(held: ReadonlyMap<string, string>): void {
    const heldAtMs = this.world.clock.nowMs();
    const isNews = [...held].some(([address, owner]) => this.entries.get(address)?.owner !== owner);
    for (const [address, owner] of held) {
      this.entries.delete(address);
      this.entries.set(address, { owner, heldAtMs });
    }
    if (isNews) this.write();
  }

  /** undefined: tasks have all addresses of the subnet. */
  take(subnet: string, owner: string, held: ReadonlyMap<string, string>): string | undefined {
    this.note(held);
    const all = new Set(taskAddressesOf(subnet));
    for (const address of this.entries.keys()) if (!all.has(address)) this.entries.delete(address);
    const restedByMs = this.world.clock.nowMs() - restMs;
    const freed = [...this.entries].filter(([address]) => !held.has(address));
    const rested = freed.filter(([, { heldAtMs }]) => heldAtMs <= restedByMs);
    const own = (some: typeof freed) => some.find(([, one]) => one.owner === owner)?.[0];
    const address =
      own(rested) ?? [...all].find((one) => !this.entries.has(one)) ?? own(freed) ?? freed[0]?.[0];
    if (address !== undefined) this.note(new Map([[address, owner]]));
    return address;
  }

  private read(): [string, string][] {
    try {
      const { owners = [] } = (this.world.disk.read(file) ?? {}) as { owners?: [string, string][] };
      return owners.map(([address, owner]) => [address, owner]);
    } catch (error) {
      const why = errorMessage(error);
      this.world.log.warn("the file of addresses is unreadable: starting without it", { why });
      return [];
    }
  }

  /** The containers record the addresses in use, so a start need not wait for the disk. */
  private write(): void {
    const owners = [...this.entries].map(([address, { owner }]) => [address, owner]);
    this.world.disk.writeBehind(file, { owners }).catch((error: unknown) => {
      this.world.log.warn("cannot write the file of addresses", { why: errorMessage(error) });
    });
  }
}
