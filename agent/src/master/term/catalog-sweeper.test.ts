import { MemoryCatalog, MemoryCatalogWorld } from "../../../test/fakes/memory-catalog";
import { silentLog } from "../../../test/fakes/silent-log";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import type { CatalogEntry } from "../../ports/catalog";
import { CatalogSweeper } from "./catalog-sweeper";

const entry: CatalogEntry = {
  id: "covey-task-a",
  service: "web",
  address: "10.0.0.2",
  port: 80,
  tags: [],
  meta: {},
  check: { kind: "ttl", ttlMs: 120_000 },
};

const master = { log: silentLog, members: () => [], mayAct: () => true };

function bench(failures: number, mayAct = master.mayAct) {
  const clock = new VirtualClock();
  const catalog = new MemoryCatalog({ clock, node: "n1" });
  const triedMs: number[] = [];
  jest.spyOn(catalog, "removeNode").mockImplementation(() => {
    triedMs.push(clock.nowMs());
    return triedMs.length > failures ? Promise.resolve(1) : Promise.reject(new Error("no leader"));
  });
  return {
    clock,
    triedMs,
    sweeper: new CatalogSweeper({ clock, catalog, ...master, mayAct }),
  };
}

describe("the entries of a lost node", () => {
  it("are removed at once, or repeatedly until the catalog succeeds", async () => {
    const { clock, triedMs, sweeper } = bench(3);
    const beganMs = clock.nowMs();
    sweeper.sweep("n2");
    await clock.advanceSettled(60_000);
    expect(triedMs.map((ms) => ms - beganMs).slice(0, 4)).toEqual([0, 500, 1500, 3500]);
  });

  it.each([
    { attempt: "a retry", failures: 1 },
    { attempt: "a later look", failures: 0 },
  ])("stay while the lease has lapsed, also if $attempt is due", async ({ failures }) => {
    let hasLease = true;
    const { clock, triedMs, sweeper } = bench(failures, () => hasLease);
    sweeper.sweep("n2");
    hasLease = false;
    await clock.advanceSettled(60_000);
    expect(triedMs).toHaveLength(1);
    hasLease = true;
    await clock.advanceSettled(500);
    expect(triedMs).toHaveLength(2);
  });

  it("are removed again if the node's Consul agent registers them anew", async () => {
    const clock = new VirtualClock();
    const world = new MemoryCatalogWorld();
    const lost = new MemoryCatalog({ clock, node: "n2", world });
    const catalog = new MemoryCatalog({ clock, node: "n1", world });
    const sweeper = new CatalogSweeper({ clock, catalog, ...master });
    await lost.register(entry);
    sweeper.sweep("n2");
    for (let minute = 1; minute <= 2; minute++) {
      await clock.advanceSettled(60_000);
      expect(await lost.listEntered()).toEqual([]);
      await lost.register(entry);
    }
    await clock.advanceSettled(15_000);
    expect(await lost.listEntered()).toEqual([]);
  });

  it("are removed a minute into a term even if the node is unknown", async () => {
    const clock = new VirtualClock();
    const world = new MemoryCatalogWorld();
    const catalogs = ["n1", "n2", "n3"].map((node) => new MemoryCatalog({ clock, node, world }));
    const [catalog] = catalogs;
    if (!catalog) throw new Error("no catalog");
    for (const one of catalogs) await one.register(entry);
    const sweeper = new CatalogSweeper({ clock, catalog, ...master });
    const store: { admitted?: string[] } = {};
    sweeper.sweepUnknown(() => store.admitted);
    catalog.down = true;
    await clock.advanceSettled(100_000);
    catalog.down = false;
    await clock.advanceSettled(100_000);
    expect(await catalog.listNodes()).toEqual(["n1", "n2", "n3"]);
    store.admitted = ["n1", "n3"];
    await clock.advanceSettled(30_000);
    expect(await catalog.listNodes()).toEqual(["n1", "n3"]);
  });

  it("are left alone again when the node returns", async () => {
    const { clock, triedMs, sweeper } = bench(Infinity);
    sweeper.sweep("n2");
    await clock.advanceSettled(600);
    sweeper.spare("n2");
    await clock.advanceSettled(60_000);
    expect(triedMs).toHaveLength(2);
  });
});
