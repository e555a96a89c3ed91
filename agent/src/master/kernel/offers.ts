import type { Grant, InverseOffer as Asked } from "../allocation/index";
import type { Offer } from "../../model/sharing/offer";
import type { Portion } from "../../model/sharing/portion";
import { sumResources } from "../../model/sharing/resources";
import type { Refusal, InverseOffer } from "../../model/sharing/scheduler";
import type { HeldOffer, KernelFramework, KernelState } from "./state";
import { unfitReason } from "./supply";

/**
 * An unanswered offer ends after this time, so that no framework can hoard resources (a classic
 * failure in Mesos).
 */
export const offerTimeoutMs = 30_000;
/** How long a framework that let an offer time out receives no offer of that node. */
const unansweredRefuseMs = 5000;
/** The shortest filter: without it, offers and refusals could follow each other in a tight loop. */
const shortestRefuseMs = 100;
/** The longest filter, as in Mesos. */
const longestRefuseMs = 365 * 24 * 3600 * 1000;
const unreadMessage =
  "its reservations are not known: the store has not answered since the master changed, and this master has no copy of it; offers resume when Consul answers";

/**
 * Offers wait until agents have returned and the reservations and limits are known. Resources that
 * went to the wrong framework could not be rescinded.
 */
export function canOffer({ recoverUntilMs, desiredKnown }: KernelState): boolean {
  return recoverUntilMs === undefined && desiredKnown;
}

/** Offers everything that is free, with one event for each framework. */
export function makeOffers(state: KernelState): void {
  const { grants, inverseOffers } = state.allocator.allocate(state.at.nowMs);
  if (inverseOffers.length > 0) makeInverseOffers(state, inverseOffers);
  if (grants.length === 0 && state.awaitingOffers.size === 0) return;
  const made = new Map<string, Offer[]>();
  for (const grant of grants) {
    const offer = makeOffer(state, grant);
    const before = made.get(grant.framework);
    if (before) before.push(offer);
    else made.set(grant.framework, [offer]);
  }
  for (const id of state.awaitingOffers) if (!made.has(id)) made.set(id, []);
  state.awaitingOffers.clear();
  for (const [id, offers] of made) state.tellFramework(id, { kind: "offers", offers });
}

export function decline(
  state: KernelState,
  framework: KernelFramework,
  offerIds: readonly string[],
  refuseMs: number,
): void {
  const together = new Map<string, HeldOffer[]>();
  for (const id of new Set(offerIds)) {
    const held = heldBy(state, framework, id);
    if (!held) continue;
    const { heldFor: workload } = held.offer;
    if (workload !== undefined) state.pool.bar({ ...held.offer, workload }, state.at.nowMs);
    // Offers of one node and role are declined together: a later filter replaces an earlier one.
    const key = `${held.offer.role}\n${held.offer.node}`;
    together.set(key, [...(together.get(key) ?? []), held]);
  }
  for (const offers of together.values())
    giveBack(state, offers, { rest: offers.flatMap(({ offer }) => offer.portions), refuseMs });
}

export function revive(
  state: KernelState,
  framework: KernelFramework,
  roles: readonly string[] = framework.roles,
): void {
  if (framework.builtIn) state.awaitingOffers.add(framework.id);
  for (const role of known(framework, roles)) state.allocator.revive(framework.id, role);
}

export function suppress(
  state: KernelState,
  framework: KernelFramework,
  roles: readonly string[] = framework.roles,
): void {
  state.awaitingOffers.delete(framework.id);
  for (const role of known(framework, roles)) state.allocator.suppress(framework.id, role);
}

/**
 * Ends the offers. `rest` becomes free again, and with `refuseMs` the framework is not offered it
 * for a while.
 */
export function giveBack(
  state: KernelState,
  offers: readonly HeldOffer[],
  left: { readonly rest: readonly Portion[]; readonly refuseMs: number | undefined },
): void {
  forgetOffers(state, offers);
  const [first] = offers;
  if (!first) return;
  const { framework, role, node } = first.offer;
  const { refuseMs } = left;
  const filter = refuseMs === undefined ? undefined : { untilMs: refusedUntil(state, refuseMs) };
  state.allocator.giveBack({ framework, role, node }, left.rest, filter);
}

/** Ends the offers. The framework still holds the resources. */
export function forgetOffers(state: KernelState, offers: readonly HeldOffer[]): void {
  for (const held of offers) forgetOffer(state, held.offer);
}

export function refusedUntil({ at }: KernelState, refuseMs: number): number {
  return at.nowMs + Math.min(longestRefuseMs, Math.max(shortestRefuseMs, refuseMs));
}

export function rescindOffersOf(
  state: KernelState,
  node: string,
  which: (offer: Offer) => boolean = () => true,
): void {
  const offers = state.nodes.get(node)?.offers;
  for (const held of [...(offers?.values() ?? [])])
    if (which(held.offer)) rescind(state, held, undefined);
}

/** The role has a new limit that open offers may exceed. New offers will respect it. */
export function rescindOffersIn(state: KernelState, role: string): void {
  for (const held of state.offers.values()) {
    const { role: own } = held.offer;
    if (own === role || own.startsWith(`${role}/`)) rescind(state, held, undefined);
  }
}

