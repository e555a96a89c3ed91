import { serviceProblems } from "../../src/frameworks/services/views/problems";
import type { ServiceSpec } from "../../src/model/service";
import type { ClusterWorld } from "./cluster-world";
import { replicated, ReplicatedSystem } from "./replicated-system";
import { seeds } from "./seeds";
import { VolumeCluster } from "./volume-cluster";

jest.setTimeout(120_000);

let cluster: VolumeCluster;
let world: ClusterWorld;
let system: ReplicatedSystem;

async function deploy(seed: number, spec: ServiceSpec, nodes = 4): Promise<void> {
  cluster = await new VolumeCluster(`stops ${seed}`, nodes).start();
  ({ world } = cluster);
  system = new ReplicatedSystem(world, spec.instances);
  await cluster.declare("data", { members: spec.instances });
  await world.put(spec);
  await cluster.settled();
}

const view = () => world.services().services()[0];
const stopped = (): number[] => system.stops.map(({ member }) => member);
const harmful = () => system.stops.filter((one) => one.led || !one.othersWereCurrent);
const nodeOf = (member: number): string => cluster.member("data", member).node ?? "";
const taskOf = (member: number): string =>
  world.machine(nodeOf(member)).running()[0]?.spec.id ?? "";

describe("an update", () => {
  it("stops the leader last, and no member while another one lags", async () => {
    await deploy(1, replicated(3));
    await world.put(replicated(3, { image: "db:2" }));
    await cluster.settled();
    expect([stopped(), harmful()]).toEqual([[2, 0, 1], []]);
    expect(system.handOvers).toEqual(["2 update", "0 update", "1 update"]);
  });

  it("harms the system if the members are not asked", async () => {
    const unasked = { mayStop: undefined, beforeStop: undefined, last: undefined };
    await deploy(1, replicated(3, unasked));
    await world.put(replicated(3, { ...unasked, image: "db:2" }));
    await cluster.settled();
    expect(harmful()).not.toEqual([]);
  });

  it.each(seeds(30))("keeps these rules while agents die, seed %i", async (seed) => {
    await deploy(seed, replicated(3));
    await world.put(replicated(3, { image: "db:2" }));
    for (let round = 0; round < 4; round++) {
      await cluster.pass(world.random.between(500, 12_000));
      const victim = (round % 2 === 0 && world.master()) || world.random.pick(world.names);
      world.killAgent(victim);
      await cluster.pass(world.random.between(100, 2000));
      world.startAgent(victim);
    }
    await cluster.settled();
    // A follower that lags or does not answer lets the other one go first.
    expect([stopped().slice(0, 2).sort(), stopped().slice(2), harmful()]).toEqual([
      [0, 2],
      [1],
      [],
    ]);
  });

  it.each(seeds(30))("ends however often the definition changes, seed %i", async (seed) => {
    await deploy(seed, replicated(3));
    for (let round = 0; round < 5; round++) {
      await world.put(replicated(3, { image: world.random.pick(["db:1", "db:2", "db:3"]) }));
      await cluster.pass(world.random.between(100, 25_000));
    }
    await cluster.settled();
    expect([view()?.updated, harmful()]).toEqual([3, []]);
  });

  it("does not take the leader while the other members cannot be asked", async () => {
    await deploy(1, replicated(3));
    await cluster.pass(20_000);
    for (const member of [0, 2]) world.machine(nodeOf(member)).engine.hangingCalls.add("exec");
    await world.put(replicated(3, { image: "db:2" }));
    await cluster.until("the refusal", () => view()?.stopRefused !== undefined);
    expect([view()?.stopRefused?.message, stopped()]).toEqual([
      expect.stringMatching(/^mayStop could not run/),
      [],
    ]);
  });

  it("that is taken back during a hand-over leaves the member running", async () => {
    await deploy(1, replicated(2));
    await world.put(replicated(2, { image: "db:2" }));
    await world.until(() => system.handOvers.includes("1 update"), 60_000);
    await world.put(replicated(2));
    await cluster.settled();
    await cluster.pass(20_000);
    expect([stopped(), harmful(), view()?.stopRefused]).toEqual([[0, 0], [], undefined]);
  });

  it("takes another member if one refuses, then says why it waits, and is not rolled back", async () => {
    await deploy(1, replicated(3));
    await cluster.pass(20_000);
    system.refusals.set(2, "it has the last copy");
    await world.put(replicated(3, { image: "db:2" }));
    const said = "mayStop ended with exit code 1: it has the last copy";
    await cluster.until(
      "the refusal",
      () => stopped().length === 1 && view()?.stopRefused?.message === said,
    );
    expect(world.services().why("db").summary).toContain(
      `task ${taskOf(2)} on ${nodeOf(2)}, whose ${said}`,
    );
    const problems = () => world.services().services().flatMap(serviceProblems);
    expect(problems()).toEqual([]);
    await cluster.pass(330_000);
    expect([stopped(), problems()]).toMatchObject([[0], [{ cause: "stop-refused" }]]);
    expect(() => world.services().killInstance("db", "db.none")).toThrow("has no task 'db.none'");
    await world.services().killInstance("db", taskOf(2));
    await cluster.settled();
    expect([stopped(), view()?.spec.image, problems()]).toEqual([[0, 2, 1], "db:2", []]);
  });

  it("pauses between members that were started without commands", async () => {
    await deploy(1, replicated(3, { mayStop: undefined, beforeStop: undefined, last: undefined }));
    await world.put(replicated(3, { image: "db:2" }));
    await cluster.until("the first new member", () => view()?.updated === 1);
    await cluster.pass(9000);
    expect(stopped()).toEqual([2]);
    await cluster.settled();
    expect([stopped(), system.handOvers]).toEqual([[2, 0, 1], []]);
  });
});

