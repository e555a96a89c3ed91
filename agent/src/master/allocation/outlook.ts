import type { Portion } from "../../model/sharing/portion";
import { joinPortions } from "../../model/sharing/portion";
import type { Refusal } from "../../model/sharing/scheduler";
import type { Claimant } from "./claimant";
import { explainAbsence, explainIneligibility } from "./explain";
import type { Scalars, ScalarUnits } from "./quantity/scalars";
import { addScaled, at, copyScalars, scalarKinds, zeroScalars } from "./quantity/scalars";
import type { Stock } from "./quantity/stock";
import { portionOf } from "./quantity/stock";
import { mayUse } from "../../model/sharing/role";
import { owed, roomBesideGuarantees, roomUnderLimits } from "./roles";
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
  const back = knownOf(state, offered);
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
  return { nodes, refusals, ...quotaRoom(state, claimant, { returned: offered, taken: [] }) };
}

export function partOf(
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

/** Resources that would be free again, and free ones that would be taken. */
export interface Supposed {
  readonly returned: readonly Offered[];
  readonly taken: readonly Offered[];
}

export function quotaRoom(
  state: AllocatorState,
  { role }: Claimant,
  supposed: Supposed,
): Pick<Outlook, "underLimits" | "besideGuarantees"> {
  return supposing(state, supposed, (available) => ({
    underLimits: amountsOf((k) => roomUnderLimits(role, k)),
    besideGuarantees: amountsOf((k) =>
      roomBesideGuarantees(owed(role, k), at(available, k), at(state.roles.headroom, k)),
    ),
  }));
}

/** The sum of the cluster's fractions by which the unmet guarantees exceed what is free. */
export function guaranteesLack(state: AllocatorState, supposed: Supposed): number {
  const { roles, tree } = state;
  return supposing(state, supposed, (available) =>
    scalarKinds.reduce(
      (sum, _, k) =>
        sum +
        Math.max(0, at(roles.headroom, k) - Math.max(0, at(available, k))) /
          (at(tree.total, k) || 1),
      0,
    ),
  );
}

/** Quota counts offered resources as consumed. They are changed for the calculation, and then changed back exactly. */
function supposing<T>(
  state: AllocatorState,
  { returned, taken }: Supposed,
  calculate: (available: Scalars) => T,
): T {
  const available = zeroScalars();
  copyScalars(state.available, available);
  const changesOf = (all: readonly Offered[], freed: 1 | -1) =>
    knownOf(state, all).map(({ holder, node, portions }) => {
      const { scalars } = stocksOf(portions)[0] as Stock;
      if (isOfferable(node)) addScaled(available, scalars, freed);
      return { role: holder.role, scalars, freed };
    });
  const changes = [...changesOf(returned, 1), ...changesOf(taken, -1)];
  for (const { role, scalars, freed } of changes)
    state.roles.consume(role, scalars, freed === 1 ? -1 : 1);
  const result = calculate(available);
  for (const { role, scalars, freed } of changes) state.roles.consume(role, scalars, freed);
  return result;
}

function knownOf(state: AllocatorState, offered: readonly Offered[]): Returned[] {
  return offered.flatMap(({ framework, role, node: name, portions }) => {
    const node = state.nodes.get(name);
    const holder = state.frameworks.get(framework)?.claimants.get(role);
    return node && holder ? [{ holder, node, portions }] : [];
  });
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
