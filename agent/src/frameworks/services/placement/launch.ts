/** Carries out the launches of the services' plans when offers come. */
import { leastOf } from "../../../model/scale";
import type { Offer } from "../../../model/sharing/offer";
import { isKeptFrom, type Tier } from "../../../model/sharing/room-want";
import type { Refusal, SchedulerCall } from "../../../model/sharing/scheduler";
import { taskResources, type TaskSpec } from "../../../model/task/task";
import type { Instant } from "../../../ports/framework";
import { remembering } from "../../kit/node-facts";
import { leavingRefusal } from "../../kit/nodes";
import { type OfferedRoom, OfferPass } from "../../kit/offer-pass";
import { Placing } from "../../kit/placement";
import { fixedPort } from "../../kit/ports";
import { declaredOf, launchesOf } from "../reconcile/launches";
import type { Launch } from "../reconcile/plan";
import type { Rebalancer } from "../reconcile/rebalance";
import { launched } from "../state/instance";
import type { SchedulerState } from "../state/scheduler-state";
import type { Service, ServiceState } from "../state/service-state";
import { type Sight, sightOf } from "../state/sight";
import { isUntried } from "../versions/untried";
import { taskBuilder } from "./task";
import { launchTerms } from "./terms";

export function useOffers(
  state: SchedulerState,
  offers: readonly Offer[],
  rebalancer: Rebalancer,
  at: Instant,
): SchedulerCall[] {
  const pass = new OfferPass(offers, state.nodes, state.random);
  const launcher = new Launcher(state, pass, at);
  const heldFor = offers[0]?.heldFor;
  if (heldFor === undefined) {
    launcher.launchByTier(rebalancer);
    return pass.calls(state.sweep);
  }
  const holder = state.services.get(heldFor);
  if (holder) launcher.launchInHeldRoom(holder);
  return pass.calls();
}

/** Launches the next instance. undefined: it is launched; else why no node takes it. */
type LaunchNext = (placing: Placing<OfferedRoom>) => readonly Refusal[] | undefined;

/** The launches of all services in one pass over the offers. */
class Launcher {
  constructor(
    private readonly state: SchedulerState,
    private readonly pass: OfferPass,
    private readonly at: Instant,
  ) {}

  /** The pool has held this room for one instance, so it says nothing about the next. */
  launchInHeldRoom(service: Service): void {
    this.place(service, launchesOf(this.sightOf(service)), this.pass.rooms, 1);
  }

  /** All declared instances come before any above a `min`, and none takes room that is kept for another. */
  launchByTier(rebalancer: Rebalancer): void {
    const { state, pass, at } = this;
    let kept = state.keptRooms.all(at.nowMs);
    const besideKept = ({ spec: { name } }: Service, tier: Tier, launch: () => void): void => {
      const ofOthers = kept.filter(({ workload }) => workload !== name);
      const release = pass.withhold(ofOthers.filter((one) => isKeptFrom(one, tier)));
      launch();
      release();
      kept = [...ofOthers, ...state.keptRooms.of(name, at.nowMs)];
    };
    const line = this.seekers();
    const mayGrow = line.filter(
      (one) => grows(one) && rebalancer.targetOf(one.spec.name) === undefined,
    );
    for (const service of state.sweep.next(line, ({ spec }) => spec.name, pass.rooms))
      besideKept(service, "declared", () => this.launchDeclared(service, rebalancer));
    // Nodes end their sweeps in different passes, and are then not offered for a while.
    const rooms = pass.rooms.filter(({ node }) => !state.sweep.needs(node));
    const isSwept = rooms.length > 0 || pass.rooms.length === 0;
    const growing = mayGrow.filter((one) => isSwept && this.hasItsDeclared(one));
    for (const service of this.fewestExtrasFirst(growing))
      besideKept(service, "extra", () => {
        const launches = launchesOf(this.sightOf(service));
        if (this.place(service, launches, rooms, Infinity)) service.search.notePlaced();
      });
    // The pass remembers what is left, and an update must not count on kept room.
    pass.withhold(kept);
  }

  /** Services that may want to launch instances. Those with the least choice of nodes choose first. */
  private seekers(): Service[] {
    const { services, agenda, seeking } = this.state;
    // Most that were put off want nothing, and would take the places of those that do.
    const putOff = [...agenda.putOff].filter((name) => {
      const service = services.get(name);
      return service !== undefined && launchesOf(this.sightOf(service)).length > 0;
    });
    return [...new Set([...seeking, ...agenda.due(this.at.nowMs), ...putOff])]
      .sort()
      .flatMap((name) => services.get(name) ?? [])
      .sort((a, b) => freedomOf(a) - freedomOf(b));
  }

  private hasItsDeclared(service: Service): boolean {
    const sight = this.sightOf(service);
    return declaredOf(sight, launchesOf(sight)) === 0;
  }

