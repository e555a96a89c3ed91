import type { Extras, RoomWant } from "../../../model/sharing/room-want";
import type { Instant } from "../../../ports/framework";
import type { Room } from "../../kit/placement";
import { rankerOf, resourcesOf } from "../../kit/room-want";
import { memberTerms } from "./launch";
import type { SchedulerState } from "../state/scheduler-state";
import type { ServiceState } from "../state/service-state";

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
export function wantsOf(state: SchedulerState, present: ServiceState, at: Instant): RoomWant[] {
  const service = state.toLaunch(present, at);
  const { spec, unplaced } = service;
  const declared = state.declaredLaunchable(present, at);
  const count = declared > 0 ? declared : state.launchable(present, at);
  const aboveMin = spec.yields ? "yielding" : "extra";
  const tier = declared > 0 ? "declared" : aboveMin;
  if (count === 0 || (tier !== "yielding" && !unplaced)) return [];
  const want = { workload: spec.name, need: resourcesOf(spec, state.nodes.facts), tier } as const;
  const members = state.membersPlan(service, at.nowMs)?.launch;
  if (members)
    return [...members].map(([member, need]) => ({
      ...{ ...want, part: `${member}`, count: 1 },
      ranker: (planned) => {
        const rank = rankerOf(state.nodes, planned, (rooms) =>
          memberTerms(state, service, { need, rooms }, at),
        );
        return (node, free) =>
          need.isReplica && planned.includes(node) ? undefined : rank(node, free);
      },
    }));
  const targets = state.everywherePlan(service, at.nowMs)?.launchOn;
  const termsOf = (rooms: readonly Room[]) => {
    const terms = state.placingTerms(service, rooms, at);
    return targets ? { ...terms, tasks: [] } : terms;
  };
  const ranker: RoomWant["ranker"] = (planned) => {
    const rank = rankerOf(state.nodes, planned, termsOf);
    const isOnce = targets !== undefined || spec.sharedPorts !== undefined;
    return (node, free) =>
      targets?.has(node) === false || (isOnce && planned.includes(node))
        ? undefined
        : rank(node, free);
  };
  return [{ ...want, part: "", count, ranker }];
}
