import type { Refusal } from "../../model/sharing/scheduler";
import type { FaultDomain } from "../../model/sharing/offer-wishes";
import type { Portion } from "../../model/sharing/portion";
import type { Stock } from "./quantity/stock";
import {
  addStock,
  coversItems,
  emptyLike,
  findStock,
  isEmpty,
  stockOf,
  subtractItems,
  subtractStock,
} from "./quantity/stock";
import { portion } from "../../model/sharing/portion";
import type { Scalars } from "./quantity/scalars";
import { at, kinds } from "./quantity/scalars";

/** A machine's own facts besides its resources. */
export interface NodeTraits {
  readonly hostname: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly domain: FaultDomain | undefined;
}

/** When a node is out of service. Monotonic. */
export interface Unavailability {
  readonly startMs: number;
  /** undefined: until further notice. */
  readonly endMs: number | undefined;
}

/** A node as its caller describes it to the allocator. */
export interface NodeTerms extends NodeTraits {
  /** In any number of parts. Parts with the same reservations are added up. */
  readonly resources: readonly Portion[];
}

export interface SupplyNode {
  readonly name: string;
  /** Increases with each new node, which gives a stable total order. */
  readonly serial: number;
  traits: NodeTraits;
  total: readonly Stock[];
  /**
   * The resources that nobody holds. The first stock is the unreserved one and always exists. The
   * others are never empty.
   */
  free: Stock[];
  /** By the holder's leaf of the fair tree. */
  readonly holdings: Map<number, Stock[]>;
  /**
   * Somebody holds more than `total` has. `free` must be recomputed whenever something is returned.
   */
  overdrawn: boolean;
  /** Why the node is not offered. undefined: it is. */
  inactive: Pick<Refusal, "rule" | "message"> | undefined;
  /** Room is held on it for a task, so no cycle offers it. */
  held: boolean;
  unavailability: Unavailability | undefined;
  /** The node is out of service right now. */
  closed: boolean;
  /** By framework: the state of its inverse offer, and when it may be asked again. */
  readonly inverse: Map<string, InverseAsked>;
  /** The used fraction of the node's most used scalar, as of the current cycle. */
  usedPart: number;
}

interface InverseAsked {
  readonly state: "unanswered" | "accepted" | "declined";
  readonly againAtMs: number;
}

export function newNode(name: string, serial: number, terms: NodeTerms): SupplyNode {
  const total = stocksOf(terms.resources);
  return {
    name,
    serial,
    traits: traitsOf(terms),
    total,
    free: cloneStocks(total),
    holdings: new Map(),
    overdrawn: false,
    inactive: undefined,
    held: false,
    unavailability: undefined,
    closed: false,
    inverse: new Map(),
    usedPart: 0,
  };
}

export function traitsOf({ hostname, attributes, domain }: NodeTraits): NodeTraits {
  return { hostname, attributes, domain };
}

/**
 * Adds portions up by their reservations. The unreserved stock comes first. The others are never
 * empty.
 */
export function stocksOf(portions: readonly Portion[]): Stock[] {
  const stocks = [stockOf(portion({}))];
  for (const part of portions) {
    const stock = stockOf(part);
    const same = findStock(stocks, stock.key);
    if (same) addStock(same, stock);
    else if (!isEmpty(stock)) stocks.push(stock);
  }
  return stocks;
}

export function isOfferable(node: SupplyNode): boolean {
  return node.inactive === undefined && !node.closed;
}

export function unreserved(node: SupplyNode): Stock {
  return node.free[0] as Stock;
}

/**
 * Recomputes `free` from `total` and the holdings. If more is held than exists, nothing of that
 * kind is free.
 */
export function recount(node: SupplyNode): void {
  const free = cloneStocks(node.total);
  const astray: Stock[] = [];
  node.overdrawn = false;
  for (const stocks of node.holdings.values())
    for (const held of stocks) {
      const from = findStock(free, held.key);
      if (!from || !coversItems(from, held)) astray.push(held);
      if (from) subtractStock(from, held);
    }
  // These were reserved differently since, or are gone from the node. Nobody else may have the
  // items before they are returned.
  for (const held of astray) for (const stock of free) subtractItems(stock, held);
  if (astray.length > 0) node.overdrawn = true;
  for (const { scalars } of free)
    for (let k = 0; k < kinds; k++) {
      if (at(scalars, k) >= 0) continue;
      scalars[k] = 0;
      node.overdrawn = true;
    }
  node.free = free.filter((stock, index) => index === 0 || !isEmpty(stock));
}

/** The fraction that is not free, for the most used scalar. */
export function usedPartOf({ total, free }: Pick<SupplyNode, "total" | "free">): number {
  let most = 0;
  for (let k = 0; k < kinds; k++) {
    const whole = sumOf(total, k);
    if (whole <= 0) continue;
    const part = 1 - sumOf(free, k) / whole;
    if (part > most) most = part;
  }
  return most;
}

export function sumOf(stocks: readonly Stock[], k: number): number {
  let sum = 0;
  for (let index = 0; index < stocks.length; index++)
    sum += (stocks[index] as Stock).scalars[k] as number;
  return sum;
}

/** Adds to `sum` in place. */
export function sumInto(sum: Scalars, stocks: readonly Stock[]): Scalars {
  for (let k = 0; k < kinds; k++) sum[k] = sumOf(stocks, k);
  return sum;
}

function cloneStocks(stocks: readonly Stock[]): Stock[] {
  return stocks.map((stock) => {
    const own = emptyLike(stock);
    addStock(own, stock);
    return own;
  });
}
