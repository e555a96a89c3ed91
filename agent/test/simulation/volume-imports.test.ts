import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(120_000);

const onN3 = { constraints: [{ attribute: "node", operator: "LIKE", value: "n3" }] } as const;
let cluster: VolumeCluster;

beforeEach(async () => {
  cluster = await new VolumeCluster("imports").start();
  await cluster.declare("data");
});

const begin = (name: string, to?: string) =>
  cluster.world.settled(cluster.volumes.beginImport(name, to));

const endsOfImports = (): string[] =>
  cluster.world
    .masterControl()
    .activity()
    .map(({ text }) => text)
    .filter((text) => text.startsWith("an import"));

it.each<[string, (id: string) => unknown]>([
  ["was cancelled", (id) => cluster.world.settled(cluster.volumes.cancelImport("data", id))],
  ["has not called for 30 s", () => undefined],
  [
    "the master has changed",
    () => {
      const master = cluster.world.master() ?? "";
      cluster.world.killAgent(master);
      cluster.world.startAgent(master);
    },
  ],
])("an import ends no task and leaves no copy: %s", async (cause, happen) => {
  await cluster.world.put(mounting("db", ["data"]));
  await cluster.settled();
  const { tasks, node = "" } = cluster.member("data");
  const disk = cluster.world.machine(node).volumes;
  disk.unpackMs = 50_000;
  const { id } = await begin("data");
  await cluster.pass(2000);
  await expect(begin("data")).rejects.toThrow("another import");
  await happen(id);
  await cluster.pass(60_000);
  await cluster.settled();
  expect(cluster.member("data")).toMatchObject({ tasks, oldCopies: [] });
  expect(cluster.member("data").givenUp).toContain(cause);
  expect(disk.records.size).toBe(1);
  expect(endsOfImports()).toEqual(["an import ended without replacing the data of volume 'data'"]);
});

it("the audit log tells that an import has replaced the data", async () => {
  await begin("data", "n3");
  await cluster.pass(20_000);
  expect(endsOfImports()).toEqual(["an import replaced the data of volume 'data'"]);
});

it("a volume without a node goes where its service may run", async () => {
  await cluster.world.put(mounting("db", ["data"], { ...onN3, instances: 0 }));
  await expect(begin("data", "n2")).rejects.toThrow("finds no node");
  expect((await begin("data")).node).toBe("n3");
});

it("volumes of one service stay together, and its first task waits for their data", async () => {
  await cluster.declare("logs");
  await cluster.world.put(mounting("db", ["data", "logs"], { instances: 0 }));
  await begin("data", "n4");
  expect((await begin("logs")).node).toBe("n4");
  await cluster.world.put(mounting("db", ["data", "logs"]));
  await cluster.settled();
  expect(cluster.member("data")).toMatchObject({ node: "n4", state: "claimed", oldCopies: [] });
});

it("the node learns the mounted subpaths once, even if a deploy changes them meanwhile", async () => {
  const put = (subpath: string) =>
    cluster.world.put(
      mounting("db", [], { instances: 0, volumes: [{ volume: "data", target: "/data", subpath }] }),
    );
  await put("a");
  const disk = cluster.world.machine("n3").volumes;
  disk.unpackMs = 15_000;
  await begin("data", "n3");
  await cluster.pass(2000);
  await put("b");
  await cluster.pass(20_000);
  expect(disk.unpacked).toEqual([["a"]]);
});

it("the node learns the file that a service needs, only for that service's volume", async () => {
  const env = { COVEY_IMPORT_NEEDS: "db/mark", COVEY_IMPORT_ADVICE: "load a dump" };
  await cluster.declare("logs");
  await cluster.world.put(mounting("db", ["data"], { instances: 0, env }));
  for (const name of ["data", "logs"]) {
    await begin(name, "n3");
    await cluster.pass(10_000);
  }
  const { layouts } = cluster.world.machine("n3").volumes;
  expect(layouts).toEqual([{ file: "db/mark", advice: "load a dump" }, undefined]);
});

it("members take no import", async () => {
  await cluster.declare("trio", { members: 3 });
  await expect(begin("trio")).rejects.toThrow("its members");
});

describe("first files", () => {
  const put = (filling: string) => {
    const { volumes, world } = cluster;
    return world.settled(volumes.putVolume(volumes.volume("data").spec, [], filling));
  };

  it("are asked for only until the volume has data", async () => {
    await expect(put("offered")).rejects.toThrow("has no data yet");
    await cluster.world.put(mounting("db", ["data"]));
    await cluster.settled();
    expect((await put("offered")).members[0]?.state).toBe("claimed");
  });

  it("keep all tasks out if they are lost, until an import brings them", async () => {
    await put("lost");
    await cluster.world.put(mounting("db", ["data"]));
    await cluster.pass(20_000);
    expect(cluster.member("data").problem).toContain("'fillFrom'");
    expect(cluster.rules.uses()).toEqual([]);
    await begin("data");
    await cluster.settled();
  });
});
