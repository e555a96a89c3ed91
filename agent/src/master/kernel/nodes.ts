import type { MemberStatus } from "../../model/mesh/member";
import {
  type AdmittedNode,
  drainedBy,
  hasRestarted,
  isSameAdmission,
  type NodeInfo,
} from "../../model/node/node-info";
import { isTerminal } from "../../model/task/task";
import type { KernelEvent } from "./events";
import { refuseGoneNode } from "./gone-nodes";
import { removeTask } from "./task-registry";
import { rescindInverseOffers, rescindOffersOf } from "./offers";
import { planUnavailability } from "./maintenance";
import { compareReserved, dropReservationUpdates } from "./reservation-changes";
import { type KernelNode, type KernelState, returnMs } from "./state";
import { newNode, updateAvailability, supply } from "./supply";
import { compareListing, endTask, markReachable, sendKill, markUnreachable } from "./tasks";

/** Applies if the deadline of a drain is unknown, because a new master found the node draining. */
const defaultDrainMs = 30_000;
/**
 * How long an agent that the mesh sees may have no stream to the master. A port may be blocked or a
 * certificate expired. Otherwise the agent is back by then, even if one dial hangs for 3 s and the
 * next follows 2 s later.
 */
export const streamlessMs = 6000;
/**
 * The same after an announced restart. A new agent may have to restart its Consul and adopt its
 * containers before it attaches, and those keep serving meanwhile.
 */
export const restartMs = 30_000;
/**
 * The upper bound while other agents are returning. When all streams break at once, the 5000 agents
 * of a mesh need half of this. Same value as in Mesos (5 pings, one every 15 s).
 */
export const streamlessMostMs = 75_000;
/**
 * An agent retries a failed dial within 2 s. While agents return one after the other, the next one
 * arrives within this time.
 */
export const nextAttachMs = 3000;

export function admitKnown(state: KernelState, admitted: AdmittedNode): void {
  const { name } = admitted;
  const { admitted: before, info } = state.nodes.get(name) ?? {};
  if (!before) {
    const node = newNode({ ...admitted, draining: false });
    state.nodes.set(name, node);
    awaitAgent(state, node, patienceMs(state, name));
  }
  if (admitted.draining && !hasRestarted(admitted, info)) drainAsStored(state, admitted, before);
  else if (before?.draining) undrain(state, name);
}

/**
 * How long to wait for an agent that has not attached in this term. If the mesh sees the node, the
 * usual time applies, counted from the end of recovery.
 */
function patienceMs(state: KernelState, name: string): number {
  const { missing, recoverUntilMs, at } = state;
  return missing.has(name)
    ? Math.max(0, (recoverUntilMs ?? 0) - at.nowMs) + streamlessMs
    : returnMs;
}

function drainAsStored(
  state: KernelState,
  { name, drainedByMs, gone, untilRestartOf }: AdmittedNode,
  before: AdmittedNode | undefined,
): void {
  const byMs = drainedByMs ?? before?.drainedByMs;
  const isKnown =
    before?.draining === true &&
    byMs === before.drainedByMs &&
    gone === before.gone &&
    untilRestartOf === before.untilRestartOf;
  const order = { node: name, byMs: byMs ?? state.at.wallMs + defaultDrainMs, gone };
  if (!isKnown) drain(state, { ...order, untilRestartOf });
}

/**
 * Compares the nodes with the store, which decides who is admitted. An attached node that is
 * missing there is stored.
 */
export function reconcileAdmitted(
  state: KernelState,
  { nodes, gone }: Pick<Extract<KernelEvent, { kind: "desired" }>, "nodes" | "gone">,
): void {
  state.desiredKnown = true;
  reconcileGone(state, gone);
  const stored = new Map(nodes.map((node) => [node.name, node]));
  for (const node of nodes) admitKnown(state, node);
  for (const [name, node] of state.nodes) {
    const before = stored.get(name);
    if (node.attached && (!before || !isSameAdmission(before, node.admitted)))
      state.emit({ kind: gone.includes(name) ? "readmit" : "admit", node: node.admitted });
    else if (!before && !node.attached) forget(state, name);
  }
}

/**
 * Nodes that the store lists as gone. If such a node attached after the store had been read, it was
 * readmitted and the store has been restored to an older state since.
 */
function reconcileGone(state: KernelState, gone: readonly string[]): void {
  state.gone = new Set(gone);
  for (const name of gone)
    if (state.storeRead && state.nodes.get(name)?.attached) state.gone.delete(name);
    else forget(state, name);
}

