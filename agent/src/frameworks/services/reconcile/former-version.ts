/**
 * The job before an update may take an hour, or wait for a lost node. Meanwhile the former version
 * serves, so it must replace the instances that it loses.
 */
import { leastOf } from "../../../model/scale";
import type { ServiceSpec } from "../../../model/service";
import type { Clock } from "../../../ports/clock";
import type { Instant } from "../../../ports/framework";
import type { InstanceCounts } from "../state/instance-counts";
import type { ServiceState } from "../state/service-state";
import { specVersion } from "../versions/version";

/** The back-off belongs to the new version. So the former one gets two starts within this time. */
const twoStartsMs = 10_000;
const readAgainMs = 5000;

/** The service as it is planned for those replacements. undefined: its instances end too often. */
export function inFormerVersion(
  service: ServiceState,
  former: ServiceSpec,
  { nowMs }: Instant,
): ServiceState | undefined {
  const { spec, failures } = service;
  if (nowMs - (failures[1]?.heardMs ?? -Infinity) < twoStartsMs) return undefined;
  // The job may be taking surplus members out of their quorum.
  const instances = Math.min(leastOf(former), leastOf(spec));
  const version = specVersion(former);
  return { ...service, spec: { ...former, instances }, version, digest: undefined };
}

/** An exclusive instance on a lost node may still run, so it counts. */
export function missingOf({ instances, exclusive }: ServiceSpec, counts: InstanceCounts): number {
  return Math.max(0, instances - (exclusive ? counts.instances.size : counts.alive));
}

/** Reads former definitions in the background. A service that waits for its job asks again soon. */
export class FormerVersions {
  private readonly found = new WeakMap<ServiceSpec, ServiceSpec>();
  private readonly askedMs = new WeakMap<ServiceSpec, number>();

  constructor(
    private readonly clock: Pick<Clock, "nowMs">,
    private readonly read: (spec: ServiceSpec) => Promise<ServiceSpec | undefined>,
  ) {}

  of(spec: ServiceSpec): ServiceSpec | undefined {
    const found = this.found.get(spec);
    const nowMs = this.clock.nowMs();
    if (found || nowMs - (this.askedMs.get(spec) ?? -Infinity) < readAgainMs) return found;
    this.askedMs.set(spec, nowMs);
    this.read(spec).then(
      (former) => former && this.found.set(spec, former),
      // The store is away, and is asked again.
      () => undefined,
    );
    return undefined;
  }
}
