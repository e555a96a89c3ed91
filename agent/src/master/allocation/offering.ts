import type { Claimant } from "./claimant";
import { isWorth } from "./claimant";
import { ineligibility } from "./eligibility";
import { portionOf, addToStocks, emptyLike, isEmpty, takeItems } from "./quantity/stock";
import type { Portion } from "../../model/sharing/portion";
import type { Scalars } from "./quantity/scalars";
import { addScaled, copyScalars, scalarKinds, zeroScalars } from "./quantity/scalars";
import type { Stock } from "./quantity/stock";
import { isFiltered } from "./filters";
import { mayUse } from "../../model/sharing/role";
import { owed, roomBesideGuarantees, roomUnderLimits } from "./roles";
import type { Role } from "./roles";
import type { AllocatorState } from "./state";
import type { SupplyNode } from "./supply-node";
import { unreserved } from "./supply-node";

const dimensions = scalarKinds.length;

/** `guarantees`: only toward quota guarantees. `fair`: whatever limits and headroom allow. */
export type Stage = "guarantees" | "fair";

/** The resources of one node that one claimant has received in this cycle. */
export interface Taking {
  readonly claimant: Claimant;
  readonly node: SupplyNode;
  readonly portions: Portion[];
}

interface Hold {
  readonly leaf: number;
  readonly scalars: Scalars;
}

/** Why the claimant receives nothing. */
export type Hindrance =
  NonNullable<ReturnType<typeof ineligibility>> | "nothing-owed" | "too-little" | "declined";

/**
 * Gives a node's free resources to one claimant after another. The ranking learns of it only when
 * the node is finished, because Mesos sorts once for each node. Limits and headroom change at once.
 */
export class Offering {
  /** Something was held back for a guarantee or a limit. */
  heldBack = false;
  private readonly scalars = zeroScalars();
  private readonly worth = zeroScalars();
  private readonly holds: Hold[] = [];
  private takings: Taking[] = [];

  constructor(private readonly state: AllocatorState) {}

  /**
   * `takings`: what has been given of this node in this cycle, to which this adds. Returns true if
   * something was given.
   */
  give(claimant: Claimant, node: SupplyNode, stage: Stage, takings: Taking[]): boolean {
    if (this.hindrance(claimant, node, stage) !== undefined) return false;
    this.takings = takings;
    this.take(claimant, node);
    return true;
  }

  /** Starts on another node. */
  begin(): void {
    this.heldBack = false;
  }

  /** Finishes the node: the ranking learns what was given. */
  settle(): void {
    for (const { leaf, scalars } of this.holds) this.state.tree.hold(leaf, scalars, 1);
    this.holds.length = 0;
  }

  /**
   * Why the claimant would receive nothing of the node now. undefined: it would receive something.
   */
  hindrance(claimant: Claimant, node: SupplyNode, stage: Stage): Hindrance | undefined {
    const ineligible = ineligibility(claimant, node, this.state.options.region);
    if (ineligible) return ineligible;
    const progress = this.measure(claimant.role, node, stage);
    if (stage === "guarantees" && !progress) return "nothing-owed";
    if (!isWorth(this.amountFor(claimant, node), claimant.framework.minimum)) return "too-little";
    return isFiltered(claimant, node, this.scalars) ? "declined" : undefined;
  }

  /**
   * Sets `this.scalars` to the unreserved resources that the role may have. Returns true if some of
   * them go toward a guarantee.
   */
  private measure(role: Role, node: SupplyNode, stage: Stage): boolean {
    const free = unreserved(node).scalars;
    const { available, roles } = this.state;
    let progress = false;
    for (let k = 0; k < dimensions; k++) {
      const have = free[k] as number;
      const headroom = roles.headroom[k] as number;
      const due = headroom > 0 ? owed(role, k) : 0;
      const room =
        stage === "guarantees" && due > 0
          ? due
          : roomBesideGuarantees(due, available[k] as number, headroom);
      let most = Math.min(have, room);
      if (role.limited.length > 0) most = Math.min(most, roomUnderLimits(role, k));
      if (due > 0 && most > 0) progress = true;
      if (most < have) this.heldBack = true;
      this.scalars[k] = most;
    }
    return progress;
  }

  /** `this.scalars` plus what is reserved for the claimant. */
  private amountFor(claimant: Claimant, node: SupplyNode): Scalars {
    const { free } = node;
    if (free.length === 1) return this.scalars;
    const { worth } = this;
    copyScalars(this.scalars, worth);
    for (let index = 1; index < free.length; index++) {
      const stock = free[index] as Stock;
      if (mayUse(claimant.role.path, stock.role)) addScaled(worth, stock.scalars, 1);
    }
    return worth;
  }

  private take(claimant: Claimant, node: SupplyNode): void {
    const stocks = this.takeUnreserved(claimant, node);
    if (node.free.length > 1) {
      const usable = (stock: Stock, index: number): boolean =>
        index > 0 && mayUse(claimant.role.path, stock.role);
      stocks.push(...node.free.filter(usable));
      node.free = node.free.filter((stock, index) => !usable(stock, index));
    }
    this.note(claimant, node, stocks);
    const held = node.holdings.get(claimant.leaf);
    if (held) for (const stock of stocks) addToStocks(held, stock);
    else {
      node.holdings.set(claimant.leaf, stocks);
      claimant.on.add(node);
    }
  }

  private takeUnreserved(claimant: Claimant, node: SupplyNode): Stock[] {
    const from = unreserved(node);
    const own = emptyLike(from);
    copyScalars(this.scalars, own.scalars);
    takeItems(from, own);
    if (isEmpty(own)) return [];
    addScaled(from.scalars, own.scalars, -1);
    addScaled(this.state.available, own.scalars, -1);
    this.state.roles.consume(claimant.role, own.scalars, 1);
    return [own];
  }

  /** Records the grant for the ranking and for the offers. */
  private note(claimant: Claimant, node: SupplyNode, stocks: readonly Stock[]): void {
    this.holds.push({ leaf: claimant.leaf, scalars: sumOfStocks(stocks) });
    const portions = stocks.map(portionOf);
    const before =
      this.takings.length > 0
        ? this.takings.find((taking) => taking.claimant === claimant)
        : undefined;
    if (before) before.portions.push(...portions);
    else this.takings.push({ claimant, node, portions });
  }
}

/**
 * A single stock's own vector is returned as it is: nobody changes it before the node is finished.
 */
function sumOfStocks(stocks: readonly Stock[]): Scalars {
  const [only] = stocks;
  if (only && stocks.length === 1) return only.scalars;
  const sum = zeroScalars();
  for (const stock of stocks) addScaled(sum, stock.scalars, 1);
  return sum;
}
