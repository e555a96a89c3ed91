import { Fn, Lazy, type TerraformResource } from "../engine";
import { type Blocks, condition } from "./blocks";
import type { Cloud } from "./cloud";
import { everybody } from "./openings";
import { requireProvider } from "./providers";
import type { Machine, Opening, Order, Site } from "./site";

/** A network with one subnet. Hetzner's firewall filters only the public addresses. */
export class HetznerSite implements Site {
  /** A spread group holds ten servers. */
  readonly spreadMost = 9;
  readonly ways: readonly TerraformResource[];
  private readonly labels: Readonly<Record<string, string>>;
  private readonly subnet: string;
  private readonly spread: string;
  private readonly key: string;

  constructor(
    private readonly blocks: Blocks,
    cloud: Cloud,
    openings: () => readonly Opening[],
  ) {
    requireProvider(blocks, "hcloud");
    this.labels = { "covey-cluster": blocks.cluster };
    const named = { name: `covey-${blocks.cluster}`, labels: this.labels };
    this.subnet = this.network(cloud, named);
    const spread = blocks.fixed("hcloud_placement_group", "spread", { ...named, type: "spread" });
    this.spread = spread.getStringAttribute("id");
    // A server without a registered key gets an expired password for root, which blocks each login.
    // The user's keys cannot be registered, because a project refuses a key that it already has.
    const unused = blocks.resource("tls_private_key", "unused", { algorithm: "ED25519" });
    const public_key = Fn.trimspace(unused.getStringAttribute("public_key_openssh"));
    const key = blocks.fixed("hcloud_ssh_key", "unused", { ...named, public_key });
    this.key = key.getStringAttribute("id");
    // It finds the servers by their label, so that no server depends on a resource that changes.
    const firewall = blocks.resource("hcloud_firewall", "firewall", {
      ...named,
      apply_to: [{ label_selector: `covey-cluster=${blocks.cluster}` }],
      rule: Lazy.anyValue({ produce: () => rulesOf(openings()) }),
    });
    this.ways = [firewall];
  }

  hostNumberOf(number: number): number {
    return 100 + number;
  }

  makerOf(_pool: string, { region, settings }: Cloud): (order: Order) => Machine {
    return ({ number, name, address, userData, spread }) => {
      const resource = this.blocks.fixed("hcloud_server", number, {
        name,
        labels: this.labels,
        location: region,
        server_type: settings.type,
        image: settings.image,
        ssh_keys: [this.key],
        user_data: userData,
        network: [{ subnet_id: this.subnet, ip: address, alias_ips: [] }],
        ...(spread && { placement_group_id: this.spread }),
      });
      const id = resource.getStringAttribute("id");
      return { id, publicAddress: resource.getStringAttribute("ipv4_address") };
    };
  }

  /** @returns the subnet's id */
  private network({ region, settings: { range } }: Cloud, named: object): string {
    const { blocks } = this;
    const zone = `${blocks.data("hcloud_location", "location", { name: region })}.network_zone`;
    const network = blocks.fixed("hcloud_network", "network", { ...named, ip_range: range });
    const subnet = blocks.fixed("hcloud_network_subnet", "network", {
      network_id: network.getStringAttribute("id"),
      type: "cloud",
      network_zone: `\${${zone}}`,
      ip_range: range,
      lifecycle: condition(
        `self.ip_range == "${range}" && self.network_zone == ${zone}`,
        `Cloud.hetzner: the servers of cluster '${blocks.cluster}' are in the network zone \${self.network_zone} with the range \${self.ip_range}, and cannot move. Set 'location' and 'range' back.`,
      ),
    });
    return subnet.getStringAttribute("id");
  }
}

function rulesOf(openings: readonly Opening[]): object[] {
  return [
    { direction: "in", protocol: "icmp", source_ips: everybody },
    ...openings.map(({ protocol, port, from }) => ({
      direction: "in",
      protocol,
      port,
      source_ips: from,
    })),
  ];
}
