import type { ServiceSpec } from "../../model/service";
import type { Extras, KeptRoom, RoomWant, Tier } from "../../model/sharing/room-want";
import type { SchedulerCall, SchedulerEvent } from "../../model/sharing/scheduler";
import type { Instant } from "../../ports/framework";
import type { Random } from "../../ports/random";
import type { NodeFacts } from "../kit/node-facts";
import type { Volumes } from "../kit/volume-places";
import { brokenInvariant } from "./invariants";
import { useOffers } from "./placement/launch";
import { extrasOf, wantsOf } from "./placement/room-wants";
import { amend, meetConstraints } from "./reconcile/amend";
import { decide, decideUnwanted } from "./reconcile/decide";
import { holdsOfLaunches } from "./reconcile/holds/index";
import { soughtOf } from "./reconcile/launches";
import type { Kill } from "./reconcile/plan";
import { Rebalancer } from "./reconcile/rebalance";
import type { Request } from "./requests/request";
import type { Marks } from "./scale/load-watch";
import type { Reading } from "./scale/scaler";
import type { Instance } from "./state/instance";
import { SchedulerState } from "./state/scheduler-state";
import { type Answers, Service } from "./state/service-state";
import { type MasterKnown, noVersions, sightOf, type VersionsKnown } from "./state/sight";
import { keepRunning, takeStatus } from "./state/statuses";
import { noneUnread, type UnreadService } from "./state/unread";
import type { CrashLoop } from "./versions/crash-records";
import { forgivenAtMs, Judging } from "./versions/judging";
import { inheritVersion, sameConstraints, sameSpec, withFactsOf } from "./versions/version";
import { ServiceQueries } from "./views/queries";
import { isReached } from "./views/rollout";

/** A service that lacks room costs a look at every node. */
const decidedAtOnce = 100;

/** How often a service that is moving an instance is looked at. */
const moveCheckMs = 5000;

type Attributes = Readonly<Record<string, string>>;

/** The scheduler reads these facts of the master. Without them, it knows only its offers. */
interface Surroundings {
  readonly versions?: VersionsKnown;
  readonly master?: MasterKnown;
  readonly facts?: NodeFacts | undefined;
}

/**
 * Keeps the wanted instances of each service running. Each input changes the state, which puts the
 * services that it concerns on the agenda. Then `decide` makes a plan for each of them. The scheduler
 * has no effects: it returns calls for the kernel, and leaves everything else in `takeRequests`.
 * It stores nothing. A new master's scheduler learns the tasks from `update` events, which come before
 * the first offer. It decides nothing before `desired` was called.
 */
export class ServicesScheduler {
  readonly queries: ServiceQueries;
  private readonly state: SchedulerState;
  private readonly rebalancer: Rebalancer;
  private readonly judging: Judging;
  private hasDefinitions = false;
  private suppressed = false;

  constructor(random: Random, { versions = noVersions, master, facts }: Surroundings = {}) {
    this.state = new SchedulerState(random, versions, master, facts);
    this.queries = new ServiceQueries(this.state);
    this.rebalancer = new Rebalancer(this.state);
    this.judging = new Judging(this.state);
  }

  /**
   * `authoritative` false: the list may be old, so nothing is killed because of it. `unread`:
   * services whose stored value cannot be read.
   */
  desired(
    specs: Readonly<Record<string, ServiceSpec>>,
    authoritative: boolean,
    at: Instant,
    unread = noneUnread,
  ): SchedulerCall[] {
    const { state } = this;
    if (!this.hasDefinitions || authoritative !== state.isCertain) state.touchAll();
    this.hasDefinitions = true;
    state.isCertain = authoritative;
    for (const name of [...state.services.keys()]) if (!specs[name]) state.unwant(name);
    const calls: SchedulerCall[] = [];
    for (const [name, spec] of Object.entries(specs))
      for (const call of this.want(spec, unread.get(name), at)) calls.push(call);
    return this.decideAll(at, calls);
  }

  /** Call it before `desired`. */
  setVolumes(volumes: Volumes): void {
    this.state.setVolumes(volumes);
  }

  /** All tasks are known. The first offer says the same, but none comes while all services are whole. */
  noteRecovered(at: Instant): void {
    if (!this.state.isRecovered) this.state.touchAll();
    this.endRecovery(at);
  }

  event(event: SchedulerEvent, at: Instant): SchedulerCall[] {
    return this.decideAll(at, this.take(event, at));
  }

  /** `attributes` undefined: the node takes no tasks until further notice. */
  node(name: string, attributes: Attributes | undefined, at: Instant): SchedulerCall[] {
    const { nodes, everywhere, agenda } = this.state;
    this.rebalancer.noteNode(name, attributes !== undefined, at);
    nodes.setFit(name, attributes);
    if (everywhere.size === 0) return [];
    for (const service of everywhere) agenda.touch(service);
    return this.decideAll(at);
  }

  tick(at: Instant): SchedulerCall[] {
    return this.decideAll(at);
  }

  deadlineMs(): number | undefined {
    const nextMs = Math.min(this.state.agenda.nextMs() ?? Infinity, this.state.nodes.nextMs());
    return nextMs === Infinity ? undefined : nextMs;
  }