/** The framework has left some roles and may not use the offers that it received there. */
export function rescindOffersOutside(
  state: KernelState,
  framework: KernelFramework,
  roles: readonly string[],
): void {
  for (const id of [...framework.offers]) {
    const held = state.offers.get(id);
    if (held && !roles.includes(held.offer.role)) rescind(state, held, undefined);
  }
}

export function rescindTimedOut(state: KernelState): void {
  for (const held of state.offers.values()) {
    if (held.untilMs > state.at.nowMs) return;
    rescind(state, held, unansweredRefuseMs);
  }
}

/** Sends no `rescind`: the framework is no longer connected. */
export function takeBackOffers(state: KernelState, ids: Iterable<string>): void {
  for (const id of [...ids]) {
    const held = state.offers.get(id);
    if (held) giveBack(state, [held], { rest: held.offer.portions, refuseMs: undefined });
  }
}

export function heldBy(
  state: KernelState,
  framework: KernelFramework,
  id: string,
): HeldOffer | undefined {
  const held = state.offers.get(id);
  return held?.offer.framework === framework.id ? held : undefined;
}

/** Every node of which the framework has no offer, with the reason. */
export function refusals(
  state: KernelState,
  { id, roles }: KernelFramework,
  role = roles[0] ?? "*",
): Refusal[] {
  const who = { framework: id, role };
  return [...state.nodes.keys()].flatMap((name) => refusal(state, who, name) ?? []);
}

function refusal(
  state: KernelState,
  { framework, role }: { readonly framework: string; readonly role: string },
  name: string,
): Refusal | undefined {
  const node = state.nodes.get(name);
  if (!node) return undefined;
  const offers = [...node.offers.values()].map(({ offer }) => offer);
  if (offers.some((offer) => offer.framework === framework)) return undefined;
  const why = unfitReason(state, name, node);
  if (why) return { node: name, ...why };
  if (!state.desiredKnown && state.recoverUntilMs === undefined)
    return { node: name, rule: "unread", message: unreadMessage };
  const found = state.allocator.explain({ framework, role, node: name }, state.at.nowMs);
  if (found?.rule === "resources" && offers.length > 0)
    return {
      node: name,
      rule: "offered",
      message: "its free resources are in an offer that has not been answered yet",
    };
  if (found || state.recoverUntilMs === undefined) return found;
  const message = "agents are still returning after the change of master";
  return { node: name, rule: "recovering", message };
}

export function makeOffer(
  state: KernelState,
  grant: Omit<Grant, "unavailability">,
  heldFor?: string,
): Offer {
  const { framework, role, node: name, portions } = grant;
  const node = state.nodes.get(name);
  const offer: Offer = {
    id: `${state.term}-${++state.offersMade}`,
    framework,
    role,
    node: name,
    address: node?.info?.address ?? "",
    resources: sumResources(portions),
    portions,
    attributes: node?.info?.attributes ?? {},
    unavailability: node?.unavailability,
    heldFor,
    kept: heldFor === undefined ? keptByOthers(state, grant) : undefined,
  };
  const held = { offer, untilMs: state.at.nowMs + offerTimeoutMs };
  state.offers.set(offer.id, held);
  node?.offers.set(offer.id, held);
  state.frameworks.get(framework)?.offers.add(offer.id);
  return offer;
}

function keptByOthers(
  { pool, frameworks }: KernelState,
  { framework, node }: Pick<Grant, "framework" | "node">,
): Offer["kept"] {
  if (!frameworks.get(framework)?.builtIn) return undefined;
  return pool.kept.get(node)?.filter((one) => one.framework !== framework);
}

function forgetOffer(state: KernelState, { id, framework, node }: Offer): void {
  state.offers.delete(id);
  state.nodes.get(node)?.offers.delete(id);
  state.frameworks.get(framework)?.offers.delete(id);
}

function rescind(state: KernelState, held: HeldOffer, refuseMs: number | undefined): void {
  giveBack(state, [held], { rest: held.offer.portions, refuseMs });
  const { framework, id } = held.offer;
  state.tellFramework(framework, { kind: "rescind", offerId: id });
}

function known({ roles }: KernelFramework, named: readonly string[]): readonly string[] {
  return named.filter((role) => roles.includes(role));
}

function makeInverseOffers(state: KernelState, asked: readonly Asked[]): void {
  const made = new Map<string, InverseOffer[]>();
  for (const { framework, node } of asked) {
    const unavailability = state.nodes.get(node)?.unavailability;
    if (!unavailability) continue;
    const offer = { id: `${state.term}-${++state.offersMade}`, framework, node, unavailability };
    state.inverseOffers.set(offer.id, offer);
    made.set(framework, [...(made.get(framework) ?? []), offer]);
  }
  for (const [framework, offers] of made)
    state.tellFramework(framework, { kind: "inverse-offers", offers });
}

/** Frameworks that are not connected receive no `rescind`. */
export function rescindInverseOffers(
  state: KernelState,
  which: (offer: InverseOffer) => boolean,
): void {
  for (const offer of [...state.inverseOffers.values()].filter(which)) {
    state.inverseOffers.delete(offer.id);
    state.tellFramework(offer.framework, { kind: "rescind-inverse", offerId: offer.id });
  }
}
