import type { Maintenance, NodeShutdown, Unavailability } from "../../model/node/maintenance";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import { rescindInverseOffers, refusedUntil, rescindOffersOf } from "./offers";
import type { KernelFramework, KernelNode, KernelState } from "./state";
import { updateAvailability } from "./supply";

/**
 * Applies the planned maintenance. A node without a window is unavailable only while it is drained.
 */
export function setMaintenance(
  state: KernelState,
  { windows, deactivated = [], shutdowns = [] }: Maintenance,
): void {
  setDeactivated(state, new Set(deactivated));
  setShutdowns(state, shutdowns);
  state.windows = new Map(
    windows.flatMap(({ nodes, startMs, endMs }) =>
      nodes.map((name) => [name, { startMs, endMs }] as const),
    ),
  );
  for (const name of state.nodes.keys()) planUnavailability(state, name);
}

function setDeactivated(state: KernelState, names: ReadonlySet<string>): void {
  const before = state.deactivated;
  state.deactivated = names;
  for (const name of new Set([...before, ...names])) {
    if (before.has(name) === names.has(name)) continue;
    if (names.has(name)) rescindOffersOf(state, name);
    updateAvailability(state, name);
  }
}

/** A copy of the store may hold leases that have expired. */
function setShutdowns(state: KernelState, shutdowns: readonly NodeShutdown[]): void {
  const before = state.shutdowns;
  state.shutdowns = shutdowns.filter(({ untilMs }) => untilMs > state.at.wallMs);
  for (const { node } of state.shutdowns) rescindOffersOf(state, node);
  for (const { node } of [...before, ...state.shutdowns]) updateAvailability(state, node);
}

/**
 * Call this whenever something changes that `unavailabilityOf` depends on. Frameworks with
 * resources on the node receive new inverse offers.
 */
export function planUnavailability(state: KernelState, name: string): void {
  const node = state.nodes.get(name);
  if (!node || !state.allocator.hasNode(name)) return;
  const unavailability = unavailabilityOf(state, name, node);
  if (
    unavailability?.startMs === node.unavailability?.startMs &&
    unavailability?.endMs === node.unavailability?.endMs
  )
    return;
  node.unavailability = unavailability;
  rescindOffersOf(state, name);
  rescindInverseOffers(state, (one) => one.node === name);
  const { nowMs, wallMs } = state.at;
  const when = unavailability && {
    startMs: unavailability.startMs - wallMs + nowMs,
    endMs: unavailability.endMs === undefined ? undefined : unavailability.endMs - wallMs + nowMs,
  };
  state.allocator.scheduleMaintenance(name, when, nowMs);
}

export function answerInverseOffers(
  state: KernelState,
  { id: framework }: KernelFramework,
  call: Extract<SchedulerCall, { kind: "answer-inverse" }>,
): void {
  const { accepted, refuseMs } = call;
  for (const id of call.offerIds) {
    const offer = state.inverseOffers.get(id);
    if (offer?.framework !== framework) continue;
    state.inverseOffers.delete(id);
    if (!state.allocator.hasNode(offer.node)) continue;
    const { nowMs } = state.at;
    const answer = { accepted, refuseMs: refusedUntil(state, refuseMs) - nowMs };
    state.allocator.answerInverseOffer(offer, answer, nowMs);
  }
}

function unavailabilityOf(
  { windows }: KernelState,
  name: string,
  { admitted: { drainedByMs } }: KernelNode,
): Unavailability | undefined {
  return drainedByMs === undefined ? windows.get(name) : { startMs: drainedByMs, endMs: undefined };
}