it("a shrink stops one surplus member after the other, and is over only then", async () => {
  await deploy(1, replicated(4));
  system.leader = 3;
  system.members = 2;
  await cluster.declare("data", { members: 2 });
  await world.put(replicated(2));
  await cluster.until("the service to run", () => view()?.phase === "running");
  expect(system.handOvers).toEqual(["2 shrink", "3 shrink"]);
  await cluster.settled();
  expect([stopped(), harmful()]).toEqual([[2, 3], []]);
});

it("a move stops a member only after its hand-over, and the next when it has caught up", async () => {
  await deploy(1, replicated(3), 5);
  const free = world.names.filter((name) => ![0, 1, 2].map(nodeOf).includes(name));
  for (const member of [0, 1]) {
    await cluster.act("data", { action: "move", member, to: free[member] ?? "" });
    await cluster.settled();
  }
  expect([stopped(), harmful(), [0, 1].map(nodeOf)]).toEqual([[0, 1], [], free]);
  expect(system.handOvers.filter((one) => !one.endsWith(" move"))).toEqual([]);
});

describe("a drain", () => {
  it("stops the leader before the deadline, and a second member only at its deadline", async () => {
    await deploy(1, replicated(3));
    await world.settled(world.masterControl().drain(nodeOf(1), 600_000));
    await cluster.until("the stop", () => stopped().length === 1, 60_000);
    await world.settled(world.masterControl().drain(nodeOf(2), 30_000));
    await cluster.pass(25_000);
    expect([stopped(), harmful(), system.handOvers]).toEqual([[1], [], ["1 drain"]]);
    await cluster.until("the deadline", () => stopped().length === 2, 10_000);
  });

  it("leaves a member alone until an hour before the deadline", async () => {
    await deploy(1, replicated(3));
    await world.settled(world.masterControl().drain(nodeOf(2), 3_660_000));
    await cluster.pass(55_000);
    expect(stopped()).toEqual([]);
    await cluster.until("the stop", () => stopped().length === 1, 70_000);
  });
});
