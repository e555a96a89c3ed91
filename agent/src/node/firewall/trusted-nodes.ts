import type { Member } from "../../model/mesh/member";
import type { Clock } from "../../ports/clock";

/** A node that has knocked joins the mesh within this time, or knocks again. */
const knockedMs = 15_000;
/** A node leaves the mesh first, and its Consul leaves afterwards. */
const leavingMs = 15_000;
/** After a start, the mesh knows its members again within this time. */
const rememberedMs = 60_000;

/** Decides which addresses belong to nodes. */
export class TrustedNodes {
  /** These two hold addresses that the mesh may not know yet, each with the end of its time. */
  private readonly guests = new Map<string, number>();
  private readonly remembered = new Map<string, number>();

  /** `declared`: the voters' addresses in the configuration. */
  constructor(
    private readonly clock: Clock,
    private readonly declared: readonly string[],
  ) {}

  /** The machine at this address has shown a node's certificate. */
  knocked(address: string): void {
    this.guests.set(address, this.clock.nowMs() + knockedMs);
  }

  /** These were nodes when the last agent ran. Their containers still talk to this node's. */
  remember(addresses: readonly string[]): void {
    for (const address of addresses)
      this.remembered.set(address, this.clock.nowMs() + rememberedMs);
  }

  /** A dead member counts, because it may only be cut off. The list is sorted. */
  addresses(members: readonly Member[]): string[] {
    const nowMs = this.clock.nowMs();
    const trusted = new Set(this.declared);
    for (const { record, status, changedAtMs } of members) {
      const { address } = record.mesh;
      if (status !== "left" || nowMs - changedAtMs < leavingMs) trusted.add(address);
      this.remembered.delete(address);
    }
    for (const timed of [this.guests, this.remembered])
      for (const [address, untilMs] of timed)
        if (untilMs <= nowMs) timed.delete(address);
        else trusted.add(address);
    return [...trusted].sort();
  }
}
