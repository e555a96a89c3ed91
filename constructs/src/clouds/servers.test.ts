import { TerraformProvider, TerraformStack, TerraformVariable, Testing } from "cdktf";
import { Construct } from "constructs";
import { type AwsProps, Cloud, Cluster, type HetznerProps, type Written } from "../index";

type Blocks = Record<string, Record<string, Record<string, unknown>>>;
interface Config {
  readonly resource: Blocks;
  readonly data?: Blocks;
  readonly locals: Record<string, unknown>;
  readonly provider: Record<string, unknown>;
  readonly terraform: { readonly required_providers: Record<string, unknown> };
}

const sshKeys = ["ssh-ed25519 AAAAC3Nza me@laptop\n"];
const aws = (more: Partial<Written<AwsProps>> = {}): Cloud =>
  Cloud.aws({ region: "eu-central-1", type: "t3.medium", sshKeys, ...more });
const hetzner = (more: Partial<Written<HetznerProps>> = {}): Cloud =>
  Cloud.hetzner({ location: "fsn1", type: "cx23", sshKeys, ...more });

function configOf(
  program: (cluster: Cluster, stack: TerraformStack) => void,
  path?: string,
): Config {
  const stack = new TerraformStack(Testing.app(), "stack");
  const scope = path === undefined ? stack : new Construct(stack, path);
  program(new Cluster(scope, "shop", { voters: 3, backup: false }), stack);
  return JSON.parse(Testing.synth(stack)) as Config;
}

function rented(cloud: Cloud, numbers = [1, 2, 3], path?: string): Config {
  return configOf((cluster) => cluster.addServers("node", cloud, { numbers }), path);
}

const nodesOf = ({ resource }: Config) => Object.values(resource["covey_node"] ?? {});

describe.each([
  ["AWS", aws, "aws_instance", "aws_eip.shop_N.public_ip"],
  ["Hetzner", hetzner, "hcloud_server", "hcloud_server.shop_N.ipv4_address"],
])("at %s", (_, cloud, type, address) => {
  const addressOf = (number: number): string => `\${${address.replace("N", String(number))}}`;

  it("logs in at each server's public address, and knows it by a host key of its own", () => {
    expect(nodesOf(rented(cloud())).map((node) => node["ssh"])).toMatchObject(
      [1, 2, 3].map((number) => ({
        user: "root",
        host: addressOf(number),
        host_key: `\${trimspace(tls_private_key.shop_${number}.public_key_openssh)}`,
      })),
    );
  });

  it("gives each number its own address, whatever the other numbers are", () => {
    const numbers = Array.from({ length: 150 }, (_, index) => 150 - index);
    const all = configOf((cluster) =>
      cluster.addServers("node", cloud(), { numbers, spread: false }),
    );
    const addresses = nodesOf(all).map((node) => String(node["address"]));
    expect(new Set(addresses).size).toBe(150);
    expect(addresses.filter((one) => !/^10\.80\.0\.(1?\d?\d|2[0-4]\d|250)$/.test(one))).toEqual([]);
    const [before, after] = [rented(cloud()), rented(cloud(), [4, 3, 2])];
    expect(after.resource[type]?.["shop_2"]).toEqual(before.resource[type]?.["shop_2"]);
    expect(Object.values(after.resource["covey_cluster"] ?? {})[0]?.["voters"]).toEqual(
      Object.fromEntries(nodesOf(after).map((node) => [node["name"], node["address"]])),
    );
  });

  // An update of such a resource would make Terraform drop the order of a replacement.
  it("never changes a server, nor a resource that several servers depend on", () => {
    const { resource } = rented(cloud());
    const changing = Object.entries(resource).flatMap(([kind, all]) =>
      Object.entries(all)
        .filter(([, one]) => !JSON.stringify(one["lifecycle"] ?? "").includes('"all"'))
        .map(([name]) => `${kind}.${name}`),
    );
    const servers = JSON.stringify(resource[type]);
    expect(changing.filter((one) => one.startsWith(`${type}.`) || servers.includes(one))).toEqual(
      [],
    );
  });

  it("lets Covey's provider wait for all servers", () => {
    expect(rented(cloud()).provider["covey"]).toEqual([{ after: [1, 2, 3].map(addressOf) }]);
  });

  it("keeps the cloud's resources when the cluster moves in the program", () => {
    const ofCloud = ({ resource }: Config) =>
      Object.entries(resource).filter(([kind]) => !kind.startsWith("covey_"));
    expect(ofCloud(rented(cloud(), [1, 2, 3], "site"))).toEqual(ofCloud(rented(cloud())));
  });

  it("has one network for several calls", () => {
    let numbers: number[] = [];
    const { resource } = configOf((cluster) => {
      cluster.addServers("node", cloud(), { numbers: [1, 2, 3] });
      cluster.addServers("big", cloud({ type: "large" }), { numbers: [10] });
      numbers = cluster.servers.map(({ number }) => number);
    });
    expect(numbers).toEqual([1, 2, 3, 10]);
    expect(JSON.stringify(resource[type]?.["shop_10"])).toContain('"large"');
    expect(Object.keys({ ...resource["aws_vpc"], ...resource["hcloud_network"] })).toHaveLength(1);
  });
});

