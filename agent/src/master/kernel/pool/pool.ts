/**
 * The pool's part of a round of offers. Firm tasks get room from yielding ones, and yielding workloads
 * share what the ordinary offers leave (docs/pool.md).
 */
import type { Supply } from "../../../contract/index";
import { choosePortions } from "../../../model/sharing/portion";
import { coversResources, sumResources } from "../../../model/sharing/resources";
import { makeOffer } from "../offers";
import type { KernelState } from "../state";
import { freeSupply, unfitReason } from "../supply";
import { choose, waitingHolds, type Want } from "./choose";
import { type Hold, tenantKey } from "./holds";
import { holdsFor, plan } from "./plan";
import { asOffered, type PoolMembers, Survey } from "./survey";

/** A plan looks at all nodes, so a burst of events waits for one. */
const planEveryMs = 250;
/** Tasks come of age for fairness, and holds and bars end, without any event. */
const planAgainMs = 5000;

/**
 * Firm tasks are planned before the ordinary offers, which would hide free room from them. Yielding
 * ones are planned afterwards, so that they get only what every framework has left.
 */
export function sharePool(state: KernelState, members: PoolMembers, makeOffers: () => void): void {
  const { pool } = state;
  const isShared = pool.yielding.size + pool.holds.size > 0;
  const wants = [...members].flatMap(([framework, member]) =>
    member.wants(isShared).map((want) => ({ ...want, framework })),
  );
  if (pool.holds.size > 0) endHolds(state, wants);
  const guards = isShared && state.roles.size > 0;
  const isDue = isPlanDue(state, wants, guards);
  const planFor = (yields: boolean): void => {
    const some = wants.filter((want) => want.yields === yields);
    if (some.length === 0 && (yields || !guards)) return;
    if (plan(state, new Survey(state, members), some))
      [pool.planned, pool.dueMs] = [undefined, pool.plannedMs + planEveryMs];
  };
  if (isDue) planFor(false);
  makeOffers();
  if (isDue) planFor(true);
  if (pool.holds.size > 0) offerFreeRooms(state);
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
    .map(({ workload, part, count, yields }) => [workload, part, count, yields])
    .join();
  pool.dueMs = pool.plannedMs + (asked === pool.planned ? planAgainMs : planEveryMs);
  if (nowMs < pool.dueMs) return false;
  [pool.plannedMs, pool.planned, pool.dueMs] = [nowMs, asked, nowMs + planAgainMs];
  return true;
}

/** Whether room is held for the want, or the next plan could make some. */
export function isRoomComing(state: KernelState, want: Want): boolean {
  if (!want.yields && state.pool.yielding.size + state.pool.holds.size === 0) return false;
  if ([...state.pool.holds].some((one) => tenantKey(one) === tenantKey(want))) return true;
  return typeof choose(state, new Survey(state, new Map()), want) === "object";
}

/** The supply of a firm task, for which all tasks above their floors would yield. */
export function firmSupply(state: KernelState, framework: string): Supply {
  const survey = new Survey(state, new Map());
  const spare = [...survey.takeable.values()].flat().filter((one) => {
    const isSpare = one.tenant.canSpare(one);
    if (isSpare) one.tenant.count(one, -1);
    return isSpare;
  });
  return freeSupply(
    state,
    state.frameworks.get(framework),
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

/** A node has one such offer at a time, because each has all its free ports. Firm tasks come first. */
function offerFreeRooms(state: KernelState): void {
  const { allocator, pool } = state;
  const busy = new Set(
    [...pool.holds].flatMap(({ node, offerId }) => (offerId === undefined ? [] : node)),
  );
  for (const hold of waitingHolds(state).sort((a, b) => Math.sign(a.share) - Math.sign(b.share))) {
    const { framework, workload, node, need } = hold;
    if (busy.has(node)) continue;
    const holder = { framework, role: framework, node };
    const usable = allocator.freeFor(holder).filter(({ volume }) => !volume);
    const free = sumResources(usable);
    // A later hold must not use up what is free while an earlier one waits for more.
    busy.add(node);
    if (!coversResources(free, need)) continue;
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
