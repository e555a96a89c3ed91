import type { Supply } from "../../contract/index";
import { grouped } from "../../model/groups";
import type { Portion } from "../../model/sharing/portion";
import { choosePortions, joinPortions, subtractPortions } from "../../model/sharing/portion";
import { evenRank, withTasks } from "../../model/sharing/rank";
import type { Resources } from "../../model/sharing/resources";
import { noResources, sumResources } from "../../model/sharing/resources";
import type { Refusal } from "../../model/sharing/scheduler";
import type { TaskPort, TaskSpec } from "../../model/task/task";
import { rangePortsOf, taskPortions } from "../../model/task/task";
import type { KnownTask } from "./known-task";
import type { Need } from "./need";
import type { NodeFacts } from "./node-facts";
import { isForGood, leavingRefusal } from "./nodes";
import type { PlacingTerms, Room } from "./placement";
import { Placing, unranked } from "./placement";
import type { QuotaRule } from "./quota-room";
import { QuotaRoom } from "./quota-room";

export interface SpareRoom extends Room {
  portions: readonly Portion[];
  tasks?: TaskSpec[];
}

interface Question {
  readonly need: Need;
  /** The number of such tasks to launch. */
  readonly count: number;
  readonly supply: Supply;
  readonly facts: NodeFacts;
  /** Tasks of the same kind that keep running. */
  readonly staying: readonly KnownTask[];
  /** Tasks that end first, and leave their resources to the new ones. */
  readonly going: readonly KnownTask[];
  /** As in `PlacingTerms`. */
  readonly explainHeldPort?: ((node: string) => string | undefined) | undefined;
}

export interface Filled {
  /** How many of the new tasks have a place. */
  readonly placed: number;
  /** Why each node takes no more; empty if all have a place, or a quota leaves none. */
  readonly refusals: readonly Refusal[];
  /** The quota that leaves no more; undefined: none does. */
  readonly quota: QuotaRule | undefined;
}

interface Forecast extends Filled {
  /** The number of tasks on each node afterwards, including those that keep running. */
  readonly nodes: Readonly<Record<string, number>>;
}

/**
 * Tells where tasks would go if they were launched now. Nobody else's tasks are moved for them.
 * Changes nothing.
 */
export function forecast(question: Question): Forecast {
  const { need, count: wanted, staying, going, supply, facts, explainHeldPort } = question;
  const perNode = new Map<string, number>();
  for (const { node } of staying) count(perNode, node);
  const spare = new SpareRooms(supply, going);
  const terms = {
    need,
    rooms: spare.rooms,
    facts,
    going,
    tasks: staying,
    rankOf: (node: string) => withTasks(evenRank, perNode.get(node) ?? 0),
    explainHeldPort,
  };
  const filled = spare.fill(terms, wanted, ({ node }) => count(perNode, node));
  return {
    ...filled,
    nodes: Object.fromEntries([...perNode].sort(([a], [b]) => (a < b ? -1 : 1))),
  };
}

/** A copy of the supply, which one forecast after the other may fill. */
export class SpareRooms {
  readonly rooms: readonly SpareRoom[];
  private readonly supply: Supply;
  private readonly quota: QuotaRoom;

  /** `going`: tasks that end first, and leave their resources to the new ones. */
  constructor(whole: Supply, going: readonly KnownTask[]) {
    this.supply = withoutLeaving(whole);
    this.rooms = roomsOf(this.supply, going);
    this.quota = new QuotaRoom(whole);
    const offered = new Set(whole.nodes.map(({ node }) => node));
    for (const one of going) this.quota.giveBack(taskPortions(one.spec), offered.has(one.node));
  }

  /** Places equal tasks until one has no place. `terms.rooms` are some or all of `rooms`. */
  fill(
    terms: PlacingTerms<SpareRoom>,
    wanted: number,
    onPlaced: (room: SpareRoom, ports: readonly TaskPort[]) => void,
  ): Filled {
    const placing = new Placing(terms);
    const closed = new Map<SpareRoom, SpareRoom["free"]>();
    let placed = 0;
    let refusals: readonly Refusal[] = [];
    let quota: QuotaRule | undefined;
    while (placed < wanted) {
      const placement = placing.next();
      if (placement.kind === "refused") {
        refusals = [...withReserved(placement.refusals, this.supply), ...this.supply.refusals];
        break;
      }
      const { room, ports } = placement;
      const amounts = amountsOf(terms.need, ports);
      const portions = choosePortions(room.portions, amounts);
      const rule = this.quota.take(portions);
      if (rule) {
        // The quota would refuse all later tasks of this size on this node too.
        closed.set(room, room.free);
        room.free = { ...noResources };
        quota = rule;
        continue;
      }
      room.portions = subtractPortions(room.portions, portions);
      placing.fill(amounts);
      onPlaced(room, ports);
      placed++;
    }
    for (const [room, free] of closed) room.free = free;
    return { placed, refusals: quota ? [] : refusals, quota };
  }

  /** The supply without what has been filled. */
  left(): Supply {
    const portions = new Map(this.rooms.map((room) => [room.node, room.portions]));
    const nodes = this.supply.nodes.map((one) => ({
      ...one,
      portions: portions.get(one.node) ?? [],
    }));
    return { ...this.supply, nodes, ...this.quota.rest() };
  }
}

/** `role` in the words of the framework: `the services' role`. */
export function explainQuota(rule: QuotaRule, role: string): string {
  return rule === "limit"
    ? `the quota limit of ${role}, or of one above it, leaves no more. Raise it (covey roles set), or ask for less`
    : "what else is free is kept for the guarantees of other roles. Add a node, lower a guarantee (covey roles set), or ask for less";
}

function withoutLeaving({ nodes, refusals, ...room }: Supply): Supply {
  const leaving = nodes.filter(({ unavailability }) => isForGood(unavailability));
  return {
    nodes: nodes.filter((one) => !leaving.includes(one)),
    refusals: [...leaving.map(({ node }) => leavingRefusal(node)), ...refusals],
    ...room,
  };
}

/**
 * A node may have free resources that are reserved for other roles. The refusal names those roles.
 */
function withReserved(refusals: readonly Refusal[], { nodes }: Supply): readonly Refusal[] {
  const reservedFor = new Map(nodes.map((one) => [one.node, one.reservedFor]));
  return refusals.map((refusal) => {
    const roles = reservedFor.get(refusal.node) ?? [];
    if (refusal.rule !== "resources" || roles.length === 0) return refusal;
    const names = roles.map((role) => `'${role}'`).join(", ");
    return { ...refusal, roles, message: `${refusal.message}, and what is reserved for ${names}` };
  });
}

function roomsOf({ nodes }: Supply, going: readonly KnownTask[]): SpareRoom[] {
  const byNode = grouped(going, ({ node }) => node);
  return nodes.map(({ node, attributes, portions }): SpareRoom => {
    const leaving = byNode.get(node) ?? [];
    const spare = joinPortions([...portions, ...leaving.flatMap((one) => taskPortions(one.spec))]);
    return {
      node,
      attributes,
      free: sumResources(spare),
      portions: spare,
      nextPort: 0,
      ...unranked,
    };
  });
}

function amountsOf({ cpus, memMiB, gpus = 0 }: Need, ports: readonly TaskPort[]): Resources {
  return {
    ...noResources,
    cpus,
    memMiB,
    gpus,
    ports: rangePortsOf(ports),
  };
}

function count(counts: Map<string, number>, node: string): void {
  counts.set(node, (counts.get(node) ?? 0) + 1);
}
