/** Updates while one of three servers is dead, so that some instances have no place. */
import type { ServiceView } from "../../src/contract/index";
import { serviceProblems } from "../../src/frameworks/services/views/problems";
import type { ServiceSpec } from "../../src/model/service";
import { taskLabels } from "../../src/model/task/task-labels";
import { others, webOf } from "./cluster-stories";
import type { ClusterWorld } from "./cluster-world";
import { replicated, ReplicatedSystem } from "./replicated-system";
import { seeds } from "./seeds";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(300_000);

let cluster: VolumeCluster;
let world: ClusterWorld;
let dead: string;

/** Longer than a version may wait for a place. */
const patienceMs = 90_000;
const onePerNode = [{ attribute: "node", operator: "UNIQUE" }] as const;
const handingOver = {
  network: "host",
  sharedPorts: [80],
  ports: [{ name: "http", containerPort: 0, hostPort: undefined, protocol: "tcp" }],
} as const;

const kinds = {
  "a load balancer": webOf({ ...handingOver, constraints: onePerNode }),
  "a load balancer on every node": webOf({ ...handingOver, instances: 1, everywhere: true }),
  "one instance for each node": webOf({ constraints: onePerNode }),
  "a service that fills the nodes": webOf({ instances: 6, memMiB: 450 }),
  "a service that scales": webOf({
    instances: 1,
    scale: { min: 3, max: 5, downAfterMs: 0 },
    memMiB: 600,
  }),
} satisfies Record<string, ServiceSpec>;

const view = (): ServiceView => world.services().services()[0]!;
const living = (): string[] => others(world, dead);
const containersOn = (nodes: readonly string[]) =>
  nodes.flatMap((node) => world.machine(node).running());
const versionsOn = (nodes: readonly string[]) =>
  containersOn(nodes).map(({ spec }) => spec.labels[taskLabels.version]);

/** Deploys the service, and then one server dies: for odd seeds the master. */
async function afterDeath(seed: number, spec: ServiceSpec): Promise<void> {
  cluster = await new VolumeCluster(`dead node ${seed}`, 3).start();
  ({ world } = cluster);
  // Its members would agree to stop whatever the others do.
  if (spec.mayStop) new ReplicatedSystem(world, 0);
  if (spec.volumes) await cluster.declare("data", { members: spec.instances });
  await world.put(spec);
  await cluster.settled();
  await cluster.pass(15_000);
  const master = world.master() ?? "";
  dead = seed % 2 === 1 ? master : world.random.pick(others(world, master));
  world.powerOff(dead);
  await cluster.until("the loss", () => view().healthy === containersOn(living()).length);
  await cluster.pass(world.random.between(0, 30_000));
}

/** Returns the fewest containers that ran on the living nodes meanwhile. */
async function updated(): Promise<number> {
  let fewest = Infinity;
  await cluster.until("the update", () => {
    fewest = Math.min(fewest, containersOn(living()).length);
    return view().shortage?.state === "updated";
  });
  return fewest;
}

async function expectReturnTo(version: string, instances: number): Promise<void> {
  world.powerOn(dead);
  await cluster.until("the returned node", () => {
    expect(versionsOn(world.names)).toEqual(Array(instances).fill(version));
    expect(view()).toMatchObject({ version, phase: "running" });
  });
  expect(view().shortage).toBeUndefined();
}

describe.each(Object.entries(kinds))("with a dead server, %s", (_, spec) => {
  const changes = [
    () => world.put({ ...spec, image: "next:2" }),
    () => world.settled(world.services().restartService(spec.name)),
    () => {
      const secrets = [{ name: "key", value: "rotated", digest: "rotated" }];
      return world.put({ ...spec, provision: { secrets } });
    },
  ];

  it.each(seeds(10))("keeps an update, and the server gets it later, seed %i", async (seed) => {
    await afterDeath(seed, spec);
    const ran = containersOn(living()).length;
    const before = view().version;
    await world.random.pick(changes)();
    const { version } = view();
    expect(version).not.toBe(before);
    expect(await updated()).toBeGreaterThanOrEqual(spec.sharedPorts ? ran : ran - 1);
    expect(view()).toMatchObject({ updated: ran, healthy: ran });
    // Only a new master can still wait for the dead one's agent when the update ends.
    const latestMs = world.clock.nowMs() + (seed % 2 === 1 ? 1000 : 0);
    await cluster.until("the node's name", () => view().shortage?.lostNodes.length !== 0);
    expect(world.clock.nowMs()).toBeLessThanOrEqual(latestMs);
    expect(view().shortage).toEqual({ state: "updated", lostNodes: [dead] });

    await cluster.pass(patienceMs);
    expect(versionsOn(living())).toEqual(Array(ran).fill(version));
    expect(view().fallback).toBeUndefined();
    await expectReturnTo(version, (ran * 3) / 2);
  });

  it.each([
    ["cannot start", { image: "missing:2" }],
    ["asks for more than a node has", { memMiB: 2000 }],
  ])("rolls back a version that %s", async (_, change) => {
    await afterDeath(2, spec);
    const before = versionsOn(living());
    for (const node of world.names) world.machine(node).engine.missingImages.add("missing:2");
    await world.put({ ...spec, ...change });
    await cluster.until("the rollback", () => {
      const { shortage, rolledBack } = view();
      if (!rolledBack && shortage?.state === "updated") before.push("a wrong success");
      return rolledBack !== undefined;
    });
    await updated();
    expect(versionsOn(living())).toEqual(before);
  });
});

