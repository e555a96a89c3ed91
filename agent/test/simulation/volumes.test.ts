import { VolumeKeeper } from "../../src/node/volume-keeper/volume-keeper";
import { MemoryDriver } from "../fakes/memory-volumes";
import { someOf } from "../share";
import { runVolumeChaos } from "./volume-chaos";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(300_000);

const backup = { repository: "/backups", password: "p", memMiB: 64 };
const db = mounting("db", ["data"]);

let cluster: VolumeCluster;
let world: VolumeCluster["world"];
let rules: VolumeCluster["rules"];

async function start(): Promise<void> {
  cluster = await new VolumeCluster("volumes", 5).start();
  ({ world, rules } = cluster);
}

/** Resolves to the volume's node, and another one. */
async function deployed(
  more: Parameters<VolumeCluster["declare"]>[1] = {},
): Promise<[string, string]> {
  await cluster.declare("data", more);
  await world.put({ ...db, instances: more.members ?? 1 });
  await cluster.settled();
  await cluster.pass(3000);
  const { node = "" } = cluster.member("data");
  return [node, node === "n5" ? "n4" : "n5"];
}

const rows = (): number => rules.confirmed.get("data/0")?.rows ?? 0;
const copiesOn = (node: string): number => world.machine(node).volumes.records.size;