  /** The requests since the last call. */
  takeRequests(): readonly Request[] {
    const { requests } = this.state;
    return requests.length === 0 ? noRequests : requests.splice(0);
  }

  /** The answer to the request `job` or `former-version`. It is dropped if the definition has changed. */
  answer(spec: ServiceSpec, answers: Answers, at: Instant): SchedulerCall[] {
    const service = this.state.services.get(spec.name);
    const isNews = service?.spec === spec && service.noteAnswers(answers);
    return isNews ? this.decideAgain(at, spec.name) : [];
  }

  /** The answer to the request `self-test`. The result itself is among the node's facts. */
  noteSelfTest(instance: Instance, version: string, at: Instant): SchedulerCall[] {
    instance.testedFor = version;
    return this.decideAgain(at, instance.service);
  }

  /** The answer to the request `stop-members`: this one has agreed. It stops only if it is still due. */
  stopMember(instance: Instance, at: Instant): SchedulerCall[] {
    const { state } = this;
    const calls = this.decideAll(at);
    // Another member may have failed since the last decision. This one is asked again in a second.
    if (state.agenda.putOff.has(instance.service)) return calls;
    const due = state.stops.get(instance.service)?.due.find((one) => one.instance === instance);
    return due ? this.decideAll(at, [...calls, state.kill(instance, due.reason, at)]) : calls;
  }

  killInstance(name: string, taskId: string, at: Instant): SchedulerCall[] {
    const one = this.queries.instance(name, taskId);
    return one ? this.decideAll(at, [this.state.kill(one, "a person killed it", at)]) : [];
  }

  takeLoad(name: string, reading: Reading, marks: Marks, at: Instant): SchedulerCall[] {
    const service = this.state.services.get(name);
    if (!service?.scaler) return [];
    const { scaler, failures } = service;
    const counts = this.state.counts(name);
    let streaming = 0;
    for (const one of counts.instances.values()) {
      one.isIdle = marks.isIdle(one);
      one.hasStreams = marks.hasStreams(one);
      if (one.hasStreams && counts.isAlive(one)) streaming++;
    }
    const { wish } = scaler;
    scaler.take({ ...reading, streaming }, at.nowMs);
    if (scaler.wish === wish) return [];
    // Only more instances end an overload that fails checks, so they do not wait for the back-off.
    if (scaler.wish > wish && failures.recent[0]?.reason === "unhealthy") service.skipBackoff();
    return this.decideAgain(at, name);
  }

  /** Ends the service's back-off, and asks for its job anew. */
  tryAgain(name: string, at: Instant): SchedulerCall[] {
    this.state.services.get(name)?.tryAgain();
    return this.decideAgain(at, name);
  }

  /** Decides about this service again and judges its version. Without a name: all services. */
  decideAgain(at: Instant, name?: string): SchedulerCall[] {
    if (name === undefined) this.state.touchAll();
    else this.state.agenda.touch(name);
    return this.decideAll(at);
  }

  inheritCrashes({ name, version, crashes }: CrashLoop): void {
    const service = this.state.services.get(name);
    if (service?.version === version) service.inheritCrashes(crashes);
  }

  /**
   * Begins to move an instance to a node with fewer of them, unless one is moving. The next call is
   * due at the returned time, monotonic; undefined: when a node joins or returns.
   */
  rebalance(at: Instant): number | undefined {
    const { master, isCertain, isRecovered } = this.state;
    if (!master) return undefined;
    const goesOn = !isCertain || !isRecovered || this.rebalancer.advance(() => master.supply(), at);
    return goesOn ? at.nowMs + moveCheckMs : undefined;
  }

  /** As `PoolMember.wants`. An instance that only moves to an emptier node takes room from nobody. */
  roomWants(mayPreempt: readonly Tier[], at: Instant): RoomWant[] {
    const { state } = this;
    const names =
      mayPreempt.length > 0 ? new Set([...state.seeking, ...state.yielding]) : state.yielding;
    return [...names].flatMap((name) => {
      const service = state.services.get(name);
      if (!service || this.rebalancer.targetOf(name) !== undefined) return [];
      const wants = wantsOf(sightOf(state, service, at));
      return wants.filter(({ tier }) => tier === "yielding" || mayPreempt.includes(tier));
    });
  }

  /** As `PoolMember.extras`. */
  extras(): Extras[] {
    return this.state.isCertain ? extrasOf(this.state) : [];
  }

  keptRooms(nowMs: number): KeptRoom[] {
    return this.state.keptRooms.all(nowMs);
  }

  /** The spec to store. It keeps its version if the instances can keep running as they are. */
  keepVersion(before: ServiceSpec | undefined, next: ServiceSpec): ServiceSpec {
    if (!before) return next;
    // With `everywhere`, the constraints decide for each node separately whether its instance
    // stays.
    const placedWell =
      next.everywhere ||
      sameConstraints(before, next) ||
      (this.state.isCertain && meetConstraints(this.state, next));
    return withFactsOf(before, placedWell ? inheritVersion(before, next) : next);
  }

