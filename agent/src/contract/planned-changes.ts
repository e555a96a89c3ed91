/** Tells the master what a plan changes, as far as that decides where things have a place. */
import type { Fields } from "../model/definition/field";
import { canonicalJson } from "../model/fingerprint";
import { attributeName, type Attributes, inputOfAttributes } from "./attributes";
import { footprints, type PlannedChangesInput } from "./what-if";

/** A resource in a plan. A new one has no `before`, and a destroyed one no `after`. */
export interface PlannedResource {
  readonly type: string;
  readonly before?: Attributes | undefined;
  readonly after?: Attributes | undefined;
}

/** Whether a value and everything in it is known before the apply. */
type AllKnown = (value: unknown) => boolean;
type Kind = keyof typeof footprints;

const kinds: Readonly<Record<string, Kind>> = {
  covey_service: "services",
  covey_load_balancer: "services",
  covey_job: "jobs",
  covey_volume: "volumes",
};

/** `everywhere` implies it, and allows no constraint that compares nodes. */
export const oneOnEachNode = { attribute: "node", operator: "UNIQUE", value: null };

/** undefined: the plan changes nothing of that kind. */
export function plannedChanges(
  resources: readonly PlannedResource[],
  leavingNodes: readonly string[],
  allKnown: AllKnown,
): PlannedChangesInput | undefined {
  const ofKind = (kind: Kind) => resources.filter(({ type }) => kinds[type] === kind);
  const changedOf = (kind: Kind): unknown[] =>
    ofKind(kind).flatMap(({ type, before, after }) => {
      const [former, next] = [before, after].map(
        (model) => model && footprintOf(type, model, footprints[kind], allKnown),
      );
      return next && (!former || canonicalJson(next) !== canonicalJson(former)) ? next : [];
    });
  const removedOf = (kind: Kind): string[] =>
    ofKind(kind).flatMap(({ before, after }) => (after ? [] : String(before?.["name"])));
  const cluster = resources.find(({ type, after }) => type === "covey_cluster" && after);
  const changed = {
    services: changedOf("services"),
    jobs: changedOf("jobs"),
    volumes: changedOf("volumes"),
    voters: newVoters(cluster, allKnown),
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

function newVoters(cluster: PlannedResource | undefined, allKnown: AllKnown): string[] {
  const [after = [], before = []] = [cluster?.after, cluster?.before].map((model) => {
    const voters = model?.["voters"] ?? {};
    return allKnown(voters) ? Object.keys(voters).sort() : [];
  });
  return after.join() === before.join() ? [] : after;
}

/** undefined: a part of it is known only in the apply. */
function footprintOf(type: string, model: Attributes, fields: Fields, allKnown: AllKnown) {
  const own = pick(fields, type === "covey_load_balancer" ? balancerAsService(model) : model);
  return allKnown(own) ? inputOfAttributes(fields, own) : undefined;
}

function pick(fields: Fields, model: Attributes): Attributes {
  const entries = Object.entries(fields).map(([name, field]) => {
    const attribute = attributeName(name, field);
    const value = model[attribute] ?? null;
    const isNested = field.kind === "object" && value !== null && typeof value === "object";
    return [attribute, isNested ? pick(field.fields, value as Attributes) : value];
  });
  return Object.fromEntries(entries) as Attributes;
}

function balancerAsService(model: Attributes): Attributes {
  const { everywhere, constraints, serves_domains: serves } = model;
  return {
    ...model,
    constraints: [everywhere ? [] : oneOnEachNode, constraints ?? []].flat(),
    serves_domains: serves ? {} : null,
  };
}
