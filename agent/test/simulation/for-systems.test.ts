import { serviceProblems } from "../../src/frameworks/services/views/problems";
import type { ServiceSpec } from "../../src/model/service";
import { serviceSpec } from "../samples/specs";
import type { ClusterWorld } from "./cluster-world";
import { seeds } from "./seeds";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(120_000);

let cluster: VolumeCluster;
let world: ClusterWorld;

async function deploy(seed: number, more: Partial<ServiceSpec> = {}): Promise<void> {
  cluster = await new VolumeCluster(`for systems ${seed}`, 6).start();
  ({ world } = cluster);
  // Without `near`, the first names would win a tie.
  const constraints = [{ attribute: "node", operator: "UNLIKE", value: "n[12]" }] as const;
  await cluster.declare("data", { members: 3, names: true, constraints });
  await world.put(mounting("db", ["data"], { instances: 3, ...more }));
  await cluster.settled();
}

const holders = (): string[] => [0, 1, 2].map((one) => cluster.member("data", one).node ?? "");
const nodesOf = (service: string): string[] =>
  world.names.flatMap((name) =>
    world
      .machine(name)
      .running()
      .filter(({ spec }) => spec.catalogName === service)
      .map(() => name),
  );
/** Its death leaves the voters their majority. */
const aHolder = (): string => holders().sort().at(-1) ?? "";

describe("names of members", () => {
  const entered = () => Object.fromEntries(world.catalogWorld.fixed);
  const expected = () =>
    Object.fromEntries(holders().map((node, one) => [`data--at-${one}`, world.addressOf(node)]));

  it.each(seeds(5))("outlive a host and a master, and follow a member, seed %i", async (seed) => {
    await deploy(seed);
    const before = expected();
    expect(entered()).toEqual(before);
    const victim = aHolder();
    world.powerOff(victim);
    await cluster.pass(60_000);
    const master = world.master() ?? "";
    world.killAgent(master);
    world.startAgent(master);
    await cluster.pass(120_000);
    expect(entered()).toEqual(before);
    await cluster.until("the replacement", () => !holders().includes(victim), 900_000);
    await cluster.settled();
    expect(entered()).toEqual(expected());
    expect(entered()).not.toEqual(before);
  });

  it("are a problem of their volume while Consul does not take them", async () => {
    await deploy(1);
    const catalog = world.catalog(world.master() ?? "");
    catalog.down = true;
    await cluster.until("a problem", () => cluster.member("data").problem !== undefined);
    expect(cluster.member("data").problem).toContain("its name is not in DNS");
    catalog.down = false;
    await cluster.settled();
  });

  it("return after Consul has lost them, and end with the volume", async () => {
    await deploy(1);
    world.catalog("n1").wipe();
    await cluster.pass(31_000);
    expect(entered()).toEqual(expected());
    await world.settled(world.services().deleteService("db"));
    await cluster.pass(20_000);
    await world.settled(cluster.volumes.deleteVolume("data"));
    await cluster.pass(1000);
    expect(entered()).toEqual({});
  });
});

describe("a service near a volume", () => {
  const workers = (more: Partial<ServiceSpec> = {}) =>
    serviceSpec("worker", { instances: 3, near: "data", ...more });

  it.each(seeds(5))("stays with the data through updates and a death, seed %i", async (seed) => {
    await deploy(seed);
    // They make the other nodes fuller, which usually attracts tasks.
    await world.put(serviceSpec("other", { instances: 2, cpus: 1 }));
    for (const image of ["worker:1", "worker:2", "worker:3"]) {
      await world.put(workers({ image }));
      await cluster.pass(60_000);
      expect(nodesOf("worker")).toEqual(holders().sort());
    }
    const victim = aHolder();
    world.powerOff(victim);
    await cluster.pass(120_000);
    expect(nodesOf("worker").filter((node) => !holders().includes(node))).toHaveLength(1);
    world.powerOn(victim);
    await cluster.pass(120_000);
    expect(nodesOf("worker")).toEqual(holders().sort());
  });

  it("uses the other nodes before it puts two instances on one", async () => {
    await deploy(1);
    await world.put(workers({ instances: 9 }));
    await cluster.pass(60_000);
    expect(nodesOf("worker")).toEqual([...world.names, ...holders()].sort());
  });
});

describe("a service's own problems", () => {
  const check = {
    kind: "command",
    port: "",
    path: "/",
    intervalMs: 1000,
    timeoutMs: 1000,
  } as const;
  const problems = () =>
    world
      .services()
      .services()
      .flatMap(serviceProblems)
      .map(({ cause, severity, message }) => `${cause} ${severity} ${message}`);

  it("stand while a check fails, also under a new master, and replace nothing", async () => {
    await deploy(1, { problems: [{ name: "blocks", check: { ...check, command: ["fsck"] } }] });
    const tasks = () =>
      world.names.flatMap((name) =>
        world
          .machine(name)
          .running()
          .map(({ spec }) => spec.id),
      );
    const before = tasks();
    let outcomes = [0, 0, 0].map(() => ({ exitCode: 1, output: "2 blocks lack a copy" }));
    for (const name of world.names)
      world.machine(name).engine.program = ({ member = 0 }) =>
        Promise.resolve(outcomes[member] ?? { exitCode: 0, output: "all is well" });
    await cluster.pass(9000);
    expect(problems()).toEqual([]);
    await cluster.pass(11_000);
    expect(problems()).toEqual(["blocks warning 2 blocks lack a copy"]);

    outcomes = [
      { exitCode: 1, output: "" },
      { exitCode: 2, output: "1 block is lost" },
    ];
    const master = world.master() ?? "";
    world.killAgent(master);
    world.startAgent(master);
    await cluster.pass(60_000);
    expect(problems()).toEqual([
      "blocks error 1 block is lost",
      "blocks warning its check 'blocks' ended with exit code 1",
    ]);

    outcomes = [];
    await cluster.pass(6000);
    expect([problems(), tasks()]).toEqual([[], before]);
  });

  it.each([
    ["version", ["Db 1.1", "Db 1.2"]],
    ["blocks", undefined],
  ])("a passing check '%s' gives the versions %j", async (name, versions) => {
    await deploy(1, { problems: [{ name, check: { ...check, command: ["tell"] } }] });
    for (const node of world.names)
      world.machine(node).engine.program = ({ member = 0 }) =>
        Promise.resolve({ exitCode: 0, output: member === 1 ? "Db 1.1" : "Db 1.2" });
    await cluster.pass(11_000);
    expect([problems(), world.services().services()[0]?.programVersions]).toEqual([[], versions]);
  });
});
