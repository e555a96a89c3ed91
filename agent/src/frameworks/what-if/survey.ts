/** Sorts a snapshot once, so that each scenario looks only at what its nodes touch. */
import { type Claim, claimsOf, placeOf } from "../../contract/domain";
import { thingKey } from "../../contract/text/effect-words";
import type { Thing } from "../../contract/what-if";
import { backupJob } from "../../model/backup/backup";
import { balancerOf } from "../../model/balancer/balancer";
import { grouped } from "../../model/groups";
import type { JobSpec } from "../../model/job";
import { servicesUsedBy } from "../../model/leads-to";
import { leastOf } from "../../model/scale";
import type { ServiceSpec } from "../../model/service";
import { servicesRole } from "../../model/sharing/role";
import { jobsRole, taskLabels } from "../../model/task/task-labels";
import type { Volume } from "../../model/volume/record";
import { servicesOfStorage } from "../../model/volume/storage";
import { ownerVariable } from "../../model/volume/volume";
import type { Steps } from "../../ports/slices";
import { isDying, isReady } from "../kit/known-task";
import type { Instance } from "../services/state/instance";
import type { Snapshot } from "./snapshot";

/** A domain with the load balancers at which its visitors arrive. */
export interface Site {
  readonly thing: Thing;
  readonly claim: Claim;
  readonly balancers: readonly ServiceSpec[];
}

export class Survey {
  readonly things: Thing[] = [{ kind: "cluster", name: "master" }];
  /** Without those that are removed, or want no instance. */
  readonly services = new Map<string, ServiceSpec>();
  /** Without those that Covey adds for backups, which follow their volumes. */
  readonly jobs: readonly JobSpec[];
  readonly volumes: readonly Volume[];
  readonly sites: Site[] = [];
  /** By node. */
  readonly tasksOn: ReadonlyMap<string, readonly Instance[]>;
  /** By service, without those that are ending. */
  readonly instances: ReadonlyMap<string, readonly Instance[]>;
  /** The services that lack an instance, or have no ready one, before any death. */
  readonly ailing: ServiceSpec[] = [];
  readonly scaling: readonly ServiceSpec[];
  /** The tasks that are ending, and the runs that yield. */
  readonly fleeting: readonly Instance[];
  /** By `thingKey`: the things that need this one. */
  readonly users = new Map<string, Thing[]>();
  /** By volume: the services that mount it. */
  readonly mounters = new Map<string, ServiceSpec[]>();

  private constructor(readonly snapshot: Snapshot) {
    const { tasks, jobs, volumes, services } = snapshot;
    for (const spec of Object.values(services))
      if (!spec.retired && (spec.everywhere ?? leastOf(spec) > 0))
        this.services.set(spec.name, spec);
    this.jobs = jobs.filter(({ name, env }) => name !== backupJob && !(ownerVariable in env));
    this.volumes = [...volumes.values()].filter(({ removed }) => !removed);
    this.tasksOn = grouped(tasks, ({ node }) => node);
    this.scaling = [...this.services.values()].filter(({ scale }) => scale);
    this.fleeting = tasks.filter(
      (one) =>
        isDying(one) || (one.spec.framework === jobsRole && taskLabels.yields in one.spec.labels),
    );
    const living = tasks.filter((one) => one.service !== "" && !isDying(one));
    this.instances = grouped(living, ({ service }) => service);
  }

  static *of(snapshot: Snapshot): Steps<Survey> {
    const survey = new Survey(snapshot);
    const doors = [...survey.services.values()].filter(({ servesDomains }) => servesDomains);
    for (const spec of survey.services.values()) {
      survey.addService(spec);
      for (const claim of claimsOf(spec)) survey.addSite(claim, claim.leadsTo ? [spec] : doors);
      yield;
    }
    for (const job of survey.jobs) {
      const parents = (job.after ?? []).map((name): Thing => ({ kind: "job", name }));
      survey.add({ kind: "job", name: job.name }, [...survey.usedBy(job), ...parents]);
      yield;
    }
    for (const volume of survey.volumes) survey.addVolume(volume);
    const outside = snapshot.tasks.filter(isOutside).map(({ spec }) => spec.framework);
    for (const name of new Set(outside)) survey.add({ kind: "framework", name }, []);
    return survey;
  }

  thingOf({ name, volumes = [] }: ServiceSpec): Thing {
    const isSystem = volumes.some(({ volume }) => {
      const { members = 1, essential } = this.snapshot.volumes.get(volume) ?? {};
      return members > 1 || essential === false;
    });
    return { kind: isSystem ? "system" : "service", name };
  }

  private addService(spec: ServiceSpec): void {
    // A load balancer runs on while one of its services is down. Its domains tell that.
    this.add(this.thingOf(spec), balancerOf(spec) ? [] : this.usedBy(spec));
    for (const { volume } of spec.volumes ?? []) this.mounters.getOrInsert(volume, []).push(spec);
    const own = this.instances.get(spec.name) ?? [];
    const isShort = !spec.everywhere && own.length < leastOf(spec);
    if (isShort || !own.some(isReady)) this.ailing.push(spec);
  }

  private addSite(claim: Claim, balancers: readonly ServiceSpec[]): void {
    const thing: Thing = { kind: "domain", name: placeOf(claim), service: claim.service };
    if (this.sites.some((one) => one.thing.name === thing.name)) return;
    this.sites.push({ thing, claim, balancers });
    const targets = claim.redirectsTo ? [] : (claim.leadsTo ?? [claim.service]);
    const links = Object.fromEntries(targets.map((name) => [name, name]));
    this.add(thing, this.usedBy({ links }));
  }

  private addVolume({ name, states }: Volume): void {
    const needed = states.flatMap(({ copy: { storage } = {} }) =>
      storage === undefined
        ? []
        : servicesOfStorage(storage, this.services.get(storage)?.containerLabels),
    );
    this.add({ kind: "volume", name }, this.named(needed));
  }

  private usedBy(spec: Pick<ServiceSpec, "links" | "volumes">): Thing[] {
    const isService = (name: string): boolean => Object.hasOwn(this.snapshot.services, name);
    const mounted = (spec.volumes ?? []).map(({ volume }): Thing => ({
      kind: "volume",
      name: volume,
    }));
    return [...mounted, ...this.named(servicesUsedBy(spec, isService))];
  }

  private named(services: readonly string[]): Thing[] {
    return services
      .flatMap((name) => this.services.get(name) ?? [])
      .map((spec) => this.thingOf(spec));
  }

  private add(thing: Thing, used: readonly Thing[]): void {
    this.things.push(thing);
    for (const key of new Set(used.map(thingKey)))
      if (key !== thingKey(thing)) this.users.getOrInsert(key, []).push(thing);
  }
}

/** Whether the task belongs to neither a service nor a job. */
export function isOutside({ spec: { framework } }: Instance): boolean {
  return framework !== servicesRole && framework !== jobsRole;
}
