import type { NodeFacts } from "../kit/node-facts";
import type { DryRunView, ServiceView, Supply, WhyView } from "../../contract/index";
import type { Refusal, SchedulerCall, SchedulerEvent } from "../../model/sharing/scheduler";
import { balancerStatus } from "../../model/rollout";
import { leastOf } from "../../model/scale";
import type { ServiceSpec } from "../../model/service";
import type { ImageBuild, TaskSpec, TaskState, TaskStatus } from "../../model/task/task";
import { isTerminal } from "../../model/task/task";
import type { Instant } from "../../ports/framework";
import type { Random } from "../../ports/random";
import { amend, meetConstraints } from "./reconcile/amend";
import {
  noVersions,
  SchedulerState,
  type StepOf,
  type VersionsKnown,
} from "./state/scheduler-state";
import { type IsVouchedFor, keptOf } from "./reconcile/holds/broken-nodes";
import type { CrashLoop } from "./versions/crash-records";
import { isCrashLoop } from "./state/crashes";
import { whyStays } from "./reconcile/holds/drained-instance";
import { dryRun } from "./views/dry-run";
import { noBackoff } from "../kit/backoff";
import { isDying, isLostSight, isReady, update } from "../kit/known-task";
import {
  type Evidence,
  evidenceOf,
  explainService,
  type ViewInput,
  viewService,
} from "./views/explain";
import type { Volumes } from "../kit/volume-places";
import { reportedBuild } from "./versions/image-build";
import type { Instance } from "./state/instance";
import { isAtWork, launched, noteReport } from "./state/instance";
import type { Stops } from "./state/stops";
import { kill, killAgain, killOrphans, killSurplus, noteTakenBack } from "./reconcile/modes/making-room";
import { useOffers } from "./placement/launch";
import { changeSpec, newService, recordFailure, type ServiceState } from "./state/service-state";
import type { Balancer, Canary } from "./versions/canary-watch";
import { Rebalancer } from "./reconcile/rebalance";
import { isReached, type Rollout, rolloutOf } from "./views/rollout";
import { extrasOf, wantsOf } from "./placement/room-wants";
import type { Marks } from "./scale/load-watch";
import type { Reading } from "./scale/scaler";
import type { Extras, KeptRoom, RoomWant, Tier } from "../../model/sharing/room-want";
import { judge, type Verdict } from "./versions/verdict";
import { noneUnread, type UnreadService, type UnreadServices } from "./state/unread";
import { inheritVersion, sameConstraints, sameSpec, withFactsOf } from "./versions/version";

/** A service that lacks room costs a look at every node. */
const decidedAtOnce = 100;

/** How often a service that is moving an instance is looked at. */
const moveCheckMs = 5000;

type Attributes = Readonly<Record<string, string>>;

/** The master's contribution to a view of a service. */
export interface KernelView {
  readonly refusals: readonly Refusal[];
  readonly recovering: boolean;
  /** Monotonic. Without it, the view says nothing that depends on the time. */
  readonly nowMs?: number;
  /** The version of each agent, by node. */
  readonly agents?: ReadonlyMap<string, string> | undefined;
}

/** The scheduler's questions about the cluster's room, beside its offers. */
export interface RoomsKnown {
  readonly facts?: NodeFacts | undefined;
  readonly supply: () => Supply;
  readonly declaredSupply?: (service: string) => Supply | undefined;
  readonly isVouchedFor?: IsVouchedFor | undefined;
  readonly isRoomComing: (want: RoomWant) => boolean;
}

/** The scheduler's verdict on the present version of a service. */
export interface ServiceVerdict {
  readonly spec: ServiceSpec;
  readonly version: string;
  readonly verdict: Exclude<Verdict, { readonly kind: "open" }>;
  /** The image of a good version whose definition does not name it yet. */
  readonly build?: ImageBuild | undefined;
}

/**
 * Keeps the wanted number of instances of each service running, in the wanted version. It is a pure
 * machine and stores nothing. A new master's scheduler learns the tasks from `update` events, which
 * come before the first offer. It decides nothing before `desired` was called.
 */
