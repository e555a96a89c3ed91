import type { Supply } from "../../contract/index";
import type { Portion } from "../../model/sharing/portion";
import { choosePortions, joinPortions, subtractPortions } from "../../model/sharing/portion";
import { evenRank, withTasks } from "../../model/sharing/rank";
import type { Resources } from "../../model/sharing/resources";
import { noResources, sumResources } from "../../model/sharing/resources";
import type { Refusal } from "../../model/sharing/scheduler";
import type { TaskPort } from "../../model/task/task";
import { rangePortsOf, taskPortions } from "../../model/task/task";
import type { KnownTask } from "./known-task";
import type { Need } from "./need";
import type { NodeFacts } from "./node-facts";
import { isForGood, leavingRefusal } from "./nodes";
import type { Room } from "./placement";
import { Placing, unranked } from "./placement";
import type { QuotaRule } from "./quota-room";
import { QuotaRoom } from "./quota-room";

interface SpareRoom extends Room {
  portions: readonly Portion[];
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

interface Forecast {
  /** How many of the new tasks have a place. */
  readonly placed: number;
  /** The number of tasks on each node afterwards, including those that keep running. */
  readonly nodes: Readonly<Record<string, number>>;
  /** Why each node takes no more; empty if all have a place, or a quota leaves none. */
  readonly refusals: readonly Refusal[];
  /** The quota that leaves no more; undefined: none does. */
  readonly quota: QuotaRule | undefined;
}

/**
 * Tells where tasks would go if they were launched now. Nobody else's tasks are moved for them.
 * Changes nothing.
 */
export function forecast(question: Question): Forecast {
  const { need, count: wanted, staying, going, supply: whole, facts, explainHeldPort } = question;
  const supply = withoutLeaving(whole);
  const perNode = new Map<string, number>();
  for (const { node } of staying) count(perNode, node);
  const quota = new QuotaRoom(whole);
  const offered = new Set(whole.nodes.map(({ node }) => node));
  for (const one of going) quota.giveBack(taskPortions(one.spec), offered.has(one.node));
  const placing = new Placing({
    need,
    rooms: roomsOf(supply, going),
    facts,
    going,
    tasks: staying,
    rankOf: (node) => withTasks(evenRank, perNode.get(node) ?? 0),
    explainHeldPort,
  });
  let placed = 0;
  let refusals: readonly Refusal[] = [];
  let stopped: QuotaRule | undefined;
  while (placed < wanted) {
    const placement = placing.next();
    if (placement.kind === "refused") {
      refusals = [...withReserved(placement.refusals, supply), ...supply.refusals];
      break;
    }
    const { room, ports } = placement;
    const amounts = amountsOf(need, ports);
    const portions = choosePortions(room.portions, amounts);
    const rule = quota.take(portions);
    if (rule) {
      // The quota would refuse all later tasks on this node too.
      room.free = { ...noResources };
      stopped = rule;
      continue;
    }
    room.portions = subtractPortions(room.portions, portions);
    count(perNode, room.node);
    placing.fill(amounts);
    placed++;
  }
  return {
    placed,
    nodes: Object.fromEntries([...perNode].sort(([a], [b]) => (a < b ? -1 : 1))),
    refusals: stopped ? [] : refusals,
    quota: stopped,
  };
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
  return nodes.map(({ node, attributes, portions }): SpareRoom => {
    const leaving = going.filter((one) => one.node === node);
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
