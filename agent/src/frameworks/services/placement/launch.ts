import { leastOf } from "../../../model/scale";
import type { Offer } from "../../../model/sharing/offer";
import { isKeptFrom, type Tier } from "../../../model/sharing/room-want";
import type { Refusal, SchedulerCall } from "../../../model/sharing/scheduler";
import { taskResources, type TaskSpec } from "../../../model/task/task";
import type { Instant } from "../../../ports/framework";
import { remembering } from "../../kit/node-facts";
import { leavingRefusal } from "../../kit/nodes";
import { type OfferedRoom, OfferPass } from "../../kit/offer-pass";
import { Placing, type PlacingTerms, type Room } from "../../kit/placement";
import { fixedPort } from "../../kit/ports";
import type { VolumeNeed } from "../../kit/volume-places";
import { launched } from "../state/instance";
import type { Rebalancer } from "../reconcile/rebalance";
import type { SchedulerState } from "../state/scheduler-state";
import type { ServiceState } from "../state/service-state";
import { taskBuilder } from "./task";

export function useOffers(
  state: SchedulerState,
  offers: readonly Offer[],
  rebalancer: Rebalancer,
  at: Instant,
): SchedulerCall[] {
  const pass = new OfferPass(offers, state.nodes, state.random);
  const heldFor = offers[0]?.heldFor;
  const holder = heldFor === undefined ? undefined : state.services.get(heldFor);
  if (holder)
    launchService(
      state,
      holder,
      { pass, wanted: Math.min(1, state.launchable(holder, at)), isHeld: true },
      at,
    );
  if (heldFor !== undefined) return pass.calls();
  launchByTier(state, pass, rebalancer, at);
  return pass.calls(state.sweep);
}

/** All declared instances come before any above a `min`, and none takes room that is kept for another. */
function launchByTier(
  state: SchedulerState,
  pass: OfferPass,
  rebalancer: Rebalancer,
  at: Instant,
): void {
  let kept = state.keptRooms.all(at.nowMs);
  const besideKept = ({ spec: { name } }: ServiceState, tier: Tier, launch: () => void): void => {
    const ofOthers = kept.filter(({ workload }) => workload !== name);
    const release = pass.withhold(ofOthers.filter((one) => isKeptFrom(one, tier)));
    launch();
    release();
    kept = [...ofOthers, ...state.keptRooms.of(name, at.nowMs)];
  };
  const line = seekers(state, at);
  const mayGrow = line.filter(
    (one) => grows(one) && rebalancer.targetOf(one.spec.name) === undefined,
  );
  for (const service of state.sweep.next(line, ({ spec }) => spec.name, pass.rooms)) {
    const { name } = service.spec;
    for (const { node } of pass.leaving) service.refusals.set(node, leavingRefusal(node));
    const target = rebalancer.targetOf(name);
    const wanted = state.declaredLaunchable(service, at);
    besideKept(service, "declared", () => {
      if (target !== undefined) launchMoved(state, service, { pass, target, rebalancer }, at);
      else if (wanted > 0 || !grows(service))
        launchService(state, service, { pass, wanted, isHeld: false }, at);
    });
  }
  // Nodes end their sweeps in different passes, and are then not offered for a while.
  const rooms = pass.rooms.filter(({ node }) => !state.sweep.needs(node));
  const isSwept = rooms.length > 0 || pass.rooms.length === 0;
  const growing = mayGrow
    .map((one) => state.services.get(one.spec.name) ?? one)
    .filter((one) => isSwept && state.declaredLaunchable(one, at) === 0);
  for (const service of fewestExtrasFirst(state, growing)) {
    const wanted = state.launchable(service, at);
    besideKept(service, "extra", () =>
      launchService(state, service, { pass, rooms, wanted, isHeld: false }, at),
    );
  }
  // The pass remembers what is left, and an update must not count on kept room.
  pass.withhold(kept);
}

function grows({ spec }: ServiceState): boolean {
  return spec.scale !== undefined && !spec.yields;
}

/** Services that may want to launch instances. Those with the least choice of nodes choose first. */
function seekers(state: SchedulerState, at: Instant): ServiceState[] {
  // Most that were put off want nothing, and would take the places of those that do.
  const putOff = [...state.agenda.putOff].filter((name) => {
    const service = state.services.get(name);
    return service !== undefined && state.launchable(service, at) > 0;
  });
  const names = new Set([...state.seeking, ...state.agenda.due(at.nowMs), ...putOff]);
  return [...names]
    .sort()
    .flatMap((name) => state.services.get(name) ?? [])
    .sort((a, b) => freedomOf(a) - freedomOf(b));
}

function freedomOf({ spec }: ServiceState): number {
  const { volumes, everywhere, constraints, sharedPorts, ports, network } = spec;
  if (volumes) return 0;
  const ties = [everywhere, constraints.length, sharedPorts?.length];
  return ties.some(Boolean) || ports.some((port) => fixedPort(port, network)) ? 1 : 2;
}

function fewestExtrasFirst(state: SchedulerState, growing: ServiceState[]): ServiceState[] {
  const extras = ({ spec }: ServiceState): number => state.counts(spec.name).alive - leastOf(spec);
  return growing.sort((a, b) => extras(a) - extras(b));
}

