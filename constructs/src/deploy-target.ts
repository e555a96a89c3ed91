import { dependOn } from "./depend-on";
import { Construct } from "./engine";
import { isLate } from "./late";
import type { Node } from "./node";
import { BuiltImage, type Image } from "./image";
import { Job } from "./job";
import type { JobProps } from "./job";
import { warnOfDefaultMemory } from "./default-memory";
import { LoadBalancer } from "./load-balancer";
import type { LoadBalancerProps } from "./load-balancer";
import { followMoves } from "./moves";
import { checkedName } from "./names";
import { declareProvider } from "./provider";
import { Service } from "./service";
import type { ServiceProps } from "./service";
import { DataVolume, type DataVolumeProps } from "./volume";

interface TargetProps {
  readonly name?: string;
  readonly movedFrom?: string;
  readonly network?: boolean | object;
}

/** A cluster as the place of services, jobs and their volumes, whichever program owns its nodes. */
export abstract class DeployTarget extends Construct {
  readonly name: string;
  /** Whether services and jobs run on the cluster network, unless they choose another. */
  readonly hasNetwork: boolean;
  protected readonly allNodes: Node[] = [];
  private readonly allServices: Service[] = [];
  private readonly allVolumes: DataVolume[] = [];
  private readonly images = new Map<string, BuiltImage>();
  private readonly allJobs: Job[] = [];
  private readonly allLoadBalancers: LoadBalancer[] = [];

  protected constructor(scope: Construct, id: string, { name, movedFrom, network }: TargetProps) {
    super(scope, id);
    this.name = checkedName("cluster", name ?? id);
    if (isLate(network))
      throw new Error(
        `cluster '${this.name}': network is known only at the deploy, but must be true, false or an object; its 'range' and 'isolation' may be known later`,
      );
    this.hasNetwork = Boolean(network);
    declareProvider(this);
    followMoves(this, { name: this.name, movedFrom });
  }

  /** The attribute `cluster` of each resource. */
  protected abstract get reference(): string;

  /** A copy. `addService` adds to the list. */
  get services(): readonly Service[] {
    return [...this.allServices];
  }

  /** A copy. `addJob` adds to the list. */
  get jobs(): readonly Job[] {
    return [...this.allJobs];
  }

  /**
   * Adds a program that runs until you remove it, in one or more instances.
   * @throws Error if the cluster already has a service of this name, or the props contradict each
   * other
   */
  addService(name: string, props: ServiceProps): Service {
    this.checkNewService(name);
    const service = new Service(this, idOf("service", name, this.allServices), {
      ...props,
      hasNetwork: this.hasNetwork,
      name,
      accessKey: this.reference,
    });
    this.allServices.push(service);
    warnOfDefaultMemory(service, props, this);
    for (const node of this.allNodes) service.dependOn(node);
    return service;
  }

  /**
   * Adds work that starts, does something and ends: by a schedule, after other jobs, or on request.
   * @throws Error if the cluster already has a job of this name, or the props contradict each other
   */
  addJob(name: string, props: JobProps): Job {
    if (this.allJobs.some((one) => one.name === name))
      throw new Error(`cluster '${this.name}' already has a job '${name}'; names must differ`);
    const job = new Job(this, idOf("job", name, this.allJobs), {
      ...props,
      hasNetwork: this.hasNetwork,
      name,
      accessKey: this.reference,
    });
    this.allJobs.push(job);
    warnOfDefaultMemory(job, props, this);
    for (const node of this.allNodes) job.dependOn(node);
    return job;
  }

  /**
   * Adds a volume, which services and jobs mount by `volumes: [volume.at("/data")]`.
   * @throws Error if the name is taken
   */
  addVolume(name: string, props: DataVolumeProps): DataVolume {
    if (this.allVolumes.some((one) => one.name === name))
      throw new Error(`cluster '${this.name}' already has a volume '${name}'; names must differ`);
    const config = { ...props, name, accessKey: this.reference };
    const volume = new DataVolume(this, idOf("volume", name, this.allVolumes), config);
    this.allVolumes.push(volume);
    for (const node of this.allNodes) volume.dependOn(node);
    return volume;
  }

  /**
   * Adds HAProxy on the nodes' own addresses, in front of services. It is deployed after them.
   * @throws Error if the cluster already has a service of this name, or the props contradict each
   * other
   */
  addLoadBalancer(name: string, props: LoadBalancerProps): LoadBalancer {
    this.checkNewService(name);
    const balancer = new LoadBalancer(this, idOf("load-balancer", name, this.allLoadBalancers), {
      ...props,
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

  /** A load balancer is a service, too, so their names must differ. */
  private checkNewService(name: string): void {
    const taken = (all: readonly { readonly name: string }[]) =>
      all.some((one) => one.name === name);
    const what = taken(this.allServices) ? "service" : "load balancer";
    if (taken(this.allServices) || taken(this.allLoadBalancers))
      throw new Error(`cluster '${this.name}' already has a ${what} '${name}'; names must differ`);
  }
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
