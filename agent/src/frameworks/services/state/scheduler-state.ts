import type { Random } from "../../../ports/random";
import { leastOf } from "../../../model/scale";
import type { ServiceSpec } from "../../../model/service";
import type { TaskSpec, TaskStatus } from "../../../model/task/task";
import type { Instant } from "../../../ports/framework";
import type { StepState } from "../../kit/step";
import { Agenda } from "../../kit/agenda";
import { evenRank } from "../../../model/sharing/rank";
import { Sweep } from "../../../model/sharing/sweep";
import { noBackoff } from "../../kit/backoff";
import { type EverywherePlan, planEverywhere } from "../reconcile/modes/everywhere";
import { inFormerVersion, missingOf } from "../reconcile/former-version";
import type { Instance } from "./instance";
import { serviceOf } from "./instance";
import { isLostSight } from "../../kit/known-task";
import { noFacts, type NodeFacts } from "../../kit/node-facts";
import { KnownNodes } from "../../kit/nodes";
import type { PlacingTerms, Room } from "../../kit/placement";
import type { Volumes } from "../../kit/volume-places";
import { KeptRooms } from "../placement/kept-rooms";
import { stillValid, type Stops } from "./stops";
import { type MembersPlan, planMembers } from "../reconcile/modes/members";
import { crowdNear } from "../placement/near";
import { discountOfOld } from "../placement/ranking";
import { nextSettledMs } from "../reconcile/pace";
import type { Plan, PlanInput } from "../reconcile/modes/numbers";
import { planService } from "../reconcile/modes/numbers";
import type { ServiceState } from "./service-state";
import { isWhole, lacksRoom, provenAtMs, wantedOf } from "./service-state";
import { type Shortage, shortageOfInstances, shortageOfMembers } from "../reconcile/shortage";
import { heldPorts, predecessorsOf } from "../reconcile/succession";
import { InstanceCounts } from "./instance-counts";
import type { UnreadService } from "./unread";

/** A node where an instance failed is avoided for this long. */
const avoidedMs = 300_000;
/** How often a service looks at the job that it waits for. */
const stepCheckMs = 250;
/** How often a service looks for room for an instance that stays on a draining node. */
const roomCheckMs = 1000;
/** How often members look whether the deadline of a drain has come near. */
const drainCheckMs = 60_000;

/** The scheduler's questions about versions of services, which it does not keep itself. */
export interface VersionsKnown {
  /** The definition has been judged, and is kept as good. */
  isGood(spec: ServiceSpec): boolean;
  /** Whether a version may replace all instances, after it was tried out or because somebody said so. */
  isPromoted(service: string, version: string): boolean;
  /** Whether the last good version wanted at least as many instances. */
  hadAll(spec: ServiceSpec): boolean;
  /** The good definition that this one replaces. undefined: there is none, or it is not read yet. */
  formerOf(spec: ServiceSpec): ServiceSpec | undefined;
}

export const noVersions: VersionsKnown = {
  isGood: () => false,
  isPromoted: () => true,
  hadAll: () => false,
  formerOf: () => undefined,
};

/** Begins the job that must run before this version of a service, and tells how it is. */
export type StepOf = (spec: ServiceSpec, version: string, at: Instant) => StepState;

/**
 * The scheduler's knowledge: the wanted services, their instances, and the nodes. Each change puts
 * the services that it may concern on the agenda.
 */
export class SchedulerState {
  readonly services = new Map<string, ServiceState>();
  readonly nodes: KnownNodes;
  readonly keptRooms: KeptRooms;
  readonly agenda = new Agenda();
  readonly sweep = new Sweep(150);
  /** Services that want to launch instances. */
  readonly seeking = new Set<string>();
  /** Wanted services that have an instance on each node. */
  readonly everywhere = new Set<string>();
  /** Wanted services that try out a new version first. */
  readonly careful = new Set<string>();
  /** Wanted services that have `problems`. */
  readonly reporting = new Set<string>();
  /** Wanted services that follow a load. */
  readonly scaling = new Set<string>();
  /** Wanted services that yield. */
  readonly yielding = new Set<string>();
  /** By service: the members that are being asked to stop. */
  readonly stops = new Map<string, Stops>();
  private volumes: Volumes = new Map();
  /** For each service that is wanted or has instances. */
  private readonly countsByService = new Map<string, InstanceCounts>();