/** Launches the successor of an instance that moves to an emptier node. */
function launchMoved(
  state: SchedulerState,
  service: ServiceState,
  { pass, target, rebalancer }: { pass: OfferPass; target: string; rebalancer: Rebalancer },
  at: Instant,
): void {
  const rooms = pass.rooms.filter(({ node }) => node === target);
  if (rooms.length === 0 || state.awaitsStep(service) || state.launchable(service, at) === 0)
    return;
  const placing = new Placing(state.placingTerms(service, rooms, at));
  rebalancer.noteOffer(launcherOf(state, service, pass, at)(placing) === undefined);
}

/** Launches the next instance. undefined: it is launched; else why no node takes it. */
type Launch = (
  placing: Placing<OfferedRoom>,
  own?: Pick<TaskSpec, "member" | "volumes" | "env">,
) => readonly Refusal[] | undefined;

function launcherOf(
  state: SchedulerState,
  service: ServiceState,
  pass: OfferPass,
  at: Instant,
): Launch {
  const task = taskBuilder(service);
  return (placing, own) => {
    const placement = placing.next();
    if (placement.kind === "refused") return placement.refusals;
    const { room, ports, nextPort } = placement;
    const built = task(room, ports, state.random.hex(4));
    const whole = own ? { ...built, ...own, env: { ...built.env, ...own.env } } : built;
    const spec = pass.launch(room, whole);
    placing.fill(taskResources(spec));
    room.nextPort = nextPort;
    const instance = launched(spec, room.node, at.nowMs);
    state.add(instance);
    state.keptRooms.noteLaunch(instance);
    return undefined;
  };
}

/** Launches instances until one has no place. The reasons are kept for `explainService`. */
function launchService(
  state: SchedulerState,
  present: ServiceState,
  {
    pass,
    rooms = pass.rooms,
    wanted,
    isHeld,
  }: { pass: OfferPass; rooms?: readonly OfferedRoom[]; wanted: number; isHeld: boolean },
  at: Instant,
): void {
  const service = state.toLaunch(present, at);
  const { name } = service.spec;
  state.agenda.touch(name);
  const launch = launcherOf(state, service, pass, at);
  if (service.spec.volumes && wanted > 0) {
    launchMembers(state, service, { rooms, launch }, at);
    return;
  }
  const targets = state.everywherePlan(service, at.nowMs)?.launchOn;
  if (targets) {
    const own = rooms.filter(({ node }) => wanted > 0 && targets.has(node));
    launchOnEach(state, service, { rooms: own, launch, wanted: isHeld ? targets.size : wanted });
    return;
  }
  const placing = new Placing(state.placingTerms(service, wanted > 0 ? rooms : [], at));
  for (let left = wanted; left > 0; left--) {
    const refusals = launch(placing);
    if (!refusals) continue;
    for (const refusal of refusals) service.refusals.set(refusal.node, refusal);
    state.change(name, { unplaced: true });
    return;
  }
  // Held room is for one instance, and says nothing about the next.
  if (!isHeld) state.change(name, { unplaced: false, refusals: new Map() });
}

/** Launches one instance in each room. A node without a place does not stop the others. */
function launchOnEach(
  state: SchedulerState,
  service: ServiceState,
  offered: { rooms: readonly OfferedRoom[]; launch: Launch; wanted: number },
): void {
  const { spec: need, refusals } = service;
  const held = state.heldPorts(need);
  const explainHeldPort = (node: string): string | undefined => held.get(node);
  const common = { need, facts: remembering(state.nodes.facts), explainHeldPort };
  let left = offered.wanted;
  for (const room of offered.rooms) {
    refusals.delete(room.node);
    const terms = { ...common, rooms: [room], tasks: [] };
    const [refusal] = offered.launch(new Placing(terms)) ?? [];
    if (refusal) refusals.set(room.node, refusal);
    else left--;
  }
  state.change(need.name, { unplaced: left > 0 });
}

/** Launches each missing instance where its volumes are. One without a place does not stop the others. */
function launchMembers(
  state: SchedulerState,
  service: ServiceState,
  { rooms, launch }: { rooms: readonly OfferedRoom[]; launch: Launch },
  at: Instant,
): void {
  const { name } = service.spec;
  let unplaced = false;
  for (const [member, need] of state.membersPlan(service, at.nowMs)?.launch ?? []) {
    const placing = new Placing(memberTerms(state, service, { need, rooms }, at));
    const refusals = launch(placing, { member, volumes: need.mounts, env: need.env });
    for (const refusal of refusals ?? []) service.refusals.set(refusal.node, refusal);
    unplaced ||= refusals !== undefined;
  }
  state.change(name, { unplaced });
}

export function memberTerms<R extends Room>(
  state: SchedulerState,
  service: ServiceState,
  { need, rooms }: { need: VolumeNeed; rooms: readonly R[] },
  at: Instant,
): PlacingTerms<R> {
  const { name, sharedPorts } = service.spec;
  const isTaken = (node: string): boolean =>
    (need.isReplica || sharedPorts !== undefined) && state.counts(name).nodes.on(node) > 0;
  return {
    ...state.placingTerms(service, rooms, at),
    explainVolumes: (room) =>
      need.explain(room) ?? (isTaken(room.node) ? "another member runs here" : undefined),
  };
}
