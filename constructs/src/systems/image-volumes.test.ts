/** A system has no prop by which a user could answer the refusal of an image's `VOLUME`. */
import { TerraformStack, Testing } from "cdktf";
import { lostFolders } from "../../../agent/src/model/task/image-folders";
import { Cluster, Host } from "../index";

/** What the official images declare: ZooKeeper, Valkey and Hadoop, RabbitMQ, and PostgreSQL 17 and 18. */
const declared = [
  ...["/data", "/datalog", "/logs"],
  "/var/lib/rabbitmq",
  ...["/var/lib/postgresql/data", "/var/lib/postgresql"],
];

type Service = Parameters<typeof lostFolders>[1] & { name: string; scratch?: string[] };

it("no service of a system is refused for a VOLUME of an official image", () => {
  const stack = new TerraformStack(Testing.app(), "stack");
  const cluster = new Cluster(stack, "shop", { voters: 1, trustedNetwork: true });
  cluster.addNode("a", Host.local());
  cluster.addPostgres("db").addDatabase("shop");
  cluster.addGarage("files").addBucket("media");
  cluster.addMariaDb("sql").addDatabase("blog");
  cluster.scope("staging").addValkey("cache");
  cluster.addRabbitMQ("bus");
  cluster.addCeph("ceph").addBucket("backups");
  const key = `AQ${"A".repeat(36)}==`;
  cluster.addExternalCeph("outer", { monitors: ["10.9.0.1"], user: "covey", key });
  const zookeeper = cluster.addZooKeeper("zk");
  const storage = cluster.addHdfs("data", { zookeeper });
  cluster.addYarn("yarn", { zookeeper, storage });
  cluster.addSpark("spark", { zookeeper, storage });
  const storm = cluster.addStorm("storm", { zookeeper });
  storm.addTopology("words", { jar: "/words.jar", mainClass: "org.example.Words" });
  const { resource } = JSON.parse(Testing.synth(stack)) as {
    resource: { covey_service: Record<string, Service> };
  };
  const services = Object.values(resource.covey_service);
  expect(services.length).toBeGreaterThan(20);
  const refused = services.filter(
    (one) => lostFolders(declared, one, one.scratch ?? []).length > 0,
  );
  expect(refused.map(({ name }) => name)).toEqual([]);
});
