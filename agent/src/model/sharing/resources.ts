import type { ItemSet } from "./item-set";
import { explainMissingItem, noSets, subtractSets, uniteSets } from "./item-set";

/**
 * The resources of a node, or the needs of a task. Scalars keep three decimals, as in Mesos
 * (src/common/values.cpp), so that taking 0.1 + 0.2 and returning it leaves nothing behind.
 */
export interface PortRange {
  /** The first and last port, both included. */
  readonly begin: number;
  readonly end: number;
}

export interface Resources {
  readonly cpus: number;
  readonly memMiB: number;
  readonly diskMiB: number;
  /** Whole gpus only, because a task uses a gpu exclusively. */
  readonly gpus: number;
  /** Sorted and disjoint. */
  readonly ports: readonly PortRange[];
  /** In the form of `normaliseSets`. */
  readonly sets: readonly ItemSet[];
}

export const noResources: Resources = {
  cpus: 0,
  memMiB: 0,
  diskMiB: 0,
  gpus: 0,
  ports: [],
  sets: noSets,
};

export function addResources(a: Resources, b: Resources): Resources {
  return {
    cpus: thousandths(a.cpus + b.cpus),
    memMiB: thousandths(a.memMiB + b.memMiB),
    diskMiB: thousandths(a.diskMiB + b.diskMiB),
    gpus: a.gpus + b.gpus,
    ports: unitePorts(a.ports, b.ports),
    sets: uniteSets(a.sets, b.sets),
  };
}

/**
 * Scalars may drop below zero, so callers check `coversResources` first. Ports and items that are
 * not there are ignored.
 */
export function subtractResources(a: Resources, b: Resources): Resources {
  return {
    cpus: thousandths(a.cpus - b.cpus),
    memMiB: thousandths(a.memMiB - b.memMiB),
    diskMiB: thousandths(a.diskMiB - b.diskMiB),
    gpus: a.gpus - b.gpus,
    ports: subtractPorts(a.ports, b.ports),
    sets: subtractSets(a.sets, b.sets),
  };
}

export function sumResources(all: Iterable<Resources>): Resources {
  let [cpus, memMiB, diskMiB, gpus] = [0, 0, 0, 0];
  const ports: PortRange[] = [];
  let sets = noSets;
  for (const one of all) {
    cpus = thousandths(cpus + one.cpus);
    memMiB = thousandths(memMiB + one.memMiB);
    diskMiB = thousandths(diskMiB + one.diskMiB);
    gpus += one.gpus;
    for (const range of one.ports) ports.push(range);
    sets = uniteSets(sets, one.sets);
  }
  return { cpus, memMiB, diskMiB, gpus, ports: normalisePorts(ports), sets };
}

export function coversResources(have: Resources, need: Resources): boolean {
  // A plan asks this of every node, and most say no: the sentence would cost more than the answer.
  return lackedAmount(have, need) === undefined && explainShortage(have, need) === undefined;
}

export const amountWords = {
  cpus: "cpus",
  memMiB: "MiB of memory",
  diskMiB: "MiB of disk",
  gpus: "gpus",
} as const;

/** The first amount of which `have` has less than `need`. undefined: it has enough of each. */
export function lackedAmount(
  have: Resources,
  need: Resources,
): keyof typeof amountWords | undefined {
  if (thousandths(need.cpus) > thousandths(have.cpus)) return "cpus";
  if (thousandths(need.memMiB) > thousandths(have.memMiB)) return "memMiB";
  if (thousandths(need.diskMiB) > thousandths(have.diskMiB)) return "diskMiB";
  return need.gpus > have.gpus ? "gpus" : undefined;
}

/**
 * One sentence about the first thing that `have` lacks for `need`. undefined: nothing is missing.
 */
export function explainShortage(have: Resources, need: Resources): string | undefined {
  const kind = lackedAmount(have, need);
  if (kind) return `needs ${need[kind]} ${amountWords[kind]}, ${have[kind]} free`;
  const lacking = missingPort(have.ports, need.ports);
  if (lacking !== undefined) return `port ${lacking} is taken or not offered here`;
  return explainMissingItem(have.sets, need.sets);
}

/** In the form of a node's configuration: `80,31000-32000`. */
export function portsText(ranges: readonly PortRange[]): string {
  return ranges.map(({ begin, end }) => (begin === end ? begin : `${begin}-${end}`)).join(",");
}

