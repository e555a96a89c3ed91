/** Fixed host ports outside the nodes' range, and images that fit only some nodes. */
import { referenceOf } from "../../src/model/image/reference";
import type { ServicePort, ServiceSpec } from "../../src/model/service";
import type { NodeOptions } from "../../src/runtime/options";
import { serviceSpec } from "../samples/specs";
import { PoolCluster } from "./pool-cluster";

jest.setTimeout(120_000);

const port = (hostPort: number, protocol: ServicePort["protocol"] = "tcp"): ServicePort => ({
  name: protocol,
  containerPort: 8080,
  hostPort,
  protocol,
});

const on80 = (name: string, more: Partial<ServiceSpec> = {}): ServiceSpec =>
  serviceSpec(name, { instances: 3, ports: [port(80)], ...more });

const only = (node: string): ServiceSpec["constraints"] => [
  { attribute: "node", operator: "LIKE", value: node },
];

const plainRun = { args: [], env: {} };

let cluster: PoolCluster;
/** Every container that an engine refused because its port was taken. */
let collisions: string[];

async function start(adjust?: (options: NodeOptions) => Partial<NodeOptions>): Promise<void> {
  cluster = new PoolCluster("outside", {
    nodes: 3,
    adjust: (options) => ({ ...options, ...adjust?.(options) }),
  });
  collisions = [];
  for (const { engine } of cluster.world.machines.values()) {
    const begin = engine.start.bind(engine);
    engine.start = (id) =>
      begin(id).catch((error: unknown) => {
        collisions.push(`${id}: ${String(error)}`);
        throw error;
      });
  }
  const { world } = cluster;
  await world.startAll();
  await world.waitFor("all nodes", () => world.masterControl().supplyOf("jobs").nodes.length === 3);
  await world.waitFor("the master to read the store", () => cluster.jobs.jobs());
}

afterEach(() => expect(collisions).toEqual([]));

const nodesOf = (workload: string): string[] => cluster.running(workload).map(({ node }) => node);
const phaseOf = (name: string): string => cluster.view(name).phase;

async function deploy(spec: ServiceSpec, phase = "running"): Promise<void> {
  await cluster.world.put(spec);
  await cluster.world.waitFor(`${spec.name} to be ${phase}`, () => phaseOf(spec.name) === phase);
}

function reasonsOf(name: string): string[] {
  const { refusals } = cluster.world.services().why(name);
  return refusals.map(({ node, rule, message }) => `${node} ${rule}: ${message}`).sort();
}

async function runJob(name: string, more: object): Promise<void> {
  await cluster.putJob({ name, image: "tool:1", ...more });
  await cluster.world.settled(cluster.jobs.startRun(name, plainRun));
}

