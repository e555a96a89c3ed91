import type { Refusal } from "../../model/sharing/scheduler";
import type { FrameworkTerms } from "./claimant";
import type { OfferConstraints } from "../../model/sharing/offer-wishes";
import { Cycle } from "./cycle";
import * as demand from "./demand";
import { explain } from "./explain";
import * as holdings from "./holdings";
import type { InverseOffer } from "./maintenance";
import * as maintenance from "./maintenance";
import type { Offered, Outlook } from "./outlook";
import { guaranteesLack, outlook, partOf, quotaRoom } from "./outlook";
import type { Portion } from "../../model/sharing/portion";
import type { ScalarKind, ScalarUnits } from "./quantity/scalars";
import { at, scalarsOf, unitsOf } from "./quantity/scalars";
import { refuse } from "./filters";
import type { Quota } from "./roles";
import type { AllocatorOptions } from "./state";
import { AllocationError, AllocatorState } from "./state";
import * as supply from "./supply";
import { isOfferable, type NodeTerms, type Unavailability } from "./supply-node";

/**
 * An offer to be made of one node to one framework in one of its roles. The framework holds the
 * resources from now on.
 */
export interface Grant {
  readonly framework: string;
  readonly role: string;
  readonly node: string;
  readonly portions: readonly Portion[];
  readonly unavailability: Unavailability | undefined;
}

export interface Allocation {
  readonly grants: readonly Grant[];
  readonly inverseOffers: readonly InverseOffer[];
}

interface InverseAnswer {
  readonly node: string;
  readonly framework: string;
  readonly state: "unanswered" | "accepted" | "declined";
}

/** The holder, or future holder, of resources on a node. */
export interface Holder {
  readonly framework: string;
  readonly role: string;
  readonly node: string;
}

/**
 * Decides who is offered what: weighted dominant resource fairness over a tree of roles and
 * frameworks, with quota, reservations, filters and maintenance (docs/internals/allocation.md). Each event
 * costs the same whatever the size of the cluster. `allocate` then looks at the affected nodes, so
 * several events together cost one cycle. All times are monotonic milliseconds. A call that
 * contradicts the state throws AllocationError.
 */
export class Allocator {
  private readonly state: AllocatorState;

  constructor(options: Partial<AllocatorOptions> = {}) {
    this.state = new AllocatorState({ region: undefined, fairShareExcluded: [], ...options });
  }

  addNode(name: string, terms: NodeTerms): void {
    supply.addNode(this.state, name, terms);
  }

  hasNode(name: string): boolean {
    return this.state.nodes.has(name);
  }

  /**
   * Changes the node's resources or traits, and ends all filters on it. Holders keep what they
   * have, even if it exceeds the new total.
   */
  updateNode(name: string, terms: NodeTerms): void {
    supply.updateNode(this.state, name, terms);
  }

  /** Removes the node and everything held on it. Later calls of `giveBack` for it are ignored. */
  removeNode(name: string): void {
    supply.removeNode(this.state, name);
  }

  /**
   * Stops offers of the node, because it is draining, unhealthy, ... `explain` answers with `why`.
   */
  deactivateNode(name: string, why: Pick<Refusal, "rule" | "message">): void {
    const node = this.state.node(name);
    this.state.touch(node, () => {
      node.inactive = why;
    });
  }

  reactivateNode(name: string): void {
    const node = this.state.node(name);
    this.state.touch(node, () => {
      node.inactive = undefined;
    });
  }

  /** While it is held, no cycle offers the node. Its free resources still count as available. */
  setHeld(name: string, held: boolean): void {
    const node = this.state.node(name);
    this.state.touch(node, () => {
      node.held = held;
    });
  }

  /**
   * From `startMs` to `endMs` the node is not offered. Holders of its resources receive inverse
   * offers.
   */
  scheduleMaintenance(name: string, when: Unavailability | undefined, nowMs: number): void {
    maintenance.schedule(this.state, this.state.node(name), when, nowMs);
  }

  /** `refuseMs`: when to ask again if the framework still holds something there. */
  answerInverseOffer(
    who: Pick<Holder, "framework" | "node">,
    answer: { readonly accepted: boolean; readonly refuseMs: number },
    nowMs: number,
  ): void {
    const { inverse } = this.state.node(who.node);
    if (!inverse.has(who.framework)) return;
    const state = answer.accepted ? "accepted" : "declined";
    inverse.set(who.framework, { state, againAtMs: nowMs + answer.refuseMs });
  }

  /** Which frameworks received inverse offers, and how they answered. */
  inverseAnswers(): InverseAnswer[] {
    return [...this.state.unavailable].flatMap(({ name: node, inverse }) =>
      [...inverse].map(([framework, { state }]) => ({ node, framework, state })),
    );
  }

  addFramework(name: string, terms: FrameworkTerms): void {
    demand.addFramework(this.state, name, terms);
  }

  updateFramework(name: string, terms: FrameworkTerms): void {
    demand.updateFramework(this.state, name, terms);
  }

  removeFramework(name: string): void {
    demand.removeFramework(this.state, name);
  }

  activateFramework(name: string): void {
    demand.setActive(this.state, name, true);
  }

  /** A framework that becomes active again receives its inverse offers anew. */
  deactivateFramework(name: string): void {
    demand.setActive(this.state, name, false);
    for (const node of this.state.unavailable) node.inverse.delete(name);
  }

