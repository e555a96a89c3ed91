import { leastOf } from "../../../../model/scale";
import { addResources, noResources, normalisePorts } from "../../../../model/sharing/resources";
import type { SchedulerCall } from "../../../../model/sharing/scheduler";
import { taskResources } from "../../../../model/task/task";
import type { Instant } from "../../../../ports/framework";
import type { SchedulerState } from "../../state/scheduler-state";
import type { EverywherePlan } from "./everywhere";
import type { Instance } from "../../state/instance";
import { remembering } from "../../../kit/node-facts";
import { Placing, type PlacingTerms, type Room, unranked } from "../../../kit/placement";
import { fixedPort } from "../../../kit/ports";
import { planService, plannedKills, spareInstances } from "./numbers";
import { lacksRoom, type ServiceState } from "../../state/service-state";
import { supersededOf } from "../succession";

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
    return plannedKills(input, plan)
      .filter(mayEnd(service))
      .map(({ instance, reason }) => kill(state, instance, reason, at));
  const superseded = input.canary ? [] : supersededOf(service.spec, input.counts, at.nowMs);
  if (superseded.length > 0)
    return superseded
      .filter((instance) => mayEnd(service)({ instance }))
      .map((one) => kill(state, one, `replaced by version ${service.version}`, at));
  return makeRoom(state, service, () => spareInstances(input, plan), at);
}

function makeRoom(
  state: SchedulerState,
  service: ServiceState,
  old: () => readonly Instance[],
  at: Instant,
): SchedulerCall[] {
  const { name, yields } = service.spec;
  // The pool tells a yielding instance of no node, and an old one above `min` may go in any case.
  const lacksIdleRoom = yields === true && state.counts(name).good >= leastOf(service.spec);
  if (service.awaitsRoom === true || !(service.unplaced || lacksIdleRoom)) return [];
  const spares = old()
    .map((instance) => ({ service, instance }))
    .filter(mayEnd(service));
  const enough = spares.find((one) => lacksIdleRoom || wouldMakeRoom(state, one, [], at));
  const ending = enough ? [enough] : portCycle(state, spares, at);
  return ending.map(({ service: { spec, version }, instance }) => {
    state.change(spec.name, { unplaced: false });
    return kill(state, instance, `makes room for version ${version}`, at);
  });
}

function mayEnd({ kept }: ServiceState): (one: { readonly instance: Instance }) => boolean {
  return ({ instance }) => !kept?.instances.has(instance);
}

/** An old instance that may end for a new one of its service which finds no place. */
interface Spare {
  readonly service: ServiceState;
  readonly instance: Instance;
}

/**
 * Old instances on one node whose services want each other's fixed ports. Each would wait for the
 * next for ever, so they end together. Empty: none of `own` is in such a cycle.
 */
function portCycle(state: SchedulerState, own: readonly Spare[], at: Instant): Spare[] {
  if (own.length === 0) return [];
  const all = [...state.seeking].flatMap((name) => {
    const service = state.services.get(name);
    if (!service?.unplaced || service.spec.volumes || service.spec.everywhere) return [];
    const input = state.planInput(service, at);
    return spareInstances(input, planService(input))
      .map((instance) => ({ service, instance }))
      .filter(mayEnd(service));
  });
  const holders = ({ service: { spec }, instance: { node } }: Spare): Spare[] => {
    const wanted = spec.ports.map((port) => fixedPort(port, spec.network));
    const holds = ({ spec: { ports } }: Instance): boolean =>
      ports.some(({ hostPort, front }) => wanted.includes(front ?? hostPort));
    return all.filter(({ instance }) => instance.node === node && holds(instance));
  };
  for (const first of own) {
    const reached = new Set(holders(first));
    for (const one of reached) for (const next of holders(one)) reached.add(next);
    const cycle = [...reached];
    const isClosed = cycle.some(({ instance }) => instance === first.instance);
    if (isClosed && cycle.length > 1 && fitTogether(state, cycle, at)) return cycle;
  }
  return [];
}

