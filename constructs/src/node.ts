import { Construct } from "./engine";
import { Node as NodeResource } from "./generated/node";
import type {
  NodeFirewall,
  NodeLogs,
  NodeResources as NodeResourcesConfig,
  NodeResourcesReserved,
} from "./generated/node";
import { given } from "./given";
import type { Host } from "./host";
import { checked, holdsAny, listOf, mapOf, whenKnown } from "./late";
import type { Late } from "./late";
import { readable } from "./literal";
import { machineIdOf } from "./machine-id";
import { checkedName } from "./names";
import { nextDockerAddress, nextLocalAddress } from "./next-address";
import type { Size } from "./size";
import { inFull, type Written } from "./written";

/** Which props of a node's resources, a reservation or a role are sizes. */
export const amountUnits = { memory: "size", disk: "size" } as const;

export const logsUnits = { budget: "size" } as const;

export interface NodeResources {
  /** Processors for tasks. @default the machine's processors */
  readonly cpus?: number;
  /** Memory for tasks. @default the machine's memory less 1 GiB, but at least half of it */
  readonly memory?: Size;
  /**
   * Disk space for tasks and volumes.
   * @default the file system of the data directory less 5 GiB, but at least half of it
   */
  readonly disk?: Size;
  /** Host ports for tasks. @default "31000-32000" */
  readonly ports?: string;
  /**
   * GPUs by index or UUID (Nvidia's) or by device. Empty: none.
   * @default all that Nvidia's driver lists
   */
  readonly gpus?: readonly string[];
  /** Named items, each used by one task at a time: `{ licences: ["a", "b"] }`. @default none */
  readonly sets?: ItemSets;
}

type ItemSets = Readonly<Record<string, readonly string[]>>;

/** The part of a node that is reserved for a role. */
export interface NodeReservation {
  /** Processors. @default none */
  readonly cpus?: number;
  /** Memory. @default none */
  readonly memory?: Size;
  /** Disk space. @default none */
  readonly disk?: Size;
  /** Whole GPUs. @default none */
  readonly gpus?: number;
  /** Host ports, such as "31000-31009". @default none */
  readonly ports?: string;
  /** Items of the node's sets. Each is reserved for at most one role. @default none */
  readonly sets?: ItemSets;
}

export interface Firewall {
  /**
   * Addresses and networks that reach every port, as the nodes do: `["10.1.0.0/16", "fd00::/8"]`.
   * @default only the nodes and their containers
   */
  readonly allow?: readonly string[];
  /**
   * Switches the firewall of a living cluster on, although outside clients may lose ports that they
   * use. It has no effect once the firewall is on.
   * @default false: the plan refuses, and names the ports
   */
  readonly closeAnyway?: boolean;
}

export interface Encryption {
  /**
   * MTU of the tunnel. Set it if the path between nodes carries less than their interfaces do.
   * @default the interface's MTU minus 80, at most 1420
   */
  readonly mtu?: number;
}

export interface Network {
  /**
   * The addresses of all tasks. Each node gets a /22 of it. No node may route it elsewhere.
   * @default "10.216.0.0/14", which has room for 256 nodes
   */
  readonly range?: string;
  /**
   * `scopes`: inside the cluster, a task reaches its own scope, and what it links to. `enforce`: it
   * reaches only what it links to. `report` refuses nothing, and makes a standing problem of each
   * connection that these would refuse. `off`: it reaches everything.
   * @default "scopes"
   */
  readonly isolation?: "off" | "report" | "scopes" | "enforce";
}

export interface Logs {
  /** Disk space on each node for the last week's logs of its tasks. @default 1 GiB */
  readonly budget?: Size;
  /**
   * Docker's log driver for each task without a `logDriver` of its own, also for those of data
   * systems, load balancers and backups. Running tasks get it when they are replaced.
   * @default the output stays in the cluster
   */
  readonly driver?: {
    readonly name: string;
    readonly options?: Readonly<Record<string, string>>;
  };
}