  private fewestExtrasFirst(growing: Service[]): Service[] {
    const extras = ({ spec }: Service) => this.state.counts(spec.name).alive - leastOf(spec);
    return growing.sort((a, b) => extras(a) - extras(b));
  }

  private launchDeclared(service: Service, rebalancer: Rebalancer): void {
    const { leaving, rooms } = this.pass;
    for (const { node } of leaving) service.search.refusals.set(node, leavingRefusal(node));
    const sight = this.sightOf(service);
    const launches = launchesOf(sight);
    const target = rebalancer.targetOf(service.spec.name);
    if (target !== undefined) {
      this.launchMoved(sight, launches, target, rebalancer);
      return;
    }
    const most = declaredOf(sight, launches);
    if (most === 0 && grows(service)) return;
    if (this.place(service, most > 0 ? launches : [], rooms, most)) service.search.notePlaced();
  }

  /** Launches the successor of an instance that moves to an emptier node. */
  private launchMoved(
    sight: Sight,
    [launch]: readonly Launch[],
    target: string,
    rebalancer: Rebalancer,
  ): void {
    const rooms = this.pass.rooms.filter(({ node }) => node === target);
    if (rooms.length === 0 || launch?.service.version !== sight.service.version) return;
    const placing = new Placing(launchTerms(sight, launch, rooms));
    rebalancer.noteOffer(this.launcherOf(launch)(placing) === undefined);
  }

  /**
   * Returns whether all found a place. One without a place does not stop the others. `most` limits
   * the instances of each launch whose nodes the ranking chooses.
   */
  private place(
    service: Service,
    launches: readonly Launch[],
    rooms: readonly OfferedRoom[],
    most: number,
  ): boolean {
    this.state.agenda.touch(service.spec.name);
    let arePlaced = true;
    for (const launch of launches) {
      const refusals = launch.onEach
        ? this.placeOnEach(service, launch, rooms)
        : this.placeRanked(service, { ...launch, count: Math.min(launch.count, most) }, rooms);
      if (refusals) service.search.noteUnplaced(refusals);
      arePlaced &&= !refusals;
    }
    return arePlaced;
  }

  /** Launches instances until one has no place, and then returns why. */
  private placeRanked(service: Service, launch: Launch, rooms: readonly OfferedRoom[]) {
    const next = this.launcherOf(launch);
    const placing = new Placing(launchTerms(this.sightOf(service), launch, rooms));
    let refusals: readonly Refusal[] | undefined;
    for (let left = launch.count; left > 0 && !refusals; left--) refusals = next(placing);
    return refusals;
  }

  /** Returns the refusals if a node is left without its instance, also one that was not offered. */
  private placeOnEach(service: Service, launch: Launch, rooms: readonly OfferedRoom[]) {
    const next = this.launcherOf(launch);
    const terms = launchTerms<OfferedRoom>(this.sightOf(service), launch, []);
    const facts = remembering(terms.facts);
    const own = rooms.filter(({ node }) => launch.onEach?.has(node));
    const refusals = own.flatMap((room) => {
      service.search.refusals.delete(room.node);
      return next(new Placing({ ...terms, facts, rooms: [room], rankOf: undefined })) ?? [];
    });
    return own.length - refusals.length < launch.count ? refusals : undefined;
  }

  private launcherOf({ service, member }: Launch): LaunchNext {
    const { state, pass, at } = this;
    const build = taskBuilder(service);
    const folderCheck = isUntried(sightOf(state, service, at)) && {
      scratch: service.spec.scratch ?? [],
    };
    return (placing) => {
      const placement = placing.next();
      if (placement.kind === "refused") return placement.refusals;
      const { room, ports, nextPort } = placement;
      const task = build(room, ports, state.random.hex(4));
      if (folderCheck) Object.assign(task, { folderCheck });
      const spec = pass.launch(room, member ? asMember(task, member) : task);
      placing.fill(taskResources(spec));
      room.nextPort = nextPort;
      const instance = launched(spec, room.node, at.nowMs);
      state.add(instance);
      state.keptRooms.noteLaunch(instance);
      return undefined;
    };
  }

  private sightOf(service: Service): Sight {
    return sightOf(this.state, service, this.at);
  }
}

function asMember(task: TaskSpec, { number, volumes }: NonNullable<Launch["member"]>): TaskSpec {
  return { ...task, member: number, volumes: volumes.mounts, env: { ...task.env, ...volumes.env } };
}

function grows({ spec }: ServiceState): boolean {
  return spec.scale !== undefined && !spec.yields;
}

/** Services with a lower number have less choice of nodes, and choose first. */
export function freedomOf({ spec }: Pick<ServiceState, "spec">): number {
  const { volumes, everywhere, constraints, sharedPorts, ports, network } = spec;
  if (volumes) return 0;
  const ties = [everywhere, constraints.length, sharedPorts?.length];
  return ties.some(Boolean) || ports.some((port) => fixedPort(port, network)) ? 1 : 2;
}
