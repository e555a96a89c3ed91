/**
 * The pool's part of a round of offers. Tasks get room from those of later tiers, and yielding
 * workloads share what the ordinary offers leave (docs/guides/autoscaling.md).
 */
import type { Supply } from "../../../contract/index";
import { choosePortions } from "../../../model/sharing/portion";
import { coversResources, subtractResources, sumResources } from "../../../model/sharing/resources";
import { compareTiers, type Tier } from "../../../model/sharing/room-want";
import { makeOffer } from "../offers";
import type { KernelState } from "../state";
import { freeSupply, unfitReason } from "../supply";
import { choose, waitingHolds, type Want } from "./choose";
import { type Hold, tenantKey } from "./holds";
import { isOwn, keptByNode, keptFrom } from "./kept";
import { holdsFor, plan, waitsLong } from "./plan";
import { asOffered, Survey } from "./survey";

/** A plan looks at all nodes, so a burst of events waits for one. */
const planEveryMs = 150;
/** Tasks come of age for fairness, and holds and bars end, without any event. */
const planAgainMs = 5000;

/**
 * Declared and extra tasks are planned before the ordinary offers, which would hide free room from
 * them. Yielding ones are planned afterwards, so that they get only what every framework has left.
 */
export function sharePool(state: KernelState, makeOffers: () => void): void {
  const { pool } = state;
  pool.kept = keptByNode(pool.members);
  // Thousands of wants are too costly to collect for a round that cannot plan.
  if (pool.holds.size === 0 && state.at.nowMs < pool.plannedMs + planEveryMs) {
    pool.dueMs = pool.plannedMs + planEveryMs;
    makeOffers();
    return;
  }
  const mayPreempt = preemptingTiers(state);
  const holdersIn = (framework: string): string[] =>
    [...pool.holds].flatMap((one) => (one.framework === framework ? one.workload : []));
  const wants = [...pool.members].flatMap(([framework, member]) =>
    member.wants(mayPreempt, holdersIn(framework)).map((want) => ({ framework, ...want })),
  );
  if (pool.holds.size > 0) endHolds(state, wants);
  const guards = pool.yielding.size + pool.holds.size > 0 && state.roles.size > 0;
  const isDue = isPlanDue(state, wants, guards);
  const planFor = (tier: Tier): void => {
    const some = wants.filter((want) => want.tier === tier);
    if (!isDue || (some.length === 0 && (tier !== "declared" || !guards))) return;
    if (plan(state, new Survey(state), tier, some))
      [pool.planned, pool.dueMs] = [undefined, pool.plannedMs + planEveryMs];
  };
  planFor("declared");
  planFor("extra");
  makeOffers();
  planFor("yielding");
  if (pool.holds.size > 0) offerFreeRooms(state);
}

/** Most clusters have nothing to preempt, and need no plan. */
function preemptingTiers({ pool }: KernelState): Tier[] {
  if (pool.yielding.size + pool.holds.size > 0) return ["declared", "extra"];
  const hasExtras = [...pool.members.values()].some((member) => member.extras?.().length);
  return hasExtras ? ["declared"] : [];
}

/** Also notes when the next plan is due. `guards`: guarantees may need room, even without any want. */
function isPlanDue(
  { pool, at: { nowMs } }: KernelState,
  wants: readonly Want[],
  guards: boolean,
): boolean {
  if (wants.length === 0 && !guards) {
    [pool.dueMs, pool.planned] = [Infinity, undefined];
    return false;
  }
  const asked = wants
    .map(({ workload, part, count, tier }) => `${workload} ${part} ${count} ${tier}`)
    .join();
  pool.dueMs = pool.plannedMs + (asked === pool.planned ? planAgainMs : planEveryMs);
  if (nowMs < pool.dueMs) return false;
  [pool.plannedMs, pool.planned, pool.dueMs] = [nowMs, asked, nowMs + planAgainMs];
  return true;
}

