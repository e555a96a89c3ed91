import { localMembership } from "../../src/cluster/membership/options";
import { eachCluster } from "./cluster-seeds";
import { convergedWithin, served, within } from "./cluster-stories";
import type { ClusterWorld } from "./cluster-world";

// These runs take many seconds, more on a busy machine.
jest.setTimeout(120_000);

/** Longer than either side remembers dead members. */
const forgottenMs = 2 * localMembership.deadRetentionMs;
const founders = ["n1", "n2", "n3"];
const later = ["n4", "n5", "n6"];
const lost = "n7";

function knows(world: ClusterWorld, observer: string, subject: string): boolean {
  const members = world.control(observer)?.agent.members() ?? [];
  return members.some(({ name, status }) => name === subject && status === "alive");
}

async function replaceFounders(world: ClusterWorld): Promise<void> {
  await served(world);
  await world.settled(world.masterControl().setVoters(later));
  const isDone = (): boolean => later.includes(world.master() ?? "");
  await within(world, 90_000, "the new voters have a master", isDone);
  await world.advance(10_000);
}

async function expectForgotten(world: ClusterWorld): Promise<void> {
  world.isolate(lost);
  await world.advance(forgottenMs);
  const members = world.control("n4")?.agent.members() ?? [];
  expect(members.map(({ name }) => name)).not.toContain(lost);
}

async function expectBack(world: ClusterWorld): Promise<void> {
  await within(
    world,
    30_000,
    "both sides know each other",
    () => later.every((name) => knows(world, name, lost)) && knows(world, lost, "n4"),
  );
}

describe("a node cut off for so long that all have forgotten it", () => {
  it("is back once the way is open", async () => {
    await eachCluster(2, { nodes: 7 }, async (world) => {
      await served(world);
      await expectForgotten(world);
      world.heal();
      await expectBack(world);
      await convergedWithin(world, 30_000);
    });
  });

  it.each([
    ["running on", false],
    ["restarted meanwhile", true],
  ])("is back though all founders are replaced and gone for good: %s", async (_, restarts) => {
    await eachCluster(2, { nodes: 7 }, async (world) => {
      await replaceFounders(world);
      for (const name of founders) world.powerOff(name);
      await expectForgotten(world);
      if (restarts) world.killAgent(lost);
      if (restarts) world.startAgent(lost);
      await world.advance(5000);
      world.heal();
      await expectBack(world);
    });
  });
});
