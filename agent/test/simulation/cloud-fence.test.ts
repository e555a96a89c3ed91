/** The cloud's fence in whole clusters. The rules of volumes judge each takeover: there is one writer. */
import { fenceFramework } from "../../src/frameworks/fence/commands";
import { maintenanceFramework } from "../../src/frameworks/maintenance/commands";
import { whatIfFramework } from "../../src/frameworks/what-if/commands";
import type { Cloud } from "../../src/ports/cloud";
import { someOf } from "../share";
import type { ClusterWorld } from "./cluster-world";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(240_000);

const afterMs = 60_000;

/** A server has the id `id-NODE`. */
class SimulatedCloud implements Cloud {
  readonly orders: string[] = [];
  failure: string | undefined;
  /** From an order to the end of the power. Infinity: the cloud drops the order. */
  lagMs = 2000;

  find = (id: string) =>
    this.answer(() => {
      const isOff = !world.machine(id.slice(3)).up;
      const { address = "" } = world.store.state.nodes[id.slice(3)] ?? {};
      return { state: isOff ? "off" : "running", isOff, addresses: [address] };
    });

  powerOff = (id: string) =>
    this.answer(() => {
      const node = id.slice(3);
      this.orders.push(node);
      if (this.lagMs < Infinity)
        world.clock.after(this.lagMs, () => world.machine(node).up && world.powerOff(node));
    });

  tryPowerOff = () => this.answer(() => undefined);

  private answer<T>(work: () => T): Promise<T> {
    return this.failure ? Promise.reject(new Error(this.failure)) : Promise.resolve(work());
  }
}

let cluster: VolumeCluster;
let world: ClusterWorld;
let cloud: SimulatedCloud;
let home: string;

const commands = () => world.masterControl().commandsOf(fenceFramework);
const causes = () =>
  commands()
    .problems()
    .map(({ name, cause }) => `${name} ${cause}`);
const once = (what: string, look: () => unknown, withinMs?: number) =>
  cluster.until(what, () => Boolean(look()), withinMs);
const isAdmitted = (node: string) => node in world.store.state.nodes;
const runsElsewhere = () => cluster.rules.uses().some(({ machine }) => machine.name !== home);
const effectOn = async (name: string) => {
  const { scenarios } = await world.settled(
    world.masterControl().commandsOf(whatIfFramework).whatIf([home]),
  );
  return scenarios[0]?.effects.find((one) => one.name === name);
};

function fence(idOf = (node: string) => `id-${node}`): Promise<void> {
  const servers = world.names.map((node) => ({ node, id: idOf(node) }));
  return world.settled(
    commands().putFence({ cloud: "hetzner", secret: "s", afterMs, servers }, "d"),
  );
}

async function start(seed: number | string, nodes = 3): Promise<void> {
  cluster = new VolumeCluster(`fence ${seed}`, nodes);
  ({ world } = cluster);
  cloud = new SimulatedCloud();
  const { equip } = world;
  world.equip = (name, life, clock) => ({
    ...equip?.(name, life, clock),
    openCloud: () => life.guard<Cloud>(cloud),
  });
  await cluster.start();
  await cluster.declare("data");
  await world.put(mounting("db", ["data"]));
  await once("the standby copy", () => cluster.member("data").standby?.copy);
  home = cluster.member("data").node ?? "";
  await fence();
}

it.each(Array.from({ length: someOf(20) }, (_, seed) => seed))(
  "brings a service back within its time and a minute, when its node is cut off and still writes (%i)",
  async (seed) => {
    await start(seed, seed % 2 === 0 ? 3 : 5);
    cloud.lagMs = world.random.between(0, 20_000);
    await cluster.pass(world.random.between(0, 30_000));
    expect(await effectOn("db")).toMatchObject({
      outcome: "pauses",
      loss: { kind: "since-standby" },
    });
    world.isolate(home);
    await cluster.pass(afterMs);
    expect(cloud.orders).toEqual([]);
    await once("the service on another node", runsElsewhere, 60_000);
    expect([cloud.orders, world.machine(home).up]).toEqual([[home], false]);
    expect(causes()).toEqual([`${home} fenced`]);
  },
);