export interface NodeOptions {
  /** Resources that the node offers to tasks. @default all of the machine's */
  readonly resources?: NodeResources;
  /**
   * The IPv4 and IPv6 addresses at which visitors reach the node. A load balancer with `dns` puts them
   * into the records of its domains. Empty: none.
   * @default for each family, the SSH address if it is public, or else a public address of the machine
   */
  readonly publicAddresses?: readonly string[];
  /** Labels for constraints: `{ rack: "r1" }`. @default none */
  readonly attributes?: Readonly<Record<string, string>>;
  /**
   * Absolute path on the machine.
   * @default a folder for this cluster and node below /var/lib/covey
   */
  readonly dataDir?: string;
  /** Docker's socket on the machine. @default /var/run/docker.sock */
  readonly dockerSocket?: string;
  /** Absolute path of the Consul program on the machine. @default the one found there */
  readonly consulBinary?: string;
  /**
   * Path on the machine Terraform runs on of a Node.js program for the node's platform. It is
   * copied to the node.
   * @default the one that Covey pins
   */
  readonly runtime?: string;
  /**
   * Installs what the machine lacks, and opens its ufw or firewalld. Only for `Host.ssh`.
   * @default the cluster's `prepare`
   */
  readonly prepare?: boolean | Late;
  /** Another `budget` or `driver` for this node. @default the cluster's `logs` */
  readonly logs?: Logs;
}

export interface NodeProps extends NodeOptions {
  readonly name: string;
  readonly host: Host;
  /** Secrets with which the node joins the cluster. */
  readonly joinKey: string;
  /** The cluster's firewall. @default on with `Host.ssh` */
  readonly firewall?: Firewall;
  /** The cluster's encryption. @default on with the firewall */
  readonly encryption?: Encryption;
  /** The cluster's network. @default on with the encryption */
  readonly network?: Network;
  /** Those of the three that the cluster does without. @default none */
  readonly without?: readonly ("firewall" | "encryption" | "network")[];
}

/** One machine of a cluster. Made by `Cluster.addNode`. */
export class Node extends Construct {
  readonly name: string;
  readonly host: Host;
  /** The host's own address, or the next free one for its kind of host. */
  readonly address: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly resource: NodeResource;
  readonly #offered: NodeResourcesConfig;
  readonly #reserved = new Map<string, NodeResourcesReserved>();