  /** For tests, after any input. undefined: the state keeps its invariants. */
  brokenInvariant(at: Instant, most: number): string | undefined {
    return brokenInvariant(this.state, at, most);
  }

  private want(spec: ServiceSpec, unread: UnreadService | undefined, at: Instant): SchedulerCall[] {
    const { state } = this;
    const { name } = spec;
    const before = state.services.get(name);
    const isSame = before && (before.spec === spec || sameSpec(before.spec, spec));
    if (isSame) {
      state.setUnread(before, unread);
      return [];
    }
    if (before) this.judging.judgeReplaced(before, at);
    const service = before?.redefined(spec, at.nowMs) ?? new Service(spec);
    state.want(service);
    if (!before?.scaler) keepRunning(state, name, () => true, at);
    state.setUnread(service, unread);
    // In a crowd the first decision is put off, and a view may come before it.
    service.noteHolds(holdsOfLaunches(sightOf(state, service, at)));
    return amend(state, name, state.counts(name).instances.values());
  }

  private take(event: SchedulerEvent, at: Instant): SchedulerCall[] {
    const { state } = this;
    switch (event.kind) {
      case "offers":
        this.endRecovery(at);
        return useOffers(state, event.offers, this.rebalancer, at);
      case "update":
        return takeStatus(state, event.status, event.spec, at);
      case "inverse-offers":
        state.nodes.takeInverseOffers(event.offers, at);
        return [];
      case "rescind-inverse":
        state.nodes.rescindInverse(event.offerId, at);
        return [];
      // Offers are answered at once, so none is left that could be rescinded.
      case "rescind":
      case "failure":
      case "operation":
      case "subscribed":
        return [];
    }
  }

  private endRecovery(at: Instant): void {
    this.state.isRecovered = true;
    this.judging.judgeReplacedEarly(at);
  }

  /** Decides about the services on the agenda, and adds the kills and the wish for offers to `calls`. */
  private decideAll(at: Instant, calls: SchedulerCall[] = []): SchedulerCall[] {
    const { state } = this;
    state.nodes.passTime(at);
    if (!this.hasDefinitions) return calls;
    this.rebalancer.check(at);
    let seeksMore = false;
    for (const name of state.agenda.takeAtMost(decidedAtOnce, at.nowMs)) {
      const search = state.services.get(name)?.search;
      const sought = search?.sought ?? 0;
      const againMs = state.knows(name) ? this.decideOn(name, at, calls) : Infinity;
      state.agenda.schedule(name, againMs);
      seeksMore ||= (search?.sought ?? 0) > sought;
    }
    const asked = this.askForOffers(state.seeking.size > 0, seeksMore);
    if (asked) calls.push({ kind: asked });
    return calls;
  }

  /** Returns when to decide again, monotonic. */
  private decideOn(name: string, at: Instant, calls: SchedulerCall[]): number {
    const { state } = this;
    const [service, counts] = [state.services.get(name), state.counts(name)];
    if (!service) this.kill(decideUnwanted(name, counts, state.isCertain), at, calls);
    for (const one of counts.overdue(at.nowMs)) calls.push(state.killAgain(one, at));
    const againMs = service ? this.followPlan(service, at, calls) : Infinity;
    return Math.min(againMs, counts.nextAgainMs());
  }

  /** Returns when time alone may change the plan or the verdict, monotonic. */
  private followPlan(service: Service, at: Instant, calls: SchedulerCall[]): number {
    const { state } = this;
    const sight = sightOf(state, service, at);
    if (forgivenAtMs(sight) <= at.nowMs) service.forgive();
    let plan = decide(sight);
    // A kill changes what may start, so the plan that stands is one without kills.
    for (; plan.kills.length > 0; plan = decide(sight)) this.kill(plan.kills, at, calls);
    service.noteHolds(plan.holds);
    state.seek(service, soughtOf(sight, plan.launches));
    state.noteStops(
      service.spec,
      plan.requests.find((one) => one.kind === "stop-members"),
    );
    for (const request of plan.requests) state.requests.push(request);
    state.keptRooms.trim(service.spec.name, at.nowMs);
    const judgeMs = this.judging.judge(service, at);
    service.wasReached ||= state.isRecovered && isReached(sight);
    return Math.min(plan.againMs, judgeMs, forgivenAtMs(sight));
  }

  private kill(kills: readonly Kill[], at: Instant, calls: SchedulerCall[]): void {
    for (const { instance, reason, makesRoom } of kills) {
      if (makesRoom) this.state.services.get(instance.service)?.search.noteRoomFreed();
      calls.push(this.state.kill(instance, reason, at));
    }
  }

  /**
   * `revive` also clears our filters, so it is called only for a need that is new since the last
   * offers.
   */
  private askForOffers(seeks: boolean, seeksMore: boolean): "revive" | "suppress" | undefined {
    if (seeksMore || (seeks && this.suppressed)) {
      this.suppressed = false;
      return "revive";
    }
    if (seeks || this.suppressed) return undefined;
    this.suppressed = true;
    return "suppress";
  }
}

const noRequests: readonly Request[] = [];
