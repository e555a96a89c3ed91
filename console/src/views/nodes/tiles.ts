/** Lays out a node as a box in which area stands for memory or processors. */
import type { LiveTask, ReservationView } from "../../contract";
import { groupBy } from "../../live/collections";
import { sum } from "../../text/amounts";
import { compareNames } from "../../text/words";
import { ownerName } from "../tasks/standing";

export type Measure = "memMiB" | "cpus";

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Tile<Item> extends Box {
  readonly item: Item;
}

export interface Occupancy {
  readonly total: number;
  readonly used: number;
  /** Kept for roles, and not used by their tasks. */
  readonly reserved: number;
  readonly free: number;
}

interface Contents {
  readonly total: number;
  /** Includes tasks that the reader may not see. */
  readonly used: number;
  readonly tasks: readonly LiveTask[];
  readonly reservations: readonly ReservationView[];
}

export function occupancyOf(contents: Contents, measure: Measure): Occupancy {
  const { total, used, tasks, reservations } = contents;
  const unused = sum(reservations, (reservation) => {
    const own = tasks.filter(({ role }) => `${role}/`.startsWith(`${reservation.role}/`));
    return Math.max(0, reservation[measure] - sum(own, (task) => task[measure]));
  });
  const reserved = Math.min(unused, Math.max(0, total - used));
  return { total, used, reserved, free: Math.max(0, total - used - reserved) };
}

/** Below this share of its box, the tiles of a node are too narrow for their names. */
const namedFromShare = 0.25;

/** The names that a nearly empty node lists beside its tiles, the largest first. */
export function namesBeside(
  tasks: readonly LiveTask[],
  measure: Measure,
  { total, free }: Occupancy,
): { readonly name: string; readonly count: number }[] {
  if (free < total * (1 - namedFromShare)) return [];
  return [...groupBy(tasks, ownerName)]
    .map(([name, own]) => ({ name, count: own.length, size: sum(own, (task) => task[measure]) }))
    .sort((a, b) => b.size - a.size || compareNames(a.name, b.name));
}

/** Tasks of one service lie together, and keep their order when others come and go. */
export function tileTasks(
  tasks: readonly LiveTask[],
  measure: Measure,
  box: Box,
): Tile<LiveTask>[] {
  const sizeOf = (task: LiveTask): number => task[measure];
  const sorted = tasks.toSorted((a, b) => (a.id < b.id ? -1 : 1));
  const groups = [...groupBy(sorted, ownerName).values()];
  return divide(groups, (group) => sum(group, sizeOf), box).flatMap((tile) =>
    divide(tile.item, sizeOf, tile),
  );
}

/** A binary treemap: halves the items by size, and cuts the box across its longer side. */
function divide<Item>(
  items: readonly Item[],
  sizeOf: (item: Item) => number,
  { x, y, width, height }: Box,
): Tile<Item>[] {
  if (items.length <= 1) return items.map((item) => ({ item, x, y, width, height }));
  const { count, share } = firstHalf(items.map(sizeOf));
  const [first, second]: [Box, Box] =
    width > height
      ? [
          { x, y, width: width * share, height },
          { x: x + width * share, y, width: width * (1 - share), height },
        ]
      : [
          { x, y, width, height: height * share },
          { x, y: y + height * share, width, height: height * (1 - share) },
        ];
  return [
    ...divide(items.slice(0, count), sizeOf, first),
    ...divide(items.slice(count), sizeOf, second),
  ];
}

/** How many of the sizes come closest to half of all, leaving at least one on each side. */
function firstHalf(sizes: readonly number[]): { readonly count: number; readonly share: number } {
  const total = sum(sizes, (size) => size);
  let count = 0;
  let taken = 0;
  for (const size of sizes.slice(0, -1)) {
    if (count > 0 && taken + size / 2 > total / 2) break;
    taken += size;
    count++;
  }
  return { count, share: total > 0 ? taken / total : 0.5 };
}

export function tileAt<Item>(tiles: readonly Tile<Item>[], x: number, y: number): Item | undefined {
  return tiles.find(
    (tile) => x >= tile.x && x < tile.x + tile.width && y >= tile.y && y < tile.y + tile.height,
  )?.item;
}
