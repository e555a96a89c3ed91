import type { FrameworkInfo, KnownFramework } from "../../model/sharing/framework";
import type { BuiltIn, KernelEvent } from "./events";
import { dropIfDone } from "./task-registry";
import { rescindInverseOffers, rescindOffersOutside, takeBackOffers } from "./offers";
import { add, newFramework, termsOf } from "./framework-registry";
import type { KernelFramework, KernelState } from "./state";
import { remember, returnMs } from "./state";
import { sendKill } from "./tasks";

/** Adds a framework that runs in the master's process for as long as the term lasts. */
export function addBuiltIn(state: KernelState, { minimum, ...info }: BuiltIn): void {
  const { name, roles } = info;
  const wishes = minimum && { constraints: new Map(), minimum };
  state.frameworks.set(name, { ...newFramework(name, roles, true), info, wishes, connected: true });
  state.allocator.addFramework(name, termsOf(roles, info, wishes));
  state.awaitingOffers.add(name);
  state.tellFramework(name, { kind: "subscribed", framework: name, term: state.term });
}

/**
 * A scheduler of an external framework has connected. It replaces a scheduler that was connected
 * before.
 */
export function subscribe(
  state: KernelState,
  { framework, suppressedRoles, wishes }: Extract<KernelEvent, { kind: "subscribe" }>,
): void {
  const { id, info } = framework;
  const known = state.frameworks.get(id) ?? add(state, id, info.roles);
  takeBackOffers(state, known.offers);
  known.wishes = wishes;
  takeInfo(state, known, info);
  known.connected = true;
  stopAwaiting(state, known);
  state.allocator.activateFramework(id);
  for (const role of info.roles) {
    if (suppressedRoles.includes(role)) state.allocator.suppress(id, role);
    else state.allocator.revive(id, role);
  }
  state.tellFramework(id, { kind: "subscribed", framework: id, term: state.term });
}

export function update(
  state: KernelState,
  { framework, wishes }: Extract<KernelEvent, { kind: "update-framework" }>,
): void {
  const known = state.frameworks.get(framework.id);
  if (!known) return;
  known.wishes = wishes;
  rescindOffersOutside(state, known, framework.info.roles);
  takeInfo(state, known, framework.info);
}

/** The framework's offers are returned. Its tasks run on until it is removed. */
export function disconnect(state: KernelState, id: string): void {
  const framework = state.frameworks.get(id);
  if (!framework?.connected || framework.builtIn) return;
  framework.connected = false;
  takeBackOffers(state, framework.offers);
  rescindInverseOffers(state, (one) => one.framework === id);
  state.allocator.deactivateFramework(framework.id);
  awaitReturn(state, framework, framework.info?.failoverTimeoutMs ?? 0);
}

/**
 * Compares the known frameworks with the store. A stored framework that has not connected in this
 * term may have left before the change of master or because of it. It may return within its own
 * failover timeout, and within `returnMs` at least.
 */
export function reconcileKnown(
  state: KernelState,
  frameworks: readonly KnownFramework[],
  authoritative: boolean,
): void {
  for (const { id, info } of frameworks) {
    // The framework was removed while the store was unavailable. Its stored value is outdated and
    // must be deleted.
    if (state.removed.has(id)) {
      state.emit({ kind: "framework-removed", id });
      continue;
    }
    const known = state.frameworks.get(id);
    if (known?.info) continue;
    const framework = known ?? add(state, id, info.roles);
    takeInfo(state, framework, info);
    awaitReturn(state, framework, Math.max(returnMs, info.failoverTimeoutMs));
  }
  if (!authoritative) return;
  state.storeRead = true;
  for (const one of [...state.frameworks.values()]) if (!one.info) remove(state, one.id);
}

/** Kills the framework's tasks, including those that agents report later. */
export function remove(state: KernelState, id: string): void {
  const framework = state.frameworks.get(id);
  if (!framework || framework.builtIn) return;
  takeBackOffers(state, framework.offers);
  framework.connected = false;
  rescindInverseOffers(state, (one) => one.framework === id);
  stopAwaiting(state, framework);
  state.allocator.deactivateFramework(id);
  remember(state.removed, id);
  for (const task of state.tasksOf(framework))
    sendKill(state, task, { reason: "framework-removed" });
  dropIfDone(state, framework);
}

export function removeOverdue(state: KernelState): void {
  if (state.at.nowMs < state.nextRemovalMs) return;
  state.nextRemovalMs = Infinity;
  for (const framework of state.awaitedFrameworks) {
    const { id, removeAtMs = Infinity } = framework;
    if (removeAtMs > state.at.nowMs) {
      state.nextRemovalMs = Math.min(state.nextRemovalMs, removeAtMs);
      continue;
    }
    remove(state, id);
    state.emit({ kind: "framework-removed", id });
  }
}

function takeInfo(state: KernelState, framework: KernelFramework, info: FrameworkInfo): void {
  framework.info = info;
  framework.roles = info.roles;
  const { id, wishes } = framework;
  state.allocator.updateFramework(id, termsOf(info.roles, info, wishes));
  for (const role of info.roles)
    state.allocator.setConstraints(id, role, wishes?.constraints.get(role) ?? []);
}

function awaitReturn(state: KernelState, framework: KernelFramework, forMs: number): void {
  framework.removeAtMs = state.at.nowMs + forMs;
  state.nextRemovalMs = Math.min(state.nextRemovalMs, framework.removeAtMs);
  state.awaitedFrameworks.add(framework);
}

function stopAwaiting(state: KernelState, framework: KernelFramework): void {
  framework.removeAtMs = undefined;
  state.awaitedFrameworks.delete(framework);
  if (state.awaitedFrameworks.size === 0) state.nextRemovalMs = Infinity;
}
