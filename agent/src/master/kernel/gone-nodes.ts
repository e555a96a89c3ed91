import type { DesiredChange } from "../../model/desired-state";
import type { GoneNode } from "../../model/node/node-info";
import { isTerminal } from "../../model/task/task";
import type { WorkerCommand } from "../../ports/master-link";
import type { KernelEvent } from "./events";
import { rescindInverseOffers } from "./offers";
import type { KernelState } from "./state";
import { updateAvailability } from "./supply";

/** How many gone nodes are remembered. Each is a key in the store and in every voter's copy. */
export const goneKept = 1000;
/** A transaction has room for 62 changes, even if many old entries must be deleted. */
const mostDropped = 32;

/** The changes that store a node as gone and delete the oldest entries beyond `goneKept`. */
export function declareGone(
  gone: Readonly<Record<string, GoneNode>>,
  name: string,
  atMs: number,
): DesiredChange[] {
  const others = Object.values(gone).filter((one) => one.name !== name);
  const surplus = others
    .sort((a, b) => a.atMs - b.atMs)
    .slice(0, Math.max(0, others.length + 1 - goneKept));
  return [
    { kind: "put-gone", node: { name, atMs } },
    ...surplus
      .slice(0, mostDropped)
      .map((one) => ({ kind: "delete-gone", name: one.name }) as const),
  ];
}

/**
 * Rejects the agent of a node that was declared gone. Its old tasks are lost for good, but the
 * machine may return. Each time the agent connects it is told to end its tasks and is disconnected.
 * As soon as it connects without tasks it is admitted as a new node. Frameworks have replaced the
 * tasks and hear nothing of this.
 */
export function refuseGoneNode(
  state: KernelState,
  { node, tasks }: Extract<KernelEvent, { kind: "attached" }>,
): void {
  const { name, address, voter } = node;
  const tell = (message: WorkerCommand): void =>
    state.emit({ kind: "to-agent", node: name, message });
  // An old copy of the store may not know that the node was readmitted and has new tasks.
  if (state.storeRead)
    for (const { spec, status } of tasks) {
      const { term } = state;
      const taskId = spec.id;
      if (!isTerminal(status.state)) tell({ kind: "kill", term, taskId, reason: "node-gone" });
      else tell({ kind: "acknowledge", term, taskId, uuid: status.uuid });
    }
  if (tasks.length === 0)
    state.emit({ kind: "readmit", node: { name, address, voter, draining: false } });
  const reason =
    "the node was declared gone: it is admitted again when its old tasks have ended and the store can be written";
  state.emit({ kind: "disconnect", node: name, reason });
}

/**
 * Marks nodes as gone that were drained for good and are empty: no task runs there and frameworks
 * have acknowledged the end of each. The agent stays attached for keys and logs. This needs the
 * store, because an old copy may not know that the drain was cancelled.
 */
export function retireDrainedNodes(state: KernelState): void {
  if (!state.storeRead) return;
  for (const name of state.leaving) {
    const node = state.nodes.get(name);
    if (!node?.attached || node.tasks.size > 0 || node.storing) continue;
    state.leaving.delete(name);
    node.admitted = { ...node.admitted, gone: "now" };
    updateAvailability(state, name);
    rescindInverseOffers(state, (one) => one.node === name);
    state.tellAllFrameworks({ kind: "failure", node: name });
    state.emit({ kind: "admit", node: node.admitted });
  }
}
