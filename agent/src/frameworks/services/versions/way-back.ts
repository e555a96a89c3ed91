/** Chooses the earlier version that a service goes back to, and the definition that it gets there. */
import type { ServiceVersionView } from "../../../contract/index";
import type { ServiceSpec } from "../../../model/service";
import { withLoginsOf } from "./present-logins";
import { sameContainers, specVersion, withDomainsOf } from "./version";

/** The master remembers this of a service's versions. */
export interface Past {
  /** undefined: no version is known to be good. */
  readonly lastGood: string | undefined;
  /** The newest first. */
  readonly history: readonly Pick<ServiceVersionView, "version" | "state">[];
}

/** The last good version, unless that is the present one. */
export function goodBefore(present: string, lastGood: string | undefined): string | undefined {
  return lastGood === present ? undefined : lastGood;
}

/** The version that comes back by itself if the present one is bad. */
export function fallbackOf(
  { rollback = true }: ServiceSpec,
  present: string,
  lastGood: string | undefined,
): string | undefined {
  return rollback ? goodBefore(present, lastGood) : undefined;
}

/** Where `covey rollback` leads: to the last good version, or else to the newest that was not rolled back. */
export function rollbackTargetOf(spec: ServiceSpec, past: Past): string | undefined {
  return goodBefore(specVersion(spec), past.lastGood) ?? predecessorOf(spec, past)?.version;
}

/** The version that serves while this one waits for its job or its promotion. */
export function formerOf(spec: ServiceSpec, past: Past): string | undefined {
  // Abandoned canaries may lie between a canary and the good version that still serves.
  const serves = predecessorOf(spec, past)?.state === "good" || spec.update?.promote === "manual";
  return serves ? past.lastGood : undefined;
}

function predecessorOf(spec: ServiceSpec, { history }: Past): Past["history"][number] | undefined {
  return history.find(({ version, state }) => version !== specVersion(spec) && state !== "bad");
}

/** How a version has come to be the wanted one. */
export interface Arrival {
  readonly isLastGood: boolean;
  /** A person has rolled back to it, or it only renews a program that has run. */
  readonly skipsJob: boolean;
  /** The master has rolled back to it. */
  readonly isRolledBackTo: boolean;
  /** An instance of any version is at work. */
  readonly hasInstances: boolean;
}

/**
 * A version that returns does without the job of `beforeUpdate`. That job may be the one of a failed
 * release, or may refuse a database that is newer than it.
 */
export function needsJob({ isLastGood, skipsJob, isRolledBackTo, hasInstances }: Arrival): boolean {
  const returns = isLastGood && (isRolledBackTo || !hasInstances);
  return !skipsJob && !returns;
}

/** A program that goes back to the good version gets that version's image, wherever the tag has moved. */
export function withImageOf(good: ServiceSpec | undefined, wanted: ServiceSpec): ServiceSpec {
  const goesBack = good?.imageBuild && sameContainers(good, wanted);
  return goesBack ? { ...wanted, imageBuild: good.imageBuild } : wanted;
}

/**
 * The definition of an earlier version, from its two records. The history has the latest number of
 * instances, which may be 0 for a migration without them. The good record has the proven image.
 */
export function definitionFrom(
  inHistory: ServiceSpec | undefined,
  good: ServiceSpec | undefined,
): ServiceSpec | undefined {
  const spec = inHistory ?? good;
  return spec && good?.imageBuild ? { ...spec, imageBuild: good.imageBuild } : spec;
}

/**
 * The definition after `covey rollback`. undefined: only a dead password would go back.
 * @param live the passwords that the cluster's services accept
 */
export function afterManualRollback(
  present: ServiceSpec,
  target: ServiceSpec,
  live: ReadonlySet<string>,
): ServiceSpec | undefined {
  const earlier = withDomainsOf(present, withCountOf(present, target));
  const renewed = withLoginsOf(present, earlier, live);
  return renewed !== earlier && sameContainers(present, renewed) ? undefined : renewed;
}

/** The good version with the bad one's logins, unless nothing else has changed: then they are the fault. */
export function afterAutomaticRollback(
  bad: ServiceSpec,
  good: ServiceSpec,
  live: ReadonlySet<string>,
): ServiceSpec {
  const renewed = withLoginsOf(bad, good, live);
  return sameContainers(bad, renewed) ? good : renewed;
}

/** An earlier definition with the present number of instances, if it can have that number. */
function withCountOf(present: ServiceSpec, earlier: ServiceSpec): ServiceSpec {
  const { instances, scale, yields, everywhere } = present;
  const isScaled = !earlier.exclusive && !earlier.everywhere && !everywhere;
  return isScaled && !(scale && earlier.volumes)
    ? { ...earlier, instances, scale, yields }
    : earlier;
}