  constructor(
    readonly random: Random,
    private readonly stepOf: StepOf = () => ({ state: "succeeded" }),
    private readonly versions: VersionsKnown = noVersions,
    facts: NodeFacts = noFacts,
  ) {
    this.nodes = new KnownNodes(facts, (node, change) => this.recount(node, change));
    this.keptRooms = new KeptRooms(this.services, (name) => this.counts(name), this.nodes);
  }

  instance(task: TaskSpec): Instance | undefined {
    return this.countsByService.get(serviceOf(task))?.instances.get(task.id);
  }

  /** Adds an instance that was not known. */
  add(instance: Instance): void {
    const { service } = instance;
    this.counts(service).add(instance);
    this.agenda.touch(service);
  }

  /** `change` changes the instance in place. */
  alter(instance: Instance, change: (instance: Instance) => void): void {
    const { service } = instance;
    this.counts(service).alter(instance, change);
    this.agenda.touch(service);
  }

  remove(instance: Instance, { nowMs }: Instant): void {
    const { service, node } = instance;
    this.keptRooms.noteEnd(instance, nowMs);
    this.counts(service).remove(instance);
    // The resources that the instance frees may be enough for the next one.
    if (this.everywhere.has(service) && this.services.get(service)?.refusals.delete(node))
      this.change(service, { unplaced: false });
    this.forgetIfNothing(service);
    this.agenda.touch(service);
  }

  want(service: ServiceState): void {
    const { name, beforeUpdate, marathon } = service.spec;
    // An offer may come before the service is decided, and only that tells whether it may start.
    const mayWait = (beforeUpdate ?? marathon?.after) !== undefined;
    this.services.set(name, mayWait ? { ...service, step: { state: "running" } } : service);
    this.list(name, service.spec);
    const { instances } = this.counts(name);
    if (service.spec.provision?.pull === "always")
      for (const one of instances.values()) this.noteBuild(one);
    this.counts(name).setVersion(service.version);
    this.agenda.touch(name);
  }

  unwant(name: string): void {
    this.services.delete(name);
    this.list(name, {});
    this.seeking.delete(name);
    this.stops.delete(name);
    this.counts(name).setVersion(undefined);
    this.forgetIfNothing(name);
    this.agenda.touch(name);
  }

  /** All services must be looked at again. */
  touchAll(): void {
    for (const name of this.countsByService.keys()) this.agenda.touch(name);
  }

  names(): string[] {
    return [...this.services.keys()].sort();
  }

  change(service: string, changes: Partial<ServiceState>): void {
    const before = this.services.get(service);
    if (before) this.services.set(service, { ...before, ...changes });
  }

  /** All instances of a version run the build of the image that the first of them reports. */
  noteBuild({ service: name, version, digest }: Instance): void {
    if (digest === undefined) return;
    const service = this.services.get(name);
    if (service?.version !== version || service.digest) return;
    this.change(name, { digest });
  }

  setUnread(service: string, unread: UnreadService | undefined): void {
    const before = this.services.get(service)?.unread;
    if (before?.why === unread?.why && before?.isGuess === unread?.isGuess) return;
    this.change(service, { unread });
    this.agenda.touch(service);
  }

