import type { MemberUpdate } from "../../model/mesh/mesh-message";
import { updateBytes } from "../../model/mesh/packet-format";

interface Rumour {
  readonly update: MemberUpdate;
  readonly bytes: number;
  transmits: number;
}

/** After this many rumours that do not fit, a packet counts as full. */
const maxMisses = 8;

/**
 * The updates that this node spreads: the newest for each member, and whether there is a new
 * master. The one that was sent least goes first (SWIM 4.1). A rumour ends after its last
 * retransmission.
 */
export class Rumours {
  private readonly byMember = new Map<string, Rumour>();
  /**
   * One queue for each number of transmissions, the oldest rumour first: no packet needs sorting.
   */
  private readonly queues: Set<Rumour>[] = [];
  private isMasterNew = false;
  private masterTransmits = 0;

  get empty(): boolean {
    return this.byMember.size === 0 && !this.isMasterNew;
  }

  add(update: MemberUpdate): void {
    this.forget(update.record.name);
    const rumour = { update, bytes: updateBytes(update), transmits: 0 };
    this.byMember.set(update.record.name, rumour);
    this.queue(0).add(rumour);
  }

  addMaster(): void {
    this.isMasterNew = true;
    this.masterTransmits = 0;
  }

  forget(member: string): void {
    const rumour = this.byMember.get(member);
    if (!rumour) return;
    this.byMember.delete(member);
    this.queue(rumour.transmits).delete(rumour);
  }

  /**
   * Takes the rumours that fit into a packet, and counts them as sent. `except`: a member to leave
   * out.
   */
  take(room: {
    readonly count: number;
    readonly bytes: number;
    readonly limit: number;
    readonly except: string | undefined;
  }): MemberUpdate[] {
    if (this.byMember.size === 0) return [];
    const chosen = this.choose(room);
    for (const rumour of chosen) this.countSent(rumour, room.limit);
    return chosen.map(({ update }) => update);
  }

  /**
   * Every packet has the master record. This counts how long packets are sent only to spread it.
   */
  masterSent(limit: number): void {
    this.masterTransmits += 1;
    if (this.masterTransmits >= limit) this.isMasterNew = false;
  }

  private choose(room: {
    readonly count: number;
    readonly bytes: number;
    readonly except: string | undefined;
  }): Rumour[] {
    const chosen: Rumour[] = [];
    let bytes = room.bytes;
    let misses = 0;
    for (const queue of this.queues)
      for (const rumour of queue) {
        if (chosen.length >= room.count || misses >= maxMisses) return chosen;
        if (rumour.update.record.name === room.except) continue;
        if (rumour.bytes > bytes) {
          misses += 1;
          continue;
        }
        chosen.push(rumour);
        bytes -= rumour.bytes;
      }
    return chosen;
  }

  private countSent(rumour: Rumour, limit: number): void {
    this.queue(rumour.transmits).delete(rumour);
    rumour.transmits += 1;
    if (rumour.transmits >= limit) this.byMember.delete(rumour.update.record.name);
    else this.queue(rumour.transmits).add(rumour);
  }

  private queue(transmits: number): Set<Rumour> {
    while (this.queues.length < transmits) this.queues.push(new Set());
    return (this.queues[transmits] ??= new Set());
  }
}

/**
 * How often each node sends one rumour in a mesh of `members` nodes. A mesh below ten counts as
 * ten: with fewer transmissions some member would often miss the rumour.
 */
export function retransmitLimit(multiplier: number, members: number): number {
  return multiplier * Math.ceil(Math.log10(Math.max(10, members) + 1));
}
