import { servicesRole } from "../../model/sharing/role";
import { labelsOfTags, taskLabels } from "../../model/task/task-labels";
import type { TaskPort, TaskSpec, TaskTerms } from "../../model/task/task";
import { templateOf } from "../../model/task/task";
import { placedLabels } from "../kit/known-task";
import type { OfferedRoom } from "../kit/offer-pass";
import type { ServiceState } from "./service-state";

export const frameworkName = servicesRole;

type TaskBuilder = (candidate: OfferedRoom, ports: readonly TaskPort[], suffix: string) => TaskSpec;

/**
 * Builds the tasks of a service. A task's id is a valid container name and says which service it
 * belongs to.
 */
export function taskBuilder(
  service: Pick<ServiceState, "spec" | "version" | "digest">,
): TaskBuilder {
  const { spec, version } = service;
  const terms = termsBuilder(service);
  const template = { ...templateOf(spec), image: imageOf(service) };
  const prefix = `${spec.name}.${version}.`;
  return (candidate, ports, suffix) => ({
    id: prefix + suffix,
    framework: frameworkName,
    ...template,
    ...(spec.keepsHost && { env: { HOST: candidate.address, ...spec.env } }),
    ports,
    ...terms((attribute) => candidate.attributes[attribute]),
    catalogName: spec.name,
  });
}

/** The first instance's build of the image: the tag may name another build by now. */
function imageOf(service: Pick<ServiceState, "spec" | "digest">): string {
  const { image, imageBuild, provision } = service.spec;
  const digest = imageBuild?.digest ?? service.digest;
  if (provision?.pull !== "always" || digest === undefined || image.includes("@")) return image;
  return `${image.replace(/:[^:/]*$/, "")}@${digest}`;
}

/** The terms of an instance, by the attributes of its node. */
export function termsBuilder({
  spec,
  version,
}: Pick<ServiceState, "spec" | "version">): (valueOf: ValueOf) => TaskTerms {
  // All instances share this object: there may be a million.
  const labels = {
    [taskLabels.service]: spec.name,
    [taskLabels.version]: version,
    ...(spec.sharedPorts && { [taskLabels.sharedPorts]: spec.sharedPorts.join(",") }),
    ...labelsOfTags(spec.tags),
    ...(spec.exclusive && { [taskLabels.exclusive]: spec.name }),
  };
  const { health, readiness, killGraceMs, constraints } = spec;
  return (valueOf) => ({
    labels:
      constraints.length === 0 ? labels : { ...labels, ...placedLabels(constraints, valueOf) },
    health,
    readiness,
    killGraceMs,
  });
}

type ValueOf = (attribute: string) => string | undefined;
