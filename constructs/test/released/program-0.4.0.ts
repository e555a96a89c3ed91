import type { TerraformStack } from "cdktf";
import type * as Covey from "../../src/index";
import { declareSince030 } from "./program-0.3.0";

type Constructs = typeof Covey;

const image = "registry.example.org/shop:1";

/** The program of 0.3.0, and a cluster with what version 0.4.0 added. It is never changed. */
export function declareSince040(stack: TerraformStack, covey: Constructs): void {
  const { Cluster, Host } = covey;
  declareSince030(stack, covey);
  const cluster = new Cluster(stack, "cloud", {
    voters: 3,
    encryption: { mtu: 1320 },
    prepare: true,
  });
  const host = (end: number) =>
    Host.ssh(`root@127.0.2.${end}:1`, { address: `10.0.2.${end}`, hostKey: "SHA256:abc" });
  cluster.addNodes("node", { 1: host(1), 2: host(2), 3: host(3) });
  declareApp(cluster, covey);
  declareSystems(cluster, covey);
}

function declareApp(cluster: Covey.Cluster, { Image, Size }: Constructs): void {
  const shop = cluster.addPostgres("db").addDatabase("shop", { extensions: ["pg_trgm"] });
  const app = {
    image: Image.build("/opt/app", { name: "app" }),
    links: { db: shop },
    secretEnv: { DATABASE_URL: shop.urlAt("db") },
  };
  const size = Size.gibibytes(1);
  const pages = cluster.addVolume("pages", { size, fillFrom: "/opt/app", essential: false });
  const web = cluster.addService("web", {
    ...app,
    port: 8000,
    beforeUpdate: cluster.addJob("migrate", { ...app, command: ["./migrate"] }),
    volumes: [pages.at("/www", { subpath: "site", copyFromImage: true })],
    container: {
      aliases: ["my_api"],
      tmpfs: { "/scratch": Size.mebibytes(8) },
      tmpfsOptions: { "/scratch": ["exec"] },
    },
  });
  cluster.addService("worker", { ...app, command: ["./work"], dependsOn: [web] });
  cluster.addLoadBalancer("front", {
    instances: 3,
    address: "any",
    listeners: [
      { port: 80, service: web },
      { port: 8081, service: web, loopback: true },
    ],
  });
}

function declareSystems(cluster: Covey.Cluster, { MemberSet, Size }: Constructs): void {
  const size = Size.gibibytes(1);
  cluster.addZooKeeper("zk", { renamedFrom: "old-zk" });
  new MemberSet(
    cluster,
    "kv-data",
    { renamedFrom: "old", createdAs: "first" },
    {
      kind: "kv",
      partOf: "kv",
      keepsFirstName: true,
      members: { default: 3, most: 5 },
      image,
      formerImages: ["registry.example.org/shop:0"],
      volume: { size },
      dataAt: "/data",
      chosenPorts: [[7000, 7010], "ephemeral"],
    },
  );
}
