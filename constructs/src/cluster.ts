import type { Cloud } from "./clouds/cloud";
import { type Server, type ServerOptions, Servers } from "./clouds/servers";
import { type ClusterBackup, declareBackup } from "./cluster-backup";
import { dependOn } from "./depend-on";
import { DeployTarget, idOf } from "./deploy-target";
import { type Construct, Fn, Lazy, Token } from "./engine";
import { Cluster as ClusterResource } from "./generated/cluster";
import { Framework } from "./framework";
import type { FrameworkProps } from "./framework";
import { warnOfClosedPorts } from "./closed-ports";
import { generatedSecret } from "./passwords";
import type { Host } from "./host";
import type { SharedBackup } from "./inherited-backup";
import { checked, isLate } from "./late";
import type { Late } from "./late";
import { readable } from "./literal";
import { forSystems, type Ground } from "./members/ground";
import { amountUnits, logsUnits, Node } from "./node";
import type { Encryption, Firewall, Logs, Network, NodeOptions } from "./node";
import { declareNotify, type Notify } from "./notify";
import { numbered } from "./numbered-hosts";
import type { NumberedHosts } from "./numbered-hosts";
import { type Protection, protectionOf, serversHave } from "./protection";
import { Role } from "./role";
import type { RoleProps } from "./role";
import { Ceph } from "./systems/ceph/ceph";
import { CephStorage } from "./systems/ceph/ceph-storage";
import type { CephProps, ExternalCephProps } from "./systems/ceph/props";
import { cephUnits } from "./systems/units";
import type { Service, ServiceProps } from "./service";
import { declareSurvival } from "./survival";
import { checkNodesFor } from "./too-few-nodes";
import { backupUnits } from "./units";
import type { DataVolume, DataVolumeProps } from "./volume";
import { inFull, type Units, type Written } from "./written";

/** An existing Consul whose agent every node can reach. */
export interface ExternalConsul {
  /** For example `http://127.0.0.1:8500` or `https://127.0.0.1:8501`. */
  readonly address: string;
  /** ACL token for Consul. @default none */
  readonly token?: string;
  /** Address of Consul's DNS on port 53. Containers use it as their resolver. @default none */
  readonly dns?: string;
  /** Authority that signed Consul's certificate, PEM. @default the system's authorities */
  readonly ca?: string;
  /** Client certificate for Consul, PEM. @default none */
  readonly cert?: string;
  /** Private key of `cert`, PEM. @default none */
  readonly key?: string;
}

