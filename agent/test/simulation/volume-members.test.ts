/** Members whose host returns late, with an empty disk, or with a disk that is not mounted. */
import type { VolumeInput } from "../../src/contract/index";
import { serviceProblems } from "../../src/frameworks/services/views/problems";
import { volumeProblems } from "../../src/frameworks/volumes/problems";
import { someOf } from "../share";
import { mounting, VolumeCluster } from "./volume-cluster";
import { runVolumeOutages } from "./volume-outages";

jest.setTimeout(300_000);

let cluster: VolumeCluster;
let world: VolumeCluster["world"];

/** The only voter holds no member, so any member's host may be off. */
const constraints = [{ attribute: "node", operator: "UNLIKE", value: "n1" }] as const;

/** No node has room for two copies. Resolves to the members' nodes. */
async function deploy(members: number, more: Partial<VolumeInput> = {}, spares = 0) {
  cluster = await new VolumeCluster("members", 1 + members + spares, { voters: 1 }).start();
  ({ world } = cluster);
  const volume = { members, sizeMiB: 6000, replaceAfterMs: 10_000, constraints: [...constraints] };
  await cluster.declare("data", { ...volume, ...more });
  await world.put(mounting("db", ["data"], { instances: members }));
  await cluster.settled();
  await cluster.pass(3000);
  return cluster.volumes.volume("data").members.map(({ node = "" }) => node);
}

const copiesOn = (node: string): string[] => [...world.machine(node).volumes.records.keys()];
const reservedOn = (node: string): number =>
  world.store.state.reserved?.[node]?.portions[0]?.diskMiB ?? 0;
const problems = (): string =>
  volumeProblems(cluster.volumes.volume("data"))
    .map(({ message }) => message)
    .join("\n");

async function off(...nodes: string[]): Promise<void> {
  for (const node of nodes) world.powerOff(node);
  await cluster.pass(40_000);
}

/** Boots the machine without its volumes' disk. The result mounts it. */
function bootUnmounted(node: string): () => void {
  const { records, data } = world.machine(node).volumes;
  const before = { records: [...records], data: [...data] };
  records.clear();
  data.clear();
  world.powerOn(node);
  return () => {
    for (const [id, one] of before.records) records.set(id, one);
    for (const [id, rows] of before.data) data.set(id, rows);
  };
}

describe("a host that returns after replaceAfter returns to its data", () => {
  it.each([
    ["there is no spare node", 0],
    ["the spare node cannot make a copy", 1],
  ])("if %s", async (_, spares) => {
    const nodes = await deploy(3, {}, spares);
    const [home = ""] = nodes;
    const before = copiesOn(home);
    const spare = world.names.slice(1).filter((one) => !nodes.includes(one));
    for (const one of spare) world.machine(one).disk.failing = true;
    await off(home);
    expect(cluster.member("data")).toMatchObject({ state: "unreachable", node: home });
    world.powerOn(home);
    await cluster.until("its task", () => cluster.rules.uses().length === 3);
    for (const one of spare) world.machine(one).disk.failing = false;
    await cluster.settled();
    expect([copiesOn(home), cluster.member("data").oldCopies]).toEqual([before, []]);
  });
});

it("the volumes of one member go to the spare node together", async () => {
  const more = { members: 3, sizeMiB: 100, constraints: [...constraints] };
  const [home = ""] = await deploy(3, more, 1);
  await cluster.declare("log", { ...more, replaceAfterMs: 60_000 });
  await world.put(mounting("db", ["data", "log"], { instances: 3 }));
  await cluster.until("the update", () => cluster.rules.uses().length === 6);
  await cluster.settled();
  const homes = () => ["data", "log"].map((name) => cluster.member(name).node === home);
  await off(home);
  expect(homes()).toEqual([true, true]);
  await cluster.settled();
  expect(homes()).toEqual([false, false]);
});