export function attach(
  state: KernelState,
  event: Extract<KernelEvent, { kind: "attached" }>,
): void {
  const { node: info, tasks, reserved } = event;
  const { name } = info;
  if (state.gone.has(name)) {
    refuseGoneNode(state, event);
    return;
  }
  const known = state.nodes.get(name);
  if (known && hasRestarted(known.admitted, info)) undrain(state, name);
  const admitted = admissionOf(info, known?.admitted);
  if (!known || !isSameAdmission(known.admitted, admitted))
    state.emit({ kind: "admit", node: admitted });
  const node = known ?? newNode(admitted);
  if (!node.info) awaitOthers(state);
  state.nodes.set(name, node);
  node.admitted = admitted;
  node.info = info;
  countAsAttached(state, node);
  rescindOffersOf(state, name);
  supply(state, info, node.reserved);
  planUnavailability(state, name);
  updateAvailability(state, name);
  state.tellAgent(name, { kind: "attached", term: state.term });
  compareReserved(state, node, reserved);
  compareListing(state, name, tasks);
  if (admitted.draining && !state.draining.has(name)) killDrained(state, name);
  if (state.isReachable(name)) markReachable(state, name);
}

function admissionOf(
  { name, address, voter }: NodeInfo,
  before: AdmittedNode | undefined,
): AdmittedNode {
  return { draining: false, ...before, name, address, voter };
}

function countAsAttached(state: KernelState, node: KernelNode): void {
  node.attached = true;
  state.attachedLastMs = state.at.nowMs;
  node.attachedAtMs ??= state.at.wallMs;
  node.lostAtMs = node.restartsUntilMs = undefined;
}

/**
 * Thousands of agents attach one after the other. Recovery continues as long as new ones arrive.
 */
function awaitOthers(state: KernelState): void {
  if (state.recoverUntilMs === undefined) return;
  state.recoverUntilMs = Math.max(state.recoverUntilMs, state.at.nowMs + nextAttachMs);
}

export function detach(state: KernelState, name: string): void {
  const node = state.nodes.get(name);
  if (!node) return;
  node.attached = false;
  awaitAgent(state, node, streamlessMs);
  rescindOffersOf(state, name);
  updateAvailability(state, name);
  const status = state.members.get(name);
  if (status === "dead") removeDeadNode(state, name);
  if (status === "left") removeLeftNode(state, name);
}

export function changeMember(
  state: KernelState,
  name: string,
  status: MemberStatus,
  pausing?: boolean,
): void {
  const before = state.members.get(name);
  state.members.set(name, status);
  updateAvailability(state, name);
  const node = state.nodes.get(name);
  if (!node) return;
  if (pausing) node.restartsUntilMs ??= state.at.nowMs + restartMs;
  if (before === status) return;
  if (status === "left" || status === "dead") {
    rescindOffersOf(state, name);
    if (node.attached) return;
    if (status === "left") removeLeftNode(state, name);
    else removeDeadNode(state, name);
  } else if (node.attached) markReachable(state, name);
}

/**
 * A leaving node closes its stream before it gossips `left`. A `left` without that is stale or from
 * another node.
 */
function removeLeftNode(state: KernelState, name: string): void {
  const node = state.nodes.get(name);
  if (node) node.lostAtMs = undefined;
  endAllOn(state, name, "TASK_LOST", `node '${name}' has left the cluster`);
  state.emit({ kind: "sweep-catalog", node: name });
  state.tellAllFrameworks({ kind: "failure", node: name });
}

/** Both the mesh and the stream say that the node is gone. */
function removeDeadNode(state: KernelState, name: string): void {
  lose(state, name);
  state.emit({ kind: "sweep-catalog", node: name });
}

type Order<Kind extends KernelEvent["kind"]> = Extract<KernelEvent, { kind: Kind }>;

/** Applies an operator's order that has been stored. */
export function applyOrder(
  state: KernelState,
  order: Order<"drain" | "undrain" | "forget" | "readmitted">,
): void {
  const { node } = order;
  switch (order.kind) {
    case "drain":
      drain(state, order);
      return;
    case "undrain":
      undrain(state, node);
      return;
    case "forget":
      state.gone.add(node);
      forget(state, node);
      return;
    case "readmitted":
      state.gone.delete(node);
  }
}

export function changeHealth(
  state: KernelState,
  name: string,
  {
    unhealthy,
    fullDiskPercent,
    largestContainers,
    failedChecks,
    refusedLinks,
    certificateEnds,
  }: Pick<
    NodeInfo,
    | "unhealthy"
    | "fullDiskPercent"
    | "largestContainers"
    | "failedChecks"
    | "refusedLinks"
    | "certificateEnds"
  >,
): void {
  const node = state.nodes.get(name);
  if (!node?.info) return;
  node.info = {
    ...node.info,
    unhealthy,
    fullDiskPercent,
    largestContainers,
    failedChecks,
    refusedLinks,
    ...(certificateEnds && { certificateEnds }),
  };
  if (unhealthy !== undefined) rescindOffersOf(state, name);
  updateAvailability(state, name);
}

