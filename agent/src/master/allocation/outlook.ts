import type { Portion } from "../../model/sharing/portion";
import { joinPortions } from "../../model/sharing/portion";
import type { Refusal } from "../../model/sharing/scheduler";
import type { Claimant } from "./claimant";
import { explainAbsence, explainIneligibility } from "./explain";
import type { ScalarUnits } from "./quantity/scalars";
import { addScaled, at, copyScalars, scalarKinds, zeroScalars } from "./quantity/scalars";
import type { Stock } from "./quantity/stock";
import { portionOf } from "./quantity/stock";
import { mayUse, owed, roomBesideGuarantees, roomUnderLimits } from "./roles";
import type { AllocatorState } from "./state";
import type { SupplyNode } from "./supply-node";
import { isOfferable, stocksOf } from "./supply-node";

/** An unanswered offer, in the form of its grant. */
export interface Offered {
  readonly framework: string;
  readonly role: string;
  readonly node: string;
  readonly portions: readonly Portion[];
}

/**
 * The resources that a framework could receive in one of its roles without moving anybody's tasks.
 */
export interface Outlook {
  readonly nodes: readonly {
    readonly node: string;
    readonly portions: readonly Portion[];
    /** Other roles for which some of the node is reserved and free. */
    readonly reservedFor: readonly string[];
  }[];
  /** Why the remaining nodes offer it nothing. */
  readonly refusals: readonly Refusal[];
  /** How much unreserved resources the limits allow in all. A missing kind is not limited. */
  readonly underLimits: ScalarUnits;
  /** The same for the guarantees of other roles. */
  readonly besideGuarantees: ScalarUnits;
}

/**
 * Assumes that all offers were returned. Ignores the framework's filters and whether it has
 * suppressed offers.
 */
export function outlook(
  state: AllocatorState,
  claimant: Claimant,
  offered: readonly Offered[],
): Outlook {
  const back = offered.flatMap(({ framework, role, node: name, portions }) => {
    const node = state.nodes.get(name);
    const holder = state.frameworks.get(framework)?.claimants.get(role);
    return node && holder ? [{ holder, node, portions }] : [];
  });
  const portionsBack = new Map<SupplyNode, Portion[]>();
  for (const { node, portions } of back)
    portionsBack.set(node, [...(portionsBack.get(node) ?? []), ...portions]);
  const nodes: Outlook["nodes"][number][] = [];
  const refusals: Refusal[] = [];
  for (const node of state.nodes.values()) {
    const why = explainAbsence(node) ?? explainIneligibility(claimant, node, state.options.region);
    if (why) refusals.push({ node: node.name, ...why });
    else nodes.push(partOf(node, claimant, portionsBack.get(node) ?? []));
  }
  return { nodes, refusals, ...roomWith(state, claimant, back) };
}

function partOf(
  node: SupplyNode,
  { role: { path } }: Claimant,
  back: readonly Portion[],
): Outlook["nodes"][number] {
  const free = joinPortions([...node.free.map(portionOf), ...back]).map((one) => ({
    one,
    reservedFor: one.reservations.at(-1)?.role,
  }));
  const others = free.flatMap(({ reservedFor }) =>
    reservedFor === undefined || mayUse(path, reservedFor) ? [] : [reservedFor],
  );
  return {
    node: node.name,
    portions: free.flatMap(({ one, reservedFor }) => (mayUse(path, reservedFor) ? [one] : [])),
    reservedFor: [...new Set(others)].sort(),
  };
}

/**
 * Quota counts offered resources as consumed. They are subtracted for this calculation and then
 * added back exactly.
 */
function roomWith(
  state: AllocatorState,
  { role }: Claimant,
  back: readonly Returned[],
): Pick<Outlook, "underLimits" | "besideGuarantees"> {
  const { roles } = state;
  const available = zeroScalars();
  copyScalars(state.available, available);
  const unreserved = back.map(({ holder, node, portions }) => {
    const { scalars } = stocksOf(portions)[0] as Stock;
    if (isOfferable(node)) addScaled(available, scalars, 1);
    return { role: holder.role, scalars };
  });
  for (const one of unreserved) roles.consume(one.role, one.scalars, -1);
  const underLimits = amountsOf((k) => roomUnderLimits(role, k));
  const besideGuarantees = amountsOf((k) =>
    roomBesideGuarantees(owed(role, k), at(available, k), at(roles.headroom, k)),
  );
  for (const one of unreserved) roles.consume(one.role, one.scalars, 1);
  return { underLimits, besideGuarantees };
}

interface Returned {
  readonly holder: Claimant;
  readonly node: SupplyNode;
  readonly portions: readonly Portion[];
}

function amountsOf(room: (k: number) => number): ScalarUnits {
  return Object.fromEntries(
    scalarKinds.flatMap((kind, k) => {
      const left = room(k);
      return left === Infinity ? [] : [[kind, left / 1000]];
    }),
  );
}
