import { leastOf } from "../../../model/scale";
import { holdFor } from "../state/hold";
import type { Instance } from "../state/instance";
import { wantedOf } from "../state/service-state";
import type { Sight } from "../state/sight";
import { homesOf } from "./homes";
import { nodesFor } from "./nodes-for";

type Seen = Omit<Sight, "at">;

/**
 * How many instances of the present version are tried out beside those of an older one.
 * undefined: it may replace them.
 */
export function canaryOf(sight: Seen): number | undefined {
  const { service, counts, cluster } = sight;
  const { spec, version } = service;
  const { name, update, exclusive, volumes } = spec;
  if (update?.canary === undefined || exclusive || volumes) return undefined;
  if (cluster.versions.isPromoted(name, version) || homesOf(sight).length > 0) return undefined;
  const isOld = (one: Instance): boolean => one.version !== version && counts.isAlive(one);
  const hasOld = [...counts.instances.values()].some(isOld);
  // The last old instance may have crashed, and its replacement has not been launched yet.
  if (!hasOld && !(holdFor(service.holds, "promotion") && keptBesideCanary(sight) > 0))
    return undefined;
  return spec.everywhere ? update.canary : Math.min(update.canary, wantedOf(service));
}

/**
 * How many instances the last good version keeps beside a canary that a person must promote. If the
 * new version replaced them when they end, it would take over without that person.
 */
export function keptBesideCanary({ service, cluster }: Seen): number {
  const { spec, answers } = service;
  if (spec.update?.promote !== "manual" || cluster.versions.lastGood(spec.name) === undefined)
    return 0;
  const { former = spec } = answers;
  // Instances of another kind cannot be launched by this service's rules.
  if (former.volumes || former.exclusive || former.everywhere !== spec.everywhere) return 0;
  // On each node a canary takes the place of the old instance.
  if (spec.everywhere)
    return Math.max(0, nodesFor(spec, cluster.nodes).length - (spec.update.canary ?? 0));
  return spec.scale ? wantedOf(service) : Math.min(leastOf(former), spec.instances);
}