/** `byMs`: calendar time, because a drain outlives the master. */
function drain(
  state: KernelState,
  { node: name, byMs, gone, untilRestartOf }: Omit<Order<"drain">, "kind">,
): void {
  const node = state.nodes.get(name);
  if (!node) return;
  const deadlineMs = Math.max(0, byMs - state.at.wallMs);
  node.admitted = { ...drainedBy(node.admitted, byMs, gone), untilRestartOf };
  node.drainUntilMs = state.at.nowMs + deadlineMs;
  state.draining.add(name);
  if (node.admitted.gone === "when-empty") state.leaving.add(name);
  else state.leaving.delete(name);
  updateAvailability(state, name);
  rescindOffersOf(state, name);
  planUnavailability(state, name);
}

function undrain(state: KernelState, name: string): void {
  const node = state.nodes.get(name);
  if (!node) return;
  const { gone, untilRestartOf } = node.admitted;
  node.admitted = drainedBy(node.admitted, undefined);
  // Store the node again in two cases. `gone` may have been on its way to the store when the drain
  // was cancelled, and would be written afterwards. And nobody else stores that the agent has
  // restarted.
  if (gone === "now" || untilRestartOf !== undefined)
    state.emit({ kind: "admit", node: node.admitted });
  node.drainUntilMs = undefined;
  state.draining.delete(name);
  state.leaving.delete(name);
  updateAvailability(state, name);
  planUnavailability(state, name);
}

export function endDrains(state: KernelState): void {
  for (const name of state.draining) {
    const node = state.nodes.get(name);
    if ((node?.drainUntilMs ?? 0) > state.at.nowMs) continue;
    state.draining.delete(name);
    if (node) node.drainUntilMs = undefined;
    killDrained(state, name);
  }
}

function killDrained(state: KernelState, name: string): void {
  for (const task of state.tasksOn(name)) sendKill(state, task, { reason: "node-drained" });
}

/** Removes a node that is missing in the store or was declared gone. */
function forget(state: KernelState, name: string): void {
  const node = state.nodes.get(name);
  if (!node) return;
  rescindOffersOf(state, name);
  endAllOn(state, name, "TASK_GONE_BY_OPERATOR", `node '${name}' was forgotten`);
  rescindInverseOffers(state, (one) => one.node === name);
  dropReservationUpdates(node, `node '${name}' was forgotten`);
  state.nodes.delete(name);
  state.draining.delete(name);
  state.leaving.delete(name);
  if (state.allocator.hasNode(name)) state.allocator.removeNode(name);
  updateAvailability(state, name);
  state.tellAllFrameworks({ kind: "failure", node: name });
  if (node.attached)
    state.emit({ kind: "disconnect", node: name, reason: "the node was forgotten" });
  state.emit({ kind: "sweep-catalog", node: name });
}

function endAllOn(
  state: KernelState,
  name: string,
  how: "TASK_LOST" | "TASK_GONE_BY_OPERATOR",
  message: string,
): void {
  for (const task of state.tasksOn(name))
    if (isTerminal(task.status.state)) removeTask(state, task);
    else endTask(state, task, how, message);
}

/** The node has no stream. Its agent has `patienceMs` to attach. */
function awaitAgent(state: KernelState, node: KernelNode, patienceMs: number): void {
  node.lostAtMs = state.at.nowMs + patienceMs;
  state.nextLossMs = Math.min(state.nextLossMs, node.lostAtMs);
}

/**
 * The agent of a lost node may still be alive and maintain its catalog entries, so they are not
 * swept.
 */
export function loseOverdue(state: KernelState): void {
  if (state.nextLossMs > state.at.nowMs) return;
  state.nextLossMs = Infinity;
  for (const [name, node] of state.nodes) {
    if (node.lostAtMs === undefined) continue;
    if (node.lostAtMs <= state.at.nowMs)
      node.lostAtMs = Math.max(latestAttachMs(state, name), node.restartsUntilMs ?? -Infinity);
    if (node.lostAtMs <= state.at.nowMs) lose(state, name);
    else state.nextLossMs = Math.min(state.nextLossMs, node.lostAtMs);
  }
}

/** Until when the agent may simply be waiting for its turn to attach. */
function latestAttachMs(state: KernelState, name: string): number {
  const isAwaited = state.missing.has(name) && !state.nodes.get(name)?.info;
  if (isAwaited && state.recoverUntilMs !== undefined)
    return state.at.nowMs + patienceMs(state, name);
  const sinceMs = state.missing.get(name) ?? -Infinity;
  return Math.min(sinceMs + streamlessMostMs, state.attachedLastMs + nextAttachMs);
}

/** Tasks of a lost node may still run. Frameworks are told once that the node is lost. */
function lose(state: KernelState, name: string): void {
  markUnreachable(state, name);
  const node = state.nodes.get(name);
  if (node?.lostAtMs === undefined) return;
  node.lostAtMs = undefined;
  state.tellAllFrameworks({ kind: "failure", node: name });
}
