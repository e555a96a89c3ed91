/** Writes the shop with the real constructs, as its owner would. */
import { join } from "node:path";
import * as covey from "@covey/constructs";
import { Cluster, Constraint, Host, Image, Size } from "@covey/constructs";
import { Construct } from "constructs";
import { SeededRandom } from "../../../agent/test/fakes/seeded-random";
import { demoImage, haproxyImage } from "../../../scripts/paths";
import type { LabCluster } from "../lab-cluster";
import { shuffled } from "../seeded-run";
import { type HostName, hosts, type Shop } from "./shop";

/** The load balancer listens on h1, and staging's only instance on h4. */
export const shopPort = 8080;
export const stagingPort = 31_080;

export interface Ground {
  readonly place: LabCluster;
  /** The folder of the own image. */
  readonly folder: string;
  readonly postgresImage: string;
}

const mib = (amount: number) => Size.mebibytes(amount);
const on = (racks: string) => ({ constraints: [Constraint.like("rack", racks)] });
const rackOf: Record<HostName, string> = { h1: "a", h2: "b", h3: "c" };
/** No service shrinks during a run, so each container that stops does so because of an edit. */
const downAfter = covey.Duration.hours(2);

export function writeProduction(stack: Construct, shop: Shop, ground: Ground): void {
  const { scopes, clusterId, order } = shop.layout;
  const scope = scopes.reduce((outer, id) => new Construct(outer, id), stack);
  const cluster = new Cluster(scope, clusterId, { name: "shop", voters: 3, backup: false });
  const random = new SeededRandom(order);
  const nodes = hosts.map((host) => () => {
    cluster.addNode(shop.names[host], hostOf(ground, host), {
      resources: { cpus: 8, memory: mib(shop.memoryMib[host]) },
      attributes: { rack: rackOf[host] },
    });
  });
  const parts = partsOf(cluster, shop, ground, random);
  for (const statement of shuffled([...nodes, ...parts], random)) statement();
}

/** Another cluster, with an image of the same name from the same folder. */
export function writeStaging(stack: Construct, shop: Shop, ground: Ground): void {
  const cluster = new Cluster(stack, "staging", { voters: 1, backup: false });
  cluster.addNode("h4", hostOf(ground, "h4"));
  cluster.addService("web", {
    image: Image.build(ground.folder, { name: shop.names.image, args: { STAGE: "staging" } }),
    ports: [{ name: "main", port: 80, hostPort: stagingPort, public: true }],
    env: { HTTP_PORT: "80" },
  });
}

function hostOf({ place }: Ground, name: string): Host {
  const { hosts, keyFile: privateKeyFile } = place.lab.state;
  const { address, hostKey } = hosts.find((one) => one.name === name)!;
  return Host.ssh(`root@${address}`, { privateKeyFile, hostKey });
}

/** The statements that add the parts. They work in any order, because each first adds what it uses. */
function partsOf(cluster: Cluster, shop: Shop, ground: Ground, random: SeededRandom) {
  const { names, ports, memoryMib, renamedFrom } = shop;
  const { place, folder } = ground;
  const anyOrder = <T>(map: Record<string, T>) =>
    Object.fromEntries(shuffled(Object.entries(map), random));
  const image = Image.build(folder, { name: names.image, args: { STAGE: "production" } });
  const postgresImage = place.image(ground.postgresImage);
  const database = once(() =>
    cluster.addPostgres(names.database, {
      members: 2,
      image: postgresImage,
      memory: mib(memoryMib.database),
      size: mib(600),
      form: "directory",
      ...on("a|b"),
      ...(renamedFrom.database && { renamedFrom: renamedFrom.database }),
    }),
  );
  const orders = once(() =>
    cluster.addService(names.orders, {
      image: postgresImage,
      command: ["python3", "/orders.py"],
      files: { "/orders.py": covey.File.from(join(__dirname, "orders.py")) },
      instances: 2,
      cpus: 0.5,
      memory: mib(memoryMib.orders),
      port: ports.orders,
      env: { HTTP_PORT: `${ports.orders}` },
      secretEnv: { PGPASSWORD: database().password },
      links: { db: database() },
      ...on("b"),
    }),
  );
  const volume = once(() =>
    cluster.addVolume(names.volume, {
      size: mib(shop.volumeMib),
      form: "directory",
      ...on("a"),
      ...(renamedFrom.volume && { renamedFrom: renamedFrom.volume }),
    }),
  );
  const files = once(() =>
    cluster.addService(names.files, {
      image,
      cpus: 0.5,
      port: 80,
      env: { HTTP_PORT: "80" },
      volumes: [volume().at("/data")],
    }),
  );
  const web = once(() =>
    cluster.addService(names.web, {
      image,
      ...(shop.scales
        ? { scale: { min: 2, max: 4, on: covey.Load.requests(100), downAfter } }
        : { instances: 2 }),
      cpus: 0.5,
      memory: mib(memoryMib.web),
      port: ports.web,
      env: anyOrder({ HTTP_PORT: `${ports.web}`, ORDERS: `http://orders:${ports.orders}` }),
      links: anyOrder({ orders: orders(), files: files() }),
      ...on("c"),
    }),
  );
  const balancer = () =>
    cluster.addLoadBalancer(names.balancer, {
      image: place.image(haproxyImage),
      listeners: [shopPort, ports.admin].map((port) => ({ port, service: web() })),
      ...on("a"),
    });
  const job = () =>
    cluster.addJob(names.job, {
      image,
      command: ["sh", "-c", "echo $STAGE $(cat /app/code)"],
      schedule: covey.Schedule.cron("0 3 29 2 *"),
    });
  // It wants more instances than fit, so it keeps all nodes full. Its name is the first in the alphabet.
  const batch = () =>
    cluster.addService("batch", {
      image: place.image(demoImage),
      scale: { min: 1, max: 16, on: covey.Load.from("batch", "/backlog"), downAfter },
      files: { "/www/backlog": "16" },
      port: 80,
    });
  return [database, orders, volume, files, web, balancer, job, batch];
}

function once<T>(make: () => T): () => T {
  let made: T | undefined;
  return () => (made ??= make());
}