  planInput(service: ServiceState, at: Instant): PlanInput {
    const { spec, version } = service;
    const counts = this.counts(spec.name);
    const canary = this.canaryOf(service);
    const wish = service.scaler?.wish;
    const { nowMs } = at;
    // An old instance ends for a new one only while no other has ended without a successor.
    const isShort = counts.alive < leastOf(spec) && this.isShortAnyway(service);
    const missing =
      isShort && this.keptRooms.of(spec.name, nowMs).length === 0
        ? leastOf(spec) - counts.alive
        : 0;
    return { spec, wish, version, counts, draining: this.nodes.draining, nowMs, canary, missing };
  }

  /** Whether the next instance has no place, and that may be so in any version. */
  private isShortAnyway(service: ServiceState): boolean {
    return (
      lacksRoom(service) &&
      (this.versions.hadAll(service.spec) || this.nodes.facts.lostNodes().length > 0)
    );
  }

  /** undefined: the service has none. One on every node is whole without the lost nodes. */
  shortageOf(service: ServiceState, nowMs: number): Shortage | undefined {
    const { name, everywhere, exclusive } = service.spec;
    const counts = this.counts(name);
    if (everywhere || service.step || isWhole(service, counts)) return undefined;
    if (exclusive && [...counts.instances.values()].some(isLostSight)) return "held";
    const absent = this.membersPlan(service, nowMs)?.absent;
    if (absent !== undefined) return shortageOfMembers(service, counts, absent);
    return this.isShortAnyway(service)
      ? shortageOfInstances(counts, this.keptRooms.of(name, nowMs))
      : undefined;
  }

  /** The service is whole, or lacks only instances that have no place because of a shortage. */
  isComplete(service: ServiceState, nowMs: number): boolean {
    return (
      isWhole(service, this.counts(service.spec.name), this.everywherePlan(service, nowMs)) ||
      this.shortageOf(service, nowMs) === "updated"
    );
  }

  /**
   * How many instances of the present version are tried out beside those of an older one.
   * undefined: it may replace them.
   */
  canaryOf(service: ServiceState): number | undefined {
    const { spec, version } = service;
    const { name, update, exclusive, volumes } = spec;
    if (
      update?.canary === undefined ||
      exclusive ||
      volumes ||
      this.versions.isPromoted(name, version)
    )
      return undefined;
    const counts = this.counts(name);
    const isOld = (one: Instance): boolean => one.version !== version && counts.isAlive(one);
    if (![...counts.instances.values()].some(isOld)) return undefined;
    return spec.everywhere ? update.canary : Math.min(update.canary, wantedOf(service));
  }

  plan(service: ServiceState, at: Instant): Plan {
    return planService(this.planInput(service, at));
  }

  /** undefined: the service has a number of instances. */
  everywherePlan(service: ServiceState, nowMs: number): EverywherePlan | undefined {
    const { spec, version } = service;
    if (!spec.everywhere) return undefined;
    const { nodes } = this;
    const canary = this.canaryOf(service);
    return planEverywhere({ spec, version, counts: this.counts(spec.name), nodes, nowMs, canary });
  }

  /** undefined: the service has no volumes. */
  membersPlan(service: ServiceState, nowMs: number): MembersPlan | undefined {
    const { name, volumes } = service.spec;
    if (!volumes) return undefined;
    const around = { volumes: this.volumes, nodes: this.nodes, nowMs };
    const handsOver = this.stops.get(name)?.handsOver;
    const hadAll = this.versions.hadAll(service.spec);
    return planMembers(service, this.counts(name), { ...around, handsOver, hadAll });
  }

  /** Notes which members must stop. `mayAsk` false: none is asked for the moment. */
  noteStops(service: ServiceState, mayAsk: boolean, { nowMs }: Instant): void {
    const { name, last } = service.spec;
    const leaving = this.membersPlan(service, nowMs)?.leaving;
    if (!leaving?.wanted.length) this.stops.delete(name);
    else {
      const kept = stillValid(this.stops.get(name), leaving.wanted);
      this.stops.set(name, { last, due: mayAsk ? leaving.due : [], ...kept });
    }
  }

