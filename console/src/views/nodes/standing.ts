import type { NodeView } from "../../contract";
import { counted } from "../../text/amounts";
import type { Summed } from "../problems/standing";

export function nodeStanding(node: NodeView): Summed {
  const absence = absenceOf(node);
  if (absence) return absence;
  if (node.unhealthy !== undefined)
    return { tone: "bad", label: "Unhealthy", summary: node.unhealthy };
  if (node.draining) return drainOf(node.tasks ?? 0);
  if (node.deactivated)
    return { tone: "warn", label: "Deactivated", summary: "it keeps its tasks, but gets no more" };
  return { tone: "good", label: "Ready", summary: "it takes tasks" };
}

function absenceOf({ gone, status, attached }: NodeView): Summed | undefined {
  if (gone) return { tone: "idle", label: "Gone", summary: "an operator has declared it gone" };
  if (status === "left") return { tone: "idle", label: "Left", summary: "it has left the cluster" };
  if (status === "dead" || (status === "unknown" && !attached))
    return { tone: "bad", label: "Lost", summary: "it is dead or cut off: check its machine" };
  if (status === "suspect")
    return { tone: "warn", label: "Suspect", summary: "it has stopped answering other nodes" };
  return attached
    ? undefined
    : { tone: "warn", label: "Joining", summary: "its agent has not reported to the master yet" };
}

function drainOf(tasks: number): Summed {
  return tasks > 0
    ? { tone: "busy", label: "Draining", summary: `it still has ${counted(tasks, "task")}` }
    : { tone: "warn", label: "Drained", summary: "it takes no tasks until you end the drain" };
}