  constructor(scope: Construct, id: string, props: NodeProps) {
    super(scope, id);
    this.name = checkedName("node", props.name);
    this.host = props.host;
    this.address = props.host.address ?? nextAddress(this);
    this.attributes = mapOf(props.attributes);
    this.#offered = resourcesOf(this.name, props.resources ?? {});
    const { dataDir, dockerSocket, consulBinary, runtime, prepare } = props;
    const node = {
      name: this.name,
      cluster: props.joinKey,
      address: this.address,
      ...machineConfig(this),
      ...props.host.connection,
      ...(props.publicAddresses && {
        publicAddresses: listOf("publicAddresses", props.publicAddresses),
      }),
      ...(holdsAny(this.attributes) && { attributes: this.attributes }),
      ...firewallConfig(props),
      ...logsConfig(props),
      ...given(props, "encryption", "network", "without"),
      ...(dataDir === undefined ? {} : { dataDir }),
      ...(dockerSocket === undefined ? {} : { dockerSocket }),
      ...(consulBinary === undefined ? {} : { consulBinary }),
      ...(runtime === undefined ? {} : { runtime }),
      ...(prepare === undefined ? {} : { prepare }),
      ...(props.resources === undefined ? {} : { resources: this.#offered }),
    };
    this.resource = new NodeResource(this, "resource", readable(`node '${this.name}'`, node));
  }

  /**
   * Reserves resources of the node for a role, such as `eng/spark`, and the roles below it.
   * @throws Error if the role already has a reservation on this node
   * @throws RangeError if an amount is not above zero
   */
  reserve<Text extends string>(role: string, written: Written<NodeReservation, Text>): void {
    const part = inFull<NodeReservation>(
      `node '${this.name}', role '${role}'`,
      written,
      amountUnits,
    );
    if (this.#reserved.has(role))
      throw new Error(
        `node '${this.name}' already has a reservation for role '${role}'; make it in one call`,
      );
    this.#reserved.set(role, reservedOf(this.name, part));
    const reserved = Object.fromEntries(this.#reserved);
    this.resource.putResources({ ...this.#offered, reserved });
  }
}

/**
 * The next free address. Addresses are unique in the whole app, across clusters. SSH hosts have
 * their own.
 */
function nextAddress(node: Node): string {
  const others = node.node.root.node
    .findAll()
    .filter((one): one is Node => one instanceof Node && one !== node);
  const siblings = others.filter(
    (other) => other.node.scope === node.node.scope && other.host.kind === "docker",
  );
  const taken = {
    all: new Set(others.map(({ address }) => address)),
    siblings: siblings.map(({ address }) => address),
  };
  const { kind } = node.host;
  const found = kind === "docker" ? nextDockerAddress(taken) : nextLocalAddress(taken);
  if (found !== undefined) return found;
  const [range, maker] =
    kind === "docker"
      ? ["the addresses of 10.208.0.0/16 that such nodes get", "Host.docker"]
      : ["10.207.1.1 to 10.207.254.1", "Host.local"];
  throw new Error(`node '${node.name}': all of ${range} are in use; set an address in ${maker}`);
}

function resourcesOf(node: string, resources: NodeResources): NodeResourcesConfig {
  const { cpus, memory, disk, ports, gpus, sets } = resources;
  checked(
    cpus,
    (known) => known === undefined || known > 0,
    () => new RangeError(`node '${node}': cpus is ${cpus}, must be above zero`),
  );
  return {
    ...(cpus === undefined ? {} : { cpus }),
    ...(memory === undefined ? {} : { memoryMib: memory.toMebibytes() }),
    ...(disk === undefined ? {} : { diskMib: disk.toMebibytes() }),
    ...(ports === undefined ? {} : { ports }),
    ...(gpus === undefined ? {} : { gpus: listOf("gpus", gpus) }),
    ...(sets === undefined ? {} : { sets: copyOf(sets) }),
  };
}

function reservedOf(node: string, part: NodeReservation): NodeResourcesReserved {
  const amounts = {
    cpus: part.cpus,
    memoryMib: part.memory?.toMebibytes(),
    diskMib: part.disk?.toMebibytes(),
    gpus: part.gpus,
  };
  const said = Object.entries(amounts).filter(([, amount]) => amount !== undefined);
  for (const [kind, amount = 0] of said)
    checked(
      amount,
      () => amount > 0,
      () => new RangeError(`node '${node}': reserved ${kind} is ${amount}, must be above zero`),
    );
  return {
    ...Object.fromEntries(said),
    ...(part.ports !== undefined && { ports: part.ports }),
    ...(part.sets !== undefined && { sets: copyOf(part.sets) }),
  };
}

function copyOf(sets: ItemSets): Record<string, string[]> {
  return whenKnown(sets, (known) =>
    Object.fromEntries(Object.entries(known).map(([name, items]) => [name, listOf(name, items)])),
  );
}

function machineConfig(node: Node): { machineId?: string } {
  const { connection } = node.host;
  const machineId =
    "ssh" in connection ? machineIdOf(node, [connection.ssh.host, node.address]) : undefined;
  return machineId === undefined ? {} : { machineId };
}

function logsConfig({ logs: { budget, driver } = {} }: NodeProps): { logs?: NodeLogs } {
  if (!budget && !driver) return {};
  return {
    logs: {
      ...(budget && { budgetMib: budget.toMebibytes() }),
      ...(driver && { driver: { name: driver.name, options: mapOf(driver.options) } }),
    },
  };
}

function firewallConfig({ firewall }: NodeProps): { firewall?: NodeFirewall } {
  if (!firewall) return {};
  const { allow = [] } = firewall;
  return {
    firewall: {
      ...(holdsAny(allow) && { allow: listOf("allow", allow) }),
      ...given(firewall, "closeAnyway"),
    },
  };
}