export class ServicesScheduler {
  private readonly state: SchedulerState;
  private readonly rebalancer: Rebalancer;
  private wanted: "unknown" | "copy" | "certain" = "unknown";
  private suppressed = false;
  private verdicts: ServiceVerdict[] = [];
  private readonly crashLoops = new Map<string, CrashLoop>();
  /** All tasks are known. Those that were reported earlier ran all along. */
  private isRecovered = false;
  /** By service: the version that a deploy replaced before all tasks were known. */
  private readonly replacedEarly = new Map<string, ServiceState>();

  constructor(
    random: Random,
    stepOf?: StepOf,
    private readonly versions: VersionsKnown = noVersions,
    /** Absent: the scheduler runs outside the master, and knows only its offers. */
    private readonly rooms?: RoomsKnown,
  ) {
    this.state = new SchedulerState(random, stepOf, versions, rooms?.facts);
    this.rebalancer = new Rebalancer(this.state);
  }

  /**
   * `authoritative` false: the list may be old, so nothing is killed because of it. `unread`:
   * services whose stored value cannot be read.
   */
  desired(
    specs: Readonly<Record<string, ServiceSpec>>,
    authoritative: boolean,
    at: Instant,
    unread: UnreadServices = noneUnread,
  ): SchedulerCall[] {
    const { state } = this;
    const { services } = state;
    const wanted = authoritative ? "certain" : "copy";
    if (wanted !== this.wanted) state.touchAll();
    this.wanted = wanted;
    for (const name of [...services.keys()]) if (specs[name] === undefined) state.unwant(name);
    const calls: SchedulerCall[] = [];
    for (const [name, spec] of Object.entries(specs))
      for (const call of this.want(spec, unread.get(name), at)) calls.push(call);
    for (const call of this.decide(at)) calls.push(call);
    return calls;
  }

  /** The first offer says the same, but none comes while all services are whole. */
  noteRecovered(at: Instant): void {
    if (!this.isRecovered) this.state.touchAll();
    this.endRecovery(at);
  }

  /** Call it before `desired`. */
  setVolumes(volumes: Volumes): void {
    this.state.setVolumes(volumes);
  }

  private want(spec: ServiceSpec, unread: UnreadService | undefined, at: Instant): SchedulerCall[] {
    const { state } = this;
    const { name } = spec;
    const before = state.services.get(name);
    const changes = !before || (before.spec !== spec && !sameSpec(before.spec, spec));
    if (changes && before) this.judgeReplaced(before, at);
    if (changes) state.want(before ? changeSpec(before, spec, at.nowMs) : newService(spec));
    if (changes && !before?.scaler) this.keepRunning(name, () => true, at);
    state.setUnread(name, unread);
    return changes ? amend(state, name, state.counts(name).instances.values()) : [];
  }

  /** A service that scales starts from the instances that it finds. */
  private keepRunning(name: string, counts: (one: Instance) => boolean, at: Instant): void {
    const scaler = this.state.services.get(name)?.scaler;
    const found = scaler ? [...this.state.counts(name).instances.values()] : [];
    scaler?.keep(found.filter((one) => !isDying(one) && counts(one)).length, at.nowMs);
  }

  /** The services that follow a load. */
  get scaling(): ReadonlySet<string> {
    return this.state.scaling;
  }

  specOf(name: string): ServiceSpec | undefined {
    return this.state.services.get(name)?.spec;
  }

  /** The oldest first. */
  ready(name: string): Instance[] {
    return this.atWork(name).filter(isReady);
  }

  /** The running instances that have been ready, the oldest first. */
  atWork(name: string): Instance[] {
    if (!this.state.knows(name)) return [];
    return [...this.state.counts(name).instances.values()].filter(isAtWork);
  }

  takeLoad(name: string, reading: Reading, marks: Marks, at: Instant): SchedulerCall[] {
    const { state } = this;
    const service = state.services.get(name);
    if (!service?.scaler) return [];
    const { scaler, backoff, failures } = service;
    const counts = state.counts(name);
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
    if (scaler.wish > wish && failures[0]?.reason === "unhealthy")
      state.change(name, { backoff: { ...backoff, untilMs: noBackoff.untilMs } });
    state.agenda.touch(name);
    return this.decide(at);
  }

