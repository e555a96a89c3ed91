/**
 * The job before an update may take an hour, and a canary may wait days for its promotion. Meanwhile
 * the former version serves, so it must replace the instances that it loses.
 */
import { leastOf } from "../../../model/scale";
import type { Instant } from "../../../ports/framework";
import type { ServiceState } from "../state/service-state";
import { specVersion } from "../versions/version";

/** The back-off belongs to the new version. So the former one gets two starts within this time. */
const twoStartsMs = 10_000;

/** When the former version may start its next instance, monotonic. */
export function formerStartsAtMs({ failures }: ServiceState): number {
  return (failures.recent[1]?.heardMs ?? -Infinity) + twoStartsMs;
}

/**
 * The service as it is planned for those replacements. undefined: no former version is known, or its
 * instances end too often.
 */
export function inFormerVersion(
  service: ServiceState,
  { nowMs }: Instant,
): ServiceState | undefined {
  const { spec, answers } = service;
  const { former } = answers;
  if (!former || nowMs < formerStartsAtMs(service)) return undefined;
  // The job may be taking surplus members out of their quorum.
  const instances = Math.min(leastOf(former), leastOf(spec));
  const version = specVersion(former);
  return { ...service, spec: { ...former, instances }, version, digest: undefined };
}
