import { eachCluster } from "./cluster-seeds";
import { masterOf, others, served, tasksOf, webOf, within } from "./cluster-stories";
import type { ClusterWorld } from "./cluster-world";

jest.setTimeout(240_000);

const web = webOf({ instances: 12, memMiB: 10, cpus: 0.01, health: undefined });
/** Longer than the rebalancer waits after a node has attached to a new master. */
const watchedMs = 25_000;

/** The invariant fails if a task of another host is killed. */
async function expectSurvived(world: ClusterWorld, victim: string): Promise<void> {
  world.invariants.spare(tasksOf(world, ...others(world, victim)));
  world.powerOff(victim);
  await world.advance(watchedMs);
  expect(tasksOf(world, ...others(world, victim))).toHaveLength(web.instances);
  world.invariants.spare([]);
}

describe("the death of a host ends no task elsewhere", () => {
  it("if it was the master's, and the instances are spread unevenly", async () => {
    await eachCluster(3, { nodes: 5 }, async (world) => {
      const notLast = { attribute: "node", operator: "UNLIKE", value: "n4|n5" } as const;
      await served(world, { ...web, constraints: [notLast] });
      await world.advance(15_000);
      await world.put(web);
      await expectSurvived(world, masterOf(world));
    });
  });

  it("if an instance is just moving to a host that has returned", async () => {
    await eachCluster(3, { nodes: 5 }, async (world) => {
      // The pause keeps the move open until the mesh has noticed the death.
      await served(world, { ...web, update: { pauseMs: 15_000 } });
      await expectSurvived(world, "n5");
      world.powerOn("n5");
      await within(world, 60_000, "a move begins", () => tasksOf(world, "n5").length > 0);
      await expectSurvived(world, "n4");
    });
  });
});

describe("the instances of a dead host", () => {
  const countsOn = (world: ClusterWorld, names: readonly string[]): number[] =>
    names.map((name) => tasksOf(world, name).length);

  it.each([
    ["refuses", { away: "No cluster leader" }],
    ["hangs", { silent: true }],
  ])("are spread by a new master while the store %s", async (_how, fault) => {
    await eachCluster(5, { nodes: 4 }, async (world) => {
      const victim = await served(world, web);
      const rest = others(world, victim);
      await world.advance(watchedMs);
      Object.assign(world.store, fault);
      world.powerOff(victim);
      // A read of the store is given up after 10 s.
      await within(world, 8000, "all run", () => tasksOf(world, ...rest).length === web.instances);
      expect(countsOn(world, rest)).toEqual([4, 4, 4]);
    });
  });

  it("do not count against their version or their host when it returns", async () => {
    await eachCluster(5, { nodes: 5 }, async (world) => {
      await served(world, { ...web, instances: 20, rebalance: false });
      await world.advance(watchedMs);
      const [first = "", second = ""] = others(world, masterOf(world));
      world.powerOff(first);
      await world.advance(watchedMs);
      world.powerOn(first);
      await world.advance(watchedMs);
      world.powerOff(second);
      await world.advance(watchedMs);
      expect(countsOn(world, others(world, second))).toEqual([5, 5, 5, 5]);
    });
  });
});

it("announced restarts of 15 s, also of the master, replace no task", async () => {
  await eachCluster(5, { nodes: 4 }, async (world) => {
    await served(world, web);
    await world.advance(watchedMs);
    const names = [...world.running()];
    const before = tasksOf(world, ...names);
    for (const name of [masterOf(world), "n4"]) {
      world.killAgent(name, "SIGTERM");
      await world.advance(15_000);
      world.startAgent(name);
      await world.advance(watchedMs);
    }
    expect(tasksOf(world, ...names)).toEqual(before);
  });
});
