import { dependOn } from "../depend-on";
import { Lazy, type TerraformResource } from "../engine";
import { isLate } from "../late";
import { type Blocks, condition } from "./blocks";
import type { Cloud } from "./cloud";
import { requireProvider } from "./providers";
import { addressIn, type Machine, type Opening, type Order, type Site } from "./site";

const zones = 3;
/** Each zone has a /26, whose first four addresses belong to AWS. */
const subnet = { size: 64, reserved: 4 };
const everywhere = "0.0.0.0/0";

/** The accounts in which the distributions publish their images. */
const publishers = { debian: "136693071363", ubuntu: "099720109477" };

/** A VPC with a subnet in each of three zones. The servers take the zones in turn, by their numbers. */
export class AwsSite implements Site {
  /** A spread group holds seven servers in each zone. */
  readonly spreadMost = 6 * zones;
  readonly ways: readonly TerraformResource[];
  /** Each resource names its region, so a provider block of the program may have another. */
  private readonly common: { readonly region: string; readonly tags: Record<string, string> };
  private readonly subnets: readonly string[];
  private readonly group: string;
  private readonly spread: string;
  private readonly waysOut: readonly TerraformResource[];

  constructor(
    private readonly blocks: Blocks,
    cloud: Cloud,
    openings: () => readonly Opening[],
  ) {
    const { region } = cloud;
    const name = `covey-${blocks.cluster}`;
    requireProvider(blocks, "aws", { region });
    this.common = { region, tags: { Name: name, "covey-cluster": blocks.cluster } };
    const { vpc, subnets } = this.network(cloud);
    this.subnets = subnets;
    const inVpc = { vpc_id: vpc.getStringAttribute("id") };
    const gateway = this.fixed("aws_internet_gateway", "gateway", inVpc);
    const route = blocks.fixed("aws_route", "internet", {
      region,
      route_table_id: vpc.getStringAttribute("main_route_table_id"),
      destination_cidr_block: everywhere,
      gateway_id: gateway.getStringAttribute("id"),
    });
    const group = this.fixed("aws_security_group", "firewall", { ...inVpc, name });
    this.group = group.getStringAttribute("id");
    const spread = this.fixed("aws_placement_group", "spread", { name, strategy: "spread" });
    this.spread = spread.getStringAttribute("name");
    const out = this.fixed("aws_vpc_security_group_egress_rule", "out", {
      security_group_id: this.group,
      ip_protocol: "-1",
      cidr_ipv4: everywhere,
    });
    this.waysOut = [route, out];
    this.ways = this.waysIn(openings);
  }

  hostNumberOf(number: number): number {
    return zoneOf(number) * subnet.size + subnet.reserved + Math.floor((number - 1) / zones);
  }

  makerOf(pool: string, cloud: Cloud): (order: Order) => Machine {
    const { type, disk } = cloud.settings;
    const ami = this.imageOf(pool, cloud);
    const diskGib = disk ? `\${ceil(${disk.toMebibytes()} / 1024)}` : 40;
    return ({ number, name, address, userData, spread }) => {
      const tags = { ...this.common.tags, Name: name };
      const resource = this.fixed("aws_instance", number, {
        tags,
        ami,
        instance_type: type,
        subnet_id: this.subnets[zoneOf(number)],
        private_ip: address,
        vpc_security_group_ids: [this.group],
        ...(spread && { placement_group: this.spread }),
        user_data: userData,
        root_block_device: { volume_type: "gp3", volume_size: diskGib, encrypted: true },
        // With one hop, the token does not reach a container behind a bridge.
        metadata_options: { http_tokens: "required", http_put_response_hop_limit: 1 },
      });
      for (const way of this.waysOut) dependOn(resource, { resource: way });
      const id = resource.getStringAttribute("id");
      // The address that AWS gives an instance by itself changes after each stop.
      const elastic = this.blocks.resource("aws_eip", number, {
        ...this.common,
        tags,
        domain: "vpc",
        instance: id,
      });
      return { id, publicAddress: elastic.getStringAttribute("public_ip") };
    };
  }

