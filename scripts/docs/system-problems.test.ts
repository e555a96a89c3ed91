import { Testing } from "cdktf";
import { synthesized } from "../../constructs/test/synthesized";
import { systemProblems } from "./system-problems";

interface Service {
  readonly name: string;
  readonly problems?: readonly { readonly name: string }[];
}

it("lists exactly the checks that the data systems declare", () => {
  let json = "";
  synthesized(
    (cluster, stack) => {
      const zookeeper = cluster.addZooKeeper("zookeeper");
      cluster.addCeph("ceph");
      cluster.addMariaDb("mariadb").addDatabase("database");
      cluster.addGarage("garage").addBucket("bucket");
      cluster.addPostgres("postgresql").addDatabase("database");
      cluster.addRabbitMQ("rabbitmq");
      cluster.addSpark("spark", { zookeeper });
      cluster
        .addStorm("storm", { zookeeper })
        .addTopology("topology", { jar: "/a.jar", mainClass: "a.Main" });
      cluster.addValkey("valkey");
      cluster.addYarn("yarn", { storage: cluster.addHdfs("hdfs") });
      json = Testing.synth(stack);
    },
    { trustedNetwork: true },
  );
  const { resource } = JSON.parse(json) as { resource: { covey_service: Record<string, Service> } };
  const declared = Object.values(resource.covey_service).flatMap(({ name, problems = [] }) =>
    problems.map((check) => `${name} ${check.name}`),
  );
  const listed = systemProblems.flatMap(({ system, services, cause }) =>
    // Only a Ceph with `disks` has a service for each node.
    services
      .filter((one) => !one.endsWith("-NODE"))
      .map((one) => `${one.replace("NAME", system).toLowerCase()} ${cause}`),
  );
  expect(listed.sort()).toEqual(declared.sort());
});
