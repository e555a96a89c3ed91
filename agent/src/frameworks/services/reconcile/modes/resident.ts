/**
 * The mode for instances that have homes (see `homes.ts`). An instance ends before its successor
 * starts on the same node, so the two never write at once. It waits for a home that is lost or drained.
 */
import { atOnceOf } from "../../../../model/rollout";
import { isDying, isLostSight, isReady } from "../../../kit/known-task";
import { mayKill } from "../../state/hold";
import type { Instance } from "../../state/instance";
import { wantedOf } from "../../state/service-state";
import type { Sight } from "../../state/sight";
import { homeSentence, homesOf, takesTasks, wantedHomes, without } from "../homes";
import { isSettled } from "../pace";
import type { Kill, Launch } from "../plan";
import { isShortAnyway, type Shortage } from "../shortage";
import { counted } from "./counted";
import type { Mode } from "./mode";
import { firstToGo } from "./numbers";

/** Before its first instance is ready, and with volumes on the network, a service has no homes. */
function isHomeless(sight: Sight): boolean {
  return homesOf(sight).length === 0 && sight.cluster.master?.homes.areRead !== false;
}

export const resident: Mode = {
  launches: (sight) => (isHomeless(sight) ? counted.launches(sight) : launchesOf(sight)),

  stops(sight) {
    if (isHomeless(sight)) return counted.stops(sight);
    return {
      kills: killsOf(sight).filter(({ instance }) => mayKill(sight.service.holds, instance)),
    };
  },

  standing(sight) {
    if (isHomeless(sight)) return counted.standing(sight);
    const { name } = sight.service.spec;
    const wanted = wantedOf(sight.service);
    const alive = aliveOf(sight);
    const isUpdated = alive.every((one) => one.version === sight.service.version && isReady(one));
    const isWhole = isUpdated && alive.length >= (sight.service.spec.scale?.min ?? wanted);
    if (isWhole) return { wanted, isWhole };
    const [away] = awayOf(sight);
    const isShort = away !== undefined || isShortAnyway(sight);
    return {
      wanted,
      isWhole,
      shortage: isShort ? shortageOf(sight, isUpdated, away !== undefined) : undefined,
      volumeProblem: away && homeSentence(name, away, "takes no tasks at present"),
    };
  },
};

function shortageOf(sight: Sight, isUpdated: boolean, isAway: boolean): Shortage | undefined {
  if (sight.counts.dying > 0) return "stopping";
  const alive = aliveOf(sight);
  const isOpen = (node: string): boolean => takesTasks(sight, node);
  if (vacantOf(sight).some(isOpen)) return undefined;
  if (isUpdated && alive.length > 0) return "updated";
  const { version } = sight.service;
  if (alive.some((one) => (one.version === version ? !isReady(one) : isOpen(one.node))))
    return "starting";
  return isAway ? "held" : undefined;
}

function aliveOf({ counts }: Sight): Instance[] {
  return [...counts.instances.values()].filter((one) => counts.isAlive(one));
}

/** The homes that lack an instance of the present version, and cannot get one. */
function awayOf(sight: Sight): string[] {
  const current = aliveOf(sight).filter(({ version }) => version === sight.service.version);
  const taken = current.map(({ node }) => node);
  return without(wantedHomes(sight), taken).filter((node) => !takesTasks(sight, node));
}

/** An instance that ends, or whose node is lost, may still write. So it keeps its home taken. */
function vacantOf(sight: Sight): string[] {
  const taken = [...sight.counts.instances.values()].map(({ node }) => node);
  return without(wantedHomes(sight), taken);
}

function launchesOf(sight: Sight): Launch[] {
  const { service, counts, cluster } = sight;
  const homes = wantedHomes(sight);
  const all = [...counts.instances.values()];
  // The user has given up a lost node that is no home any more.
  const taken = all.filter((one) => !isLostSight(one) || homes.includes(one.node));
  const missing = Math.max(0, wantedOf(service) - taken.length);
  const vacant = vacantOf(sight).slice(0, missing);
  const onEach = new Set(vacant.filter((node) => takesTasks(sight, node)));
  // Until the records are read, a missing instance may have a home that is not known yet.
  const further = cluster.master?.homes.areRead ? missing - vacant.length : 0;
  return [
    ...(onEach.size > 0 ? [{ service, count: onEach.size, onEach }] : []),
    ...(further > 0 ? [{ service, count: further }] : []),
  ];
}

function killsOf(sight: Sight): Kill[] {
  const { service, counts, at } = sight;
  const { spec, version } = service;
  const wanted = wantedOf(service);
  const alive = aliveOf(sight).sort(firstToGo);
  const stale = alive.filter((one) => one.version !== version);
  const current = alive.filter((one) => one.version === version);
  const replace = (instance: Instance): Kill => ({
    instance,
    reason: `replaced by version ${version}`,
  });
  const reason = `service '${spec.name}' wants ${wanted} instances`;
  if (current.length > wanted)
    return current.slice(0, current.length - wanted).map((instance) => ({ instance, reason }));
  const starting = current.filter((one) => !isSettled(spec, one, at.nowMs)).length;
  const ending = [...counts.instances.values()].filter((one) => isDying(one) && !isLostSight(one));
  const vacant = vacantOf(sight).filter((node) => takesTasks(sight, node));
  const surplus = alive.length - starting - wanted;
  if (surplus > 0) return stale.slice(0, surplus).map(replace);
  const free = atOnceOf(spec, wanted) - starting - ending.length - vacant.length;
  // The successor could not start at a home that takes no tasks.
  const homes = wantedHomes(sight);
  const next = stale.filter(({ node }) => takesTasks(sight, node) || !homes.includes(node));
  return next.slice(0, Math.max(0, free)).map(replace);
}
