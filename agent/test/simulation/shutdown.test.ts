import { reboot } from "../../src/cli/power/reboot";
import { shutdown } from "../../src/cli/power/shutdown";
import { shutdownLeaseMs } from "../../src/contract/maintenance";
import { maintenanceFramework } from "../../src/frameworks/maintenance/commands";
import type { ServiceSpec } from "../../src/model/service";
import { serviceSpec } from "../samples/specs";
import type { ClusterWorld } from "./cluster-world";
import { replicated, ReplicatedSystem } from "./replicated-system";
import { seeds } from "./seeds";
import { siteOf } from "./simulated-site";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(120_000);

let cluster: VolumeCluster;
let world: ClusterWorld;
let system: ReplicatedSystem;

const onlyN2 = { attribute: "node", operator: "CLUSTER", value: "n2" } as const;
const commands = () => world.masterControl().commandsOf(maintenanceFramework);
const running = (): string[] =>
  world.names.flatMap((name) =>
    world
      .machine(name)
      .running()
      .map(({ spec }) => spec.id),
  );
const homes = () => [0, 1, 2].map((member) => cluster.member("data", member).node ?? "");
const shutDown = (nodes = world.names) => world.settled(commands().putShutdown(nodes));
const stopped = () => cluster.until("the stop", () => commands().shutdown().stopping.length === 0);

/** `front` uses `web`, which uses `db` and has a volume on `store`. Returns the stops and starts. */
async function deploy(seed: number): Promise<string[]> {
  cluster = await new VolumeCluster(`shutdown ${seed}`, 4).start();
  ({ world } = cluster);
  system = new ReplicatedSystem(world, 3);
  await cluster.declare("data", { members: 3, replaceAfterMs: 60_000 });
  await cluster.declare("site", { storage: "store" });
  const env = { DATABASE: "db--leader.service.consul" };
  await world.put(replicated(3));
  await world.put(serviceSpec("store", { everywhere: true }));
  await world.put(mounting("web", ["site"], { env, killGraceMs: 20_000 }));
  await world.put(serviceSpec("front", { instances: 2, env: { TO: "web.service.consul" } }));
  await cluster.settled();
  const changes: string[] = [];
  for (const name of world.names) {
    const { engine } = world.machine(name);
    for (const id of running()) engine.stubborn.add(id);
    const { afterChange } = engine;
    engine.afterChange = (entry) => {
      afterChange?.(entry);
      const [change = ""] = /^(stop|start) [a-z]+/.exec(entry) ?? [];
      if (change !== "" && change !== changes.at(-1)) changes.push(change);
    };
  }
  return changes;
}

it.each(seeds(5))(
  "stops users first, also under a new master, and all returns after any boot, seed %i",
  async (seed) => {
    const changes = await deploy(seed);
    const before = homes();
    await shutDown();
    await cluster.pass(world.random.between(0, 20_000));
    const heir = ["n1", "n2"].find((name) => name !== world.master());
    await world.settled(world.masterControl().transfer(heir));
    await stopped();
    expect(running()).toEqual([]);
    expect(changes).toEqual(["stop front", "stop web", "stop store", "stop db"]);
    for (const name of world.names) world.powerOff(name);
    for (let off = world.names; off.length > 0;) {
      const next = world.random.pick(off);
      off = off.filter((name) => name !== next);
      world.powerOn(next);
      await cluster.pass(world.random.between(0, 10_000));
    }
    await cluster.settled(60_000);
    expect([homes(), cluster.rules.storage.fenced.size]).toEqual([before, 0]);
  },
);

it("returns when nobody renews the shutdown, and at once when it is cancelled", async () => {
  await deploy(1);
  await shutDown();
  await stopped();
  await cluster.settled(shutdownLeaseMs + 30_000);
  await shutDown();
  await stopped();
  await world.settled(commands().cancelShutdown());
  await cluster.settled(30_000);
  expect(commands().shutdown().nodes).toEqual([]);
});