export interface ClusterProps {
  /** The cluster's name. @default the construct's id */
  readonly name?: string;
  /**
   * How many nodes elect the master: 1, 3, 5 or 7, of which 0, 1, 2 or 3 may fail. The first nodes
   * that are added become voters.
   */
  readonly voters: number;
  /**
   * With 1, the plan refuses a change after which the cluster would not survive the death of any
   * one server. With 0, nothing warns of that. `survives: false` excuses a single thing.
   * @default with three nodes or more, a deploy warns and a standing problem is raised
   */
  readonly survives?: number;
  /** Consul's datacenter. @default "dc1" */
  readonly datacenter?: string;
  /**
   * The distance between the nodes: on one machine, in one site, or in several. With more distance,
   * the cluster waits longer before it declares a silent node dead.
   * @default "lan" with `Host.ssh`, else "local"
   */
  readonly mesh?: "local" | "lan" | "wan";
  /**
   * Image with `/bin/sh` for commands that frameworks launch without an image, as those for Mesos
   * do. A framework's own `commandImage` takes precedence.
   * @default such commands are refused
   */
  readonly commandImage?: string;
  /**
   * Who hears of each standing problem and of its end: the URL of a webhook of Slack, Discord, Teams
   * or your own, or of a topic of ntfy. An object takes several, and a heartbeat.
   * @default nobody
   */
  readonly notify?: string | Notify;
  /**
   * How much of their tasks' output the nodes keep, and where else they send it.
   * @default each node keeps a week within its default budget
   */
  readonly logs?: Logs;
  /**
   * A Consul that you run yourself.
   * @default the agents run Consul themselves, with a server on each voter
   */
  readonly consul?: ExternalConsul;
  /**
   * Closes the ports of Covey and of its tasks to machines that are no nodes. SSH, the API, load
   * balancers and `public` ports stay open. Each node needs `Host.ssh` and root. `false` also
   * switches `encryption` and `network` off.
   * @default true with `Host.ssh`, unless `trustedNetwork`
   */
  readonly firewall?: boolean | Firewall;
  /**
   * Sends the traffic between nodes through WireGuard. Each node needs a machine of its own, and UDP
   * port 7443 must be open between the nodes. `false` also switches `network` off.
   * @default true with `firewall`, unless `trustedNetwork`
   */
  readonly encryption?: boolean | Encryption;
  /**
   * Gives each container of services and jobs an address of its own, so that links carry every
   * port, and so that it reaches other scopes only by links. Without the network, links carry the
   * declared ports. `false` also allows several scopes on hosts that cannot have the network.
   * @default true with `encryption`
   */
  readonly network?: boolean | Network;
  /**
   * Prepares each machine that is reached by `Host.ssh`: installs Docker, nftables, rsync and
   * WireGuard if they are missing, and opens an active ufw or firewalld for the cluster and its
   * listeners. It never upgrades or restarts a running Docker. With `false`, the plan names what
   * is missing.
   * @default true for a login as root or with `sudo`
   */
  readonly prepare?: boolean | Late;
  /**
   * States that only trusted machines can reach the nodes. The cluster then needs neither
   * `firewall` nor `encryption`, even for systems without passwords, such as HDFS.
   * @default false
   */
  readonly trustedNetwork?: boolean;
  /**
   * A restic repository for all volumes and databases, and for the cluster's state, join key and
   * built images. With `false`, the data of volumes without a `backup` of their own may be lost.
   * @default none: on servers, the plan refuses each volume that says nothing of its backup
   */
  readonly backup?: ClusterBackup | false;
  /**
   * Raise it to replace the cluster's token, authority, keys and generated passwords in the next
   * deploy. Only the systems with such passwords and their clients get a rolling update.
   * @default 1
   */
  readonly secretsVersion?: number;
  /**
   * The construct's path at the last deploy, from the stack down, such as `"shop"` or `"site/shop"`.
   * Set it if you move the cluster in your program and the state is not a local file.
   * @default a local state tells the former path
   */
  readonly movedFrom?: string;
}

const clusterUnits: Units<ClusterProps> = {
  notify: { heartbeatEvery: "time" },
  backup: backupUnits,
  logs: logsUnits,
};
const nodeUnits: Units<NodeOptions> = { resources: amountUnits, logs: logsUnits };
const roleUnits: Units<RoleProps> = { guarantee: amountUnits, limit: amountUnits };

/** Several machines that act as one computer: nodes are added to it, and services run on it. */
export class Cluster extends DeployTarget {
  readonly voters: number;
  readonly datacenter: string;
  readonly resource: ClusterResource;
  /** The settings that its volumes inherit. */
  readonly backup: SharedBackup | false | undefined;
  protected readonly ground: Ground = this;
  private readonly notify: ReturnType<typeof declareNotify> | undefined;
  private readonly protection: Protection;
  /** What `requireFirewall` would say of the first system that has called it. */
  private exposure: string | undefined;
  private readonly logs: Logs | undefined;
  private readonly prepare: ClusterProps["prepare"];
  private readonly isNetworkTrusted: boolean;
  private rented: Servers | undefined;
  private readonly allRoles: Role[] = [];
  private readonly allFrameworks: Framework[] = [];

