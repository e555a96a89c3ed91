import type { Portion } from "../../model/sharing/portion";
import {
  portion,
  explainLack,
  subtractPortions,
  withKnownVolumes,
} from "../../model/sharing/portion";
import type { NodeReserved, Conversion, ReservationChange } from "../../model/sharing/reservations";
import {
  convertReserved,
  nothingReserved,
  suppliedPortions,
  conversionOf,
} from "../../model/sharing/reservations";
import { taskPortions } from "../../model/task/task";
import type { KernelEvent, Problem } from "./events";
import { isHeld } from "./task-registry";
import { rescindOffersOf } from "./offers";
import type { KernelNode, KernelState, ReservationUpdate } from "./state";
import { updateAvailability, supply } from "./supply";

/**
 * Updates are stored one after the other, because each writes the node's whole reservations. The
 * node is not offered meanwhile.
 */
export function queueUpdate(state: KernelState, name: string, change: ReservationUpdate): void {
  const node = state.nodes.get(name);
  if (!node) {
    change.settle({ fault: "not-found", message: `there is no node '${name}'` });
    return;
  }
  node.reservationUpdates.push(change);
  if (!node.storing) storeNext(state, name, node);
}

/**
 * An operator changes reservations of resources that no task holds. Offers of the node are
 * rescinded first.
 */
export function changeFreeReservations(
  state: KernelState,
  { node: name, change, request }: Extract<KernelEvent, { kind: "change-reservations" }>,
): void {
  const settle = (problem: Problem | undefined): void =>
    state.emit({ kind: "reservations-changed", request, problem });
  const node = state.nodes.get(name);
  if (!node?.info || !node.attached) {
    const message = `the agent of node '${name}' is not connected: try again when it is back`;
    settle({ fault: "conflict", message });
    return;
  }
  rescindOffersOf(state, name);
  const conversion = conversionIn(state, freeOf(node), change);
  if (typeof conversion === "string") settle({ fault: "conflict", message: conversion });
  else
    queueUpdate(state, name, {
      conversions: [conversion],
      done: [],
      held: conversion.from,
      settle,
    });
}

export function reservedStored(
  state: KernelState,
  { reserved, problem }: Extract<KernelEvent, { kind: "reserved-stored" }>,
): void {
  const node = state.nodes.get(reserved.node);
  // Otherwise a newer value from the store replaced this one, or the node was forgotten.
  if (node?.storing !== reserved) return;
  node.storing = undefined;
  const change = node.reservationUpdates.shift();
  if (!problem) applyReserved(state, node, reserved);
  change?.settle(problem);
  storeNext(state, reserved.node, node);
}

/**
 * Compares the reservations with the store or a copy: the higher version wins. A store that was
 * restored to an older state is updated.
 */
export function reconcileReserved(
  state: KernelState,
  { reserved: stored, authoritative }: Extract<KernelEvent, { kind: "desired" }>,
): void {
  const known = new Map(stored.map((one) => [one.node, one]));
  for (const [name, node] of state.nodes) {
    const reserved = known.get(name) ?? nothingReserved(name);
    if (reserved.version > node.reserved.version) adoptReserved(state, node, reserved);
    else if (reserved.version < node.reserved.version && authoritative) storeReserved(state, name);
  }
}

/** Compares a node's reservations with its own copy. The copy says nothing about other nodes. */
export function compareReserved(
  state: KernelState,
  node: KernelNode,
  kept: NodeReserved | undefined,
): void {
  const { name } = node.admitted;
  if (kept && kept.version > node.reserved.version) {
    adoptReserved(state, node, { ...kept, node: name });
    if (state.storeRead) storeReserved(state, name);
  } else sendReserved(state, node);
}

/** An update in progress starts again from the new value. */
function adoptReserved(state: KernelState, node: KernelNode, reserved: NodeReserved): void {
  const { name } = node.admitted;
  rescindOffersOf(state, name);
  applyReserved(state, node, reserved);
  for (const { framework, outcome } of state.outcomes.recall(reserved))
    state.tellFramework(framework, { kind: "operation", outcome });
  node.storing = undefined;
  storeNext(state, name, node);
}

/**
 * Stores the node's reservations as the kernel knows them. If the store is unavailable, this is
 * repeated when it returns.
 */
function storeReserved(state: KernelState, name: string): void {
  queueUpdate(state, name, { conversions: [], done: [], held: [], settle: () => undefined });
}

export function dropReservationUpdates({ reservationUpdates }: KernelNode, message: string): void {
  for (const change of reservationUpdates.splice(0)) change.settle({ fault: "gone", message });
}

/**
 * The resources that `change` takes and gives, or one sentence that says why it is impossible. New
 * volumes are assigned their directories.
 */
export function conversionIn(
  state: KernelState,
  have: readonly Portion[],
  change: ReservationChange,
): Conversion | string {
  const conversion = conversionOf(
    change.kind === "resize"
      ? { ...change, volume: withKnownVolumes(have, [change.volume])[0] ?? portion({}) }
      : { ...change, portions: withKnownVolumes(have, change.portions) },
  );
  if (typeof conversion === "string") return conversion;
  const lack = explainLack(have, conversion.from);
  if (lack !== undefined) return lack;
  if (change.kind !== "create") return conversion;
  const directory = (): string => `${state.term}-${++state.volumesMade}`;
  const to = conversion.to.map(({ volume, ...one }) => ({
    ...one,
    volume: volume && { ...volume, directory: directory() },
  }));
  return { ...conversion, to };
}

function freeOf({ info, reserved, tasks, reservationUpdates }: KernelNode): readonly Portion[] {
  if (!info) return [];
  const all = suppliedPortions(info.resources, info.reserved ?? [], reserved);
  const held = [...tasks].filter(isHeld).flatMap(({ spec }) => taskPortions(spec));
  return subtractPortions(all, [...held, ...reservationUpdates.flatMap((one) => one.held)]);
}

function applyReserved(state: KernelState, node: KernelNode, reserved: NodeReserved): void {
  node.reserved = reserved;
  const { info } = node;
  if (info && state.allocator.hasNode(info.name)) supply(state, info, reserved);
  sendReserved(state, node);
}

/**
 * The node keeps a copy and removes the volumes that are listed as destroyed. It never removes a
 * volume just because it is unknown.
 */
function sendReserved(state: KernelState, { admitted, reserved }: KernelNode): void {
  if (reserved.version > 0)
    state.tellAgent(admitted.name, { kind: "reserved", term: state.term, reserved });
}

function storeNext(state: KernelState, name: string, node: KernelNode): void {
  for (let next = node.reservationUpdates[0]; next; next = node.reservationUpdates[0]) {
    const reserved = convertReserved(node.reserved, next);
    if (typeof reserved !== "string") {
      node.storing = reserved;
      state.emit({ kind: "store-reserved", reserved });
      break;
    }
    node.reservationUpdates.shift();
    next.settle({ fault: "conflict", message: reserved });
  }
  updateAvailability(state, name);
}
