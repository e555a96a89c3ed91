import type { ServiceSpec } from "../../../model/service";
import type { SchedulerCall } from "../../../model/sharing/scheduler";
import { Sweep } from "../../../model/sharing/sweep";
import type { TaskSpec } from "../../../model/task/task";
import type { Instant } from "../../../ports/framework";
import type { Random } from "../../../ports/random";
import { Agenda } from "../../kit/agenda";
import type { NodeFacts } from "../../kit/node-facts";
import { KnownNodes } from "../../kit/nodes";
import type { Volumes } from "../../kit/volume-places";
import { KeptRooms } from "../placement/kept-rooms";
import type { Request } from "../requests/request";
import { type Instance, serviceOf } from "./instance";
import { InstanceCounts } from "./instance-counts";
import { type MembersToStop, stillValid, type Stops } from "./stops";
import type { Service } from "./service-state";
import type { Cluster, MasterKnown, VersionsKnown } from "./sight";
import type { UnreadService } from "./unread";

/**
 * The scheduler's knowledge: the wanted services, their instances, and the nodes. Each change puts
 * the services that it may concern on the agenda. It decides nothing.
 */
export class SchedulerState implements Cluster {
  isCertain = false;
  /** All tasks are known. Those that were reported earlier ran all along. */
  isRecovered = false;
  readonly services = new Map<string, Service>();
  readonly nodes: KnownNodes;
  volumes: Volumes = new Map();
  readonly keptRooms: KeptRooms;
  readonly stops = new Map<string, Stops>();
  /** The services that must be decided, now or at a later time. */
  readonly agenda = new Agenda();
  /** Requests that nobody has taken yet. */
  readonly requests: Request[] = [];
  readonly sweep = new Sweep(150);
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
  /** For each service that is wanted or has instances. */
  private readonly countsByService = new Map<string, InstanceCounts>();

  constructor(
    readonly random: Random,
    readonly versions: VersionsKnown,
    readonly master: MasterKnown | undefined,
    facts: NodeFacts | undefined,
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

  /** Notes the kill, and returns the call that carries it out. */
  kill(instance: Instance, reason: string, { nowMs }: Instant): SchedulerCall {
    this.keptRooms.noteKill(instance);
    this.alter(instance, (one) => {
      one.killAskedMs = nowMs;
    });
    return { kind: "kill", taskId: instance.taskId, reason };
  }

  killAgain(instance: Instance, at: Instant): SchedulerCall {
    this.alter(instance, (one) => {
      one.killHangs = true;
    });
    return this.kill(instance, "it did not end after the first kill", at);
  }

  remove(instance: Instance, { nowMs }: Instant): void {
    const { service, node } = instance;
    this.keptRooms.noteEnd(instance, nowMs);
    this.counts(service).remove(instance);
    const search = this.everywhere.has(service) ? this.services.get(service)?.search : undefined;
    if (search?.refusals.delete(node)) search.noteRoomFreed();
    this.forgetIfNothing(service);
    this.agenda.touch(service);
  }

  want(service: Service): void {
    const { name } = service.spec;
    this.services.set(name, service);
    this.list(name, service.spec);
    const counts = this.counts(name);
    if (service.spec.provision?.pull === "always")
      for (const one of counts.instances.values()) this.noteBuild(one);
    counts.setVersion(service.version);
    this.agenda.touch(name);
  }

  unwant(name: string): void {
    this.services.delete(name);
    this.list(name, {});
    this.seeking.delete(name);
    this.stops.delete(name);
    this.keptRooms.forget(name);
    this.counts(name).setVersion(undefined);
    this.forgetIfNothing(name);
    this.agenda.touch(name);
  }

  /** All services must be looked at again. */
  touchAll(): void {
    for (const name of this.countsByService.keys()) this.agenda.touch(name);
  }

  /** All instances of a version run the build of the image that the first of them reports. */
  noteBuild({ service: name, version, digest }: Instance): void {
    if (digest === undefined) return;
    const service = this.services.get(name);
    if (service?.version === version) service.digest ||= digest;
  }

  /** Returns whether that is news. */
  setUnread(service: Service, unread: UnreadService | undefined): boolean {
    const before = service.unread;
    if (before?.why === unread?.why && before?.isGuess === unread?.isGuess) return false;
    service.unread = unread;
    this.agenda.touch(service.spec.name);
    return true;
  }

  /** `toStop` undefined: no member of the service must be asked to stop. */
  noteStops({ name, last }: ServiceSpec, toStop: MembersToStop | undefined): void {
    if (!toStop) this.stops.delete(name);
    else {
      const going = stillValid(this.stops.get(name), toStop.wanted);
      this.stops.set(name, { last, due: toStop.due, ...going });
    }
  }

  setVolumes(volumes: Volumes): void {
    const before = this.volumes;
    this.volumes = volumes;
    if (volumes === before) return;
    for (const [name, { spec, search }] of this.services) {
      if (!spec.volumes?.some(({ volume }) => volumes.get(volume) !== before.get(volume))) continue;
      // It asks for offers anew, because a node that it has declined may be the right one by now.
      search.sought = 0;
      this.agenda.touch(name);
    }
  }

  /** Notes for how many instances the service asks for offers. */
  seek({ spec, search }: Service, count: number): void {
    search.seek(count);
    if (count > 0) this.seeking.add(spec.name);
    else this.seeking.delete(spec.name);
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

  *instances(): Iterable<Instance> {
    for (const { instances } of this.countsByService.values()) yield* instances.values();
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
