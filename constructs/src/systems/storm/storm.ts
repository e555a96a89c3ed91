import { checked, dependOn, inFull, isLate } from "../../kit";
import type { DataVolume, Ground, Service, Written } from "../../kit";
import { addKeeper, addNimbuses, addSupervisors, addUi, tooFewNodes, webUser } from "./daemons";
import { Installation } from "./installation";
import type { StormProps, TopologyProps } from "./props";
import { topologyService } from "./topology";

/** The services of a Storm have these names after its own. */
const takenNames = ["supervisor", "keeper", "ui"];

/** Apache Storm, and the topologies that run on it. Made by `Cluster.addStorm`. */
export class Storm {
  /** The service `NAME`. */
  readonly nimbuses: Service;
  /** It holds the code of the topologies. */
  readonly volume: DataVolume;
  /** The service `NAME-supervisor`. Its log has the workers' too. */
  readonly supervisors: Service;
  /** The service `NAME-keeper`, which kills topologies that are removed from the program. */
  readonly keeper: Service;
  /** A DNS name whose SRV record leads Prometheus to the metrics. */
  readonly metrics: string;
  /** For `links` of a client: the Nimbus that leads. */
  readonly link: string;
  /** With `webPassword`, the login for the UI. */
  readonly webUser = webUser;
  readonly webPassword: string;

  readonly #cluster: Ground;
  readonly #installation: Installation;
  readonly #ui: Service | undefined;
  /** The least number of workers of each declared topology. */
  readonly #workers = new Map<string, number>();

  /** @throws Error if the cluster is open to strangers, or the props cannot work */
  constructor(cluster: Ground, name: string, props: StormProps) {
    const storm = new Installation(cluster, name, props);
    cluster.requireFirewall(storm.title);
    this.#cluster = cluster;
    this.#installation = storm;
    ({ service: this.nimbuses, volume: this.volume } = addNimbuses(cluster, storm));
    storm.follow(this.nimbuses);
    this.nimbuses.node.addValidation({
      validate: () => tooFewNodes(storm, this.nimbuses.instances, cluster.nodes.length),
    });
    this.supervisors = addSupervisors(cluster, storm, this.nimbuses);
    this.keeper = addKeeper(cluster, storm, () => [...this.#workers.keys()].sort());
    dependOn(this.keeper.resource, this.nimbuses);
    this.metrics = `${name}-keeper.service.consul`;
    this.link = `${this.nimbuses.link}--leader`;
    this.webPassword = checked(
      props.webPassword ?? cluster.passwordFor(`storm/${name}/web`),
      (known) => known !== "",
      () => new Error(`${storm.title}: webPassword is empty; leave it out to get a generated one`),
    );
    this.#ui = props.ui === true ? addUi(cluster, storm, this.webPassword) : undefined;
    if (this.#ui) dependOn(this.#ui.resource, this.nimbuses);
  }

  /**
   * For `service` of a load balancer's listener: Storm's UI.
   * @throws Error without `ui: true`
   */
  get webPage(): string {
    if (this.#ui) return this.#ui.name;
    throw new Error(`${this.#installation.title}: it has no web page; set ui: true`);
  }

  /**
   * Declares a topology. The deploy submits it, replaces it when its jar or settings change, and
   * kills it when it is removed.
   * @returns the service `STORM-NAME`, which is ready when the topology runs with all its workers
   * @throws Error if the name is taken, or the supervisors have too few slots
   */
  addTopology<Text extends string>(name: string, written: Written<TopologyProps, Text>): Service {
    const storm = this.#installation;
    const props = inFull<TopologyProps>(`${storm.title}, topology '${name}'`, written, {
      memory: "size",
    });
    this.#checkName(name);
    const serviceProps = topologyService(storm, name, props);
    const { workers = 1 } = props;
    this.#reserve(name, isLate(workers) ? 1 : workers);
    const service = this.#cluster.addService(`${storm.name}-${name}`, serviceProps);
    // The old topology drains first, and a new one has three tries.
    service.resource.putTimeouts({ create: "15m", update: "15m" });
    // A keeper that does not know the name yet would take the topology for a removed one.
    for (const other of [this.keeper, this.supervisors]) dependOn(service.resource, other);
    return service;
  }

  #checkName(name: string): void {
    const { title } = this.#installation;
    if (!/^[a-z0-9]+(-[a-z0-9]+)*$/.test(name))
      throw new Error(
        `${title}: the topology's name '${name}' becomes part of a service's; write it out with a-z, 0-9 and single '-' between them`,
      );
    if (takenNames.includes(name) || this.#workers.has(name))
      throw new Error(
        `${title}: a topology cannot be named '${name}', because the service '${this.#installation.name}-${name}' belongs to another part of it; choose another name`,
      );
  }

  #reserve(name: string, workers: number): void {
    const { title, slots } = this.#installation;
    const { scale, everywhere } = this.supervisors;
    const instances = scale?.max ?? this.supervisors.instances;
    const needed = [...this.#workers.values()].reduce((sum, one) => sum + one, workers);
    if (!everywhere && !isLate(instances) && needed > instances * slots.count)
      throw new RangeError(
        `${title}: with '${name}' the topologies need ${needed} workers, but ${instances} supervisors have ${slots.count} slots each; raise supervisors or memory, or lower workerMemory`,
      );
    this.#workers.set(name, workers);
  }
}