  /** As `PoolMember.wants`. An instance that only moves to an emptier node takes room from nobody. */
  roomWants(mayPreempt: readonly Tier[], at: Instant): RoomWant[] {
    const { state } = this;
    const names =
      mayPreempt.length > 0 ? new Set([...state.seeking, ...state.yielding]) : state.yielding;
    return [...names].flatMap((name) => {
      const service = state.services.get(name);
      return service && this.rebalancer.targetOf(name) === undefined
        ? wantsOf(state, service, at).filter(
            ({ tier }) => tier === "yielding" || mayPreempt.includes(tier),
          )
        : [];
    });
  }

  /** As `PoolMember.extras`. */
  extras(): Extras[] {
    return this.wanted === "certain" ? extrasOf(this.state) : [];
  }

  keptRooms(nowMs: number): KeptRoom[] {
    return this.state.keptRooms.all(nowMs);
  }

  event(event: SchedulerEvent, at: Instant): SchedulerCall[] {
    const calls = this.take(event, at);
    for (const call of this.decide(at)) calls.push(call);
    return calls;
  }

  /** `attributes` undefined: the node takes no tasks until further notice. */
  node(name: string, attributes: Attributes | undefined, at: Instant): SchedulerCall[] {
    const { nodes, everywhere, agenda } = this.state;
    this.rebalancer.noteNode(name, attributes !== undefined, at);
    nodes.setFit(name, attributes);
    if (everywhere.size === 0) return [];
    for (const service of everywhere) agenda.touch(service);
    return this.decide(at);
  }

  tick(at: Instant): SchedulerCall[] {
    return this.decide(at);
  }

  deadlineMs(): number | undefined {
    const nextMs = Math.min(this.state.agenda.nextMs() ?? Infinity, this.state.nodes.nextMs());
    return nextMs === Infinity ? undefined : nextMs;
  }

  /** The spec to store. It keeps its version if the instances can keep running as they are. */
  keepVersion(before: ServiceSpec | undefined, next: ServiceSpec): ServiceSpec {
    if (!before) return next;
    // With `everywhere`, the constraints decide for each node separately whether its instance
    // stays.
    const placedWell =
      next.everywhere ||
      sameConstraints(before, next) ||
      (this.wanted === "certain" && meetConstraints(this.state, next));
    return withFactsOf(before, placedWell ? inheritVersion(before, next) : next);
  }

  /** The verdicts since the last call. */
  takeVerdicts(): ServiceVerdict[] {
    return this.verdicts.length === 0 ? [] : this.verdicts.splice(0);
  }

  /** The services that have crashed since the last call, and do so again and again. */
  takeCrashLoops(): CrashLoop[] {
    if (this.crashLoops.size === 0) return [];
    const loops = [...this.crashLoops.values()];
    this.crashLoops.clear();
    return loops;
  }

  /** Goes on from the crashes that an earlier master has counted. */
  inheritCrashes({ name, version, crashes }: CrashLoop): void {
    if (this.state.services.get(name)?.version === version) this.state.change(name, { crashes });
  }

  /** Judges this service's version again, or else all. */
  judgeAgain(at: Instant, name?: string): SchedulerCall[] {
    if (name === undefined) this.state.touchAll();
    else this.state.agenda.touch(name);
    return this.decide(at);
  }

  /** The services whose new version is tried out. */
  canaries(): Canary[] {
    const { state } = this;
    if (state.careful.size === 0) return [];
    return [...state.careful].flatMap((name) => {
      const service = state.services.get(name);
      if (!service || state.canaryOf(service) === undefined) return [];
      const instances = [...state.counts(name).instances.values()];
      return [{ name, version: service.version, instances }];
    });
  }

  /** By service: the members that are being asked to stop. */
  get stops(): ReadonlyMap<string, Stops> {
    return this.state.stops;
  }

  /** Stops a member that has agreed, unless it has to wait for the others again. */
  stopMember(instance: Instance, at: Instant): SchedulerCall[] {
    const { state } = this;
    const calls = this.decide(at);
    // Another member may have failed since the last decision. This one is asked again in a second.
    if (state.agenda.putOff.has(instance.service)) return calls;
    const due = state.stops.get(instance.service)?.due.find((one) => one.instance === instance);
    return due ? [...calls, kill(state, instance, due.reason, at), ...this.decide(at)] : calls;
  }

  instance(name: string, taskId: string): Instance | undefined {
    return this.state.knows(name) ? this.state.counts(name).instances.get(taskId) : undefined;
  }