describe("a host port outside the range", () => {
  // hashicorp/nomad#25413: four instances ran on three nodes, and the plan saw nothing wrong.
  it("is for one instance on each node, and the plan knows it", async () => {
    await start();
    const four = on80("web", { instances: 4 });
    expect(cluster.world.services().dryRun(four)).toMatchObject({ wanted: 4, placed: 3 });
    await deploy(four, "unplaceable");
    await cluster.world.advance(10_000);
    expect(nodesOf("web")).toEqual(["n1", "n2", "n3"]);
    expect(cluster.running("web")[0]?.spec.ports).toEqual([{ ...port(80), outside: true }]);
    expect(reasonsOf("web")).toContain("n1 port: port 80 is held here by service 'web'");
  });

  // moby/moby#31249: the second service was refused, although it ran on another node.
  it("serves two services on different nodes, and a third when one has left", async () => {
    await start();
    await deploy(on80("a", { instances: 2 }));
    await deploy(on80("b", { instances: 1 }));
    await deploy(on80("c", { instances: 1 }), "unplaceable");
    const freed = nodesOf("b");
    expect(reasonsOf("c")).toContain(`${freed.join()} port: port 80 is held here by service 'b'`);
    await cluster.world.settled(cluster.world.services().deleteService("b"));
    await cluster.world.waitFor("c", () => phaseOf("c") === "running");
    expect(nodesOf("c")).toEqual(freed);
  });

  it("goes to one of two services that ask for it in the same offer", async () => {
    await start();
    const { world } = cluster;
    await world.settled(world.masterControl().drain("n1", 60_000));
    for (const name of ["a", "b"])
      await world.put(on80(name, { instances: 1, constraints: only("n1") }));
    await world.settled(world.masterControl().undrain("n1"));
    await world.advance(20_000);
    expect([nodesOf("a"), nodesOf("b")]).toEqual([["n1"], []]);
  });

  it("keeps services, jobs and shared ports apart, whichever came first", async () => {
    await start();
    cluster.runsMs.set("probe", 60_000);
    await deploy(on80("web", { instances: 1 }));
    await runJob("probe", { parallel: 3, ports: [port(80)] });
    await cluster.world.advance(15_000);
    expect([...nodesOf("web"), ...nodesOf("probe")].sort()).toEqual(["n1", "n2", "n3"]);
    await deploy(serviceSpec("edge", { network: "host", sharedPorts: [80] }), "unplaceable");
    expect(reasonsOf("edge").filter((one) => one.endsWith("by job 'probe'"))).toHaveLength(2);
    await cluster.world.waitFor("the job's end", () => phaseOf("edge") === "running");
    await deploy(on80("web", { instances: 3 }), "unplaceable");
    await cluster.world.advance(120_000);
    expect([...nodesOf("web"), ...nodesOf("edge")].sort()).toEqual(["n1", "n2", "n3"]);
  });

  it("is not given to a service while a job's attempt is being stored", async () => {
    await start();
    const here = { ports: [port(80)], constraints: only("n1") };
    await cluster.putJob({ name: "probe", image: "tool:1", ...here });
    const { world } = cluster;
    await world.settled(
      Promise.all([
        cluster.jobs.startRun("probe", plainRun),
        world.services().putService(serviceSpec("web", here)),
      ]),
    );
    await world.advance(20_000);
    expect([...nodesOf("web"), ...nodesOf("probe")]).toEqual(["n1"]);
  });

  // moby/moby#36934: the update waited for ever for the port of the instance that it replaced.
  it.each([
    ["as many instances as nodes", {}],
    ["everywhere", { instances: 1, everywhere: true }],
  ])("is handed on in an update, one node at a time: %s", async (_how, more) => {
    await start();
    await deploy(on80("web", more));
    const next = on80("web", { ...more, image: "web:2" });
    expect(cluster.world.services().dryRun(next)).toMatchObject({ wanted: 3, placed: 3 });
    await cluster.world.put(next);
    let fewest = 3;
    await cluster.world.waitFor("the update", () => {
      fewest = Math.min(fewest, nodesOf("web").length);
      return phaseOf("web") === "running";
    });
    expect(cluster.running("web").map(({ spec }) => spec.image)).toEqual(Array(3).fill("web:2"));
    expect(fewest).toBe(2);
  });

  it("can be swapped by two services on one node", async () => {
    await start();
    const at = (name: string, number: number): ServiceSpec =>
      serviceSpec(name, { ports: [port(number)], constraints: only("n1") });
    await deploy(at("a", 80));
    await deploy(at("b", 81));
    await cluster.world.put(at("a", 81));
    await deploy(at("b", 80));
    await cluster.world.waitFor("a", () => phaseOf("a") === "running");
    expect(cluster.running("a").map(({ spec }) => spec.ports[0]?.hostPort)).toEqual([81]);
  });

  it("stays taken under a new master", async () => {
    await start();
    const { world } = cluster;
    await deploy(on80("a"));
    await deploy(on80("b", { instances: 1 }), "unplaceable");
    const [before, master = ""] = [cluster.running("a"), world.master()];
    world.killAgent(master);
    await world.waitFor("another master", () => ![undefined, master].includes(world.master()));
    world.startAgent(master);
    await world.advance(60_000);
    expect(cluster.running("a")).toEqual(before);
    expect(reasonsOf("b")).toEqual(
      world.names.map((node) => `${node} port: port 80 is held here by service 'a'`),
    );
  });

  it("is refused if it is Covey's own, but 53 is shared with tasks behind a bridge", async () => {
    await start(() => ({ ownPorts: [53, 7440] }));
    await deploy(serviceSpec("api", { ports: [port(7440)] }), "unplaceable");
    expect(reasonsOf("api")[0]).toBe("n1 port: port 7440 belongs to Covey's agent or its Consul");
    await deploy(serviceSpec("bare", { network: "host", ports: [port(53)] }), "unplaceable");
    expect(reasonsOf("bare")[0]).toContain("port 53 belongs to Covey's name server");
    await deploy(on80("udp", { ports: [port(53, "udp")] }));
    await deploy(on80("tcp", { ports: [port(53)] }));
    await deploy(on80("udp", { ports: [port(53, "udp")], image: "dns:2" }));
    const [given] = cluster.running("udp")[0]?.spec.ports ?? [];
    expect(given).toEqual({ ...port(given?.hostPort ?? 0, "udp"), front: 53 });
    expect(given?.hostPort).toBeGreaterThanOrEqual(31_000);
    await deploy(serviceSpec("more", { ports: [port(53, "udp")] }), "unplaceable");
    expect(reasonsOf("more")[0]).toBe("n1 port: port 53/udp is held here by service 'udp'");
  });
});