it("ends its problem when a person starts the server again", async () => {
  await start("return");
  world.powerOff(home);
  await once("the takeover", runsElsewhere, afterMs + 60_000);
  expect([cloud.orders, causes()]).toEqual([[], [`${home} fenced`]]);
  world.powerOn(home);
  await once("the end of the problem", () => causes().length === 0);
  await cluster.pass(10_000);
  world.powerOff(home);
  await world.settled(world.masterControl().forget(home)).catch(() => undefined);
  await once("a master", () => commands().fence());
  expect(causes()).toEqual([]);
});

it.each([
  ["fails", () => (cloud.failure = "Hetzner answers 503"), "Hetzner answers 503"],
  ["drops the order", () => (cloud.lagMs = Infinity), "is still running"],
])("lets nothing take over while the cloud %s", async (_, harm, said) => {
  await start("harm");
  harm();
  world.isolate(home);
  await cluster.pass(600_000);
  expect([isAdmitted(home), runsElsewhere()]).toEqual([true, false]);
  expect(commands().problems()).toContainEqual(
    expect.objectContaining({
      cause: "fence-waits",
      message: expect.stringContaining(said) as string,
    }),
  );
  Object.assign(cloud, { failure: undefined, lagMs: 0 });
  await once("the takeover", runsElsewhere, 120_000);
});

it("leaves a node alone that returns in time, again and again", async () => {
  await start("flapping");
  for (let count = 0; count < 5; count++) {
    world.killAgent(home);
    await cluster.pass(afterMs - 20_000);
    world.startAgent(home);
    await cluster.pass(20_000);
  }
  expect([cloud.orders, isAdmitted(home)]).toEqual([[], true]);
});

it("powers off no server with another address, and says so before any death", async () => {
  await start("wrong id");
  const { names } = world;
  await fence((node) => `id-${names.at(names.indexOf(node) - 1) ?? ""}`);
  await once("the trial", () => causes().includes("fence fence-fails"));
  expect(await effectOn("db")).toMatchObject({ outcome: "down" });
  world.isolate(home);
  await cluster.pass(600_000);
  expect([cloud.orders, isAdmitted(home)]).toEqual([[], true]);
});

it.each([
  ["a drain", () => world.masterControl().drain(home, 3_600_000)],
  ["a reboot", () => world.masterControl().commandsOf(maintenanceFramework).putShutdown([home])],
])("does nothing during %s", async (_, begin) => {
  await start("maintenance");
  await world.settled<unknown>(begin());
  world.isolate(home);
  await cluster.pass(600_000);
  expect([cloud.orders, isAdmitted(home), causes()]).toEqual([[], true, []]);
});

describe("with five nodes", () => {
  const master = () => world.master() ?? "";
  const workers = ["n4", "n5"];

  beforeEach(() => start("five", 5));

  it("takes one at a time", async () => {
    cloud.lagMs = 40_000;
    world.partition(["n1", "n2", "n3"], workers);
    await once("the first order", () => cloud.orders.length > 0, 120_000);
    await cluster.pass(35_000);
    expect(cloud.orders).toHaveLength(1);
    await once("both", () => !workers.some(isAdmitted), 120_000);
    expect(cloud.orders.toSorted()).toEqual(workers);
  });

  it("does nothing while most nodes are silent, although the voters have a majority", async () => {
    const voter = ["n1", "n2", "n3"].find((node) => node !== master()) ?? "";
    for (const node of [voter, ...workers]) world.killAgent(node);
    await cluster.pass(600_000);
    world.startAgent(voter);
    await cluster.pass(afterMs - 10_000);
    expect(cloud.orders).toEqual([]);
  });

  it("does nothing when the master itself is cut off, except that the next one fences it", async () => {
    const former = master();
    world.isolate(former);
    await once("the former master's end", () => !isAdmitted(former), afterMs + 60_000);
    await cluster.pass(300_000);
    expect(cloud.orders).toEqual([former]);
  });
});