  suppress(framework: string, role: string): void {
    demand.suppress(this.state, this.state.claimant(framework, role));
  }

  /** Ends the framework's filters in this role. */
  revive(framework: string, role: string): void {
    demand.revive(this.state, this.state.claimant(framework, role));
  }

  setConstraints(framework: string, role: string, constraints: OfferConstraints): void {
    demand.setConstraints(this.state, this.state.claimant(framework, role), constraints);
  }

  /** Any number above zero. Every role begins with 1. */
  setWeight(role: string, weight: number): void {
    if (!(weight > 0 && Number.isFinite(weight)))
      throw new AllocationError(`weight ${weight} of role '${role}' must be above zero`);
    this.state.roles.setWeight(role, weight);
  }

  /**
   * undefined removes the quota. A limit below what is already held takes nothing back: the caller
   * rescinds offers.
   */
  setQuota(role: string, quota: Quota | undefined): void {
    this.state.roles.setQuota(role, quota);
    this.state.limitsEased = true;
  }

  /** The resources that count against the role's quota, in units. */
  consumed(role: string): Record<ScalarKind, number> | undefined {
    const known = this.state.roles.find(role);
    return known && unitsOf(known.consumed);
  }

  /** Everything that the framework holds on all nodes, reserved or not, by role and in units. */
  heldBy(framework: string): Record<string, Record<ScalarKind, number>> {
    const claimants = this.state.frameworks.get(framework)?.claimants ?? new Map<string, never>();
    return Object.fromEntries(
      Array.from(claimants, ([role, { leaf }]) => [role, unitsOf(this.state.tree.heldBy(leaf))]),
    );
  }

  /** The role's largest fraction of any counted scalar of the cluster, divided by its weight. */
  dominantShare(role: string): number | undefined {
    const known = this.state.roles.find(role);
    this.state.tree.refresh();
    return known && this.state.tree.dominantShare(known.id);
  }

  /**
   * Records resources that a framework holds without an offer: tasks found running after a change
   * of master.
   */
  hold(holder: Holder, portions: readonly Portion[]): void {
    const { state } = this;
    const claimant = state.claimant(holder.framework, holder.role);
    holdings.hold(state, claimant, state.node(holder.node), portions);
  }

  /**
   * Returns resources that were declined, rescinded or used. Ignored if the node or the framework
   * is gone.
   */
  giveBack(
    holder: Holder,
    portions: readonly Portion[],
    /** The framework is not offered this much or less until then. */
    filter?: { readonly untilMs: number },
  ): void {
    const { state } = this;
    const node = state.nodes.get(holder.node);
    const claimant = state.frameworks.get(holder.framework)?.claimants.get(holder.role);
    if (!node || !claimant) return;
    const refused = holdings.giveBack(state, claimant, node, portions);
    if (filter && claimant.member)
      refuse(state, { claimant, node, untilMs: filter.untilMs, refused });
    demand.dropIfIdle(state, claimant);
  }

  allocate(nowMs: number): Allocation {
    maintenance.passTime(this.state, nowMs);
    const takings = this.state.hasCandidates() ? new Cycle(this.state).run() : [];
    const grants = takings.map(({ claimant, node, portions }) => ({
      framework: claimant.framework.name,
      role: claimant.role.path,
      node: node.name,
      portions,
      unavailability: node.unavailability,
    }));
    return { grants, inverseOffers: maintenance.inverseOffers(this.state, nowMs) };
  }

  /** When the next `allocate` is due even if nothing happens. undefined: never. */
  nextMs(): number | undefined {
    const [a = Infinity, b = Infinity] = [
      this.state.deadlines.nextMs(),
      maintenance.nextInverseMs(this.state),
    ];
    const next = Math.min(a, b);
    return next === Infinity ? undefined : next;
  }

  /** undefined: the next cycle may offer the node. */
  explain(holder: Holder, nowMs: number): Refusal | undefined {
    const { framework, role, node } = holder;
    return explain(this.state, this.state.node(node), { framework, role }, nowMs);
  }
  /**
   * The resources that the framework could receive in this role if all `offered` resources were
   * free. Changes nothing.
   */
  outlook(who: Omit<Holder, "node">, offered: readonly Offered[]): Outlook {
    return outlook(this.state, this.state.claimant(who.framework, who.role), offered);
  }

  /** The free resources of one node that the framework may use, whatever the quotas. */
  freeFor({ framework, role, node: name }: Holder): readonly Portion[] {
    const node = this.state.node(name);
    return isOfferable(node) ? partOf(node, this.state.claimant(framework, role), []).portions : [];
  }

  /** The quotas' part of `outlook`, if `returned` were free and `taken` were not. */
  quotaRoom(
    who: Omit<Holder, "node">,
    returned: readonly Offered[],
    taken: readonly Offered[],
  ): ReturnType<typeof quotaRoom> {
    return quotaRoom(this.state, this.state.claimant(who.framework, who.role), { returned, taken });
  }

  /** 0 if all guarantees could be met with `returned` free and `taken` not. It grows with what lacks. */
  guaranteesLack(returned: readonly Offered[], taken: readonly Offered[]): number {
    return guaranteesLack(this.state, { returned, taken });
  }

  /** The largest fraction of the cluster among these amounts. */
  shareOf(amounts: ScalarUnits): number {
    const { total } = this.state.tree;
    return Math.max(...scalarsOf(amounts).map((amount, k) => amount / (at(total, k) || Infinity)));
  }
}