describe("the cloud's firewall", () => {
  const program = (cloud: Cloud): Config =>
    configOf((cluster) => {
      cluster.addServers("node", cloud, { numbers: [1, 2, 3] });
      const game = cluster.scope("games").addService("game", {
        image: "game:1",
        ports: [
          { name: "play", port: 7777, hostPort: 31777, protocol: "udp", public: true },
          { name: "admin", port: 8080, hostPort: 31888, public: false },
        ],
      });
      cluster.addLoadBalancer("front");
      cluster.addLoadBalancer("inner", { listeners: [{ port: 5432, service: game }] });
      cluster.addPostgres("db");
    });
  const own = { sshFrom: ["198.51.100.7"], open: [{ port: 9100, from: ["192.0.2.0/24"] }] };

  it("of AWS opens SSH, the front door and public ports, and nothing that is internal", () => {
    const rules = program(aws(own)).resource["aws_vpc_security_group_ingress_rule"];
    expect(Object.keys(rules?.["shop_open"]?.["for_each"] as object).sort()).toEqual([
      "tcp 22 from 198.51.100.7/32",
      "tcp 443 from 0.0.0.0/0",
      "tcp 80 from 0.0.0.0/0",
      "tcp 9100 from 192.0.2.0/24",
      "udp 31777 from 0.0.0.0/0",
    ]);
  });

  it("of Hetzner opens the same, also for IPv6", () => {
    const { resource } = program(hetzner(own));
    const rules = resource["hcloud_firewall"]?.["shop_firewall"]?.["rule"] as Record<
      string,
      unknown
    >[];
    expect(
      rules.map((one) => [one["protocol"], one["port"], one["source_ips"]].join()).sort(),
    ).toEqual([
      "icmp,,0.0.0.0/0,::/0",
      "tcp,22,198.51.100.7/32",
      "tcp,443,0.0.0.0/0,::/0",
      "tcp,80,0.0.0.0/0,::/0",
      "tcp,9100,192.0.2.0/24",
      "udp,31777,0.0.0.0/0,::/0",
    ]);
  });
});

describe("the cloud's provider", () => {
  class Own extends TerraformProvider {
    constructor(
      stack: TerraformStack,
      private readonly name?: string,
    ) {
      super(stack, "own", {
        terraformResourceType: "aws",
        terraformProviderSource: "aws",
        terraformGeneratorMetadata: { providerName: "aws", providerVersion: "6.50.0" },
      });
      this.addOverride("profile", "mine");
    }

    override get alias(): string | undefined {
      return this.name;
    }
  }
  const beside = (alias?: string): Config =>
    configOf((cluster, stack) => {
      cluster.addServers("node", aws(), { numbers: [1, 2, 3] });
      new Own(stack, alias);
    });

  it("is declared where the program declares none", () => {
    expect(rented(aws()).provider).toMatchObject({ aws: [{ region: "eu-central-1" }], tls: [{}] });
  });

  it("is the program's own, and each resource names its region", () => {
    const { provider, resource, data } = beside();
    expect(provider["aws"]).toEqual([{ profile: "mine" }]);
    const regions = [...Object.entries(resource), ...Object.entries(data ?? {})]
      .filter(([kind]) => kind.startsWith("aws_"))
      .flatMap(([, all]) => Object.values(all).map((one) => one["region"]));
    expect(new Set(regions)).toEqual(new Set(["eu-central-1"]));
  });

  it("has the version of the program's provider with an alias", () => {
    const { provider, terraform } = beside("other");
    expect(provider["aws"]).toHaveLength(2);
    expect(terraform.required_providers["aws"]).toEqual({ source: "aws", version: "6.50.0" });
  });
});

