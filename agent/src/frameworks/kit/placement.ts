import { subtractSets } from "../../model/sharing/item-set";
import { compareRanks, evenRank, type Rank, withTasks } from "../../model/sharing/rank";
import type { Resources } from "../../model/sharing/resources";
import {
  explainShortage,
  lackedAmount,
  noResources,
  subtractPorts,
  thousandths,
} from "../../model/sharing/resources";
import type { Refusal } from "../../model/sharing/scheduler";
import type { TaskPort, TaskSpec } from "../../model/task/task";
import { explainConstraint } from "./constraints";
import { Heap } from "./heap";
import type { KnownTask } from "./known-task";
import { isLostSight, placedBy } from "./known-task";
import type { Need } from "./need";
import type { NodeFacts } from "./node-facts";
import { OutsidePorts } from "./outside-ports";
import { choosePorts } from "./ports";
import { Spread } from "./spread";

/** A node with its free resources. */
export interface Candidate {
  readonly node: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly free: Resources;
  /** The search for its next port begins here. */
  readonly nextPort: number;
}

/** A candidate that is being filled. */
export interface Room extends Candidate, Suiting {
  /**
   * Changed in place: replacing it at each of thousands of placements would cost garbage
   * collection.
   */
  free: Left;
  nextPort: number;
  /** The tasks that were put here and are not launched yet. */
  readonly tasks?: readonly TaskSpec[];
  /** A service whose kept room is missing from `free`. */
  keptFor?: string | undefined;
}

type Left = { -readonly [Kind in keyof Resources]: Resources[Kind] };

/**
 * How well a room suits the need at hand. Kept in the room, as each of a thousand services ranks
 * all rooms.
 */
interface Suiting {
  rank: Rank;
  /** How many such tasks its cpus, memory and gpus are enough for, with the fraction. */
  fits: number;
}

/** A room before `Placing` has looked at it. */
export const unranked: Suiting = { rank: evenRank, fits: 0 };

export interface PlacingTerms<R extends Room> {
  readonly need: Need;
  readonly rooms: readonly R[];
  readonly facts: NodeFacts;
  /** Tasks that end first, and so hold no port. The rooms include their resources. */
  readonly going?: readonly KnownTask[] | undefined;
  /** Tasks that count for the constraints. They may be left out where there are no constraints. */
  readonly tasks: readonly KnownTask[];
  /** An update replaces these tasks. They count for limits, but not for an even spread. */
  readonly replaced?: ReadonlySet<KnownTask> | undefined;
  /** Absent: all nodes rank the same. */
  readonly rankOf?: ((node: string) => Rank) | undefined;
  /**
   * One sentence why a port keeps the task off this node although it looks free; undefined: none
   * does.
   */
  readonly explainHeldPort?: ((node: string) => string | undefined) | undefined;
  /** One sentence why the task's volumes keep it off this node; undefined: they do not. */
  readonly explainVolumes?: ((node: Candidate) => string | undefined) | undefined;
}

export type Placement<R extends Room> =
  | {
      readonly kind: "placed";
      readonly room: R;
      readonly ports: readonly TaskPort[];
      /** The room's `nextPort` after the task is placed. */
      readonly nextPort: number;
    }
  | { readonly kind: "refused"; readonly refusals: readonly Refusal[] };

/** Allows for rounding errors: a room that nearly fits is examined exactly. */
const almostOne = 0.999;

type Verdict =
  | { readonly kind: "fits"; readonly ports: readonly TaskPort[]; readonly nextPort: number }
  | { readonly kind: "refused"; readonly why: Refusal };

/**
 * Finds places for equal tasks, one after the other. Filters come first, and each says why it turns
 * a node down. The best of the remaining nodes has, in this order: the best `Rank`, no
 * free GPUs if the task needs none, room for the fewest such tasks, the least free memory, the
 * first name. So nodes fill up one after the other, and whole nodes stay free for large tasks.
 * Nobody else fills the rooms meanwhile, so a node that was turned down stays out. GROUP_BY is the
 * exception: it lets a group have more as soon as all groups have as many.
 */
export class Placing<R extends Room> {
  private readonly heap: Heap<R>;
  /** One for each attribute that a constraint names. */
  private readonly spreads = new Map<string, Spread>();
  private readonly spread = (attribute: string): Spread => this.spreads.get(attribute) as Spread;
  /** Turned down by GROUP_BY until the other groups have filled up. */
  private readonly aside: R[] = [];
  private readonly amounts: Resources;
  /** All refusals share it. */
  private readonly needed: Refusal["needed"];
  private readonly outside: OutsidePorts;

  constructor(private readonly terms: PlacingTerms<R>) {
    const { need, rooms, rankOf, facts, going = [] } = terms;
    this.outside = new OutsidePorts(need, facts, new Set(going.map(({ spec }) => spec.id)));
    const { cpus, memMiB, gpus = 0 } = need;
    this.amounts = { ...noResources, cpus, memMiB, gpus };
    this.needed = { cpus, memMiB, gpus };
    const fitting: R[] = [];
    for (const room of rooms) {
      room.fits = this.fitsIn(room);
      // Full rooms would come first, and each would be examined in vain.
      if (room.fits <= almostOne) continue;
      room.rank = rankOf?.(room.node) ?? evenRank;
      fitting.push(room);
    }
    const sparesGpus = gpus === 0 && fitting.some(({ free }) => free.gpus > 0);
    this.heap = new Heap(sparesGpus ? sparingGpus : comesBefore, fitting);
    for (const { attribute } of need.constraints)
      if (!this.spreads.has(attribute)) this.spreads.set(attribute, spreadOf(terms, attribute));
  }