describe("a reinstalled host", () => {
  it.each([2, 3])("gets one of %d members anew, at once and with no command", async (members) => {
    const [home = ""] = await deploy(members, { replaceAfterMs: 600_000 });
    await off(home);
    cluster.reinstall(home);
    await cluster.settled(30_000);
    await cluster.pass(5000);
    expect(cluster.member("data")).toMatchObject({ node: home, oldCopies: [] });
  });

  it("waits while another member is away", async () => {
    const [home = "", other = ""] = await deploy(3);
    await off(home, other);
    cluster.reinstall(home);
    await cluster.pass(40_000);
    expect([copiesOn(home), reservedOn(home)]).toEqual([[], 0]);
    expect(problems()).toContain("was reinstalled: wait until the other members are healthy");
    world.powerOn(other);
    await cluster.settled();
  });

  it.each([
    [1, "'covey volumes replace data'"],
    [3, "'covey volumes replace data --member 0'"],
  ])("waits for a person if most of %d members are empty", async (members, command) => {
    const empty = (await deploy(members)).slice(0, 2);
    await off(...empty);
    for (const node of empty) cluster.reinstall(node);
    await cluster.pass(40_000);
    expect(empty.flatMap(copiesOn)).toEqual([]);
    expect(problems()).toContain(command);
    await cluster.act("data", { action: "replace", member: 0 });
    await cluster.settled();
  });

  it("loses the reservation of its old copies", async () => {
    const [home = ""] = await deploy(3, {}, 1);
    await off(home);
    await cluster.settled();
    cluster.reinstall(home);
    await cluster.until("the end of the old copy", () => !cluster.member("data").oldCopies[0]);
    await cluster.settled();
    expect(reservedOn(home)).toBe(0);
  });
});

describe("a disk that is not mounted", () => {
  it("replaces no member, which goes on when the disk is mounted", async () => {
    const [home = ""] = await deploy(3);
    const before = copiesOn(home);
    await off(home);
    const mount = bootUnmounted(home);
    await cluster.pass(60_000);
    expect(copiesOn(home)).toEqual([]);
    expect(problems()).toMatch(/mount the disk .* 'covey volumes replace data --member 0'/);
    mount();
    await cluster.settled();
    expect([copiesOn(home), reservedOn(home)]).toEqual([before, 6000]);
  });

  it("leaves its room to a member that a person replaces", async () => {
    const [home = ""] = await deploy(3);
    await off(home);
    bootUnmounted(home);
    await cluster.until("the problem", () => problems().includes("mount the disk"));
    await cluster.act("data", { action: "replace", member: 0 });
    await cluster.settled();
    const { id = "" } = cluster.member("data").oldCopies[0] ?? {};
    await expect(cluster.act("data", { action: "restore-copy", id })).rejects.toThrow("mount its");
  });
});

it("a member without a place is the problem, also while the others are not ready", async () => {
  await deploy(3);
  await cluster.act("data", { action: "replace", member: 0 });
  const readiness = { kind: "command", command: ["ready"], port: "", path: "" } as const;
  for (const { engine } of world.machines.values())
    engine.program = () => Promise.resolve({ exitCode: 1, output: "" });
  const check = { ...readiness, intervalMs: 5000, timeoutMs: 1000, graceMs: 0, maxFailures: 1 };
  await world.put(mounting("db", ["data"], { instances: 3, readiness: check, rollback: false }));
  await cluster.pass(5000);
  for (const { machine, task } of cluster.rules.uses()) machine.engine.exit(task, { exitCode: 1 });
  await cluster.pass(30_000);
  const { id = "" } = cluster.member("data").oldCopies[0] ?? {};
  const views = world.services().services();
  expect(views).toMatchObject([{ running: 2, healthy: 0 }]);
  expect(views.flatMap(serviceProblems)).toMatchObject([
    { cause: "no-place", message: expect.stringContaining(`rm data --copy ${id}`) as string },
  ]);
});

it.each(Array.from({ length: someOf(10) }, (_, seed) => seed))(
  "all copies return after outages of all nodes, seed %d",
  async (seed) => {
    expect((await runVolumeOutages(seed)).broken).toBeUndefined();
  },
);
