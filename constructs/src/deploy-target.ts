import { dependOn } from "./depend-on";
import type { Construct } from "./engine";
import { isLate } from "./late";
import type { Node } from "./node";
import { BuiltImage, type Image } from "./image";
import { Job } from "./job";
import type { JobProps } from "./job";
import { LoadBalancer, withListeners } from "./load-balancer";
import type { DomainBalancerProps, LoadBalancerProps } from "./load-balancer";
import { forSystems, type Ground } from "./members/ground";
import { followMoves } from "./moves";
import { checkedName } from "./names";
import { declareProvider } from "./provider";
import { type Membership, membershipOf, Scope } from "./scope";
import { scopeNameOf } from "./scope-name";
import { Service } from "./service";
import type { ServiceProps } from "./service";
import { type SystemClass, SystemTarget } from "./system-target";
import { jobUnits, serviceUnits, volumeUnits } from "./units";
import { DataVolume, type DataVolumeProps } from "./volume";
import type { InCluster } from "./workload";
import { inFull, type Units, type Written } from "./written";

interface TargetProps {
  readonly name?: string;
  readonly movedFrom?: string;
  readonly network?: boolean | object;
}

const guardUnits = { rateLimit: { perMs: "time" } } as const;
const loadBalancerUnits: Units<LoadBalancerProps> = {
  memory: "size",
  drainMs: "time",
  connectTimeoutMs: "time",
  clientTimeoutMs: "time",
  serverTimeoutMs: "time",
  streamTimeoutMs: "time",
  keepAliveTimeoutMs: "time",
  listeners: { ...guardUnits, rules: guardUnits },
};

/** A cluster as the place of services, jobs and their volumes, whichever program owns its nodes. */
export abstract class DeployTarget extends SystemTarget {
  readonly name: string;
  protected readonly allNodes: Node[] = [];
  private readonly allServices: Service[] = [];
  private readonly allVolumes: DataVolume[] = [];
  private readonly images = new Map<string, BuiltImage>();
  private readonly allJobs: Job[] = [];
  private readonly allLoadBalancers: LoadBalancer[] = [];
  private readonly allScopes: Scope[] = [];
  /** Whether other stacks are likely to deploy the same program under other scopes. */
  protected readonly isShared: boolean = false;
  /** Isolation keeps the things of this stack together. undefined: they are with the cluster's own. */
  protected stackName: string | undefined;

  protected constructor(scope: Construct, id: string, { name, movedFrom, network }: TargetProps) {
    super(scope, id);
    this.name = checkedName("cluster", name ?? id);
    if (isLate(network))
      throw new Error(
        `cluster '${this.name}': network is known only at the deploy, but must be true, false or an object; its 'range' and 'isolation' may be known later`,
      );
    declareProvider(this);
    followMoves(this, { name: this.name, movedFrom });
  }

  /** Whether services and jobs run on the cluster network, unless they choose another. */
  abstract get hasNetwork(): boolean;

  /** The attribute `cluster` of each resource. */
  protected abstract get reference(): string;

  /** What systems are built on. */
  protected abstract readonly ground: Ground;

  /** A copy. `addService` adds to the list. */
  get services(): readonly Service[] {
    return [...this.allServices];
  }

  /** A copy. `addJob` adds to the list. */
  get jobs(): readonly Job[] {
    return [...this.allJobs];
  }

  /**
   * A stage, an app or a preview: what you add to it gets its name as a prefix. A name such as
   * `PR/12` becomes `pr-12`, and the same name gives the same scope.
   * @throws Error if the name is empty, begins with a digit, or has more than 40 characters
   */
  scope(name: string): Scope {
    const own = scopeNameOf(name);
    const known = this.allScopes.find((one) => one.name === own);
    if (known) return known;
    const late = this.allScopes.filter((one) => isLate(one.name));
    const id = isLate(own) ? `_${late.length + 1}` : own;
    const home = { cluster: this, ground: this.ground, isShared: this.isShared };
    const scope = new Scope({ name: own, id }, home);
    this.allScopes.push(scope);
    return scope;
  }

  /** Adds a system of your own: `addSystem(MyStore, "store", props)`. */
  addSystem<System, Props>(system: SystemClass<System, Props>, name: string, props: Props): System {
    return new system(forSystems(this.ground), name, props);
  }

  /**
   * Adds a program that runs until you remove it, in one or more instances.
   * @throws Error if the cluster already has a service of this name, or the props contradict each
   * other
   */
  addService<Text extends string>(name: string, written: Written<ServiceProps, Text>): Service {
    const props = inFull(`service '${name}'`, written, serviceUnits);
    const scope = membershipOf(props);
    this.checkNewService(name, scope);
    const service = new Service(this, idOf("service", plain(name, scope), this.allServices), {
      ...props,
      ...this.placeOf(name, scope),
    });
    this.allServices.push(service);
    for (const node of this.allNodes) service.dependOn(node);
    return service;
  }

