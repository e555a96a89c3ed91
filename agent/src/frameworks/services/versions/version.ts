import { updatesForPort } from "../../../model/awaited-port";
import { containerParts } from "../../../model/definition/field";
import { usualReplaceAfterMs } from "../../../model/task/health";
import { shownProvision } from "../../../model/task/provision";
import { serviceFields, type ServiceSpec, withoutSecrets } from "../../../model/service";
import type { TaskTerms } from "../../../model/task/task";
import { termsOf } from "../../../model/task/task";
import { limitsOf } from "../../../model/task/usual-limits";
import { canonicalJson, fingerprint } from "../../../model/fingerprint";
import { dnsFields } from "../../../model/dns";
import { siteFields } from "../../../model/site";

const versions = new WeakMap<ServiceSpec, string>();
/** A new master keeps the definitions of its copy, and compares all with the store's at each write. */
const equals = new WeakMap<ServiceSpec, ServiceSpec>();

/**
 * Names one shape of a service. It changes with every part of the spec except `instances`, unless
 * `inheritVersion` kept an earlier one. Container names contain it, so only digests of secrets
 * count: nobody can tell a value from its digest without the key.
 */
export function specVersion(spec: ServiceSpec): string {
  if (spec.version !== undefined) return spec.version;
  const known = versions.get(spec);
  if (known !== undefined) return known;
  const provision = shownProvision(spec.provision);
  // A master of 0.5.0 does not know these, and must find the same version.
  const newer = {
    scratch: undefined,
    keepsFormer: undefined,
    errorAlert: undefined,
    survives: undefined,
  };
  const open = { ...withoutSecrets(asWritten(spec)), ...checksOf(spec), provision };
  const version = fingerprint({ ...open, instances: undefined, ...newer });
  versions.set(spec, version);
  return version;
}

/** Nor does it know the parts of checks that the API fills in. */
function checksOf({ health, readiness }: ServiceSpec): Pick<ServiceSpec, "health" | "readiness"> {
  const isUsual = health?.replaceAfterMs === usualReplaceAfterMs;
  return {
    health: isUsual ? { ...health, replaceAfterMs: undefined } : health,
    readiness: readiness && { ...readiness, passive: undefined },
  };
}

/** The definition without what the master has added to it. */
export function asWritten(spec: ServiceSpec): ServiceSpec {
  const {
    version: _version,
    imageBuild: _build,
    marathon: _app,
    retired: _retired,
    maintenance: _maintenance,
    formerSecrets: _former,
    ...written
  } = spec;
  return written;
}

/** The next definition with the master's facts about the one before, as far as they still hold. */
export function withFactsOf(before: ServiceSpec, next: ServiceSpec): ServiceSpec {
  const { imageBuild, formerSecrets, maintenance } = before;
  const isSameVersion = imageBuild && specVersion(before) === specVersion(next);
  return {
    ...next,
    ...(isSameVersion && { imageBuild }),
    ...(formerSecrets && { formerSecrets }),
    ...(maintenance && { maintenance }),
  };
}

/**
 * The next spec keeps the version of the one before if the same containers serve for both. Their
 * terms change while they run. The version stays even if a later change reverts everything: an
 * agent that was unavailable meanwhile may still have the terms in between.
 */
export function inheritVersion(before: ServiceSpec, next: ServiceSpec): ServiceSpec {
  if (!sameContainers(before, next)) return next;
  const version = specVersion(before);
  const same = before.version === undefined && specVersion(next) === version;
  return same ? next : { ...next, version };
}

/**
 * An earlier definition for a rollback. Its own domains may belong to another service by now, and
 * it may lack the password that guards the present ones. Its secret for DNS may be revoked.
 */
export function withDomainsOf(present: ServiceSpec, earlier: ServiceSpec): ServiceSpec {
  const names = Object.keys({ ...siteFields, ...dnsFields }) as (keyof ServiceSpec)[];
  const site = Object.fromEntries(names.map((name) => [name, present[name]]));
  const next = { ...earlier, ...site };
  return sameSpec(next, earlier) ? earlier : { ...next, version: specVersion(earlier) };
}

export function sameContainers(a: ServiceSpec, b: ServiceSpec): boolean {
  return canonicalJson(containersOf(a)) === canonicalJson(containersOf(b));
}

function containersOf(spec: ServiceSpec): unknown {
  // By value: the same secrets have other digests under a new token of the cluster.
  const secrets = spec.provision?.secrets?.map(({ name, value }) => ({ name, value }));
  const provision = { ...spec.provision, secrets };
  const readiness = spec.readiness?.passive && !updatesForPort(spec) ? undefined : spec.readiness;
  return containerParts(serviceFields, { ...spec, ...limitsOf(spec), readiness, provision });
}

export function sameSpec(a: ServiceSpec, b: ServiceSpec): boolean {
  const isSame = equals.get(a) === b || canonicalJson(a) === canonicalJson(b);
  if (isSame) equals.set(a, b);
  return isSame;
}

export function sameConstraints(a: ServiceSpec, b: ServiceSpec): boolean {
  return canonicalJson(a.constraints) === canonicalJson(b.constraints);
}

export function sameTerms(a: TaskTerms, b: TaskTerms): boolean {
  return canonicalJson(termsOf(a)) === canonicalJson(termsOf(b));
}