  killInstance(name: string, taskId: string, at: Instant): SchedulerCall[] {
    const one = this.instance(name, taskId);
    return one ? [kill(this.state, one, "a person killed it", at), ...this.decide(at)] : [];
  }

  rollouts(nowMs: number): Rollout[] {
    return Array.from(this.state.services.values(), (one) => rolloutOf(this.state, one, nowMs));
  }

  /** Whether the last change of the service was carried out at some time in this term. */
  wasReached(name: string): boolean {
    return this.state.services.get(name)?.wasReached === true;
  }

  resetDelay(name: string, at: Instant): SchedulerCall[] {
    this.state.change(name, { backoff: noBackoff });
    return this.decideAgain(name, at);
  }

  decideAgain(name: string, at: Instant): SchedulerCall[] {
    this.state.agenda.touch(name);
    return this.decide(at);
  }

  get hasReporters(): boolean {
    return this.state.reporting.size > 0;
  }

  /** The running instances of services that have `problems`. */
  reporters(): Instance[] {
    return [...this.state.reporting].flatMap((name) =>
      [...this.state.counts(name).instances.values()].filter(
        (one) => one.state === "TASK_RUNNING" && one.killAskedMs === undefined,
      ),
    );
  }

  /** Instances of load balancers, which know how many requests to each server fail. */
  balancers(): Balancer[] {
    const { state } = this;
    return [...state.services.values()].flatMap(({ spec: { name, env } }) => {
      const token = env[balancerStatus.tokenVariable];
      if (token === undefined) return [];
      return this.atWork(name).map((instance) => ({ instance, token }));
    });
  }

  /**
   * Begins to move an instance to a node with fewer of them, unless one is moving. The next call is
   * due at the returned time, monotonic; undefined: when a node joins or returns.
   */
  rebalance(at: Instant): number | undefined {
    const { supply } = this.rooms ?? {};
    if (!supply) return undefined;
    const mustWait = this.wanted !== "certain" || !this.isRecovered;
    return mustWait || this.rebalancer.advance(supply, at) ? at.nowMs + moveCheckMs : undefined;
  }

  names(): string[] {
    return this.state.names();
  }

  /** Nodes with a ready instance of the service. */
  readyOn(name: string): string[] {
    return [...new Set(this.ready(name).map(({ node }) => node))];
  }

  /** Whether an instance has been launched and is not ready. */
  hasUnready(name: string): boolean {
    if (!this.state.knows(name)) return false;
    const { good, goodReady } = this.state.counts(name);
    return goodReady < good;
  }

  view(name: string, kernel: KernelView): ServiceView | undefined {
    const service = this.state.services.get(name);
    return service && viewService(this.viewInput(service, kernel));
  }

  why(name: string, kernel: KernelView): WhyView | undefined {
    const service = this.state.services.get(name);
    return service && explainService(this.viewInput(service, kernel));
  }

  evidence(name: string, kernel: KernelView, wallMs: number): Evidence {
    const service = this.state.services.get(name);
    if (!service) return { refusals: [], failures: [] };
    return evidenceOf(this.viewInput(service, kernel), wallMs);
  }

  private viewInput(service: ServiceState, kernel: KernelView): ViewInput {
    const { state } = this;
    // Only the plan's launches and kills depend on the time.
    const everywhere = state.everywherePlan(service, Infinity);
    const canary = state.canaryOf(service);
    const volumeProblem = state.membersPlan(service, Infinity)?.problem;
    return {
      service,
      counts: state.counts(service.spec.name),
      everywhere,
      canary,
      volumeProblem,
      shortage: state.shortageOf(service, kernel.nowMs ?? -Infinity),
      lostNodes: state.nodes.facts.lostNodes,
      stops: state.stops.get(service.spec.name),
      ...kernel,
    };
  }

  dryRun(spec: ServiceSpec, supply: Supply): DryRunView {
    return dryRun(this.state, spec, supply);
  }