it("keeps a port that some node has in its range on that node, as before", async () => {
  await start(({ record, resources }) => ({
    resources: {
      ...resources,
      ports: [...(record.name === "n2" ? [{ begin: 80, end: 80 }] : []), ...resources.ports],
    },
  }));
  await deploy(on80("web", { instances: 1 }));
  await deploy(on80("web", { instances: 1, image: "web:2" }));
  expect(cluster.running("web")).toMatchObject([{ node: "n2", spec: { image: "web:2" } }]);
});

describe("an own image", () => {
  const digest = `sha256:${"a".repeat(64)}`;
  const image = referenceOf({ name: "app", digest });

  async function startWith(platforms: readonly string[]): Promise<void> {
    await start(({ record }) => ({
      platform: record.name === "n2" ? "linux/arm64" : "linux/amd64",
    }));
    const { world } = cluster;
    const stored = { name: "app", digest, platforms, blobs: [], atMs: world.clock.wallMs() };
    world.store.records.set(`images/versions/app/${"a".repeat(64)}`, JSON.stringify(stored));
    // A master reads the records when its term begins.
    const master = world.master() ?? "";
    world.killAgent(master);
    world.startAgent(master);
    await world.advance(30_000);
  }

  it("runs only on nodes of its platforms, in services, jobs and plans", async () => {
    await startWith(["linux/arm64"]);
    const spec = serviceSpec("app", { image, instances: 3 });
    expect(cluster.world.services().dryRun(spec).nodes).toEqual({ n2: 3 });
    await deploy(spec);
    await runJob("task", { image, parallel: 2 });
    await cluster.world.advance(60_000);
    expect([...nodesOf("app"), ...nodesOf("task")]).toEqual(Array(5).fill("n2"));
  });

  it("names the way out if it fits no node", async () => {
    await startWith(["linux/riscv64"]);
    await deploy(serviceSpec("app", { image }), "unplaceable");
    expect(reasonsOf("app")[0]).toBe(
      "n1 platform: it is linux/amd64, but app@aaaaaaaaaaaa is built for linux/riscv64",
    );
    expect(cluster.view("app").problem).toContain("Set 'platforms' of Image.build");
  });
});
