import { synthesized } from "../../test/synthesized";
import { type Cluster, Image, type Linkable } from "../index";

const trusted = { trustedNetwork: true };
const zookeeper = (cluster: Cluster) => cluster.addZooKeeper("zk", { members: 1 });

function cephWithBucket(cluster: Cluster): Linkable {
  const ceph = cluster.addCeph("it");
  ceph.addBucket("photos");
  return ceph;
}

it.each<[string, (cluster: Cluster) => Linkable, string]>([
  ["a service", (on) => on.addService("it", { image: "redis:8", port: 6379 }), "it"],
  ["PostgreSQL", (on) => on.addPostgres("it"), "it--primary"],
  ["MariaDB", (on) => on.addMariaDb("it"), "it"],
  ["RabbitMQ", (on) => on.addRabbitMQ("it"), "it"],
  ["Valkey", (on) => on.addValkey("it"), "it--primary"],
  ["ZooKeeper", (on) => on.addZooKeeper("it"), "it"],
  ["Spark", (on) => on.addSpark("it"), "it--leader"],
  ["HDFS", (on) => on.addHdfs("it"), "it-namenode--active"],
  ["YARN", (on) => on.addYarn("it", { storage: on.addHdfs("files") }), "it--active"],
  ["Storm", (on) => on.addStorm("it", { zookeeper: zookeeper(on), nimbuses: 1 }), "it--leader"],
  ["Ceph", cephWithBucket, "it-s3"],
])("a link to %s deploys the client after it", (_what, add, target) => {
  const find = synthesized((cluster) => {
    cluster.addService("shop", { image: "shop:7", links: { to: add(cluster) } });
  }, trusted);
  const { to } = find("service", "shop")["links"] as { to: string };
  const reference = /^\$\{covey_service\.prod_(?:service-)?([a-z0-9-]+)_\w+\.name\}/;
  expect(to).toMatch(reference);
  expect(to.replace(reference, "$1")).toBe(target);
});

it("refuses a link to a service without ports, and to a Ceph without a bucket", () => {
  synthesized((cluster) => {
    const worker = cluster.addService("worker", { image: "worker:1" });
    expect(() => worker.link).toThrow(/service 'worker': a link leads to the ports .* set port/);
    expect(() => cluster.addCeph("store").link).toThrow(/call addBucket first/);
  }, trusted);
});

it("gives a built image to systems and load balancers", () => {
  const image = Image.build("/app");
  const find = synthesized((cluster) => {
    const service = cluster.addPostgres("db", { image }).service;
    cluster.addYarn("yarn", { storage: cluster.addHdfs("files", { image }) });
    cluster.addCeph("store", { coordinatorImage: image });
    cluster.addLoadBalancer("front", { image, listeners: [{ port: 80, service }] });
  }, trusted);
  const users = ["db", "yarn", "store-coordinator"].map((name) => find("service", name));
  for (const one of [...users, find("load_balancer", "front")])
    expect(one["image"]).toMatch(/^\$\{covey_image\./);
});
