import { portReadinessOf } from "@covey/agent/contract";
import type { ServiceInput, ServiceView } from "@covey/agent/contract";
import { inputOf, modelOf } from "../defined/convert";
import { healthInput, healthModel, readinessInput, readinessModel } from "./health-schema";
import { provisionInput, provisionModel } from "./provision-input";
import type { ServiceModel } from "./schema";
import { sameFields, serviceSchema } from "./schema";

/** The service in the API's form. */
export function serviceInput(model: ServiceModel): ServiceInput {
  const provision = provisionInput(model);
  return {
    ...inputOf(sameFields, model),
    name: model.name,
    ...(model.health && { health: healthInput(model.health) }),
    ...(model.readiness && { readiness: readinessInput(model.readiness) }),
    ...(provision && { provision }),
  };
}

/**
 * The model of the cluster's service. Where it differs from `state` only in form, such as an empty
 * list and none, the form of `state` stays.
 */
export function serviceModel(view: ServiceView, state: ServiceModel): ServiceModel {
  const { spec, version, healthy } = view;
  return {
    ...state,
    ...modelOf(sameFields, spec, state),
    health: spec.health === undefined ? null : healthModel(spec.health, state.health),
    ...readinessOf(spec, state),
    ...provisionModel(spec.provision, state),
    version,
    healthy,
  };
}

/** The cluster does not store `await_port`, but the check that follows from it. */
function readinessOf(
  spec: ServiceView["spec"],
  state: ServiceModel,
): Pick<ServiceModel, "readiness" | "await_port"> {
  const { readiness } = spec;
  if (readiness?.passive) return { readiness: null, await_port: state.await_port === true || null };
  return {
    readiness: readiness ? readinessModel(readiness, state.readiness) : null,
    await_port: portReadinessOf(spec) ? false : state.await_port,
  };
}

/** The model for an import, before anything was read from the cluster. */
export const emptyService = {
  ...Object.fromEntries(
    Object.entries(serviceSchema.attributes).map(([name, attribute]) => [
      name,
      "default" in attribute ? attribute.default : null,
    ]),
  ),
  image: "",
} as unknown as Omit<ServiceModel, "id" | "name" | "cluster">;
