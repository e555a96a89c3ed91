import { isDeepStrictEqual } from "node:util";
import {
  attributeName,
  containerParts,
  endsFirst,
  howReplaced,
  nothingRestarts,
  limitsOf,
  provisionInputFields,
  serviceInputFields,
} from "@covey/agent/contract";
import { portReadinessOf, updatesForPort } from "@covey/agent/contract";
import { isUnknown, UNKNOWN } from "../../plugin";
import type { Unknown } from "../../plugin";
import { isSameCluster } from "../cluster-client";
import { inputOf, modelOf } from "../defined/convert";
import { allKnown } from "../known";
import { sameFields } from "./schema";
import type { ServiceModel, ServicePlan } from "./schema";
import { serviceInput } from "./service-input";

/**
 * Says what a change does to running instances. It follows from the two definitions alone and not
 * from the cluster: Terraform plans again during the apply, perhaps while the master changes, and
 * refuses another value than the one that the user has seen.
 */
export function plannedEffect(
  planned: ServicePlan,
  prior: ServiceModel | undefined,
): string | null | Unknown {
  if (!prior) return null;
  // The framework makes computed values unknown where anything changes.
  if (!isUnknown(planned.version)) return planned.effect;
  const next = { ...planned, id: "", version: "", healthy: 0, effect: "" };
  return allKnown(next) ? effectOf(prior, next) : UNKNOWN;
}

function effectOf(prior: ServiceModel, next: ServiceModel): string {
  if (!isSameCluster(prior.cluster, next.cluster))
    return "instances end in the old cluster, then start in the new one";
  const causes = causesOf(prior, next);
  if (causes.length > 0) return `${howReplaced(serviceInput(next))}, because ${listed(causes)}`;
  // With `everywhere`, each node has its instance or none, whatever happens to the others.
  const mayMove = !next.everywhere && !isDeepStrictEqual(prior.constraints, next.constraints);
  return mayMove
    ? `${howReplaced(serviceInput(next))}, if one of them does not meet the new constraints`
    : nothingRestarts;
}

export function endsBeforeStart(service: ServiceModel): boolean {
  return howReplaced(serviceInput(service)).startsWith(endsFirst);
}

function listed(causes: readonly string[]): string {
  const [last = "", ...others] = causes.toReversed();
  return others.length === 0
    ? `${last} changes`
    : `${others.toReversed().join(", ")} and ${last} change`;
}

/** The attributes whose change needs new containers. */
function causesOf(prior: ServiceModel, next: ServiceModel): string[] {
  const [before, after] = [partsOf(prior), partsOf(next)];
  const causes = Object.keys({ ...before, ...after })
    .filter((name) => !isDeepStrictEqual(before[name], after[name]))
    .map((name) => attributeName(name, fields[name as keyof typeof fields]));
  return causes.length === 0 && triesPort(prior) !== triesPort(next) ? ["await_port"] : causes;
}

function triesPort(model: ServiceModel): boolean {
  const service = serviceInput(model);
  return updatesForPort(service) && portReadinessOf(service) !== undefined;
}

const fields = { ...serviceInputFields, ...provisionInputFields };

/** The same parts by which the master decides whether it replaces instances. */
function partsOf(model: ServiceModel): Readonly<Record<string, unknown>> {
  // Forms that mean the same, such as an empty list and none, become equal.
  const plain = modelOf(sameFields, inputOf(sameFields, model), null);
  const { provision, ...service } = serviceInput({ ...model, ...plain });
  const limits = limitsOf({ ...service, memMiB: model.memory_mib });
  return containerParts(fields, { ...service, ...limits, ...provision });
}
