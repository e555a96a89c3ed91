/** The systems on the day when all their default images change. */
import { TerraformStack, Testing } from "cdktf";
import { synthesized } from "../../test/synthesized";
import * as covey from "../index";
import type * as Defaults from "./default-images";

jest.mock("./default-images", () => {
  const actual = jest.requireActual<typeof Defaults>("./default-images");
  const changed = Object.keys(actual.defaultImages).map(
    (system) => [system, { image: `${system}:new`, formerImages: [`${system}:old`] }] as const,
  );
  return { ...actual, defaultImages: Object.fromEntries(changed) };
});

interface Workload {
  readonly name: string;
  readonly image: string;
  readonly former_images?: readonly string[];
}

function declareSystems(cluster: covey.Cluster): void {
  cluster.addNode("a", covey.Host.local());
  cluster.addPostgres("db");
  cluster.addRabbitMQ("bus");
  cluster.addCeph("ceph").addBucket("backups");
  const key = `AQ${"A".repeat(36)}==`;
  cluster.addExternalCeph("outer", { monitors: ["10.9.0.1"], user: "covey", key });
  const zookeeper = cluster.addZooKeeper("zk");
  const storage = cluster.addHdfs("data", { zookeeper });
  const yarn = cluster.addYarn("yarn", { zookeeper, storage });
  cluster.addJob("count", yarn.submit({ jar: "/count.jar" }));
  const spark = cluster.addSpark("spark", { zookeeper, storage });
  cluster.addJob("report", spark.submit({ application: "local:///report.py" }));
  const storm = cluster.addStorm("storm", { zookeeper });
  storm.addTopology("words", { jar: "/words.jar", mainClass: "org.example.Words" });
}

const stack = new TerraformStack(Testing.app(), "stack");
declareSystems(new covey.Cluster(stack, "shop", { voters: 1, trustedNetwork: true }));
const { resource } = JSON.parse(Testing.synth(stack)) as {
  resource: Record<"covey_service" | "covey_job", Record<string, Workload>>;
};
const workloads = Object.values({ ...resource.covey_service, ...resource.covey_job });
const namesOf = (all: readonly Workload[]): string[] =>
  [...new Set(all.map(({ name }) => name))].sort();

it("only parts without data take the new image", () => {
  const moving = workloads.filter((one) => one.image.endsWith(":new") && !one.former_images);
  expect(namesOf(moving)).toEqual([
    "ceph-coordinator",
    "outer",
    "outer-client",
    "report",
    "spark",
    "spark-history",
    "spark-worker",
    "zk-resize",
  ]);
});

it("parts that a later deploy may add take the image of their system", () => {
  const followers = (founder: string): string[] =>
    namesOf(workloads.filter(({ image }) => image.includes(`_service-${founder}_`)));
  expect(followers("ceph-mon")).toEqual(["ceph-mds", "ceph-mgr", "ceph-osd", "ceph-s3"]);
  expect(followers("storm")).toEqual(["storm-keeper", "storm-supervisor", "storm-words"]);
  expect(followers("data-namenode")).toEqual(["count", "yarn", "yarn-nodemanager"]);
});

it("an image in the program applies to all parts at once", () => {
  const image = "own:1";
  const find = synthesized(
    (cluster) => {
      const zookeeper = cluster.addZooKeeper("zk", { image, members: 1 });
      cluster.addPostgres("db", { image });
      cluster.addRabbitMQ("bus", { image });
      cluster.addCeph("ceph", { image });
      cluster.addHdfs("data", { image, zookeeper });
      cluster.addStorm("storm", { image, zookeeper, nimbuses: 1 });
    },
    { trustedNetwork: true },
  );
  const names =
    "zk db bus bus-coordinator ceph ceph-mon ceph-osd data-namenode storm storm-supervisor";
  for (const one of names.split(" ").map((name) => find("service", name)))
    expect([one.name, one["image"], one["former_images"]]).toEqual([one.name, image, undefined]);
});
