import { withFormerFiles } from "../../../model/former-secrets";
import { leastOf } from "../../../model/scale";
import type { ServiceSpec } from "../../../model/service";
import { servicesRole } from "../../../model/sharing/role";
import { labelsOfTags, taskLabels } from "../../../model/task/task-labels";
import { type TaskPort, type TaskSpec, type TaskTerms, templateOf } from "../../../model/task/task";
import { limitsOf } from "../../../model/task/usual-limits";
import { placedLabels } from "../../kit/known-task";
import { envOnNode } from "../../kit/node-env";
import type { Candidate } from "../../kit/placement";
import type { ServiceState } from "../state/service-state";

export const frameworkName = servicesRole;

type TaskBuilder = (candidate: Candidate, ports: readonly TaskPort[], suffix: string) => TaskSpec;

/**
 * Builds the tasks of a service. A task's id is a valid container name and says which service it
 * belongs to.
 */
export function taskBuilder(
  service: Pick<ServiceState, "spec" | "version" | "digest">,
): TaskBuilder {
  const { spec, version } = service;
  const terms = termsBuilder(service);
  const prefix = `${spec.name}.${version}.`;
  const image = imageOf(service);
  const { memLimitMiB, container } = limitsOf(spec);
  const build: TaskBuilder = (room, ports, suffix) => {
    const { attributes } = room;
    const { labels, health, readiness, killGraceMs } = terms((attribute) => attributes[attribute]);
    // Written out, because spreading the template makes each task slower to build and to read.
    return {
      id: prefix + suffix,
      framework: frameworkName,
      catalogName: spec.name,
      labels,
      ports,
      image,
      command: spec.command,
      env: envOnNode(spec, attributes),
      cpus: spec.cpus,
      memMiB: spec.memMiB,
      memLimitMiB,
      container,
      network: spec.network,
      health,
      readiness,
      killGraceMs,
    };
  };
  const more = moreFieldsOf(spec);
  return more ? (...given) => Object.assign(build(...given), more) : build;
}

/** The other fields that the service sets. */
function moreFieldsOf(spec: ServiceSpec): object | undefined {
  const { image, command, env, cpus, memMiB, network, health, readiness, killGraceMs, ...others } =
    templateOf(spec.formerSecrets ? { ...spec, provision: withFormerFiles(spec) } : spec);
  const { memLimitMiB, container, ...more } = others;
  return Object.keys(more).length === 0 ? undefined : more;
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
    ...(spec.publicSharedPorts && {
      [taskLabels.publicSharedPorts]: spec.publicSharedPorts.join(","),
    }),
    ...labelsOfTags(spec.tags),
    ...(spec.exclusive && { [taskLabels.exclusive]: spec.name }),
    ...(spec.yields && { [taskLabels.yields]: `${leastOf(spec)}` }),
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
