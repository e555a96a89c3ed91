import { App, TerraformStack, Testing } from "cdktf";
import { Cluster, Duration, Host, Load } from "./index";

/** The services that the program declares, by name. */
function servicesOf(
  program: (cluster: Cluster) => unknown,
): Record<string, Record<string, unknown>> {
  const stack = new TerraformStack(new App(), "stack");
  const cluster = new Cluster(stack, "prod", { voters: 1, firewall: true });
  for (const number of [1, 2, 3]) cluster.addNode(`n${number}`, Host.ssh(`root@10.0.0.${number}`));
  program(cluster);
  const { resource } = JSON.parse(Testing.synth(stack)) as {
    resource: { covey_service: Record<string, { name: string }> };
  };
  return Object.fromEntries(Object.values(resource.covey_service).map((one) => [one.name, one]));
}

const web = { image: "web:1", port: 80 };
const scale = { min: 2, max: 40, on: Load.requests(50) };

it("declares a scale in the place of instances", () => {
  const { shop } = servicesOf((cluster) =>
    cluster.addService("shop", {
      ...web,
      yields: true,
      scale: { ...scale, downAfter: Duration.minutes(1) },
    }),
  );
  expect(shop).toMatchObject({
    yields: true,
    scale: { min: 2, max: 40, on: { kind: "requests", each: 50 }, down_after_ms: 60_000 },
  });
  expect(shop).not.toHaveProperty("instances");
});

it.each<[string, (cluster: Cluster) => unknown]>([
  [
    "you cannot also set instances (1)",
    (cluster) => cluster.addService("shop", { ...web, scale, instances: 1 }),
  ],
  [
    "scale.on must come from Load",
    (cluster) => cluster.addService("shop", { ...web, scale: { ...scale, on: 50 as never } }),
  ],
  [
    "it would use only 32; raise maxServers",
    (cluster) =>
      cluster.addLoadBalancer("front", {
        listeners: [{ port: 80, service: cluster.addService("shop", { ...web, scale }) }],
      }),
  ],
])("refuses with the way out: %s", (words, program) => {
  expect(() => servicesOf(program)).toThrow(words);
});

it("gives a RabbitMQ its command only when somebody follows a backlog", () => {
  expect(servicesOf((cluster) => cluster.addRabbitMQ("bus"))["bus"]).not.toHaveProperty(
    "load_command",
  );
  const { bus, mail } = servicesOf((cluster) =>
    cluster.addService("mail", {
      ...web,
      scale: { min: 0, max: 3, on: cluster.addRabbitMQ("bus").backlog("a/b c", 9) },
    }),
  );
  expect(bus).toHaveProperty("load_command");
  expect(mail).toMatchObject({
    scale: { on: { service: "bus", path: "/%2F/a%2Fb%20c", each: 9 } },
  });
});

it("lets the workers of Spark and YARN yield near their data, and keeps Storm's firm", () => {
  const range = { min: 0, max: 3 };
  const services = servicesOf((cluster) => {
    const storage = cluster.addHdfs("data");
    cluster.addSpark("spark", { storage, workers: range });
    cluster.addYarn("yarn", { storage, nodeManagers: range });
    cluster.addStorm("storm", { zookeeper: cluster.addZooKeeper("zk"), supervisors: range });
  });
  for (const [name, source] of [
    ["spark-worker", "spark"],
    ["yarn-nodemanager", "yarn"],
  ] as const) {
    expect(services[name]).toMatchObject({
      yields: true,
      near: expect.any(String) as string,
      scale: { ...range, on: { service: source } },
    });
    expect(services[source]).toHaveProperty("load_command");
  }
  expect(services["storm-supervisor"]).toMatchObject({
    scale: { on: { service: "storm-keeper" } },
  });
  expect(services["storm-supervisor"]).not.toHaveProperty("yields");
});
