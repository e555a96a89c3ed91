/** The usual mode: a number of equal instances, which may run on any node. */
import { isLostSight } from "../../../kit/known-task";
import { isBlocked, mayKill } from "../../state/hold";
import { type ServiceState, wantedOf } from "../../state/service-state";
import type { Sight } from "../../state/sight";
import { inFormerVersion } from "../former-version";
import type { Kill, Launch } from "../plan";
import { isShortAnyway, type Shortage, shortageOfInstances } from "../shortage";
import { supersededOf } from "../succession";
import { makeRoom } from "./making-room";
import type { Mode } from "./mode";
import { hasAllReady, numbersInput, numbersOf, plannedKills, spareInstances } from "./numbers";

export const counted: Mode = {
  launches(sight) {
    const { service, counts } = sight;
    if (service.version !== counts.version) return launchesOf(service, lostOf(sight));
    const { launch, launchFormer = 0 } = numbersOf(numbersInput(sight));
    const own = launchesOf(service, launch);
    if (launchFormer === 0) return own;
    return [...launchesOf(inFormerVersion(service, sight.at), launchFormer), ...own];
  },

  stops: (sight) => ({ kills: killsOf(sight) }),

  standing(sight) {
    const isWhole = hasAllReady(sight);
    const shortage = isWhole ? undefined : shortageOf(sight);
    return { wanted: wantedOf(sight.service), isWhole, shortage };
  },
};

function launchesOf(service: ServiceState | undefined, count: number): Launch[] {
  return service && count > 0 ? [{ service, count }] : [];
}

/** The former version only replaces what it has lost. An exclusive instance on a lost node may still run. */
function lostOf({ service: { spec }, counts }: Sight): number {
  return spec.instances - (spec.exclusive ? counts.instances.size : counts.alive);
}

/** First what is too many, then what a successor has taken over from, then what is in the way. */
function killsOf(sight: Sight): readonly Kill[] {
  const { service, counts, at } = sight;
  const isAllowed = ({ instance }: Kill): boolean => mayKill(service.holds, instance);
  const input = numbersInput(sight);
  const numbers = numbersOf(input);
  if (numbers.killStale + numbers.killGood > 0)
    return plannedKills(input, numbers).filter(isAllowed);
  const superseded = input.canary ? [] : supersededOf(service.spec, counts, at.nowMs);
  if (superseded.length === 0) return makeRoom(sight, () => spareInstances(input, numbers));
  const reason = `replaced by version ${service.version}`;
  return superseded.map((instance) => ({ instance, reason })).filter(isAllowed);
}

function shortageOf(sight: Sight): Shortage | undefined {
  const { service, counts, cluster, at } = sight;
  const { name, exclusive } = service.spec;
  if (isBlocked(service.holds, "new-version")) return undefined;
  if (exclusive && [...counts.instances.values()].some(isLostSight)) return "held";
  return isShortAnyway(sight)
    ? shortageOfInstances(counts, cluster.keptRooms.of(name, at.nowMs))
    : undefined;
}
