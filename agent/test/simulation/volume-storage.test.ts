import type { ServiceSpec } from "../../src/model/service";
import { isTerminal } from "../../src/model/task/task";
import { seeds } from "./seeds";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(120_000);

const storage = "store";
/** n4 and n5 do not vote, so the master outlives them. */
const constraints = [{ attribute: "node", operator: "LIKE", value: "n[45]" }] as const;
let cluster: VolumeCluster;

async function deploy(
  seed: number,
  more: Partial<ServiceSpec> = {},
  access: "single" | "shared" = "single",
) {
  cluster = await new VolumeCluster(`storage ${seed}`, 5).start();
  await cluster.declare("site", { storage, access, constraints });
  await cluster.world.put(mounting("site", ["site"], more));
  await cluster.settled();
}

const writers = (): string[] =>
  cluster.rules
    .uses()
    .map(({ machine }) => machine.name)
    .sort();
const fenced = (): number => cluster.rules.storage.fenced.size;

function movedFrom(node: string): Promise<void> {
  return cluster.until(
    "a writer elsewhere",
    () => writers().length === 1 && writers()[0] !== node,
    60_000,
  );
}

describe("a volume on a shared storage", () => {
  it.each(seeds(5))("follows its task when the host dies, seed %i", async (seed) => {
    await deploy(seed);
    const [node = ""] = writers();
    cluster.world.powerOff(node);
    await movedFrom(node);
    expect(fenced()).toBe(1);
  });

  it.each(seeds(5))("follows its task when all but its host boot, seed %i", async (seed) => {
    await deploy(seed);
    const { world } = cluster;
    const [node = ""] = writers();
    for (const name of world.names) world.powerOff(name);
    await cluster.pass(30_000);
    for (const name of world.names) if (name !== node) world.powerOn(name);
    await movedFrom(node);
    expect(fenced()).toBe(1);
  });

  it.each(seeds(5))("follows its task when Docker stops and stays away, seed %i", async (seed) => {
    await deploy(seed);
    const [node = ""] = writers();
    const { engine } = cluster.world.machine(node);
    for (const { spec } of engine.all()) engine.exit(spec.id, { exitCode: 143 });
    engine.fault = "down";
    await cluster.until("a writer elsewhere", () => writers().some((one) => one !== node), 25_000);
    expect(fenced()).toBe(1);
    engine.restart();
    await cluster.settled();
  });

  it("stays with a task that runs on while its Docker does not answer", async () => {
    await deploy(1, { instances: 2 }, "shared");
    cluster.world.machine("n4").engine.fault = "down";
    await cluster.pass(300_000);
    expect([writers(), fenced()]).toEqual([["n4", "n5"], 0]);
  });

  it("gets no second writer until the storage has locked out the first", async () => {
    await deploy(1);
    const [node = ""] = writers();
    cluster.rules.storage.isDown = true;
    cluster.world.killAgent(node);
    await cluster.pass(300_000);
    expect(writers()).toEqual([node]);
    expect(cluster.member("site").summary).toBe(
      `it waits until storage 'store' has locked out node ${node}`,
    );
    cluster.rules.storage.isDown = false;
    await movedFrom(node);
    expect(cluster.world.machine(node).running()).toHaveLength(1);
    cluster.world.startAgent(node);
    await cluster.until(
      "the old task's end",
      () => cluster.world.machine(node).running().length === 0,
    );
    await cluster.settled();
  });

  it("stays with an exclusive service's task on a lost node", async () => {
    await deploy(2, { exclusive: true });
    const [node = ""] = writers();
    cluster.world.killAgent(node);
    await cluster.pass(600_000);
    expect([writers(), fenced(), cluster.member("site").state]).toEqual([[node], 0, "unreachable"]);
  });

  it("is mounted on several nodes if it is shared, and an agent's restart locks out none", async () => {
    await deploy(3, { instances: 2 }, "shared");
    cluster.world.killAgent("n4");
    cluster.world.startAgent("n4");
    await cluster.pass(60_000);
    expect([writers(), fenced()]).toEqual([["n4", "n5"], 0]);
  });

  it("leaves a draining node at once, without a fence", async () => {
    await deploy(4);
    const [node = ""] = writers();
    await cluster.world.settled(cluster.world.masterControl().drain(node, 600_000));
    await movedFrom(node);
    await cluster.until(
      "the node's record to go",
      () => cluster.world.machine(node).volumes.records.size === 0,
    );
    expect(fenced()).toBe(0);
  });

  it("moves to a node's disk and back, and refuses a move that changes nothing", async () => {
    await deploy(5);
    await expect(cluster.act("site", { action: "move" })).rejects.toThrow("follows its tasks");
    for (const next of [undefined, storage]) {
      await cluster.declare("site", { ...(next && { storage }), constraints });
      await cluster.act("site", { action: "move" });
      await cluster.settled();
      expect(cluster.member("site")).toMatchObject({
        storage: next,
        oldCopies: [],
        givenUp: undefined,
      });
      expect(cluster.rules.storage.volumes.size).toBe(next ? 1 : 0);
    }
  });

  it("never starts empty beside data of its name that only the storage knows", async () => {
    cluster = await new VolumeCluster("storage 6", 5).start();
    cluster.rules.storage.volumes.set("0123456789abcdef", "site");
    await cluster.declare("site", { storage });
    await cluster.world.put(mounting("site", ["site"]));
    await cluster.pass(60_000);
    expect(cluster.member("site").problem).toContain("unknown data 0123456789abcdef");
    expect(writers()).toEqual([]);
  });
});

it.each([500, 1500, 2500])(
  "moves a volume at once if an order went to its host %i ms after the death",
  async (afterMs) => {
    cluster = await new VolumeCluster("late order", 5, { timing: undefined }).start();
    await cluster.declare("site", { storage, constraints });
    await cluster.world.put(mounting("site", ["site"]));
    await cluster.settled();
    const [[node = ""], diedMs] = [writers(), cluster.world.clock.nowMs()];
    cluster.world.powerOff(node);
    await cluster.pass(afterMs);
    await cluster.declare("site", { storage, constraints, sizeMiB: 200 });
    await movedFrom(node);
    expect(cluster.world.clock.nowMs() - diedMs).toBeLessThan(9000);
  },
);

it.each([storage, undefined])(
  "calls no deleted volume claimed once its task has ended, on storage %s",
  async (place) => {
    cluster = await new VolumeCluster("deleted", 5).start();
    const { world } = cluster;
    await cluster.declare("site", { storage: place, onDestroy: "delete", deleteAfterMs: 0 });
    await world.put(mounting("site", ["site"]));
    await cluster.settled();
    await world.settled(cluster.volumes.deleteVolume("site"));
    const deleted = world.services().deleteService("site");
    const seen = new Set<string>();
    const isGone = (): boolean => {
      const [volume] = cluster.volumes.volumes();
      if (
        volume &&
        world
          .masterControl()
          .tasks()
          .every(({ state }) => isTerminal(state))
      )
        seen.add(volume.members[0]?.state ?? "");
      return !volume;
    };
    expect(await world.until(isGone, 60_000, 1)).toBeDefined();
    await deleted;
    expect([...seen]).toContain("removing");
    expect([...seen]).not.toContain("claimed");
  },
);
