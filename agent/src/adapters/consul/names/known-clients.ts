import { readdirSync } from "node:fs";
import { BlockList } from "node:net";
import { networkInterfaces } from "node:os";
import type { NetworkInterfaceInfo } from "node:os";

/** Containers ask for names as soon as their network exists. */
const hereHoldsMs = 50;
const nodesHoldMs = 2000;

export interface Surroundings {
  nowMs(): number;
  /** Addresses of the cluster's nodes. */
  nodes(): Promise<readonly string[]>;
  interfaces(): NodeJS.Dict<NetworkInterfaceInfo[]>;
  /** Names of the interfaces that a bridge connects; none where it is not a bridge. */
  joinedBy(bridge: string): readonly string[];
}

/**
 * The clients that may ask for any name: this machine, its containers, and the cluster's nodes,
 * behind whose addresses their containers are.
 */
export class KnownClients {
  private here = { addresses: new BlockList(), untilMs: -Infinity };
  private nodes = { addresses: Promise.resolve<readonly string[]>([]), untilMs: -Infinity };

  constructor(private readonly around: Surroundings) {}

  async has(address: string): Promise<boolean> {
    return this.isHere(address) || (await this.isNode(address));
  }

  isHere(address: string): boolean {
    const nowMs = this.around.nowMs();
    if (this.here.untilMs <= nowMs)
      this.here = { addresses: this.addressesHere(), untilMs: nowMs + hereHoldsMs };
    return this.here.addresses.check(address);
  }

  private addressesHere(): BlockList {
    const here = new BlockList();
    for (const [name, all = []] of Object.entries(this.around.interfaces()))
      for (const { family, address, cidr } of all) {
        if (family !== "IPv4") continue;
        here.addAddress(address);
        if (cidr !== null && this.leadsToContainers(name))
          here.addSubnet(address, Number(cidr.split("/")[1]));
      }
    return here;
  }

  /**
   * The machine's end of a container's interface is called veth...; a bridge that also connects
   * other interfaces leads to strangers.
   */
  private leadsToContainers(name: string): boolean {
    const joined = this.around.joinedBy(name);
    return joined.length > 0 && joined.every((one) => one.startsWith("veth"));
  }

  private async isNode(address: string): Promise<boolean> {
    const nowMs = this.around.nowMs();
    if (this.nodes.untilMs <= nowMs) {
      // Addresses that were learned earlier stay valid while Consul does not answer.
      const before = this.nodes.addresses;
      const addresses = this.around.nodes().catch(() => before);
      this.nodes = { addresses, untilMs: nowMs + nodesHoldMs };
    }
    return (await this.nodes.addresses).includes(address);
  }
}

export const thisMachine: Pick<Surroundings, "nowMs" | "interfaces" | "joinedBy"> = {
  nowMs: () => performance.now(),
  interfaces: networkInterfaces,
  joinedBy: (bridge) => {
    try {
      return readdirSync(`/sys/class/net/${bridge}/brif`);
    } catch {
      return [];
    }
  },
};
