import { addResources, noResources, type Resources } from "../../model/sharing/resources";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import { taskResources } from "../../model/task/task";
import type { Instant } from "../../ports/framework";
import type { SchedulerState } from "./scheduler-state";
import type { EverywherePlan } from "./everywhere";
import type { Instance } from "./instance";
import { Placing, unranked } from "../kit/placement";
import { planService, plannedKills, spareInstances } from "./plan";
import type { ServiceState } from "./service-state";

/** Kills the instances of a service that is no longer wanted. */
export function killOrphans(state: SchedulerState, name: string, at: Instant): SchedulerCall[] {
  return [...state.counts(name).instances.values()]
    .filter((one) => one.killAskedMs === undefined)
    .map((one) => kill(state, one, `service '${name}' is not wanted any more`, at));
}

/**
 * Kills what the plan has too many of. If a new instance finds no place, it kills an old one whose
 * node then has room.
 */
export function killSurplus(
  state: SchedulerState,
  service: ServiceState,
  at: Instant,
): SchedulerCall[] {
  const members = state.membersPlan(service, at.nowMs);
  if (members)
    return members.kills.map(({ instance, reason }) => kill(state, instance, reason, at));
  const everywhere = state.everywherePlan(service, at.nowMs);
  if (everywhere) return killElsewhere(state, service, everywhere, at);
  const input = state.planInput(service, at);
  const plan = planService(input);
  if (plan.killStale + plan.killGood > 0)
    return plannedKills(input, plan).map(({ instance, reason }) =>
      kill(state, instance, reason, at),
    );
  if (!service.unplaced) return [];
  const spare = spareInstances(input, plan).find((one) => wouldMakeRoom(state, service, one, at));
  if (!spare) return [];
  state.change(service.spec.name, { unplaced: false });
  return [kill(state, spare, `makes room for version ${service.version}`, at)];
}

/** Does the same for a service with an instance on each node. */
function killElsewhere(
  state: SchedulerState,
  service: ServiceState,
  { kills, spare }: EverywherePlan,
  at: Instant,
): SchedulerCall[] {
  if (kills.length > 0)
    return kills.map(({ instance, reason }) => kill(state, instance, reason, at));
  if (!service.unplaced) return [];
  const old = spare.find(
    (one) =>
      !hasRoom(state, service, one.node, noResources) &&
      hasRoom(state, service, one.node, taskResources(one.spec)),
  );
  if (!old) return [];
  state.change(service.spec.name, { unplaced: false });
  return [kill(state, old, `makes room for version ${service.version}`, at)];
}

/** Whether an instance fits on the node with the resources that were left there and `more`. */
function hasRoom(
  state: SchedulerState,
  { spec: need }: ServiceState,
  node: string,
  more: Resources,
): boolean {
  const seen = state.nodes.lastSeen.get(node);
  const room = {
    node,
    attributes: state.nodes.fit.get(node) ?? {},
    free: addResources(seen?.free ?? noResources, more),
    nextPort: seen?.nextPort ?? 0,
    ...unranked,
  };
  const placing = new Placing({ need, rooms: [room], tasks: [], heldAgainst: () => 0 });
  return placing.next().kind === "placed";
}

/** Requests kills again that had no effect, for example because a container engine hung. */
export function killAgain(state: SchedulerState, name: string, at: Instant): SchedulerCall[] {
  return state
    .counts(name)
    .overdue(at.nowMs)
    .map((one) => kill(state, one, "it did not end after the first kill", at));
}

/** Whether a new instance would fit on the node of this old one if that were gone. */
function wouldMakeRoom(
  state: SchedulerState,
  service: ServiceState,
  spare: Instance,
  at: Instant,
): boolean {
  const { node } = spare;
  const seen = state.nodes.lastSeen.get(node);
  const given = taskResources(spare.spec);
  const room = {
    node,
    attributes: seen?.attributes ?? {},
    free: seen ? addResources(seen.free, given) : given,
    nextPort: seen?.nextPort ?? 0,
    ...unranked,
  };
  const terms = state.placingTerms(service, [room], at);
  const tasks = terms.tasks.filter((one) => one !== spare);
  return new Placing({ ...terms, tasks }).next().kind === "placed";
}

function kill(
  state: SchedulerState,
  instance: Instance,
  reason: string,
  at: Instant,
): SchedulerCall {
  state.alter(instance, (one) => {
    one.killAskedMs = at.nowMs;
  });
  return { kind: "kill", taskId: instance.taskId, reason };
}
