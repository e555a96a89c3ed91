import { dependOn } from "../depend-on";
import { type Construct, Lazy, TerraformOutput } from "../engine";
import { Host } from "../host";
import { isLate } from "../late";
import { checkedName } from "../names";
import type { Node, NodeOptions } from "../node";
import { AwsSite } from "./aws";
import { Blocks } from "./blocks";
import type { Cloud } from "./cloud";
import { declareFence } from "./fence";
import { HetznerSite } from "./hetzner";
import { openingsOf } from "./openings";
import { awaitServer } from "./providers";
import { addressIn, type Site } from "./site";
import { userDataOf } from "./user-data";

export interface ServerOptions extends Omit<NodeOptions, "publicAddresses"> {
  /**
   * One server for each number from 1 to 150. The number gives it its name and its private address,
   * so a cluster has each number once. The lowest numbers of the first call are the voters.
   */
  readonly numbers: readonly number[];
  /** The cloud keeps each server on other hardware than the cluster's other servers. @default true */
  readonly spread?: boolean;
}

/** A rented machine with its node. Made by `Cluster.addServers`. */
export interface Server {
  /** Its entry in `numbers`. */
  readonly number: number;
  /** The node that runs on it. */
  readonly node: Node;
  /** The cloud that it was ordered from, with its `kind` and `region`. */
  readonly cloud: Cloud;
  /** The cloud's id of the server, known at the deploy. */
  readonly id: string;
  /** Its public IPv4 address, known at the deploy. It stays when the server is powered off. */
  readonly publicAddress: string;
  /** Its public SSH key, in the form of known_hosts. */
  readonly hostKey: string;
}

interface Owner extends Construct {
  readonly name: string;
  readonly accessKey: string;
  addNode(name: string, host: Host, options: NodeOptions): Node;
}

/** Both clouds have an address in a /24 for each number up to this one. */
const numberMost = 150;
/** Time for a new server to boot. */
const bootTime = "5m";

/** The servers of one cluster, which share a network and a firewall. */
export class Servers {
  readonly all: Server[] = [];
  private readonly blocks: Blocks;
  private readonly site: Site;
  private readonly fence: (server: Server) => void;
  private pools = 0;
  private spreadCount = 0;

  /** @param first sets the network and the firewall */
  constructor(
    private readonly cluster: Owner,
    private readonly first: Cloud,
  ) {
    if (isLate(cluster.name))
      throw new Error(
        "addServers: the cluster's name is known only at the deploy, but Terraform's addresses of the servers need it; write the name in the program",
      );
    this.blocks = new Blocks(cluster, cluster.name);
    const Kind = first.kind === "aws" ? AwsSite : HetznerSite;
    this.site = new Kind(this.blocks, first, () => openingsOf(cluster, first.settings));
    this.fence = declareFence(cluster, first);
    const produce = (): object =>
      Object.fromEntries(this.all.map(({ node, publicAddress }) => [node.name, publicAddress]));
    const output = new TerraformOutput(this.blocks, "output", {
      value: Lazy.anyValue({ produce }),
    });
    output.overrideLogicalId(this.blocks.nameOf("servers"));
  }

  add(prefix: string, cloud: Cloud, given: ServerOptions): readonly Server[] {
    const { numbers, spread = true, ...ofNode } = given;
    const what = `addServers('${prefix}')`;
    this.checkSite(what, cloud);
    this.checkNumbers(what, numbers);
    if (spread) this.countSpread(what, numbers.length);
    const make = this.site.makerOf(`pool_${++this.pools}`, cloud);
    const added = numbers
      .toSorted((a, b) => a - b)
      .map((number): Server => {
        const name = checkedName("node", `${prefix}-${number}`);
        const address = addressIn(cloud.settings.range, this.site.hostNumberOf(number));
        const { userData, hostKey } = userDataOf(this.blocks, { number, address }, cloud.settings);
        const order = { number, name: `${this.cluster.name}-${name}`, address, userData, spread };
        const { id, publicAddress } = make(order);
        const options = { ...cloud.settings.login, address, hostKey, machineId: id };
        const host = Host.ssh(`root@${publicAddress}`, options);
        const node = this.cluster.addNode(name, host, ofNode);
        node.resource.putTimeouts({ create: bootTime });
        for (const way of this.site.ways) dependOn(node.resource, { resource: way });
        awaitServer(this.blocks, publicAddress);
        return { number, node, cloud, id, publicAddress, hostKey };
      });
    this.all.push(...added);
    for (const server of added) this.fence(server);
    return added;
  }

  private checkSite(what: string, cloud: Cloud): void {
    const [ours, theirs] = [sharedOf(this.first), sharedOf(cloud)];
    const other = Object.keys(ours).find(
      (name) => JSON.stringify(ours[name]) !== JSON.stringify(theirs[name]),
    );
    if (other !== undefined)
      throw new Error(
        `${what}: the servers of cluster '${this.cluster.name}' share one network, firewall and fence, so each call needs the same ${other} as the first`,
      );
  }

  private checkNumbers(what: string, numbers: readonly number[]): void {
    if (isLate(numbers) || numbers.some(isLate))
      throw new Error(`${what}: numbers must be written in the program, such as [1, 2, 3]`);
    const taken = new Set(this.all.map(({ number }) => number));
    for (const number of numbers) {
      if (!Number.isInteger(number) || number < 1 || number > numberMost)
        throw new RangeError(
          `${what}: numbers has ${number}, must be whole numbers from 1 to ${numberMost}`,
        );
      if (taken.has(number))
        throw new Error(
          `${what}: cluster '${this.cluster.name}' has two servers with the number ${number}, which gives each its address; choose a free number`,
        );
      taken.add(number);
    }
  }

  private countSpread(what: string, more: number): void {
    this.spreadCount += more;
    if (this.spreadCount > this.site.spreadMost)
      throw new RangeError(
        `${what}: cluster '${this.cluster.name}' has ${this.spreadCount} servers, and the cloud can spread ${this.site.spreadMost} with room for a successor; add the others in a call with 'spread: false'`,
      );
  }
}

/** A network of Hetzner spans several locations. */
function sharedOf({ kind, region, settings }: Cloud): Record<string, unknown> {
  const { range, sshFrom, open } = settings;
  const fence = { ...settings.fence, after: settings.fence?.after?.toMilliseconds() };
  return { cloud: kind, ...(kind === "aws" && { region }), range, sshFrom, open, fence };
}
