/** Tells the master what the plan has changed so far. */
import { plannedChanges, type PlannedChangesInput } from "@covey/agent/contract";
import { allKnown } from "../known";
import type { ClusterPlan, PlanRecord } from "../plan/record";

/**
 * The master knows only the room of the present nodes. The constructs make services depend on all
 * nodes, so those are planned first. The key of a node is unknown while the voters change.
 */
export function addsNodes(plan: PlanRecord, cluster: unknown): boolean {
  return [plan.in(cluster), plan.unknown].some(({ declared }) =>
    declared.some(({ type, prior }) => type === "covey_node" && !prior),
  );
}

/** undefined: the plan changes nothing that decides where things have a place. */
export function changesOfPlan(
  { declared, destroyed }: ClusterPlan,
  leavingNodes: readonly string[],
): PlannedChangesInput | undefined {
  const resources = [
    ...declared.map(({ type, model, prior }) => ({ type, before: prior?.model, after: model })),
    ...destroyed.map(({ type, model }) => ({ type, before: model })),
  ];
  return plannedChanges(resources, leavingNodes, allKnown);
}
