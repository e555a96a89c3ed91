/** The launches of a plan. An offer may come between two decisions, so it asks for them anew. */
import { isBlocked } from "../state/hold";
import type { Sight } from "../state/sight";
import { inFormerVersion } from "./former-version";
import { holdsOfLaunches } from "./holds/index";
import { modeOf } from "./modes/index";
import type { Launch } from "./plan";

export function launchesOf(sight: Sight, holds = holdsOfLaunches(sight)): readonly Launch[] {
  if (isBlocked(holds, "launches")) return [];
  if (!isBlocked(holds, "new-version")) return modeOf(sight.service.spec).launches(sight);
  const former = inFormerVersion(sight.service, sight.at);
  return former ? modeOf(former.spec).launches({ ...sight, service: former }) : [];
}

function countOf(launches: readonly Launch[]): number {
  return launches.reduce((sum, { count }) => sum + count, 0);
}

/** How many of them are declared: all, or those that bring a service that scales to its `min`. */
export function declaredOf({ service, counts }: Sight, launches: readonly Launch[]): number {
  const { scale } = service.spec;
  const all = countOf(launches);
  return scale ? Math.min(all, Math.max(0, scale.min - counts.good)) : all;
}

/** For how many of them the service asks for offers. Instances that yield wait for spare capacity. */
export function soughtOf(sight: Sight, launches: readonly Launch[]): number {
  return sight.service.spec.yields ? declaredOf(sight, launches) : countOf(launches);
}