  next(): Placement<R> {
    const { heap } = this;
    for (let room = heap.top(); room; room = heap.top()) {
      const verdict = this.examine(room);
      if (verdict.kind === "fits") {
        const { ports, nextPort } = verdict;
        return { kind: "placed", room, ports, nextPort };
      }
      heap.pop();
      if (verdict.why.constraint?.operator === "GROUP_BY") this.aside.push(room);
    }
    const refusals = this.terms.rooms.flatMap((room) => {
      const verdict = this.examine(room);
      return verdict.kind === "fits" ? [] : verdict.why;
    });
    return { kind: "refused", refusals };
  }

  /** Places a task with these resources on the node that `next` has just returned. */
  fill(taken: Resources): void {
    const room = this.heap.top();
    if (!room) return;
    takeFrom(room.free, taken);
    room.rank = withTasks(room.rank, 1);
    room.fits = this.fitsIn(room);
    this.heap.topChanged();
    this.count(room);
  }

  /** Whether all filters pass the room. */
  takes(room: Room): boolean {
    return this.examine(room).kind === "fits";
  }

  /** Counts one more task on this node for the constraints and the ports outside the range. */
  count(room: Pick<Room, "node" | "attributes">): void {
    this.outside.take(room.node);
    let filledUp = false;
    for (const [attribute, spread] of this.spreads) {
      const { fewest } = spread;
      spread.add(attribute === "node" ? room.node : room.attributes[attribute]);
      filledUp ||= spread.fewest > fewest;
    }
    if (filledUp) for (const one of this.aside.splice(0)) this.heap.push(one);
  }

  private fitsIn({ free }: Room): number {
    const { cpus, memMiB, gpus } = this.amounts;
    const fits = Math.min(free.cpus / cpus, free.memMiB / memMiB);
    return gpus === 0 ? fits : Math.min(fits, free.gpus / gpus);
  }

  private examine(room: Room): Verdict {
    const { need, facts, explainVolumes } = this.terms;
    const { node, attributes, free } = room;
    const apart = explainVolumes?.(room);
    if (apart !== undefined) return refused({ node, rule: "volume", message: apart });
    for (const constraint of need.constraints) {
      const message = explainConstraint(constraint, { node, attributes, spread: this.spread });
      if (message !== undefined) return refused({ node, rule: "constraint", message, constraint });
    }
    const foreign = facts.explainImage(need.image, node);
    if (foreign !== undefined) return refused({ node, rule: "platform", message: foreign });
    const shortage = explainShortage(free, this.amounts);
    if (shortage !== undefined)
      return refused({
        node,
        rule: "resources",
        message: shortage + keptWords(room),
        lacks: lackedAmount(free, this.amounts),
        needed: this.needed,
        // A copy, because the room changes in place.
        free: { cpus: free.cpus, memMiB: free.memMiB, gpus: free.gpus },
      });
    return this.examinePorts(room);
  }

  private examinePorts({ node, free, nextPort, tasks }: Room): Verdict {
    const { need, explainHeldPort } = this.terms;
    const held = explainHeldPort?.(node) ?? this.outside.explain(node, tasks);
    if (held !== undefined) return refused({ node, rule: "port", message: held });
    const choice = choosePorts(need, free.ports, nextPort, this.outside.has);
    if (choice.kind === "refused") return refused({ node, rule: "port", message: choice.message });
    return { kind: "fits", ports: choice.ports, nextPort: choice.nextPort };
  }
}

function keptWords({ keptFor }: Room): string {
  return keptFor === undefined ? "" : `, beside the room that is kept for '${keptFor}'`;
}

function refused(why: Refusal): Verdict {
  return { kind: "refused", why };
}

/** As `subtractResources`, in place. */
function takeFrom(free: Left, taken: Resources): void {
  free.cpus = thousandths(free.cpus - taken.cpus);
  free.memMiB = thousandths(free.memMiB - taken.memMiB);
  free.diskMiB = thousandths(free.diskMiB - taken.diskMiB);
  free.gpus -= taken.gpus;
  free.ports = subtractPorts(free.ports, taken.ports);
  free.sets = subtractSets(free.sets, taken.sets);
}

/** Nodes with GPUs are left to tasks that need GPUs, as far as the spread allows. */
function sparingGpus(a: Room, b: Room): boolean {
  const [ofA, ofB] = [a.free.gpus > 0, b.free.gpus > 0];
  return ofA !== ofB && compareRanks(a.rank, b.rank) === 0 ? ofB : comesBefore(a, b);
}

function comesBefore(a: Room, b: Room): boolean {
  const order = compareRanks(a.rank, b.rank);
  if (order !== 0) return order < 0;
  if (a.fits !== b.fits) return a.fits < b.fits;
  const memory = b.free.memMiB - a.free.memMiB;
  return memory === 0 ? a.node < b.node : memory > 0;
}

/** These constraints must hold at every moment, also while old and new tasks run side by side. */
const limits: readonly string[] = ["UNIQUE", "MAX_PER", "CLUSTER"];

/** Tasks on nodes that are unavailable do not count for constraints. */
function spreadOf(terms: PlacingTerms<Room>, attribute: string): Spread {
  const { need, rooms, tasks, replaced } = terms;
  const isLimited = need.constraints.some(
    (one) => one.attribute === attribute && limits.includes(one.operator),
  );
  const attributes = new Map(rooms.map((one) => [one.node, one.attributes]));
  const known = rooms.flatMap((one) =>
    attribute === "node" ? one.node : (one.attributes[attribute] ?? []),
  );
  const taken = tasks
    .filter((one) => !isLostSight(one) && (isLimited || !replaced?.has(one)))
    .map((one) => placedBy(one, attribute) ?? attributes.get(one.node)?.[attribute]);
  return new Spread(known, taken);
}