  setVolumes(volumes: Volumes): void {
    const before = this.volumes;
    this.volumes = volumes;
    if (volumes === before) return;
    for (const [name, { spec }] of this.services) {
      if (!spec.volumes?.some(({ volume }) => volumes.get(volume) !== before.get(volume))) continue;
      // It asks for offers anew, because a node that it has declined may be the right one by now.
      this.change(name, { sought: 0 });
      this.agenda.touch(name);
    }
  }

  /** How many instances must be launched now; 0 during the back-off after failures. */
  launchable(present: ServiceState, at: Instant): number {
    if (present.backoff.untilMs > at.nowMs || this.isFrozen(present)) return 0;
    const service = this.toLaunch(present, at);
    if (service === present && this.awaitsStep(present)) return 0;
    const members = this.membersPlan(service, at.nowMs);
    if (members) return members.launch.size;
    const targets = this.everywherePlan(service, at.nowMs)?.launchOn;
    if (targets) return targets.size;
    return service === present
      ? this.plan(service, at).launch
      : missingOf(service.spec, this.counts(service.spec.name));
  }

  /** The service as its next instance is launched: in the former version, if that may stand in. */
  toLaunch(service: ServiceState, at: Instant): ServiceState {
    if (!this.awaitsStep(service)) return service;
    const former = this.versions.formerOf(service.spec);
    return (former && inFormerVersion(service, former, at)) ?? service;
  }

  /** How many of those are declared: all, or those that bring a service that scales to its `min`. */
  declaredLaunchable(service: ServiceState, at: Instant): number {
    const { name, scale } = service.spec;
    const all = this.launchable(service, at);
    return scale ? Math.min(all, Math.max(0, scale.min - this.counts(name).good)) : all;
  }

  /** Whether the job or the services that come before this version have yet to succeed. */
  awaitsStep({ spec, version, step }: ServiceState): boolean {
    const hasStep = (spec.beforeUpdate ?? spec.marathon) !== undefined;
    return hasStep && step !== undefined && !this.hasBegun(spec, version);
  }

  /** Runs the job that comes before the first instance of a version. */
  takeStep(name: string, at: Instant): void {
    const service = this.services.get(name);
    if (service?.spec.marathon) this.awaitDependencies(service, at);
    if (service?.spec.beforeUpdate === undefined) return;
    const { spec, version } = service;
    const state = this.hasBegun(spec, version)
      ? ({ state: "succeeded" } as const)
      : this.stepOf(spec, version, at);
    const step = state.state === "succeeded" ? undefined : state;
    // The time that the job takes does not count against the version.
    this.change(name, { step, ...(service.step && { progress: undefined }) });
  }

  /** An app of Marathon waits for its dependencies, and for theirs, as for a job. */
  private awaitDependencies({ spec, version, step }: ServiceState, at: Instant): void {
    if (!spec.marathon?.after && !step) return;
    const names = new Set(spec.instances > 0 ? spec.marathon?.after : []);
    const isAwaited = (name: string): boolean => {
      const other = name === spec.name ? undefined : this.services.get(name);
      if (!other) return false;
      for (const further of other.spec.marathon?.after ?? []) names.add(further);
      return !isWhole(other, this.counts(name), this.everywherePlan(other, at.nowMs));
    };
    let waits = false;
    if (!this.hasBegun(spec, version)) for (const name of names) waits ||= isAwaited(name);
    if (waits === (step !== undefined)) return;
    this.change(spec.name, { step: waits ? { state: "running" } : undefined, progress: undefined });
  }

  /**
   * Whether there are instances of this version, so that nothing comes before it any more. A version
   * that returns begins anew if members of another one must leave: its job may have to release them.
   */
  private hasBegun({ name, instances }: ServiceSpec, version: string): boolean {
    const all = [...this.counts(name).instances.values()];
    const mustLeave = ({ spec: { member } }: Instance): boolean =>
      member !== undefined && member >= instances;
    return (
      all.some((one) => one.version === version) &&
      !all.some((one) => one.version !== version && mustLeave(one))
    );
  }

