import type { DesiredState } from "../../src/model/desired-state";
import { readCopy } from "../../src/model/stored/state";
import { eachCluster } from "./cluster-seeds";
import { convergedWithin, served, stepsSince, tasksOf, webOf, within } from "./cluster-stories";
import type { ClusterWorld } from "./cluster-world";

// These runs take many seconds, more on a busy machine.
jest.setTimeout(120_000);

/** Each value as a later version might write it, with a word that today's agents do not know. */
function ofLaterVersion({ services, nodes, ...others }: DesiredState): DesiredState {
  const constraints = [{ attribute: "rack", operator: "AT_LEAST", value: "2" }];
  const each = <T extends object>(all: Readonly<Record<string, T>>, more: object) =>
    Object.fromEntries(Object.entries(all).map(([name, value]) => [name, { ...value, ...more }]));
  const written = {
    ...others,
    services: each(services, { constraints }),
    nodes: each(nodes, { gone: "perhaps" }),
  };
  const state = readCopy(written);
  if (!state) throw new Error("no state");
  return state;
}

/** No process and no disk remembers the former values. */
function forgetCopies(world: ClusterWorld): void {
  for (const name of world.names) world.machine(name).disk.remove("desired");
}

async function restartAll(world: ClusterWorld): Promise<void> {
  for (const name of world.names) world.killAgent(name);
  if (world.random.chance(0.5)) forgetCopies(world);
  for (const name of world.names)
    world.clock.after(world.random.between(0, 2000), () => world.startAgent(name));
  await world.advance(2000);
  await within(world, 30_000, "all are attached", () =>
    world.names.every((name) => world.control(name)?.agent.agent().attached === true),
  );
}

describe("values that this version cannot read", () => {
  it("cost no task, whoever is master and whatever it remembers; read again, all is as before", async () => {
    await eachCluster(8, { nodes: 5 }, async (world) => {
      await served(world, webOf({ instances: 4 }));
      await world.put(webOf({ name: "api", instances: 2 }));
      await convergedWithin(world, 15_000);
      const before = tasksOf(world, ...world.names);
      const sinceMs = world.clock.nowMs();
      const readable = world.store.state;

      world.store.state = ofLaterVersion(readable);
      expect(Object.keys(world.store.state.unread ?? {})).toHaveLength(7);
      await restartAll(world);
      for (let round = 0; round < 3; round++) {
        const master = world.master() ?? "";
        world.killAgent(master);
        await world.advance(world.random.between(50, 1000));
        world.startAgent(master);
        await within(world, 30_000, "another acts", () => world.master() !== undefined);
      }
      await world.advance(30_000);
      const shown = world.services().services();
      expect(shown.map(({ spec, phase, running }) => [spec.name, phase, running])).toEqual([
        ["api", "unreadable", 2],
        ["web", "unreadable", 4],
      ]);
      expect(world.services().why("web").summary).toMatch(/cannot read .*Upgrade the agents/);
      expect(Object.keys(world.store.state.unread ?? {})).toHaveLength(7);
      const problems = () => world.masterControl().storeProblems();
      expect(problems()).toMatchObject([{ kind: "store", cause: "unreadable" }]);
      expect(problems()[0]?.message.match(/'(nodes|services)\/\w+' \(/g)).toHaveLength(5);

      world.store.state = { ...readable, term: world.store.state.term };
      await restartAll(world);
      await convergedWithin(world, 40_000);
      expect(problems()).toEqual([]);
      expect(stepsSince(world, sinceMs)).toEqual([]);
      expect(tasksOf(world, ...world.names)).toEqual(before);
    });
  });

  it("are replaced or deleted by who asks for that", async () => {
    await eachCluster(3, { nodes: 4 }, async (world) => {
      await served(world, webOf({ instances: 2 }));
      await world.put(webOf({ name: "api", instances: 1 }));
      await convergedWithin(world, 15_000);
      world.store.state = ofLaterVersion(world.store.state);
      await restartAll(world);
      await world.settled(world.services().deleteService("api"));
      await world.put(webOf({ instances: 3 }));
      await within(world, 30_000, "three serve", () => world.passing("web").length === 3);
      expect(Object.keys(world.store.state.services)).toEqual(["web"]);
      expect(Object.keys(world.store.state.unread ?? {}).sort()).toEqual(
        world.names.map((name) => `nodes/${name}`),
      );
      const drained = world.masterControl().drain("n1", 1000);
      await expect(world.settled(drained)).rejects.toThrow(
        "cannot read what is stored as 'nodes/n1'",
      );
    });
  });
});
