import type { NodeReserved } from "../../src/model/sharing/reservations";
import { portion } from "../../src/model/sharing/portion";
import type { Offer } from "../../src/model/sharing/offer";
import { frameworkInfo } from "../benches/kernel-bench";
import { eachCluster } from "./cluster-seeds";
import { masterOf, served, within } from "./cluster-stories";
import type { ClusterWorld } from "./cluster-world";

// These runs take many seconds, more on a busy machine.
jest.setTimeout(120_000);

/** A framework in another role, and its offers. */
async function subscribed(
  world: ClusterWorld,
  frameworkId?: string,
): Promise<{ readonly id: string; readonly offers: Offer[] }> {
  const offers: Offer[] = [];
  const request = { frameworkId, info: frameworkInfo({ roles: ["ads"] }), suppressedRoles: [] };
  const subscription = world.masterControl().subscribe(request, {
    event: (event) => {
      if (event.kind === "offers") offers.push(...event.offers);
    },
    ended: () => undefined,
  });
  return { id: (await world.settled(subscription)).frameworkId, offers };
}

const stored = (world: ClusterWorld): NodeReserved | undefined =>
  world.store.state.reserved?.["n4"];

it("is promised though Consul is set back to an old copy, then lost, and the master dies", async () => {
  await eachCluster(6, { nodes: 4 }, async (world) => {
    await served(world);
    const { id } = await subscribed(world);
    const old = world.store.state;
    const portions = [
      portion({ cpus: 1, reservations: [{ kind: "dynamic", role: "eng", principal: "ann" }] }),
    ];
    const change = { kind: "reserve", portions } as const;
    await world.settled(world.masterControl().changeReserved("n4", change));
    const promised = stored(world);
    expect(promised?.portions).toEqual(portions);

    world.store.state = old;
    await world.advance(1000);
    world.store.away = "No cluster leader";
    world.killAgent(masterOf(world));
    await within(world, 15_000, "another acts", () => world.master() !== undefined);
    const { offers } = await subscribed(world, id);
    await within(world, 15_000, "the node is offered", () =>
      offers.some(({ node }) => node === "n4"),
    );
    const offered = offers.find(({ node }) => node === "n4")?.resources.cpus ?? 0;
    // Includes tasks whose containers are still being created.
    const nodes = world.masterControl().nodes();
    const used = nodes.find(({ name }) => name === "n4")?.used?.cpus ?? 0;
    expect(offered + used).toBeCloseTo(3);

    world.store.away = undefined;
    await within(world, 15_000, "the store knows it again", () => stored(world) !== undefined);
    expect(stored(world)?.portions).toEqual(portions);
  });
});