  /** @throws Error if the number of voters is not 1, 3, 5 or 7 */
  constructor(scope: Construct, id: string, written: Written<ClusterProps>) {
    super(scope, id, written);
    const props = inFull(`cluster '${this.name}'`, written, clusterUnits);
    this.voters = checkedVoters(this.name, props.voters);
    this.datacenter = props.datacenter ?? "dc1";
    this.protection = protectionOf(this.name, props);
    this.backup = props.backup;
    this.logs = props.logs;
    this.prepare = props.prepare;
    this.isNetworkTrusted = props.trustedNetwork === true;
    const cluster = {
      name: this.name,
      datacenter: this.datacenter,
      // Nodes take the timing of their kind of host, but those of one cluster must agree.
      mesh: props.mesh ?? Lazy.stringValue({ produce: () => (this.isMixed ? "lan" : undefined) }),
      ...(props.commandImage !== undefined && { commandImage: props.commandImage }),
      ...(props.secretsVersion !== undefined && { secretsVersion: props.secretsVersion }),
      ...(props.consul && { consul: { mode: "external", ...props.consul } }),
      // The nodes are added later, so the voters are resolved when the stack is synthesised.
      voters: Token.asStringMap(Lazy.anyValue({ produce: () => this.votersByName() })),
    };
    this.resource = new ClusterResource(
      this,
      "resource",
      readable(`cluster '${this.name}'`, cluster),
    );
    if (props.backup) declareBackup(this, this.resource, props.backup);
    if (props.notify !== undefined) this.notify = declareNotify(this, props.notify);
    if (props.survives !== undefined) declareSurvival(this, props.survives);
    this.node.addValidation({ validate: () => this.missingVoters() });
    this.node.addValidation({ validate: () => this.scopesWithoutEdge() });
  }

  /** A copy. `addNode` adds to the list. */
  get nodes(): readonly Node[] {
    return [...this.allNodes];
  }

  /** A copy. `addServers` adds to the list. */
  get servers(): readonly Server[] {
    return [...(this.rented?.all ?? [])];
  }

  /** Whether services and jobs run on the cluster network. It follows the nodes that were added so far. */
  override get hasNetwork(): boolean {
    return this.has("network");
  }

  /**
   * Addresses, CA certificate and token of the cluster's API in one sensitive value, for services
   * and other users.
   */
  get accessKey(): string {
    return this.resource.accessKey;
  }

  /**
   * Adds a machine, on which the deploy installs the agent.
   * @throws Error if the cluster already has a node of this name or address, or needs a firewall
   * that the host cannot have
   */
  addNode<Text extends string>(
    name: string,
    host: Host,
    options: Written<NodeOptions, Text> = {},
  ): Node {
    const namesake = this.allNodes.find((one) => one.name === name);
    if (namesake)
      throw new Error(
        `cluster '${this.name}' already has a node '${name}', at ${namesake.address}; names must differ`,
      );
    const neighbour = host.address === undefined ? undefined : this.nodeAt(host.address);
    if (neighbour)
      throw new Error(
        `cluster '${this.name}': nodes '${neighbour.name}' and '${name}' both have the address ${neighbour.address}; each needs its own`,
      );
    const own = inFull(`node '${name}'`, options, nodeUnits);
    const { without, ...protection } = this.protection;
    const node = new Node(this, idOf("node", name, this.allNodes, name), {
      ...this.defaultsFor(host),
      ...own,
      logs: { ...this.logs, ...own.logs },
      name,
      host,
      joinKey: this.resource.joinKey,
      ...protection,
      ...(host.kind === "ssh" && without && { without: [without] }),
    });
    // A node can join only once the voters have elected a master.
    if (!isLate(this.voters) && this.allNodes.length >= this.voters)
      for (const voter of this.allNodes.slice(0, this.voters)) dependOn(node.resource, voter);
    this.allNodes.push(node);
    this.checkHosts();
    // Alerts end before a destroy removes the first node.
    if (this.notify) dependOn(this.notify, node);
    for (const one of [...this.allRoles, ...this.allFrameworks]) one.dependOn(node);
    this.deployAfter(node);
    return node;
  }

  /**
   * Adds a node `PREFIX-NUMBER` for each host. With `{ 1: first, 2: second }`, a host can be taken
   * out and the others keep their names. A list numbers its hosts from 1, by their position.
   * @throws Error if a number is not a whole number, or a numbered host has no address
   */
  addNodes<Text extends string>(
    prefix: string,
    hosts: NumberedHosts | readonly Host[],
    options: Written<NodeOptions, Text> = {},
  ): readonly Node[] {
    return numbered(prefix, hosts).map(([name, host]) => this.addNode(name, host, options));
  }