/** Whether room is held for the want, or the next plan could make some. */
export function isRoomComing(state: KernelState, want: Want, survey: () => Survey): boolean {
  if (want.tier !== "yielding" && !preemptingTiers(state).includes(want.tier)) return false;
  if ([...state.pool.holds].some((one) => tenantKey(one) === tenantKey(want))) return true;
  return typeof choose(state, survey(), want) === "object";
}

/** The supply of a declared task, to which all tasks of others above their floors would give way. */
export function declaredSupply(
  state: KernelState,
  taker: Pick<Want, "framework" | "workload">,
): Supply {
  const survey = new Survey(state);
  const own = survey.tenant(tenantKey(taker));
  const spare = [...survey.takeable.values()].flat().filter((one) => {
    const isSpare = one.tenant !== own && one.tenant.canSpare(one);
    if (isSpare) one.tenant.count(one, -1);
    return isSpare;
  });
  return freeSupply(
    state,
    state.frameworks.get(taker.framework),
    undefined,
    spare.map(({ task }) => asOffered(task)),
  );
}

function endHolds(state: KernelState, wants: readonly Want[]): void {
  const { pool, allocator } = state;
  const tenants = new Set([...pool.holds].map(tenantKey));
  const wanted = new Set(
    wants
      .filter((want) => tenants.has(tenantKey(want)))
      .flatMap((want) =>
        holdsFor(state, want)
          .filter(({ need }) => coversResources(need, want.need))
          .filter(({ tier }) => compareTiers(want.tier, tier) <= 0)
          .slice(0, want.count),
      ),
  );
  const ended = [...pool.holds].filter((hold) => !stands(state, hold, wanted.has(hold)));
  for (const hold of ended) {
    pool.holds.delete(hold);
    if (hold.untilMs <= state.at.nowMs) pool.bar(hold, state.at.nowMs);
  }
  const held = new Set([...pool.holds].map(({ node }) => node));
  for (const { node } of ended)
    if (!held.has(node) && allocator.hasNode(node)) allocator.setHeld(node, false);
}

function stands(state: KernelState, hold: Hold, isWanted: boolean): boolean {
  if (hold.offerId !== undefined) return state.offers.has(hold.offerId);
  const node = state.nodes.get(hold.node);
  const unfit = node && unfitReason(state, hold.node, node);
  const isFit = node !== undefined && (!unfit || unfit.rule === "reserving");
  return isWanted && isFit && state.at.nowMs < hold.untilMs;
}

/** A node has one such offer at a time, because each has all its free ports. Earlier tiers come first. */
function offerFreeRooms(state: KernelState): void {
  const { allocator, pool } = state;
  const busy = new Set(
    [...pool.holds].flatMap(({ node, offerId }) => (offerId === undefined ? [] : node)),
  );
  const awaited = new Set<string>();
  for (const hold of waitingHolds(state).sort((a, b) => compareTiers(a.tier, b.tier))) {
    const { framework, workload, node, need } = hold;
    const kept = (pool.kept.get(node) ?? []).filter(({ stopping }) => !stopping);
    // A later hold must not use up what is free while an earlier one waits for more.
    if (busy.has(node) || (awaited.has(node) && !kept.some((one) => isOwn(one, hold)))) continue;
    const holder = { framework, role: framework, node };
    const usable = allocator.freeFor(holder).filter(({ volume }) => !volume);
    const free = sumResources(usable);
    if (!waitsLong(state, hold)) awaited.add(node);
    if (!coversResources(subtractResources(free, keptFrom(kept, hold)), need)) continue;
    busy.add(node);
    const portions = choosePortions(usable, {
      ...free,
      cpus: need.cpus,
      memMiB: need.memMiB,
      gpus: need.gpus,
    });
    allocator.hold(holder, portions);
    const offer = makeOffer(state, { ...holder, portions }, workload);
    hold.offerId = offer.id;
    state.tellFramework(framework, { kind: "offers", offers: [offer] });
  }
}