describe("a volume", () => {
  beforeEach(start);

  it("is declared again by its client while a node does not say whether it has the data", async () => {
    world.powerOff("n5");
    await expect(cluster.declare("data")).rejects.toMatchObject({ fault: "recovering" });
    world.powerOn("n5");
    await cluster.pass(20_000);
    await deployed();
  });

  it("needs its room once, however often a task mounts it", async () => {
    await cluster.declare("data", { sizeMiB: 1000 });
    const volumes = Array.from({ length: 32 }, (_, n) => ({
      volume: "data",
      target: `/${n}`,
      subpath: `${n}`,
    }));
    await world.put({ ...db, volumes });
    await cluster.settled();
    expect(cluster.member("data").node).toBeDefined();
  });

  it("without a standby copy waits for its node, even one that was declared gone, and goes on when it is back", async () => {
    const [home] = await deployed({ replaceAfterMs: 1000, standby: false });
    world.powerOff(home);
    await cluster.pass(40_000);
    expect(cluster.member("data").state).toBe("unreachable");
    expect(world.services().why("db").summary).toContain(`volume 'data' is on node ${home}`);
    await world.settled(world.masterControl().forget(home));
    await cluster.pass(10_000);
    expect([cluster.member("data").state, rules.uses()]).toEqual(["lost", []]);
    world.powerOn(home);
    await cluster.settled();
  });

  it("fails the run of a job that waits too long for it, and names the task that holds it", async () => {
    await deployed();
    const volumes = [{ volume: "data", target: "/data" }];
    await cluster.putJob({
      name: "dump",
      image: "db:1",
      cpus: 0.1,
      memMiB: 10,
      volumes,
      startWithinMs: 10_000,
    });
    await world.settled(cluster.jobs.startRun("dump", { args: [], env: {} }));
    await cluster.pass(5000);
    expect(cluster.jobs.whyJob("dump").summary).toMatch(/volume 'data' is not free: task db\./);
    await cluster.pass(15_000);
    const { state, message } = cluster.jobs.job("dump").last ?? {};
    expect(state).toBe("failed");
    expect(message).toMatch(
      /^it could not start within 10 s: volume 'data' is not free: task db\./,
    );
  });

  it("is not made anew when its data has vanished", async () => {
    const [home] = await deployed();
    world.powerOff(home);
    world.machine(home).volumes.records.clear();
    world.machine(home).volumes.data.clear();
    world.powerOn(home);
    await cluster.pass(30_000);
    expect(world.services().why("db").summary).toMatch(/its data .* is missing/);
    expect([rules.uses(), copiesOn(home)]).toEqual([[], 0]);
  });

  it("without a standby copy is restored when its node is gone, if it says so; the old copy can come back", async () => {
    const [home] = await deployed({ backup, onNodeGone: "restore", standby: false });
    rules.givenUp.add("data");
    world.powerOff(home);
    await cluster.pass(30_000);
    await world.settled(world.masterControl().forget(home));
    await cluster.pass(20_000);
    expect(cluster.member("data").problem).toContain("its restore failed");
    expect(rules.uses()).toEqual([]);
    rules.backups.set("data", 5000);
    world.powerOn(home);
    await cluster.settled();
    expect(rows()).toBeGreaterThan(5000);
    await cluster.act("data", {
      action: "restore-copy",
      id: cluster.member("data").oldCopies[0]?.id ?? "",
    });
    await cluster.until("the old rows", () => rows() < 5000);
    expect(cluster.member("data").node).toBe(home);
  });

  it("is not emptied by a restore job that somebody runs by hand", async () => {
    await deployed({ backup, access: "shared" });
    rules.backups.set("data", 5000);
    await world.settled(cluster.jobs.startRun("restore-data", { args: [], env: {} }));
    await cluster.pass(10_000);
    expect([cluster.jobs.job("restore-data").open, rows() < 5000]).toEqual([0, true]);
  });

  it("keeps its data for a while after a delete, and gives its disk back then", async () => {
    const doomed = { onDestroy: "delete", deleteAfterMs: 20_000 } as const;
    const [home] = await deployed(doomed);
    await world.settled(cluster.volumes.deleteVolume("data"));
    await cluster.pass(30_000);
    await deployed(doomed);
    await world.settled(world.services().deleteService("db"));
    await world.settled(cluster.volumes.deleteVolume("data"));
    await cluster.pass(15_000);
    rules.givenUp.add("data");
    await cluster.pass(10_000);
    expect([cluster.volumes.volumes(), copiesOn(home), rules.remains()]).toEqual([[], 0, []]);
  });

  it("is found on its new node after the store was set back", async () => {
    const [, to] = await deployed();
    const earlier = world.store.state;
    await cluster.act("data", { action: "move", to });
    await cluster.settled();
    for (const name of world.names) world.killAgent(name);
    world.store.state = { ...earlier, term: world.store.state.term };
    for (const name of world.names) world.startAgent(name);
    await cluster.until("the newer copy", () => cluster.member("data").node === to);
    await cluster.settled();
    expect(rules.uses().map(({ machine }) => machine.name)).toEqual([to]);
  });

  it.each(["copying", "finishing"])(
    "goes back if the target of its move dies while %s",
    async (phase) => {
      const [home, to] = await deployed();
      await cluster.act("data", { action: "move", to });
      await cluster.until(phase, () => cluster.member("data").move === phase);
      world.powerOff(to);
      await cluster.settled();
      expect(cluster.member("data")).toMatchObject({
        node: home,
        givenUp: expect.stringContaining("went back") as string,
      });
    },
  );

  it("keeps its way back until its service has started on the target", async () => {
    const [home, to] = await deployed();
    await cluster.act("data", { action: "move", to });
    await world.settled(world.masterControl().drain(to, 1000));
    await cluster.until("the switch", () => cluster.member("data").move === "switched");
    await expect(cluster.act("data", { action: "move" })).rejects.toThrow("finishing a move");
    await cluster.settled();
    expect(cluster.member("data").node).toBe(home);
  });

  it("refuses what would lose data or can never run", async () => {
    await deployed();
    await expect(cluster.declare("data", { sizeMiB: 50 })).rejects.toThrow("cannot shrink");
    await expect(cluster.declare("data", { sizeMiB: 50_000 })).rejects.toThrow("cannot grow");
    await expect(cluster.declare("other", { adopt: "old" })).rejects.toThrow("cannot adopt");
    await expect(world.put({ ...db, instances: 2 })).rejects.toThrow("serves one task");
    await expect(world.put(mounting("db", ["dtaa"]))).rejects.toThrow("no volume 'dtaa'");
    await expect(cluster.act("data", { action: "replace" })).rejects.toThrow("healthy majority");
    await expect(cluster.act("data", { action: "delete-data" })).rejects.toThrow("still declared");
    await expect(cluster.act("data", { action: "move", to: "n9" })).rejects.toThrow("no node 'n9'");
  });
});

