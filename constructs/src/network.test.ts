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

it("keeps another stack's services, jobs and systems apart, unless it opts out", () => {
  const placesWith = (props: object): string[] => {
    const stack = new TerraformStack(new App(), "blog");
    const cluster = new ExistingCluster(stack, "prod", { seed: "s".repeat(16), ...props });
    cluster.addService("web", { image });
    cluster.addJob("report", { image });
    cluster.addValkey("cache");
    const { resource } = JSON.parse(Testing.synth(stack)) as {
      resource: Record<string, Record<string, { network: string; stack?: string }>>;
    };
    const all = Object.values({ ...resource["covey_service"], ...resource["covey_job"] });
    return [...new Set(all.map((one) => `${one.network} ${one.stack}`))].sort();
  };
  expect(placesWith({})).toEqual(["cluster blog", "host blog"]);
  expect(placesWith({ network: false })).toEqual(["bridge undefined", "host undefined"]);
});

it("refuses a second scope on hosts that cannot keep it apart, and names the line that accepts it", () => {
  const faultsOf = (scopes: string[], props: Partial<ClusterProps> = {}, host = Host.local()) => {
    const cluster = new Cluster(new TerraformStack(new App(), "s"), "c", { voters: 1, ...props });
    cluster.addNode("a", host);
    for (const one of scopes) (one ? cluster.scope(one) : cluster).addService("web", { image });
    return cluster.node.validate();
  };
  for (const scopes of [
    ["prod", "staging"],
    ["prod", ""],
  ]) {
    expect(faultsOf(scopes)).toEqual([expect.stringContaining("'network: false' on the cluster")]);
    expect(faultsOf(scopes, { network: false })).toEqual([]);
    expect(faultsOf(scopes, {}, Host.ssh("10.0.0.1"))).toEqual([]);
  }
  expect(faultsOf(["prod"])).toEqual([]);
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
