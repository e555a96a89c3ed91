import type { Extras, RoomWant } from "../../../model/sharing/room-want";
import { rankerOf, resourcesOf } from "../../kit/room-want";
import { declaredOf, launchesOf } from "../reconcile/launches";
import type { Launch } from "../reconcile/plan";
import type { SchedulerState } from "../state/scheduler-state";
import type { Sight } from "../state/sight";
import { launchTerms } from "./terms";

/** The services that run more instances than their `min`. A definition that cannot be read may want them all. */
export function extrasOf(state: SchedulerState): Extras[] {
  return [...state.scaling].flatMap((workload) => {
    const { spec, unread } = state.services.get(workload) ?? {};
    const { alive, instances } = state.counts(workload);
    const floor = spec?.scale?.min ?? Infinity;
    return alive > floor && !unread ? { workload, floor, tasks: () => instances.values() } : [];
  });
}

/** The room that the service needs from the pool: for its declared instances, or else for those above `min`. */
export function wantsOf(sight: Sight): RoomWant[] {
  const launches = launchesOf(sight);
  const declared = declaredOf(sight, launches);
  return launches.flatMap((launch) => {
    const { spec, search } = launch.service;
    const aboveMin = spec.yields ? "yielding" : "extra";
    const tier = declared > 0 ? "declared" : aboveMin;
    if (tier !== "yielding" && !search.unplaced) return [];
    return {
      workload: spec.name,
      need: resourcesOf(spec, sight.cluster.nodes.facts),
      tier,
      part: `${launch.member?.number ?? ""}`,
      count: declared > 0 ? Math.min(declared, launch.count) : launch.count,
      ranker: rankerFor(sight, launch),
    };
  });
}

function rankerFor(sight: Sight, launch: Launch): RoomWant["ranker"] {
  const { service, member, onEach } = launch;
  const isAlone = member ? member.volumes.isReplica : (onEach ?? service.spec.sharedPorts);
  return (planned) => {
    const rank = rankerOf(sight.cluster.nodes, planned, (all) => launchTerms(sight, launch, all));
    return (node, free) =>
      onEach?.has(node) === false || (isAlone && planned.includes(node))
        ? undefined
        : rank(node, free);
  };
}