/** Whether each new instance fits with its predecessor's resources and the others' ports. */
function fitTogether(state: SchedulerState, cycle: readonly Spare[], at: Instant): boolean {
  const all = cycle.map(({ instance }) => instance);
  return cycle.every((one) => wouldMakeRoom(state, one, all, at));
}

/** Does the same for a service with an instance on each node. */
function killElsewhere(
  state: SchedulerState,
  service: ServiceState,
  { kills, spare }: EverywherePlan,
  at: Instant,
): SchedulerCall[] {
  const due = kills.filter(mayEnd(service));
  if (due.length > 0) return due.map(({ instance, reason }) => kill(state, instance, reason, at));
  if (!lacksRoom(service)) return [];
  const terms = { need: service.spec, facts: remembering(state.nodes.facts) };
  const old = spare
    .filter((instance) => mayEnd(service)({ instance }))
    .find((one) => !hasRoom(state, terms, one.node) && hasRoom(state, terms, one.node, one));
  if (!old) return [];
  state.change(service.spec.name, { unplaced: false });
  return [kill(state, old, `makes room for version ${service.version}`, at)];
}

/** Whether an instance fits on the node with the resources that were left there, once `old` is gone. */
function hasRoom(
  state: SchedulerState,
  terms: Pick<PlacingTerms<Room>, "need" | "facts">,
  node: string,
  old?: Instance,
): boolean {
  const more = old ? taskResources(old.spec) : noResources;
  const seen = state.nodes.lastSeen.get(node);
  const room = {
    node,
    attributes: state.nodes.fit.get(node) ?? {},
    free: addResources(seen?.free ?? noResources, more),
    nextPort: seen?.nextPort ?? 0,
    ...unranked,
  };
  const placing = new Placing({
    ...terms,
    going: old && [old],
    rooms: [room],
    tasks: [],
  });
  return placing.next().kind === "placed";
}

/** Requests kills again that had no effect, for example because a container engine hung. */
export function killAgain(state: SchedulerState, name: string, at: Instant): SchedulerCall[] {
  return state
    .counts(name)
    .overdue(at.nowMs)
    .map((one) => kill(state, one, "it did not end after the first kill", at));
}

/** Whether a new instance would fit on the node of this old one if that were gone, and the ports of `others` free. */
function wouldMakeRoom(
  state: SchedulerState,
  { service, instance: spare }: Spare,
  others: readonly Instance[],
  at: Instant,
): boolean {
  const { node } = spare;
  const seen = state.nodes.lastSeen.get(node);
  const own = taskResources(spare.spec);
  const ports = others.flatMap(({ spec }) => taskResources(spec).ports);
  const given = { ...own, ports: normalisePorts([...own.ports, ...ports]) };
  const room = {
    node,
    attributes: seen?.attributes ?? {},
    free: seen ? addResources(seen.free, given) : given,
    nextPort: seen?.nextPort ?? 0,
    ...unranked,
  };
  const terms = state.placingTerms(service, [room], at);
  const tasks = terms.tasks.filter((one) => one !== spare);
  return new Placing({ ...terms, tasks, going: [spare, ...others] }).next().kind === "placed";
}

export function kill(
  state: SchedulerState,
  instance: Instance,
  reason: string,
  at: Instant,
): SchedulerCall {
  state.keptRooms.noteKill(instance);
  state.alter(instance, (one) => {
    one.killAskedMs = at.nowMs;
  });
  return { kind: "kill", taskId: instance.taskId, reason };
}

/** The kernel kills the instance, so it counts as one that we have killed. */
export function noteTakenBack(state: SchedulerState, instance: Instance, at: Instant): void {
  if (instance.killAskedMs !== undefined) return;
  state.alter(instance, (one) => {
    one.killAskedMs = at.nowMs;
  });
  const { takenBack = 0 } = state.services.get(instance.service) ?? {};
  state.change(instance.service, { takenBack: takenBack + 1 });
}
