/** Tells the master what a plan changes, as far as that decides where things have a place. */
import { isDeepStrictEqual } from "node:util";
import { type Fields, footprints, type PlannedChangesInput } from "@covey/agent/contract";
import { attributeName } from "../defined/attributes";
import { inputOf } from "../defined/convert";
import { allKnown } from "../known";
import { oneOnEachNode } from "../load-balancer/as-service";
import type { ClusterPlan, PlanRecord } from "../plan/record";
import type { Planned } from "../replacements/planned";

const kinds: Readonly<Record<string, keyof typeof footprints>> = {
  covey_service: "services",
  covey_load_balancer: "services",
  covey_job: "jobs",
  covey_volume: "volumes",
};

/**
 * The master knows only the room of the present nodes. The constructs make services depend on all
 * nodes, so those are planned first. The key of a node is unknown while the voters change.
 */
export function addsNodes(plan: PlanRecord, cluster: unknown): boolean {
  return [plan.in(cluster), plan.unknown].some(({ declared }) =>
    declared.some(({ type, prior }) => type === "covey_node" && !prior),
  );
}

/** undefined: the plan changes nothing of that kind. */
export function plannedChanges(
  { declared, destroyed }: ClusterPlan,
  leavingNodes: readonly string[],
): PlannedChangesInput | undefined {
  const changedOf = (kind: keyof typeof footprints): object[] =>
    declared.flatMap((one) => {
      if (kinds[one.type] !== kind) return [];
      const footprint = footprintOf(one, footprints[kind]);
      const before = one.prior && footprintOf(one.prior, footprints[kind]);
      return footprint && !isDeepStrictEqual(footprint, before) ? footprint : [];
    });
  const removedOf = (kind: string): string[] =>
    destroyed.flatMap(({ type, name }) => (kinds[type] === kind ? (name ?? []) : []));
  const changed = {
    services: changedOf("services"),
    jobs: changedOf("jobs"),
    volumes: changedOf("volumes"),
    voters: newVoters(declared.find(({ type }) => type === "covey_cluster")),
  };
  const removed = {
    services: removedOf("services"),
    jobs: removedOf("jobs"),
    volumes: removedOf("volumes"),
    nodes: leavingNodes,
  };
  const isEmpty = [changed, removed].flatMap(Object.values).flat().length === 0;
  return isEmpty ? undefined : ({ ...changed, removed } as PlannedChangesInput);
}

function newVoters(cluster: ClusterPlan["declared"][number] | undefined): string[] {
  const [after = [], before] = [cluster, cluster?.prior].map((one) => {
    const voters = one?.model["voters"] ?? {};
    return allKnown(voters) ? Object.keys(voters).sort() : [];
  });
  return isDeepStrictEqual(after, before) ? [] : after;
}

/** undefined: a part of it is known only in the apply. */
function footprintOf({ type, model }: Planned, fields: Fields): object | undefined {
  const whole = type === "covey_load_balancer" ? balancerAsService(model) : model;
  const own = pick(fields, whole);
  return allKnown(own) ? inputOf(fields, own as never) : undefined;
}

function pick(fields: Fields, model: Planned["model"]): Planned["model"] {
  const entries = Object.entries(fields).map(([name, field]) => {
    const attribute = attributeName(name, field);
    const value = model[attribute] ?? null;
    const isNested = field.kind === "object" && value !== null && typeof value === "object";
    return [attribute, isNested ? pick(field.fields, value as Planned["model"]) : value];
  });
  return Object.fromEntries(entries) as Planned["model"];
}

function balancerAsService(model: Planned["model"]): Planned["model"] {
  const { everywhere, constraints, serves_domains: serves } = model;
  return {
    ...model,
    constraints: [everywhere ? [] : oneOnEachNode, constraints ?? []].flat(),
    serves_domains: serves ? {} : null,
  };
}
