import type { Instance } from "../state/instance";
import { wantedOf } from "../state/service-state";
import type { Sight } from "../state/sight";

/**
 * How many instances of the present version are tried out beside those of an older one.
 * undefined: it may replace them.
 */
export function canaryOf({ service, counts, cluster }: Omit<Sight, "at">): number | undefined {
  const { spec, version } = service;
  const { name, update, exclusive, volumes } = spec;
  if (update?.canary === undefined || exclusive || volumes) return undefined;
  if (cluster.versions.isPromoted(name, version)) return undefined;
  const isOld = (one: Instance): boolean => one.version !== version && counts.isAlive(one);
  if (![...counts.instances.values()].some(isOld)) return undefined;
  return spec.everywhere ? update.canary : Math.min(update.canary, wantedOf(service));
}