  /**
   * Rents a server for each number, with a private network and a firewall, and adds it as the node
   * `PREFIX-NUMBER`. A server never changes. To replace one, give it a new number.
   * @throws Error if a number is malformed or taken, or an earlier call has another cloud or network
   */
  addServers<Text extends string>(
    prefix: string,
    cloud: Cloud,
    written: Written<ServerOptions, Text>,
  ): readonly Server[] {
    const options = inFull<ServerOptions>(`addServers('${prefix}')`, written, nodeUnits);
    this.rented ??= new Servers(this, cloud);
    return this.rented.add(prefix, cloud, options);
  }

  override addService<Text extends string>(
    name: string,
    props: Written<ServiceProps, Text>,
  ): Service {
    const service = super.addService(name, props);
    warnOfClosedPorts(service, () => this.has("firewall"));
    return service;
  }

  override addVolume<Text extends string>(
    name: string,
    props: Written<DataVolumeProps, Text>,
  ): DataVolume {
    const volume = super.addVolume(name, props);
    checkNodesFor(volume, props, this);
    return volume;
  }

  /** Adds Ceph on the nodes' own disks, as the `storage` of volumes and for buckets of S3. */
  addCeph<Text extends string>(name: string, props: Written<CephProps, Text> = {}): Ceph {
    return new Ceph(forSystems(this), name, inFull(`Ceph '${name}'`, props, cephUnits));
  }

  /** Connects the nodes to a Ceph that you run yourself, as the `storage` of volumes. */
  addExternalCeph(name: string, props: ExternalCephProps): CephStorage {
    return CephStorage.external(forSystems(this), name, props);
  }

  /** A secret that is the same in every deploy of this cluster, and tells nothing about its token. */
  secretFor(purpose: string): string {
    return generatedSecret(purpose, this.resource.seed);
  }

  /** As `secretFor`, but a higher `secretsVersion` changes it. Encrypt no data with it. */
  passwordFor(purpose: string): string {
    return generatedSecret(purpose, this.resource.passwordSeed);
  }

  /**
   * A system whose programs have no passwords calls this with its title, such as `HDFS 'data'`.
   * @throws Error unless the cluster has `firewall` or `trustedNetwork`
   */
  requireFirewall(title: string, why = "has no passwords"): void {
    if (this.isNetworkTrusted) return;
    const wayOut = serversHave(this.protection, "firewall")
      ? `cluster '${this.name}' has a firewall only on servers, so use Host.ssh`
      : `remove 'firewall: false' from cluster '${this.name}'`;
    this.exposure ??= `${title} ${why}, so anybody who reaches a node could use it: ${wayOut}, or set 'trustedNetwork: true' if only trusted machines can reach the nodes`;
    if (!this.has("firewall")) throw new Error(this.exposure);
  }

  /**
   * Sets how a role shares the cluster with others. Services are in role `services`.
   * @throws Error if the cluster already has this role, or its props contradict each other
   */
  addRole<Text extends string>(name: string, written: Written<RoleProps, Text> = {}): Role {
    const props = inFull(`role '${name}'`, written, roleUnits);
    if (this.allRoles.some((one) => one.name === name))
      throw new Error(
        `cluster '${this.name}' already has a role '${name}'; set everything in one call`,
      );
    // Ids of constructs must not contain '/'.
    const id = idOf("role", name.replaceAll("/", "--"), this.allRoles);
    const role = new Role(this, id, { ...props, name, accessKey: this.accessKey });
    this.allRoles.push(role);
    for (const node of this.allNodes) role.dependOn(node);
    return role;
  }