it("keeps the member of a node that boots slowly, but not of one that never returns", async () => {
  await deploy(2);
  const before = homes();
  const node = before.find((name) => name !== world.master()) ?? "";
  await shutDown([node]);
  await stopped();
  world.powerOff(node);
  await cluster.pass(600_000);
  expect(homes()).toEqual(before);
  await cluster.until("the replacement", () => !homes().includes(node), 3_600_000);
});

it("names the member that would not agree to stop", async () => {
  await deploy(3);
  await cluster.pass(20_000);
  expect(await world.settled(commands().objections())).toEqual([]);
  system.refusals.set(2, "it has the last copy");
  const message = "ended with exit code 1: it has the last copy";
  expect(await world.settled(commands().objections())).toEqual([
    { service: "db", node: homes()[2], check: "mayStop", message },
  ]);
});

it("lets `covey reboot` take each machine without harm to a member, and `covey shutdown` all", async () => {
  await deploy(4);
  await cluster.pass(20_000);
  const [before, master] = [homes(), world.master()];
  const orders: string[] = [];
  const site = siteOf(cluster, orders);
  await reboot(site, { nodes: [], ignored: [], again: false, update: false, deadlineMs: 60_000 });
  const others = world.names.filter((name) => name !== master);
  expect(orders).toEqual([...others, master].map((name) => `reboot ${name} with 0 tasks`));
  expect(system.stops.map(({ led, othersWereCurrent }) => !led && othersWereCurrent)).toEqual([
    true,
    true,
    true,
  ]);
  expect([homes(), cluster.rules.storage.fenced.size]).toEqual([before, 0]);
  await shutdown(site);
  expect(orders.slice(4)).toEqual(world.names.map((name) => `poweroff ${name} with 0 tasks`));
});

it.each<[string, Partial<ServiceSpec>]>([
  [
    "has one on each node",
    { instances: 4, constraints: [{ attribute: "node", operator: "UNIQUE" }] },
  ],
  ["is bound to the node", { constraints: [onlyN2] }],
  ["is exclusive and bound to the node", { exclusive: true, constraints: [onlyN2] }],
])("lets `covey reboot` stop an instance that cannot move, as its service %s", async (_, more) => {
  await deploy(5);
  await world.put(serviceSpec("bound", more));
  await cluster.settled();
  await cluster.pass(20_000);
  const orders: string[] = [];
  await reboot(siteOf(cluster, orders), {
    nodes: ["n2"],
    ignored: [],
    again: false,
    update: false,
    deadlineMs: 1,
  });
  expect(orders).toEqual(["reboot n2 with 0 tasks"]);
});

it("lets `covey reboot` move a user before it stops the only member, without which no successor gets ready", async () => {
  cluster = await new VolumeCluster("only member", 3).start();
  ({ world } = cluster);
  const hasMember = () => running().some((id) => id.startsWith("db."));
  for (const name of world.names)
    world.machine(name).engine.program = () =>
      Promise.resolve({ exitCode: Number(!hasMember()), output: "" });
  const check = { kind: "command", command: ["ready"], port: "", path: "" } as const;
  const readiness = { ...check, intervalMs: 5000, timeoutMs: 1000, graceMs: 0, maxFailures: 1 };
  await cluster.declare("data");
  await world.put(replicated(1));
  await world.put(serviceSpec("web", { instances: 3, readiness }));
  await cluster.settled();
  const { node = "" } = cluster.member("data");
  const orders: string[] = [];
  await reboot(siteOf(cluster, orders), {
    nodes: [node],
    ignored: [],
    again: false,
    update: false,
    deadlineMs: 1,
  });
  expect(orders).toEqual([`reboot ${node} with 0 tasks`]);
});

it("a reboot is one drain, one stop and one start in the audit log", async () => {
  await deploy(1);
  await cluster.pass(60_000);
  await reboot(siteOf(cluster, []), {
    nodes: ["n4"],
    ignored: [],
    again: false,
    update: false,
    deadlineMs: 0,
  });
  await cluster.pass(5000);
  const texts = world
    .masterControl()
    .activity()
    .map(({ text }) => text);
  expect(texts.filter((one) => /drain|stopped the|started again/.test(one)).reverse()).toEqual([
    "drained node 'n4'",
    "stopped the tasks of n4 for a reboot",
    "node 'n4' has started again",
  ]);
});
