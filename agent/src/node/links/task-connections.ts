import { errorMessage } from "../../model/error-message";
import { linkAddress } from "../../model/link-address";
import { balancerOf } from "../../model/balancer/balancer";
import { contains } from "../../model/node/ipv4-block";
import type { TaskSpec } from "../../model/task/task";
import { sharedPortsOf } from "../../model/task/task-labels";
import type { Connections, LedConnection, Peers, TaskContainer } from "../../ports/connections";
import type { Log } from "../../ports/log";
import { targetsOf } from "./facts";
import type { LinkPlace } from "./rules";

export interface ConnectionsWorld {
  readonly log: Log;
  readonly connections: Connections;
  /** undefined: the task's container does not run. */
  readonly containerOf: (taskId: string) => Promise<TaskContainer | undefined>;
  /** The subnets of the cluster network, by the addresses of their nodes. */
  readonly subnets?: () => ReadonlyMap<string, string>;
}

/**
 * The connections that a node's tasks have opened through links, and those of its load balancers to
 * their servers. All others, such as SSH sessions, mounts and a database's replication, are not
 * Covey's to end. A failure with one task or one kind is logged, and does not stop the others.
 */
export class TaskConnections {
  /** Each is logged once, because the search is repeated. */
  private readonly faults = new Set<string>();

  constructor(
    private readonly world: ConnectionsWorld,
    private readonly place: LinkPlace,
  ) {}

  async find(tasks: readonly TaskSpec[], peers: Peers): Promise<LedConnection[]> {
    const found = await Promise.all([this.ofLinks(tasks, peers), this.ofBalancers(tasks, peers)]);
    return found.flat();
  }

  /** Searches anew, because a port that was closed meanwhile may lead to a living node by now. */
  async reset(tasks: readonly TaskSpec[], address: string): Promise<number> {
    const counts = await Promise.all([
      this.ofLinks(tasks, [address]).then((all) => this.resetLinked(tasks, all)),
      this.ofBalancers(tasks, [address]).then(async (all) => [await this.resetOnHost(all)]),
    ]);
    return counts.flat().reduce((sum, count) => sum + count, 0);
  }

  /** The address of the node to which the connection leads. */
  nodeOf({ peer }: LedConnection): string {
    const subnets = [...(this.world.subnets?.() ?? [])];
    return subnets.find(([, subnet]) => contains(subnet, peer.address))?.[0] ?? peer.address;
  }

  private withSubnets(nodes: Peers): Peers {
    const subnets = this.world.subnets?.();
    return nodes && [...nodes, ...nodes.flatMap((node) => subnets?.get(node) ?? [])];
  }

  forgetFaults(): void {
    this.faults.clear();
  }

  private ofLinks(tasks: readonly TaskSpec[], peers: Peers): Promise<LedConnection[]> {
    return this.orElse([], async () =>
      tasks.some((spec) => targetsOf(spec).length > 0)
        ? this.through(tasks, await this.world.connections.forwarded(this.withSubnets(peers)))
        : [],
    );
  }

  private through(tasks: readonly TaskSpec[], all: readonly LedConnection[]): LedConnection[] {
    const { cluster, node } = this.place;
    const links = new Set(tasks.flatMap(targetsOf).map((name) => linkAddress(cluster, node, name)));
    return all.filter(({ to }) => links.has(to.address));
  }

  private ofBalancers(tasks: readonly TaskSpec[], peers: Peers): Promise<LedConnection[]> {
    const balancers = tasks.filter(balancerOf);
    const listeners = balancers.flatMap(({ labels, ports }) => [
      ...sharedPortsOf(labels),
      ...ports.map(({ hostPort }) => hostPort),
    ]);
    return this.orElse([], async () => {
      const containers = await Promise.all(balancers.map(({ id }) => this.world.containerOf(id)));
      const ids = containers.flatMap((one) => one?.id ?? []);
      if (ids.length === 0) return [];
      return (await this.world.connections.ofContainers(ids, peers))
        .filter(({ from }) => !listeners.includes(from.port))
        .map((one) => ({ ...one, peer: one.to }));
    });
  }

  private resetLinked(
    tasks: readonly TaskSpec[],
    all: readonly LedConnection[],
  ): Promise<number[]> {
    const hosted = tasks.filter(({ network }) => network === "host");
    const apart = tasks.filter(({ network }) => network !== "host");
    return Promise.all([
      this.resetOnHost(this.through(hosted, all)),
      ...apart.map((spec) => this.resetInside(spec, this.through([spec], all))),
    ]);
  }

  private async resetOnHost(all: readonly LedConnection[]): Promise<number> {
    if (all.length === 0) return 0;
    return this.orElse(0, () => this.world.connections.reset(undefined, all));
  }

  private async resetInside({ id }: TaskSpec, all: readonly LedConnection[]): Promise<number> {
    if (all.length === 0) return 0;
    return this.orElse(0, async () => {
      const container = await this.world.containerOf(id);
      const own = all.filter(({ from }) => container?.addresses.includes(from.address));
      if (container === undefined || own.length === 0) return 0;
      return this.world.connections.reset(container.namespace, own);
    });
  }

  private async orElse<T>(nothing: T, work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      const why = errorMessage(error);
      if (!this.faults.has(why))
        this.world.log.warn("cannot reset connections to dead nodes: clients may hang", { why });
      this.faults.add(why);
      return nothing;
    }
  }
}