  /**
   * Adds an external framework, such as Spark. It connects with its name and `token`.
   * @throws Error if the cluster already has this framework, or `share` is set for several roles
   */
  addFramework<Text extends string>(
    name: string,
    written: Written<FrameworkProps, Text> = {},
  ): Framework {
    const props = inFull<FrameworkProps>(`framework '${name}'`, written, { share: roleUnits });
    if (this.allFrameworks.some((one) => one.name === name))
      throw new Error(
        `cluster '${this.name}' already has a framework '${name}'; names must differ`,
      );
    const framework = new Framework(this, idOf("framework", name, this.allFrameworks), {
      ...props,
      name,
      accessKey: this.accessKey,
    });
    const wayOut = "use addRole for each role instead of share";
    if (props.share) this.addRole(framework.onlyRole(wayOut), props.share);
    this.allFrameworks.push(framework);
    for (const node of this.allNodes) framework.dependOn(node);
    return framework;
  }

  protected get reference(): string {
    return this.accessKey;
  }

  private get isMixed(): boolean {
    return new Set(this.allNodes.map(({ host }) => host.kind === "ssh")).size > 1;
  }

  /** A cluster without nodes counts as one of servers. `checkHosts` judges the nodes that follow. */
  private has(part: "firewall" | "network"): boolean {
    const areServers = this.allNodes.every(({ host }) => host.kind === "ssh");
    return part in this.protection || (areServers && serversHave(this.protection, part));
  }

  /** Servers lack the network only if the program says so. */
  private scopesWithoutEdge(): string[] {
    const scopes = new Set([...this.services, ...this.jobs].map(({ scopeName }) => scopeName));
    if (scopes.size <= 1 || this.hasNetwork || this.protection.without) return [];
    return [
      `cluster '${this.name}' has ${scopes.size} scopes${scopes.has(undefined) ? ", of which one is what lies outside the others" : ""}, and only servers can keep them apart, so their containers would reach each other: use Host.ssh, or accept that by 'network: false' on the cluster`,
    ];
  }

  private checkHosts(): void {
    const other = this.allNodes.find(({ host }) => host.kind !== "ssh");
    if (!other) return;
    const which = `node '${other.name}' (Host.${other.host.kind})`;
    if (this.isMixed && serversHave(this.protection, "firewall"))
      throw new Error(
        `cluster '${this.name}' has servers, which get a firewall, and ${which}, which cannot have one and would be shut out: reach that machine by Host.ssh too, or set 'firewall: false' on the cluster, which leaves the ports of all nodes open`,
      );
    if (this.protection.network && !this.protection.encryption)
      throw new Error(
        `cluster '${this.name}' has 'network', whose packets travel through the tunnel between servers, and ${which} has none: use Host.ssh, or remove 'network'`,
      );
    if (this.exposure !== undefined && !this.has("firewall")) throw new Error(this.exposure);
  }

  private defaultsFor({ kind }: Host): NodeOptions {
    const { prepare } = this;
    return kind === "ssh" && prepare !== undefined ? { prepare } : {};
  }

  private nodeAt(address: string): Node | undefined {
    return this.allNodes.find((one) => one.address === address);
  }

  private votersByName(): unknown {
    if (isLate(this.voters)) return firstOf(this.allNodes, this.voters);
    const voters = this.allNodes.slice(0, this.voters);
    return Object.fromEntries(voters.map(({ name, address }) => [name, address]));
  }

  private missingVoters(): string[] {
    const missing = isLate(this.voters) ? 0 : this.voters - this.allNodes.length;
    if (missing <= 0) return [];
    return [
      `cluster '${this.name}' has ${this.voters} voters but ${this.allNodes.length} nodes: add ${missing} more with addNode. Lower voters only before the first deploy, and keep a dead node in the program until you have its successor`,
    ];
  }
}

function checkedVoters(cluster: string, voters: number): number {
  return checked(
    voters,
    () => [1, 3, 5, 7].includes(voters),
    () =>
      new RangeError(
        `cluster '${cluster}': voters is ${voters}, must be 1, 3, 5 or 7; an even number tolerates no more failures than one voter fewer`,
      ),
  );
}

/** A Terraform expression that maps names to addresses. */
function firstOf(nodes: readonly Node[], count: number): unknown {
  const firstOfEach = (key: "name" | "address"): string[] =>
    Token.asList(
      Fn.slice(
        nodes.map((node) => node[key]),
        0,
        count,
      ),
    );
  return Fn.zipmap(firstOfEach("name"), firstOfEach("address"));
}