it("rolls back a version of which fewer instances fit than ran before", async () => {
  const spec = kinds["a service that fills the nodes"];
  await afterDeath(2, spec);
  const before = versionsOn(living());
  await world.put({ ...spec, memMiB: 550 });
  await cluster.until("the rollback", () => view().rolledBack !== undefined);
  await updated();
  expect(versionsOn(living())).toEqual(before);
});

it("keeps an update whose instances take minutes to stop", async () => {
  const spec = { ...kinds["one instance for each node"], killGraceMs: 100_000 };
  await afterDeath(2, spec);
  for (const node of living())
    for (const { spec: task } of containersOn([node]))
      world.machine(node).engine.stubborn.add(task.id);
  await world.put({ ...spec, image: "next:2" });
  await cluster.pass(100_000);
  await updated();
  expect(view()).toMatchObject({ spec: { image: "next:2" }, updated: 2 });
});

describe.each(["a load balancer", "a service that fills the nodes"] as const)("%s", (kind) => {
  const spec = kinds[kind];

  it.each(seeds(10))("keeps an update through a change of master, seed %i", async (seed) => {
    await afterDeath(seed, spec);
    const ran = containersOn(living()).length;
    await world.put({ ...spec, image: "next:2" });
    const { version } = view();
    await cluster.pass(world.random.between(0, 5000));
    const master = world.master() ?? "";
    world.killAgent(master);
    world.startAgent(master);
    await updated();
    await cluster.pass(patienceMs);
    expect(versionsOn(living())).toEqual(Array(ran).fill(version));
  });

  it("keeps an update after the dead server was forgotten", async () => {
    await afterDeath(2, spec);
    const ran = containersOn(living()).length;
    await world.settled(world.masterControl().forget(dead));
    await world.put({ ...spec, image: "next:2" });
    const { version } = view();
    await updated();
    await cluster.pass(patienceMs);
    expect(versionsOn(living())).toEqual(Array(ran).fill(version));
  });
});

describe.each([
  ["members", mounting("db", ["data"], { instances: 3 })],
  ["members that are asked before they stop", replicated(3)],
])("%s", (_, spec) => {
  async function held(change: Partial<ServiceSpec> = {}): Promise<string> {
    const before = containersOn(living()).map(({ id }) => id);
    await world.put({ ...spec, image: "next:2", ...change });
    const { version } = view();
    await cluster.until("the hold", () => view().shortage?.state === "held");
    await cluster.pass(360_000);
    const after = containersOn(living()).map(({ id }) => id);
    expect([view().version, after]).toEqual([version, before]);
    return version;
  }

  async function followAdvice(): Promise<void> {
    const said = serviceProblems(view()).map(({ message }) => message);
    const [, task = ""] = /'covey kill (\S+)'/.exec(said.join()) ?? [];
    await world.services().killInstance("db", task);
  }

  it.each(seeds(10))("keep running until the server returns, seed %i", async (seed) => {
    await afterDeath(seed, spec);
    await expectReturnTo(await held(), 3);
  });

  it("are updated at once by the commands that the problem names", async () => {
    await afterDeath(2, spec);
    const version = await held();
    for (const done of [1, 2]) {
      await followAdvice();
      await cluster.until("the new member", () => view().updated === done);
    }
    await updated();
    await expectReturnTo(version, 3);
  });

  it("go back to their version if the new one does not fit after those commands", async () => {
    await afterDeath(2, spec);
    const before = versionsOn(living());
    await held({ memMiB: 2000 });
    await followAdvice();
    await cluster.until("the rollback", () => view().rolledBack !== undefined);
    await updated();
    expect(versionsOn(living())).toEqual(before);
  });
});

it("a service whose only volume is on the dead server gets its update when that returns", async () => {
  const spec = mounting("db", ["data"]);
  cluster = await new VolumeCluster("dead volume", 3).start();
  ({ world } = cluster);
  await cluster.declare("data");
  await world.put(spec);
  await cluster.settled();
  await cluster.pass(15_000);
  dead = cluster.member("data").node ?? "";
  world.powerOff(dead);
  await cluster.until("the loss", () => view().shortage?.state === "held");
  await world.put({ ...spec, image: "next:2" });
  const { version } = view();
  await cluster.pass(patienceMs);
  await expectReturnTo(version, 1);
});