  private network({ region, settings }: Cloud): { vpc: TerraformResource; subnets: string[] } {
    const { blocks } = this;
    const offers = blocks.data("aws_ec2_instance_type_offerings", "zones", {
      region,
      location_type: "availability-zone",
      filter: [{ name: "instance-type", values: [settings.type] }],
      lifecycle: condition(
        "length(self.locations) > 0",
        `Cloud.aws: no zone of ${region} offers the type ${settings.type}. Choose another type.`,
      ),
    });
    // Local Zones have longer names.
    const names = `[for zone in sort(${offers}.locations) : zone if length(zone) == length(${offers}.region) + 1]`;
    const vpc = this.fixed("aws_vpc", "network", {
      cidr_block: settings.range,
      lifecycle: condition(
        `self.cidr_block == "${settings.range}" && self.region == ${offers}.region`,
        `Cloud.aws: the servers of cluster '${blocks.cluster}' are in \${self.region} with the range \${self.cidr_block}, and cannot move. Set 'region' and 'range' back.`,
      ),
    });
    const subnets = Array.from({ length: zones }, (_, zone) =>
      this.fixed("aws_subnet", `zone_${zone + 1}`, {
        vpc_id: vpc.getStringAttribute("id"),
        cidr_block: `${addressIn(settings.range, zone * subnet.size)}/26`,
        availability_zone: `\${element(${names}, ${zone})}`,
      }).getStringAttribute("id"),
    );
    return { vpc, subnets };
  }

  private waysIn(openings: () => readonly Opening[]): TerraformResource[] {
    const ingress = "aws_vpc_security_group_ingress_rule";
    const ofGroup = { security_group_id: this.group };
    const all = { ...ofGroup, ip_protocol: "-1" };
    const tooBig = { ip_protocol: "icmp", from_port: 3, to_port: 4, cidr_ipv4: everywhere };
    return [
      this.fixed(ingress, "servers", { ...all, referenced_security_group_id: this.group }),
      this.fixed(ingress, "path_mtu", { ...ofGroup, ...tooBig }),
      this.blocks.resource(ingress, "open", {
        ...this.common,
        ...ofGroup,
        for_each: Lazy.anyValue({ produce: () => rulesByName(openings()) }),
        ip_protocol: "${each.value.protocol}",
        from_port: "${each.value.port}",
        to_port: "${each.value.port}",
        cidr_ipv4: "${each.value.source}",
      }),
    ];
  }

  /** The newest build of a distribution's release, for the processor of the type. */
  private imageOf(pool: string, { region, settings: { image, type } }: Cloud): string {
    if (isLate(image) || image.startsWith("ami-")) return image;
    const [system, version] = image.split("-") as [keyof typeof publishers, string];
    const facts = this.blocks.data("aws_ec2_instance_type", pool, { region, instance_type: type });
    const name =
      system === "debian"
        ? `debian-${version}-a*64-*`
        : `ubuntu/images/hvm-ssd*/ubuntu-*-${version}-a*64-server-*`;
    const found = this.blocks.data("aws_ami", pool, {
      region,
      most_recent: true,
      owners: [publishers[system]],
      filter: [
        { name: "name", values: [name] },
        { name: "architecture", values: `\${${facts}.supported_architectures}` },
      ],
    });
    return `\${${found}.id}`;
  }

  private fixed(type: string, suffix: string | number, attributes: object): TerraformResource {
    return this.blocks.fixed(type, suffix, { ...this.common, ...attributes });
  }
}

function zoneOf(number: number): number {
  return (number - 1) % zones;
}

/** AWS takes one source for each rule. The VPC has no IPv6. */
function rulesByName(openings: readonly Opening[]): Record<string, object> {
  const rules = openings.flatMap(({ protocol, port, from }) =>
    from
      .filter((source) => isLate(source) || !source.includes(":"))
      .map((source) => [`${protocol} ${port} from ${source}`, { protocol, port, source }] as const),
  );
  return Object.fromEntries(rules);
}
