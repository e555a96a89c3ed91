import { chaosPlan, runChaos, transcript } from "./chaos-run";
import { unconverged } from "./cluster-convergence";
import { eachCluster } from "./cluster-seeds";
import { convergedWithin, served, stepsSince, tasksOf, webOf, within } from "./cluster-stories";
import { seeds } from "./seeds";

/** Seeds with which `npm run simulate` found bugs. */
const brokeOnce = [745, 1814, 3352, 3427, 4261, 5332, 6499, 7284, 58152, 511581, 530965, 546801];
const lossy = { minDelayMs: 0.3, maxDelayMs: 20, loss: 0.05, duplication: 0.03 };

// These runs take many seconds, more on a busy machine.
jest.setTimeout(300_000);

describe("a cluster in chaos", () => {
  it("is in order again a minute and a half after everything is mended, whatever was broken", async () => {
    for (const seed of seeds(8, brokeOnce)) {
      const faults = chaosPlan(seed);
      const { broken } = await runChaos(seed, faults);
      expect(broken === undefined ? "in order" : await transcript(seed, faults)).toBe("in order");
    }
  });

  it("touches no container while agents die and come back soon, stall, and lose packets", async () => {
    await eachCluster(6, { nodes: 5, faults: lossy }, async (world) => {
      await served(world, webOf({ instances: 5 }));
      const before = tasksOf(world, ...world.names);
      const sinceMs = world.clock.nowMs();
      for (let round = 0; round < 12; round++) {
        const name = world.random.pick(world.names);
        if (world.random.chance(0.5)) world.stall(name, world.random.between(100, 1000));
        else {
          world.killAgent(name);
          world.clock.after(world.random.between(50, 1000), () => world.startAgent(name));
        }
        await world.advance(world.random.between(500, 4000));
      }
      await convergedWithin(world, 30_000);
      expect(stepsSince(world, sinceMs)).toEqual([]);
      expect(tasksOf(world, ...world.names)).toEqual(before);
    });
  });

  it("runs everything again after all machines lost their power, the store first away", async () => {
    await eachCluster(4, { nodes: 4 }, async (world) => {
      await served(world, webOf({ instances: 4 }));
      const storeToo = world.random.chance(0.5);
      if (storeToo) world.store.away = "No cluster leader";
      for (const name of world.names) world.powerOff(name);
      await world.advance(world.random.between(100, 60_000));
      for (const name of world.names)
        world.clock.after(world.random.between(0, 3000), () => world.powerOn(name));
      await within(world, 30_000, "four serve", () => world.passing("web").length === 4);
      world.store.away = undefined;
      await convergedWithin(world, 40_000);
      expect(unconverged(world)).toBeUndefined();
    });
  });

  it("one seed is one history, another is another", async () => {
    const history = async (seed: number): Promise<string> =>
      (await runChaos(seed, chaosPlan(seed))).hash;
    const first = await history(7);
    expect(await history(7)).toBe(first);
    expect(await history(8)).not.toBe(first);
  });
});