/** `ranges` must be sorted and disjoint. */
export function holdsPort(ranges: readonly PortRange[], port: number): boolean {
  const range = ranges[firstFrom(ranges, port)];
  return range !== undefined && range.begin <= port;
}

/**
 * The first port from `port` on. `ranges` must be sorted and disjoint. undefined: there is none.
 */
export function firstPortFrom(ranges: readonly PortRange[], port: number): number | undefined {
  const range = ranges[firstFrom(ranges, port)];
  return range && Math.max(range.begin, port);
}

/** Both lists must be sorted and disjoint, and so is the result. */
export function intersectPorts(
  a: readonly PortRange[],
  b: readonly PortRange[],
): readonly PortRange[] {
  return subtractPorts(b, subtractPorts(b, a));
}

/**
 * Both lists must be sorted and disjoint, and so is the result. Ports of `taken` that are not there
 * are ignored.
 */
export function subtractPorts(
  ranges: readonly PortRange[],
  taken: readonly PortRange[],
): readonly PortRange[] {
  const [only] = taken;
  if (!only || ranges.length === 0) return ranges;
  return taken.length === 1 ? withoutRange(ranges, only) : withoutRanges(ranges, taken);
}

export function singlePort(port: number): PortRange {
  return { begin: port, end: port };
}

/** Sorts ranges and joins those that overlap or touch. */
export function normalisePorts(ranges: readonly PortRange[]): readonly PortRange[] {
  if (ranges.length < 2) return ranges;
  const sorted = [...ranges].sort((a, b) => a.begin - b.begin);
  const joined: PortRange[] = [];
  for (const range of sorted) {
    const last = joined.at(-1);
    if (last && range.begin <= last.end + 1)
      joined[joined.length - 1] = {
        begin: last.begin,
        end: Math.max(last.end, range.end),
      };
    else joined.push(range);
  }
  return joined;
}

function unitePorts(a: readonly PortRange[], b: readonly PortRange[]): readonly PortRange[] {
  if (a.length === 0) return b;
  return b.length === 0 ? a : normalisePorts([...a, ...b]);
}

/** The first needed port that is not there. */
function missingPort(have: readonly PortRange[], need: readonly PortRange[]): number | undefined {
  for (const { begin, end } of need) {
    let port = begin;
    for (let index = firstFrom(have, begin); port <= end; index++) {
      const range = have[index];
      if (!range || range.begin > port) return port;
      port = range.end + 1;
    }
  }
  return undefined;
}

/** One pass over both lists: on a node with many tasks, offers consist of many ranges. */
function withoutRanges(
  ranges: readonly PortRange[],
  taken: readonly PortRange[],
): readonly PortRange[] {
  const rest: PortRange[] = [];
  let next = 0;
  for (const range of ranges) {
    let { begin } = range;
    for (let one = taken[next]; one && one.begin <= range.end; one = taken[++next]) {
      if (begin < one.begin) rest.push({ begin, end: one.begin - 1 });
      begin = Math.max(begin, one.end + 1);
      // This range may reach into the next one.
      if (one.end > range.end) break;
    }
    if (begin <= range.end) rest.push(begin === range.begin ? range : { begin, end: range.end });
  }
  return rest;
}

function withoutRange(ranges: readonly PortRange[], taken: PortRange): readonly PortRange[] {
  const first = firstFrom(ranges, taken.begin);
  const rest: PortRange[] = [];
  let next = first;
  for (let range = ranges[next]; range && range.begin <= taken.end; range = ranges[++next]) {
    if (range.begin < taken.begin) rest.push({ begin: range.begin, end: taken.begin - 1 });
    if (taken.end < range.end) rest.push({ begin: taken.end + 1, end: range.end });
  }
  return next === first ? ranges : ranges.toSpliced(first, next - first, ...rest);
}

/**
 * The index of the first range that ends at this port or later. A node with many tasks has many
 * ranges, so this is a binary search.
 */
function firstFrom(ranges: readonly PortRange[], port: number): number {
  let low = 0;
  let high = ranges.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ranges[middle] as PortRange).end < port) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Rounds to the three decimals that are kept. Adding 0 turns -0, which prints and compares oddly,
 * into 0.
 */
export function thousandths(value: number): number {
  return Math.round(value * 1000) / 1000 + 0;
}
