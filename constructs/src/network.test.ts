import { App, TerraformStack, Testing } from "cdktf";
import { synthesized } from "../test/synthesized";
import { Cluster, type ClusterProps, ExistingCluster, Host } from "./index";

const networked = { encryption: true, network: true };
const image = "app:1";

it("puts services and jobs on the network, unless they choose another", () => {
  const find = synthesized(
    (cluster) => {
      const api = cluster.addService("api", { image, isolated: false });
      cluster.addJob("report", { image, links: { api }, isolated: false });
      cluster.addService("legacy", { image, network: "bridge" });
      cluster.addService("own", { image, container: { network: "lan" } });
    },
    { ...networked, network: { isolation: "report" } },
  );
  expect(find("node", "a")["network"]).toEqual({ isolation: "report" });
  for (const one of [find("service", "api"), find("job", "report")])
    expect(one).toMatchObject({ network: "cluster", isolated: false });
  for (const name of ["legacy", "own"]) expect(find("service", name)["network"]).toBe("bridge");
});

it("lets another stack use the network only if it says so", () => {
  const networkIn = (network: boolean): boolean =>
    new ExistingCluster(new TerraformStack(new App(), "s"), "prod", { network }).addService("web", {
      image,
    }).isOnClusterNetwork;
  expect([networkIn(false), networkIn(true)]).toEqual([false, true]);
});

it("changes no service or job of Covey's own systems", () => {
  const workloads = (props: Partial<ClusterProps>): unknown => {
    const stack = new TerraformStack(new App(), "stack");
    const on = new Cluster(stack, "prod", { voters: 1, ...props });
    on.addNodes(
      "node",
      ["10.0.0.1", "10.0.0.2", "10.0.0.3"].map((one) => Host.ssh(one)),
    );
    const [zookeeper, storage] = [on.addZooKeeper("zk"), on.addHdfs("files")];
    on.addPostgres("db").addDatabase("shop");
    on.addRabbitMQ("queue");
    on.addYarn("yarn", { storage });
    on.addSpark("spark", { storage });
    on.addStorm("storm", { zookeeper }).addTopology("count", { jar: "/a.jar", mainClass: "A" });
    on.addCeph("store").addBucket("photos");
    const { resource } = JSON.parse(Testing.synth(stack)) as { resource: object };
    return { ...resource, covey_node: undefined };
  };
  expect(workloads({})).toEqual(workloads({ network: false }));
});
