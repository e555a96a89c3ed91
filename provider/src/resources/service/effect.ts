import { isDeepStrictEqual } from "node:util";
import {
  containerParts,
  limitsOf,
  provisionInputFields,
  serviceInputFields,
} from "@covey/agent/contract";
import { portReadinessOf, updatesForPort, writesDockerVolume } from "@covey/agent/contract";
import { isUnknown, UNKNOWN } from "../../plugin";
import type { Unknown } from "../../plugin";
import { isSameCluster } from "../cluster-client";
import { attributeName } from "../defined/attributes";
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
  if (causes.length > 0) return `${howReplaced(next)}, because ${listed(causes)}`;
  // With `everywhere`, each node has its instance or none, whatever happens to the others.
  const mayMove = !next.everywhere && !isDeepStrictEqual(prior.constraints, next.constraints);
  return mayMove
    ? `${howReplaced(next)}, if one of them does not meet the new constraints`
    : nothingRestarts;
}

export const nothingRestarts = "nothing restarts";
const endsFirst = "each instance ends first, then starts";

export function endsBeforeStart(service: ServiceModel): boolean {
  return howReplaced(service).startsWith(endsFirst);
}

function howReplaced(service: ServiceModel): string {
  const { volumes, instances } = service;
  if (!volumes?.length) return howReplacedWithoutVolumes(service);
  return `${endsFirst}${instances > 1 ? ", one by one" : ""}`;
}

function howReplacedWithoutVolumes(model: ServiceModel): string {
  const { exclusive, everywhere, ports, update, shared_ports: shared } = model;
  // A fixed port of the node is free for the next instance only when the old one has ended.
  const hasFixedPort = ports?.some(({ host_port: port }) => port !== null) === true;
  const writesVolume = !everywhere && !shared?.length && writesDockerVolume(serviceInput(model));
  if ([exclusive, everywhere && hasFixedPort, writesVolume].some(Boolean)) return endsFirst;
  const { at_once: atOnce, canary } = update ?? {};
  const pace = atOnce && atOnce > 1 ? `${atOnce} at a time` : "one by one";
  return `instances are replaced ${pace}${canary ? ` after a canary of ${canary}` : ""}`;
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
