import type { Claimant, Filter } from "./claimant";
import type { Scalars } from "./quantity/scalars";
import { covers, isZero } from "./quantity/scalars";
import type { Stock } from "./quantity/stock";
import { coversItems, coversStock, findStock } from "./quantity/stock";
import { mayUse } from "../../model/sharing/role";
import type { AllocatorState, Edge } from "./state";
import type { SupplyNode } from "./supply-node";
import { unreserved } from "./supply-node";

/** Stale heap entries are removed when they exceed the number of filters by this much. */
const sweepAbove = 1024;

/** A new refusal replaces an earlier one of the same node. */
export function refuse(
  state: AllocatorState,
  terms: Pick<Filter, "claimant" | "node" | "untilMs" | "refused">,
): void {
  const filter: Filter = { kind: "filter", ...terms };
  const { claimant, node } = terms;
  if (!claimant.filters.has(node)) state.filterCount++;
  claimant.filters.set(node, filter);
  state.deadlines.add(filter.untilMs, filter);
  if (state.deadlines.size > 2 * state.filterCount + sweepAbove)
    state.deadlines.keep((entry) => entry.kind === "edge" || holds(entry));
}

export function clearFilters(state: AllocatorState, claimant: Claimant): void {
  state.filterCount -= claimant.filters.size;
  claimant.filters.clear();
}

export function clearFilter(state: AllocatorState, claimant: Claimant, node: SupplyNode): void {
  if (claimant.filters.delete(node)) state.filterCount--;
}

/** The filter ends by itself, and its node becomes a candidate. */
export function expireFilter(state: AllocatorState, entry: Filter | Edge): void {
  if (entry.kind === "edge" || !holds(entry)) return;
  clearFilter(state, entry.claimant, entry.node);
  state.candidates.add(entry.node);
}

/**
 * Whether everything that could be offered lies within what was refused. `scalars`: the unreserved
 * part of the possible offer. Ports, item sets and reserved resources always go whole.
 */
export function isFiltered(claimant: Claimant, node: SupplyNode, scalars: Scalars): boolean {
  if (claimant.filters.size === 0) return false;
  const filter = claimant.filters.get(node);
  if (!filter) return false;
  const { refused } = filter;
  return node.free.every((stock, index) =>
    index === 0
      ? withinUnreserved(findStock(refused, stock.key), unreserved(node), scalars)
      : !mayUse(claimant.role.path, stock.role) || within(findStock(refused, stock.key), stock),
  );
}

function withinUnreserved(refused: Stock | undefined, items: Stock, scalars: Scalars): boolean {
  if (refused) return covers(refused.scalars, scalars) && coversItems(refused, items);
  return isZero(scalars) && items.ports.length === 0 && items.sets.length === 0;
}

function within(refused: Stock | undefined, stock: Stock): boolean {
  return refused !== undefined && coversStock(refused, stock);
}

function holds(filter: Filter): boolean {
  return filter.claimant.filters.get(filter.node) === filter;
}
