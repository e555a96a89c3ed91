/** Decides when a node is short of something, and who gives it back. Knows no engine and no clock. */
import type { Room } from "../../ports/gauges";

/** The rules for one thing that tasks can use up, in its own unit. */
export interface Supply {
  /** A node is short below a twentieth of its total, but never with more than this. */
  readonly enough: number;
  /** A smaller excess is no cause of a shortage. */
  readonly leastExcess: number;
  /** How fast a task is expected to take it at most. */
  readonly perSecond: number;
}

export const supplies = {
  /** A faster program meets the kernel's own killer first. */
  memory: { enough: 256, leastExcess: 1, perSecond: 400 },
  mebibytes: { enough: 2048, leastExcess: 100, perSecond: 400 },
  inodes: { enough: 100_000, leastExcess: 10_000, perSecond: 20_000 },
} as const satisfies Readonly<Record<string, Supply>>;

const pause = { leastMs: 250, mostMs: 10_000 };

export interface Holder {
  readonly used: number;
  /** What is reserved for it. */
  readonly share: number;
}

export function isShort(supply: Supply, room: Room): boolean {
  return spareOf(supply, room) < 0;
}

/** The time in which no task can use up what is left. So a node with room is rarely looked at. */
export function pauseMsFor(supply: Supply, room: Room | undefined): number {
  if (!room || room.total === 0) return pause.mostMs;
  const lastsMs = (1000 * spareOf(supply, room)) / supply.perSecond;
  return Math.min(Math.max(lastsMs, pause.leastMs), pause.mostMs);
}

/**
 * The holder that is farthest beyond its share, if the node is short. It must have taken more than is
 * left: otherwise something else has filled the node, and its end would help little.
 */
export function culpritOf<H extends Holder>(
  supply: Supply,
  room: Room,
  holders: readonly H[],
): H | undefined {
  if (!isShort(supply, room)) return undefined;
  const [first] = holders.toSorted((a, b) => excessOf(b) - excessOf(a));
  return first && excessOf(first) >= Math.max(supply.leastExcess, room.free) ? first : undefined;
}

function spareOf({ enough }: Supply, { free, total }: Room): number {
  return free - Math.min(total / 20, enough);
}

function excessOf({ used, share }: Holder): number {
  return used - share;
}
