import { giveBackAll } from "./holdings";
import { addScaled, zeroScalars } from "./quantity/scalars";
import type { Stock } from "./quantity/stock";
import { clearFilter } from "./filters";
import { AllocationError } from "./state";
import type { AllocatorState } from "./state";
import type { NodeTerms, SupplyNode } from "./supply-node";
import {
  isOfferable,
  newNode,
  recount,
  stocksOf,
  sumInto,
  traitsOf,
  unreserved,
} from "./supply-node";

export function addNode(state: AllocatorState, name: string, terms: NodeTerms): void {
  if (state.nodes.has(name)) throw new AllocationError(`node '${name}' already exists`);
  const node = newNode(name, ++state.serial, terms);
  state.nodes.set(name, node);
  count(state, node.total, 1);
  if (isOfferable(node)) addScaled(state.available, unreserved(node).scalars, 1);
  state.candidates.add(node);
  state.limitsEased = true;
}

/**
 * Changes the node's resources or traits. Holders keep what they have, and filters on the node end.
 */
export function updateNode(state: AllocatorState, name: string, terms: NodeTerms): void {
  const node = state.node(name);
  const before = node.total;
  node.traits = traitsOf(terms);
  node.total = stocksOf(terms.resources);
  count(state, node.total, 1);
  count(state, before, -1);
  state.touch(node, () => recount(node));
  forgetFilters(state, node);
}

/** Removes the node and everything held on it. */
export function removeNode(state: AllocatorState, name: string): void {
  const node = state.node(name);
  for (const leaf of [...node.holdings.keys()]) {
    const claimant = state.claimants[leaf];
    if (claimant) giveBackAll(state, claimant, node);
  }
  if (isOfferable(node)) addScaled(state.available, unreserved(node).scalars, -1);
  forgetFilters(state, node);
  count(state, node.total, -1);
  state.nodes.delete(name);
  state.candidates.delete(node);
  state.heldBack.delete(node);
  state.unavailable.delete(node);
}

/**
 * Counts a node's total. The new total is added before the old one is subtracted, so that no role
 * is forgotten in between.
 */
function count(state: AllocatorState, total: readonly Stock[], times: 1 | -1): void {
  state.tree.changeTotal(sumInto(zeroScalars(), total), times);
  // Reserved resources count as consumed, whoever holds them.
  for (const { role: path, scalars } of total) {
    if (path === undefined) continue;
    const role = times === 1 ? state.roles.retain(path) : state.roles.find(path);
    if (!role) continue;
    state.roles.consume(role, scalars, times);
    if (times === -1) state.roles.release(role);
  }
}

function forgetFilters(state: AllocatorState, node: SupplyNode): void {
  for (const framework of state.frameworks.values())
    for (const claimant of framework.claimants.values()) clearFilter(state, claimant, node);
}