  /**
   * The stored value of the service cannot be read, and its instances may be what that value wants:
   * none is started or killed. The service is not frozen if all instances have the version that was
   * read last.
   */
  isFrozen({ spec: { name }, version, unread }: ServiceState): boolean {
    if (!unread || unread.isGuess) return unread !== undefined;
    return [...this.counts(name).instances.values()].some((one) => one.version !== version);
  }

  /** Earlier failures do not count once the service was whole for long enough. */
  forgive(service: ServiceState, at: Instant): void {
    const { name } = service.spec;
    const provenMs = this.provenAtMs(service, at);
    if (provenMs !== undefined && provenMs <= at.nowMs)
      this.change(name, { ended: 0, backoff: noBackoff });
  }

  private provenAtMs(service: ServiceState, { nowMs }: Instant): number | undefined {
    const isComplete = () => this.isComplete(service, nowMs);
    return provenAtMs(service, this.counts(service.spec.name), isComplete);
  }

  /** Notes since when the present version has had this many ready instances. */
  noteProgress(service: ServiceState, counts: InstanceCounts, { nowMs }: Instant): void {
    const { spec, progress } = service;
    const ready = counts.currentReady;
    // A canary that is ready waits on purpose, and so do members that are asked to stop.
    const isAsking = (this.stops.get(spec.name)?.due.length ?? 0) > 0;
    const hasLeast = service.scaler !== undefined && isWhole(service, counts);
    // In a shortage the time counts only while an instance starts.
    const isShort = ![undefined, "starting"].includes(this.shortageOf(service, nowMs));
    const waits = isAsking || hasLeast || isShort || ready >= (this.canaryOf(service) ?? Infinity);
    if (!progress || ready > progress.ready || progress.waits || waits)
      service.progress = { ready, waits, atMs: nowMs };
  }

  /** It is progress too if the agent has come further with the instance's image or volume. */
  noteStaging({ service: name, version, awaits }: Instance, { state, message }: TaskStatus): void {
    if (state !== "TASK_STAGING" || awaits === undefined || awaits === message) return;
    if (this.services.get(name)?.version === version) this.change(name, { progress: undefined });
  }

  /** Notes how many instances the service seeks an offer for. Those that yield wait for spare capacity. */
  seek(name: string, at: Instant): void {
    const service = this.services.get(name);
    if (!service) return;
    const sought = service.spec.yields
      ? this.declaredLaunchable(service, at)
      : this.launchable(service, at);
    if (sought > 0) {
      this.seeking.add(name);
      if (sought !== service.sought) this.change(name, { sought });
      return;
    }
    this.seeking.delete(name);
    if (service.sought > 0 || service.unplaced || service.refusals.size > 0)
      this.change(name, { sought, unplaced: false, refusals: new Map() });
  }

  /** Schedules the next look at the service in case nothing happens before. */
  schedule(name: string, at: Instant, judgeMs: number): void {
    const service = this.services.get(name);
    const counts = this.countsByService.get(name);
    let dueMs = counts?.nextAgainMs() ?? Infinity;
    if (service && counts) {
      const { untilMs } = service.backoff;
      if (untilMs > at.nowMs) dueMs = Math.min(dueMs, untilMs);
      dueMs = Math.min(dueMs, this.provenAtMs(service, at) ?? Infinity);
      dueMs = Math.min(dueMs, nextSettledMs(service.spec, counts, at.nowMs, this.stops.has(name)));
      if (this.awaitsStep(service)) dueMs = Math.min(dueMs, at.nowMs + stepCheckMs);
      if ([service.stays, service.kept].some(Boolean) || service.awaitsRoom)
        dueMs = Math.min(dueMs, at.nowMs + roomCheckMs);
      if (service.spec.volumes && this.nodes.draining.size > 0)
        dueMs = Math.min(dueMs, at.nowMs + drainCheckMs);
    }
    this.agenda.schedule(name, Math.min(dueMs, judgeMs));
  }