  private take(event: SchedulerEvent, at: Instant): SchedulerCall[] {
    const { state } = this;
    switch (event.kind) {
      case "offers":
        this.endRecovery(at);
        return useOffers(state, event.offers, this.rebalancer, at);
      case "update":
        return this.takeStatus(event.status, event.spec, at);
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

  private takeStatus(status: TaskStatus, spec: TaskSpec, at: Instant): SchedulerCall[] {
    const { state } = this;
    const { taskId, uuid } = status;
    const known = state.instance(spec);
    const calls: SchedulerCall[] = uuid === "" ? [] : [{ kind: "acknowledge", taskId, uuid }];
    if (known && status.reason === "taken-back") noteTakenBack(state, known, at);
    if (isTerminal(status.state)) {
      if (known) state.remove(known, at);
      if (known && isFailure(known, status)) this.noteFailure(known, status, at);
      return calls;
    }
    const one = known ?? launched(spec, status.node, at.nowMs);
    if (known) state.alter(known, () => update(known, status, at.nowMs));
    else {
      one.isAdopted = true;
      one.cameBack = this.isRecovered;
      update(one, status, at.nowMs);
      state.add(one);
      this.keepRunning(one.service, ({ isAdopted }) => isAdopted === true, at);
    }
    state.noteStaging(one, status);
    noteReport(one, status, spec);
    state.noteBuild(one);
    for (const call of amend(state, one.service, [one], spec)) calls.push(call);
    return calls;
  }

  private noteFailure(one: Instance, status: TaskStatus, { nowMs }: Instant): void {
    const { service: name } = one;
    const before = this.state.services.get(name);
    if (!before) return;
    one.failedCheck = status.reason === "unhealthy";
    const after = recordFailure(before, one, status, nowMs);
    this.state.change(name, after);
    const { version, crashes } = after;
    if (crashes && isCrashLoop(crashes, nowMs))
      this.crashLoops.set(name, { name, version, crashes });
  }

  /** Decides about the services on the agenda: kills, and whether offers are wanted. */
  private decide(at: Instant): SchedulerCall[] {
    this.state.nodes.passTime(at);
    if (this.wanted === "unknown") return [];
    this.rebalancer.check(at);
    const { state } = this;
    const calls: SchedulerCall[] = [];
    let seeksMore = false;
    for (const name of state.agenda.takeAtMost(decidedAtOnce, at.nowMs)) {
      const before = state.services.get(name)?.sought ?? 0;
      this.decideOn(name, at, calls);
      state.keptRooms.trim(name, at.nowMs);
      const service = state.services.get(name);
      seeksMore ||= (service?.sought ?? 0) > before;
      state.schedule(name, at, service ? this.judge(service, at) : Infinity);
      this.noteReached(service, at);
    }
    const asked = this.askForOffers(state.seeking.size > 0, seeksMore);
    if (asked) calls.push({ kind: asked });
    return calls;
  }

  private noteReached(service: ServiceState | undefined, { nowMs }: Instant): void {
    if (this.isRecovered && service?.wasReached === false && isReached(this.state, service, nowMs))
      this.state.change(service.spec.name, { wasReached: true });
  }

  /**
   * A version that is replaced soon after it became whole has had no time to prove itself. It is
   * good if none of its instances ended, because its deploy succeeded.
   */
  private judgeReplaced(service: ServiceState, at: Instant): void {
    const { spec, ended } = service;
    const counts = this.state.counts(spec.name);
    if (!this.isRecovered && !this.replacedEarly.has(spec.name))
      this.replacedEarly.set(spec.name, service);
    if (!this.mayJudge(service) || ended > 0 || counts.currentReady === 0) return;
    if (this.state.isComplete(service, at.nowMs)) this.pronounce(service, { kind: "good" }, at);
  }

  /** No offer was used yet, so the instances still show whether a replaced version was whole. */
  private endRecovery(at: Instant): void {
    this.isRecovered = true;
    for (const [name, service] of this.replacedEarly) {
      if (!this.state.services.has(name) || !this.mayJudge(service) || service.ended > 0) continue;
      const seen = [...this.state.counts(name).instances.values()].filter(
        (one) => !isLostSight(one),
      );
      const isWhole =
        seen.length >= Math.max(1, leastOf(service.spec)) &&
        seen.every((one) => one.version === service.version && one.wasReady);
      if (isWhole) this.pronounce(service, { kind: "good" }, at);
    }
    this.replacedEarly.clear();
  }

  private pronounce(service: ServiceState, verdict: ServiceVerdict["verdict"], at: Instant): void {
    const { spec, version } = service;
    const counts = this.state.counts(spec.name);
    const build = verdict.kind === "good" ? reportedBuild(service, counts, at.wallMs) : undefined;
    if (build ?? !this.versions.isGood(spec)) this.verdicts.push({ spec, version, verdict, build });
  }

  private mayJudge({ spec, unread }: ServiceState): boolean {
    // After a change of master, instances that have not been reported look like missing ones.
    if (this.wanted !== "certain" || !this.isRecovered || unread) return false;
    // A good version gets its build later if its agents report images only after their upgrade.
    return !spec.imageBuild || !this.versions.isGood(spec);
  }

  /** Returns when the service must be judged again, monotonic. */
  private judge(service: ServiceState, at: Instant): number {
    const { state } = this;
    if (!this.mayJudge(service)) return Infinity;
    const counts = state.counts(service.spec.name);
    state.noteProgress(service, counts, at);
    const verdict = judge(
      {
        service,
        everywhere: state.everywherePlan(service, at.nowMs),
        canary: state.canaryOf(service),
        shortage: state.shortageOf(service, at.nowMs),
      },
      counts,
      at,
    );
    if (verdict.kind === "open") return verdict.againMs;
    this.pronounce(service, verdict, at);
    return Infinity;
  }

  /** Decides about one service, and adds to `calls`. */
  private decideOn(name: string, at: Instant, calls: SchedulerCall[]): void {
    const { state } = this;
    if (!state.knows(name)) return;
    const mayKill = this.wanted === "certain";
    const service = this.withKept(name);
    if (!service && mayKill) calls.push(...killOrphans(state, name, at));
    calls.push(...killAgain(state, name, at));
    if (!service) return;
    state.forgive(service, at);
    state.takeStep(name, at);
    const isHeld = state.isFrozen(service) || state.awaitsStep(state.services.get(name) ?? service);
    const stays = this.whyStays(service);
    if (stays !== service.stays) state.change(name, { stays });
    const mayStop = mayKill && !isHeld && stays === undefined;
    if (mayStop) calls.push(...killSurplus(state, this.withRoomComing(service, at), at));
    state.noteStops(service, mayStop, at);
    state.seek(name, at);
  }

  private whyStays(service: ServiceState): string | undefined {
    const { state, rooms } = this;
    if (!rooms) return undefined;
    return whyStays(
      state,
      service,
      () => rooms.declaredSupply?.(service.spec.name) ?? rooms.supply(),
    );
  }

  private withKept(name: string): ServiceState | undefined {
    const { state, rooms } = this;
    const service = state.services.get(name);
    const kept = service && keptOf(service, state.counts(name), state.nodes, rooms?.isVouchedFor);
    if (kept === service?.kept) return service;
    state.change(name, { kept });
    return state.services.get(name);
  }

  /** An old instance does not end for a new one while the pool can make the room. */
  private withRoomComing(service: ServiceState, at: Instant): ServiceState {
    const { state } = this;
    const { name, yields } = service.spec;
    if (!service.unplaced && !yields && !service.awaitsRoom) return service;
    const { alive, good } = state.counts(name);
    const isShort = service.unplaced || (yields === true && alive > good);
    const awaitsRoom =
      isShort && wantsOf(state, service, at).some((want) => this.rooms?.isRoomComing(want));
    if (awaitsRoom === (service.awaitsRoom ?? false)) return service;
    state.change(name, { awaitsRoom });
    return { ...service, awaitsRoom };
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

const killed: ReadonlySet<TaskStatus["reason"]> = new Set([
  "node-drained",
  "killed-by-framework",
  "taken-back",
] as const);

const lostWithItsNode: ReadonlySet<TaskState> = new Set<TaskState>([
  "TASK_LOST",
  "TASK_GONE",
  "TASK_GONE_BY_OPERATOR",
  "TASK_UNKNOWN",
]);

/** Whether the instance ended by itself: we did not kill it, and its node is there. */
function isFailure(instance: Instance, status: TaskStatus): boolean {
  if (instance.killAskedMs !== undefined) return false;
  // A machine that has lost its power reports the ends of its instances when it is back.
  if (isLostSight(instance)) return false;
  // It never ran. Without a back-off it might be launched and dropped in an endless loop.
  if (status.state === "TASK_DROPPED") return true;
  return !killed.has(status.reason) && !lostWithItsNode.has(status.state);
}
