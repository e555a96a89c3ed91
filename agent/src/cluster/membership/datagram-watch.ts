/** Probes in a row that only streams answer; one or two may be lost packets. */
const blockedAfterProbes = 3;

/**
 * Where datagrams are blocked. `to`: on the path to the member, whose own arrive here. `from`: none
 * of the member's arrive; only the member can tell whether this node's do.
 */
export type BlockedWay = "to" | "from";

interface Misses {
  count: number;
  /** A datagram from the member has arrived since the first miss. */
  heard: boolean;
  reported: BlockedWay | undefined;
}

/**
 * Finds members that streams reach and datagrams do not. The cause is a firewall, not a death.
 * Reports each member once, again if the direction changes, and when its datagrams are back.
 */
export class DatagramWatch {
  private readonly missesOf = new Map<string, Misses>();

  /** The member answered a probe by stream only. Returns the direction if it must be reported. */
  missed(name: string): BlockedWay | undefined {
    const misses = this.missesOf.get(name) ?? { count: 0, heard: false, reported: undefined };
    this.missesOf.set(name, misses);
    misses.count += 1;
    const way = misses.heard ? "to" : "from";
    if (misses.count < blockedAfterProbes || misses.reported === way) return undefined;
    misses.reported = way;
    return way;
  }

  /** A datagram from the member arrived. */
  heard(name: string): void {
    const misses = this.missesOf.get(name);
    if (misses) misses.heard = true;
  }

  /** The member answered a datagram with a datagram. True if datagrams were reported as blocked. */
  passed(name: string): boolean {
    const misses = this.missesOf.get(name);
    if (misses === undefined) return false;
    this.missesOf.delete(name);
    return misses.reported !== undefined;
  }

  forget(name: string): void {
    this.missesOf.delete(name);
  }
}