  placingTerms<R extends Room>(
    service: ServiceState,
    rooms: readonly R[],
    at: Instant,
  ): PlacingTerms<R> {
    const { spec: need, version, failures } = service;
    const blamed = failures.filter(
      (one) => one.version === version && at.wallMs - one.atMs < avoidedMs,
    );
    const counts = this.counts(need.name);
    const blame = (node: string) => blamed.filter((one) => one.node === node).length;
    const own = need.constraints.length === 0 ? [] : [...counts.instances.values()];
    // They leave when the new instance is ready, so they do not speak against their node.
    const predecessors = new Set(predecessorsOf(service, counts.instances.values()));
    const drawn = new Map<string, number>();
    for (const { node } of predecessors) drawn.set(node, (drawn.get(node) ?? 1) + 1);
    const held = this.heldPorts(need);
    const crowdOn = this.crowdOf(service);
    const discounts = discountOfOld(service, counts, predecessors);
    // One failure must not drive an instance away from its data.
    const blameWeight = need.near === undefined ? 1 : 1 / 3;
    return {
      need,
      rooms,
      facts: this.nodes.facts,
      tasks: own.filter((one) => !predecessors.has(one)),
      rankOf: (node) => ({
        ...evenRank,
        failsSelfTest: !drawn.has(node) && this.nodes.facts.failsSelfTest(node, need),
        load:
          crowdOn(node) -
          (discounts.get(node) ?? 0) -
          (drawn.get(node) ?? 0) +
          (blamed.length === 0 ? 0 : blame(node) * blameWeight),
      }),
      explainHeldPort: (node) => held.get(node),
    };
  }

  /** How crowded each node is for the service. Instances go to the least crowded. */
  crowdOf({ spec, version }: ServiceState): (node: string) => number {
    const counts = this.counts(spec.name);
    if (spec.near === undefined) return (node) => counts.nodes.on(node);
    const isCurrent = (one: Instance): boolean => one.version === version && counts.isAlive(one);
    const current = [...counts.instances.values()].filter(isCurrent).map(({ node }) => node);
    return crowdNear(this.volumes.get(spec.near), current);
  }

  /** By node: why a shared port keeps instances of this service off it. */
  heldPorts(spec: ServiceSpec): ReadonlyMap<string, string> {
    return heldPorts(spec, this.instances());
  }

  /** Whether the service is wanted or has instances. */
  knows(service: string): boolean {
    return this.countsByService.has(service);
  }

  counts(service: string): InstanceCounts {
    let counts = this.countsByService.get(service);
    if (!counts) {
      counts = new InstanceCounts(this.services.get(service)?.version, this.nodes);
      this.countsByService.set(service, counts);
    }
    return counts;
  }

  private list(
    name: string,
    { everywhere, update, problems, scale, yields }: Partial<ServiceSpec>,
  ): void {
    const lists = [
      [this.everywhere, everywhere],
      [this.careful, update?.canary],
      [this.reporting, problems],
      [this.scaling, scale?.on],
      [this.yielding, yields],
    ] as const;
    for (const [list, belongs] of lists) list[belongs ? "add" : "delete"](name);
  }

  private *instances(): Iterable<Instance> {
    for (const { instances } of this.countsByService.values()) yield* instances.values();
  }

  private forgetIfNothing(name: string): void {
    if (!this.services.has(name) && this.countsByService.get(name)?.instances.size === 0)
      this.countsByService.delete(name);
  }

  private recount(node: string, change: () => void): void {
    const there = [...this.countsByService].filter(([, counts]) => counts.nodes.on(node) > 0);
    const uncounted = there.map(([, counts]) => counts.recounting());
    change();
    for (const count of uncounted) count();
    for (const [name] of there) this.agenda.touch(name);
  }
}