it.each([
  [aws({ fence: { accessKeyId: "AKIA", secretAccessKey: "s", after: "10m" } }), "aws_instance"],
  [hetzner({ fence: { token: "s", after: "10m" } }), "hcloud_server"],
])("puts all servers behind the fence, which ends before any node (%#)", (cloud, type) => {
  const { resource } = configOf((cluster) => {
    cluster.addServers("node", cloud, { numbers: [1, 2] });
    cluster.addServers("node", cloud, { numbers: [3] });
  });
  const servers = [1, 2, 3].map((n) => ({ node: `node-${n}`, id: `\${${type}.shop_${n}.id}` }));
  const nodes = Object.keys(resource["covey_node"] ?? {}).map((id) => `covey_node.${id}`);
  expect(Object.values(resource["covey_fence"] ?? {})).toMatchObject([
    { cloud: cloud.kind, secret: "s", after_ms: 600_000, servers, depends_on: nodes },
  ]);
  expect(rented(aws()).resource["covey_fence"]).toBeUndefined();
});

it("takes values that are known later", () => {
  const config = configOf((cluster, stack) => {
    const { stringValue: late } = new TerraformVariable(stack, "late", {});
    const cloud = aws({ region: late, type: late, image: late, sshKeys: [late], sshFrom: [late] });
    cluster.addServers("node", cloud, { numbers: [1, 2, 3] });
  });
  expect(JSON.stringify(config)).not.toContain("TfToken");
  expect(config.resource["aws_instance"]?.["shop_1"]).toMatchObject({ ami: "${var.late}" });
});

it.each<[string, (cluster: Cluster) => unknown]>([
  ["sshKeys is empty", () => aws({ sshKeys: [] })],
  ["sshKeys[0] is no public key", () => hetzner({ sshKeys: ["~/.ssh/id_ed25519.pub"] })],
  ["type is missing", () => hetzner({ type: "" })],
  ["image is 'fedora-44'", () => aws({ image: "fedora-44" })],
  ["must be a private /24", () => aws({ range: "8.8.8.0/24" })],
  ["sshFrom must list", () => aws({ sshFrom: [] })],
  ["open has 0", () => aws({ open: [{ port: 0 }] })],
  ['write literal("...")', () => aws({ firstBoot: "echo ${HOME}" })],
  ["numbers has 151", (cluster) => cluster.addServers("more", hetzner(), { numbers: [151] })],
  [
    "two servers with the number 3",
    (cluster) => cluster.addServers("more", hetzner(), { numbers: [3] }),
  ],
  ["the same cloud", (cluster) => cluster.addServers("more", aws(), { numbers: [4] })],
  [
    "the same fence",
    (cluster) => cluster.addServers("more", hetzner({ fence: { token: "s" } }), { numbers: [4] }),
  ],
  [
    "the same range",
    (cluster) => cluster.addServers("more", hetzner({ range: "10.1.0.0/24" }), { numbers: [4] }),
  ],
  [
    "'spread: false'",
    (cluster) => cluster.addServers("more", hetzner(), { numbers: [4, 5, 6, 7, 8, 9, 10] }),
  ],
])("refuses: %s", (said, mistake) => {
  const program = (cluster: Cluster): void => {
    cluster.addServers("node", hetzner(), { numbers: [1, 2, 3] });
    mistake(cluster);
  };
  expect(() => configOf(program)).toThrow(said);
});
