import { slowestAttachMs } from "../../model/node/slowest-attach";
import type { KernelEvent } from "./events";
import * as frameworks from "./frameworks";
import * as nodes from "./nodes";
import type { KernelState } from "./state";

/** How long a new master waits for the agents that the mesh sees before it offers anything. */
export const recoveryMs = 10_000;

/**
 * A term begins with what the mesh and the copy of the store know. Agents and frameworks report the
 * rest.
 */
export function begin(state: KernelState, event: Extract<KernelEvent, { kind: "started" }>): void {
  state.term = event.term;
  state.begunMs = state.at.nowMs;
  state.recoverUntilMs = state.at.nowMs + recoveryMs;
  state.gone = new Set(event.gone);
  for (const [name, status] of Object.entries(event.members))
    nodes.changeMember(state, name, status);
  for (const info of event.frameworks) frameworks.addBuiltIn(state, info);
  for (const admitted of event.nodes) {
    nodes.admitKnown(state, admitted);
    // The previous master may have died before it swept the catalog.
    if (!state.isReachable(admitted.name))
      state.emit({ kind: "sweep-catalog", node: admitted.name });
  }
}

export function endWhenComplete(state: KernelState): void {
  if (state.recoverUntilMs === undefined) return;
  // Members count, not only admitted nodes: a new cluster has no admitted nodes, and the first node
  // to attach would receive everything.
  const allBack = state.desiredKnown && state.missing.size === 0;
  if (state.recoverUntilMs <= state.at.nowMs)
    state.recoverUntilMs = Math.max(lastRestartMs(state), crowdMs(state));
  if (allBack || state.recoverUntilMs <= state.at.nowMs) state.recoverUntilMs = undefined;
}

/** Until when a slow master may be busy with the missing agents. They are counted anew every 3 s. */
function crowdMs({ begunMs, missing, at }: KernelState): number {
  return Math.min(begunMs + missing.size * slowestAttachMs, at.nowMs + nodes.nextAttachMs);
}

/** The tasks of a restarting agent still run, and frameworks would launch them again. */
function lastRestartMs({ missing, nodes: known }: KernelState): number {
  return Math.max(
    ...[...missing.keys()].map((name) => known.get(name)?.restartsUntilMs ?? -Infinity),
  );
}
