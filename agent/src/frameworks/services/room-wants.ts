import type { RoomWant } from "../../model/sharing/room-want";
import type { Instant } from "../../ports/framework";
import type { Room } from "../kit/placement";
import { rankerOf, resourcesOf } from "../kit/room-want";
import { memberTerms } from "./launch";
import type { SchedulerState } from "./scheduler-state";
import type { ServiceState } from "./service-state";

/** The room that the service needs from the pool: for firm instances without a place, or else for yielding ones. */
export function wantsOf(state: SchedulerState, service: ServiceState, at: Instant): RoomWant[] {
  const { spec, unplaced } = service;
  const firm = state.firmLaunchable(service, at);
  const count = firm > 0 ? firm : state.launchable(service, at);
  if (count === 0 || (firm > 0 && !unplaced)) return [];
  const want = {
    workload: spec.name,
    need: resourcesOf(spec, state.nodes.facts),
    yields: firm === 0,
  };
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