  /**
   * Adds work that starts, does something and ends: by a schedule, after other jobs, or on request.
   * @throws Error if the cluster already has a job of this name, or the props contradict each other
   */
  addJob<Text extends string>(name: string, written: Written<JobProps, Text>): Job {
    const props = inFull(`job '${name}'`, written, jobUnits);
    const scope = membershipOf(props);
    this.checkNew("job", this.allJobs, name, scope);
    const job = new Job(this, idOf("job", plain(name, scope), this.allJobs), {
      ...props,
      ...this.placeOf(name, scope),
    });
    this.allJobs.push(job);
    for (const node of this.allNodes) job.dependOn(node);
    return job;
  }

  /**
   * Adds a volume, which services and jobs mount by `volumes: [volume.at("/data")]`.
   * @throws Error if the name is taken
   */
  addVolume<Text extends string>(
    name: string,
    written: Written<DataVolumeProps, Text>,
  ): DataVolume {
    const props = inFull(`volume '${name}'`, written, volumeUnits);
    const scope = membershipOf(props);
    this.checkNew("volume", this.allVolumes, name, scope);
    const id = idOf("volume", plain(name, scope), this.allVolumes);
    const home = { backup: this.ground.backup, volumes: this.allVolumes };
    const volume = new DataVolume(this, id, { ...props, ...this.placeOf(name, scope) }, home);
    this.allVolumes.push(volume);
    for (const node of this.allNodes) volume.dependOn(node);
    return volume;
  }

  /**
   * Adds HAProxy in front of services. Without props, it serves the `domains` of all services by HTTPS,
   * on every node.
   * @throws Error if the cluster already has a service of this name, or the props contradict each
   * other
   */
  addLoadBalancer<Text extends string>(
    name: string,
    written: Written<LoadBalancerProps | DomainBalancerProps, Text> = {},
  ): LoadBalancer {
    const props = inFull<LoadBalancerProps | DomainBalancerProps>(
      `load balancer '${name}'`,
      written,
      loadBalancerUnits,
    );
    this.checkNewService(name);
    const balancer = new LoadBalancer(this, idOf("load-balancer", name, this.allLoadBalancers), {
      ...withListeners(props),
      name,
      accessKey: this.reference,
    });
    this.allLoadBalancers.push(balancer);
    for (const node of this.allNodes) balancer.dependOn(node);
    return balancer;
  }

  /**
   * The text by which this cluster's containers name a built image. Services, jobs and systems call it
   * themselves. The image is built once, however many use it.
   * @throws Error if the cluster has another image of this name
   */
  imageOf(image: Image): string {
    const built = this.images.get(image.name) ?? new BuiltImage(this, image, this.reference);
    if (!built.isSame(image))
      throw new Error(
        `cluster '${this.name}' already has an image '${image.name}', from ${built.image.folder}; give one of the two a name, as in Image.build("${image.folder}", { name: "other" })`,
      );
    this.images.set(image.name, built);
    for (const node of this.allNodes) dependOn(built.resource, node);
    return built.resource.reference;
  }

  /** Lets all that was added so far wait for this node. */
  protected deployAfter(node: Node): void {
    const { allServices, allJobs, allVolumes, allLoadBalancers } = this;
    for (const one of [...allServices, ...allJobs, ...allVolumes, ...allLoadBalancers])
      one.dependOn(node);
    for (const { resource } of this.images.values()) dependOn(resource, node);
  }

  private placeOf(name: string, scope: Membership | undefined): InCluster {
    return {
      name,
      scopeName: scope?.name,
      accessKey: this.reference,
      hasNetwork: () => this.hasNetwork,
      stackName: this.stackName,
    };
  }

  /** A load balancer is a service, too, so their names must differ. */
  private checkNewService(name: string, scope?: Membership): void {
    this.checkNew("service", this.allServices, name, scope);
    this.checkNew("load balancer", this.allLoadBalancers, name, scope);
  }

  private checkNew(
    kind: string,
    all: readonly Pick<InCluster, "name" | "scopeName">[],
    name: string,
    scope: Membership | undefined,
  ): void {
    const other = all.find((one) => one.name === name);
    if (!other) return;
    const taken = `cluster '${this.name}' already has a ${kind} '${name}'`;
    if (other.scopeName === scope?.name) throw new Error(`${taken}; names must differ`);
    const origin = (within: string | undefined): string =>
      within === undefined
        ? `'${name}' outside the scopes`
        : `'${name.slice(within.length + 1)}' in scope '${within}'`;
    throw new Error(
      `${taken}: ${origin(other.scopeName)} and ${origin(scope?.name)} both get this name; rename one of the two`,
    );
  }
}

/** A name without the late name of its scope, so that its construct's id does not depend on the order. */
function plain(name: string, scope: Membership | undefined): string {
  return scope ? name.replace(scope.name, () => scope.id) : name;
}

/**
 * The construct's id. Ids must be known now, so a node or service with a late name is numbered
 * instead. The underscore keeps these ids apart from known names, which never have one.
 */
export function idOf(
  kind: string,
  name: string,
  before: readonly unknown[],
  id = `${kind}-${name}`,
): string {
  return isLate(name) ? `${kind}_${before.length + 1}` : id;
}