describe("members", () => {
  beforeEach(start);
  const nodes = () => cluster.volumes.volume("data").members.map(({ node }) => node);

  it("are updated one at a time, each on its own data", async () => {
    await deployed({ members: 3 });
    const before = nodes();
    await world.put({ ...db, instances: 3, image: "db:2" });
    expect(await world.until(() => rules.uses().length < 2, 20_000)).toBeUndefined();
    await cluster.settled(0);
    expect([nodes(), new Set(before).size]).toEqual([before, 3]);
  });

  it("leave only after the job before an update, even if the others still have that version", async () => {
    await cluster.declare("data", { members: 3 });
    await cluster.putJob({ name: "resize", image: "db:1" });
    const sized = (instances: number) => ({
      ...db,
      instances,
      env: { MEMBERS: `${instances}` },
      beforeUpdate: "resize",
      update: { pauseMs: 600_000 },
    });
    const jobs = () =>
      world.names.flatMap((node) => {
        const { engine } = world.machine(node);
        const running = engine.all().filter(({ state }) => state === "running");
        return running
          .filter(({ spec }) => spec.id.startsWith("resize."))
          .map(({ spec }) => ({ end: () => engine.exit(spec.id, { exitCode: 0 }) }));
      });
    const resize = async (from: number, to: number): Promise<void> => {
      await world.put(sized(to));
      await cluster.until("the job", () => jobs().length === 1);
      await cluster.pass(10_000);
      expect(rules.uses()).toHaveLength(from);
      for (const job of jobs()) job.end();
      await cluster.until(`${to} members`, () => rules.uses().length === to);
    };
    await resize(0, 1);
    // The pause keeps the first member at its version.
    await resize(1, 3);
    await resize(3, 1);
  });

  it("never start on an old copy, even if the container was created before a power cut", async () => {
    const [home] = await deployed({ members: 3, replaceAfterMs: 10_000 });
    const { engine } = world.machine(home);
    for (const { spec } of engine.all()) engine.exit(spec.id, { exitCode: 1 });
    const isCreated = () => engine.all().some(({ state }) => state === "created");
    expect(await world.until(isCreated, 60_000)).toBeDefined();
    world.powerOff(home);
    await cluster.until("a new copy", () => cluster.member("data").node !== home);
    await cluster.settled();
    const before = engine.journal.length;
    world.powerOn(home);
    await cluster.pass(20_000);
    expect(engine.journal.slice(before).filter((one) => one.startsWith("start"))).toEqual([]);
  });

  it("of a pair are replaced only on a person's word, and while the other is healthy", async () => {
    await deployed({ members: 2, replaceAfterMs: 10_000 });
    const [lost = "", other] = nodes();
    world.powerOff(lost);
    await cluster.pass(60_000);
    expect(nodes()).toEqual([lost, other]);
    const replace = (member: number) => cluster.act("data", { action: "replace", member });
    await expect(replace(1)).rejects.toThrow("healthy majority");
    await replace(0);
    await cluster.settled();
    expect(nodes()).not.toContain(lost);
  });

  it("are replaced only while the others are a majority", async () => {
    const constraints = [{ attribute: "node", operator: "LIKE", value: "n[345]" }] as const;
    const trio = { members: 3, replaceAfterMs: 10_000 };
    await deployed({ ...trio, constraints });
    await cluster.declare("data", trio);
    for (const name of ["n4", "n5"]) world.powerOff(name);
    await cluster.pass(60_000);
    expect(nodes().sort()).toEqual(["n3", "n4", "n5"]);
    world.powerOn("n4");
    await cluster.settled();
    world.powerOn("n5");
    await cluster.pass(20_000);
    expect([nodes().includes("n5"), copiesOn("n5"), world.machine("n5").running()]).toEqual([
      false,
      1,
      [],
    ]);
  });
});

it("leaves no record of a removed copy, whenever an order with a higher epoch arrives", async () => {
  const { world } = new VolumeCluster("removal");
  const { clock, random } = world;
  const { volumes: disk, engine: containers, disk: files } = world.machine("n1");
  const driver = new MemoryDriver({ clock, disk, isFull: () => false } as never);
  const askSource = () => Promise.reject(new Error("it has no standby copy"));
  const keeper = new VolumeKeeper({ clock, random, driver, containers, disk: files, askSource });
  for (let afterMs = 0; afterMs < 320; afterMs += 2) {
    const obey = (kind: string, epoch: number) =>
      void keeper.obey({ kind, epoch, copy: `c${afterMs}` } as never);
    obey("make", 1);
    await world.advance(1000);
    expect(disk.records.size).toBe(1);
    obey("remove", 1);
    clock.after(afterMs, () => obey("remove", 2));
    await world.advance(1000);
    expect([afterMs, disk.records.size]).toEqual([afterMs, 0]);
  }
});

describe("the rules notice", () => {
  beforeEach(start);

  it("a second writer, lost rows, and the removal of data in use", async () => {
    const { engine, volumes } = world.machine((await deployed())[0]);
    for (const { spec } of engine.all()) {
      const mounts = engine.mounts.get(spec.id) ?? [];
      const twin = await world.settled(engine.create({ ...spec, id: "twin" }, mounts));
      for (const { source } of mounts) {
        volumes.touching("removed", source);
        rules.confirmed.set("data/0", { rows: 9999, source: "elsewhere" });
      }
      volumes.mounted.clear();
      await world.settled(engine.start(twin));
    }
    for (const said of [
      "uses it",
      "only copy",
      "without its mount",
      "without a claim",
      "both write",
      "of the 9999 rows",
    ])
      expect(rules.broken.join()).toContain(said);
  });
});

/** An outcome that nobody collected, and a move that waits for members which have just started. */
const onceBroken = [275, 614];

it.each([...Array.from({ length: someOf(10) }, (_, seed) => seed), ...onceBroken])(
  "volumes keep their rules in chaos, seed %d",
  async (seed) => {
    expect((await runVolumeChaos(seed)).broken).toBeUndefined();
  },
);
