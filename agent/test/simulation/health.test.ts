/** Health on default settings: stalls, hangs, slow starts and versions that never listen. */
import { serviceSchema, toServiceSpec } from "../../src/contract/index";
import type { ServiceInput, ServiceView } from "../../src/contract/index";
import type { FoundContainer } from "../../src/ports/containers";
import { nothingListens, type ProbeFault, tooLate } from "../../src/ports/prober";
import { SeedFailure, seeds } from "./seeds";
import { VolumeCluster } from "./volume-cluster";

jest.setTimeout(600_000);

const minute = 60_000;
const hangs = tooLate("no answer", 1000);
const volumes = [{ volume: "data", target: "/data" }];
const health = { kind: "http", port: "http" } as const;

class Shop {
  /** The containers that have ever run, and the most that were away at a time. */
  readonly seen = new Set<string>();
  fewestRunning = Infinity;
  fewestInDns = Infinity;

  private constructor(readonly cluster: VolumeCluster) {}

  static async with(seed: number, service: Partial<ServiceInput>): Promise<Shop> {
    const shop = new Shop(await new VolumeCluster(`health ${seed}`, 3).start());
    if (service.volumes) await shop.cluster.declare("data", { members: service.instances ?? 3 });
    await shop.put(service);
    await shop.watchUntil("the first version", () => shop.view().phase === "running");
    await shop.pass(15_000);
    shop.fewestRunning = shop.fewestInDns = Infinity;
    return shop;
  }

  get world() {
    return this.cluster.world;
  }

  put(service: Partial<ServiceInput>): Promise<void> {
    const ports = [{ name: "http", containerPort: 8000 }];
    const instances = service.everywhere ? 1 : 3;
    const input = { name: "web", image: "web:1", instances, ports, ...service };
    return this.world.put(toServiceSpec(serviceSchema.parse(input), () => ""));
  }

  view(): ServiceView {
    return this.world.services().services()[0]!;
  }

  running(): FoundContainer[] {
    return [...this.world.machines.values()].flatMap((machine) => machine.running());
  }

  ids(): string[] {
    return this.running().map(({ spec }) => spec.id);
  }

  inDns(): number {
    return this.world.passing("web").length;
  }

  setFault(faultOf: (one: FoundContainer, ageMs: number) => ProbeFault | undefined): void {
    for (const machine of this.world.machines.values())
      machine.faultOf = (one) => faultOf(one, machine.time.wallMs() - (one.startedAtMs ?? 0));
  }

  async pass(ms: number): Promise<void> {
    await this.world.until(() => this.look() && false, ms, 250);
  }

  /** Lets simulated time pass until the condition holds, and looks at the instances meanwhile. */
  watchUntil(what: string, holds: () => boolean, withinMs = 3 * minute): Promise<number> {
    return this.world.waitFor(what, () => this.look() && holds(), withinMs);
  }

  /** Restarts an agent soon, in half of the cases the master's. */
  restartAnAgentWithin(ms: number): void {
    const { world } = this;
    world.clock.after(world.random.between(0, ms), () => {
      const master = world.random.chance(0.5) ? world.master() : undefined;
      const name = master ?? world.random.pick(world.names);
      world.killAgent(name);
      world.clock.after(1000, () => world.startAgent(name));
    });
  }

  private look(): boolean {
    const ids = this.ids();
    for (const id of ids) this.seen.add(id);
    this.fewestRunning = Math.min(this.fewestRunning, ids.length);
    this.fewestInDns = Math.min(this.fewestInDns, this.inDns());
    return true;
  }
}

async function eachShop(
  count: number,
  service: Partial<ServiceInput>,
  story: (shop: Shop) => Promise<void>,
): Promise<void> {
  for (const seed of seeds(count))
    await Shop.with(seed, service)
      .then(story)
      .catch((error: unknown) => Promise.reject(new SeedFailure(seed, error)));
}

describe("a service with a health check", () => {
  it("leaves DNS within seconds of a stall, and loses no instance to it", () =>
    eachShop(5, { health }, async (shop) => {
      const before = shop.ids();
      shop.setFault(() => hangs);
      await shop.watchUntil("an empty DNS", () => shop.inDns() === 0, 4000);
      await shop.pass(shop.world.random.between(30_000, 110_000));
      shop.setFault(() => undefined);
      await shop.watchUntil("all in DNS", () => shop.inDns() === 3, 2000);
      await shop.pass(minute);
      expect([...shop.seen].sort()).toEqual(before.sort());
    }));

  it.each<[string, Partial<ServiceInput>]>([
    ["a number of instances", {}],
    ["an instance on each node", { everywhere: true }],
    ["members", { volumes }],
  ])("and %s that all hang has them replaced one at a time", (_, shape) =>
    eachShop(10, { health, ...shape }, async (shop) => {
      const hung = new Set(shop.ids());
      const startMs = shop.world.random.between(0, 40_000);
      shop.setFault(({ spec }, ageMs) =>
        hung.has(spec.id) ? hangs : ageMs < startMs ? nothingListens : undefined,
      );
      shop.restartAnAgentWithin(3 * minute);
      await shop.pass(110_000);
      expect(shop.ids().sort()).toEqual([...hung].sort());
      let fewestStarted = Infinity;
      const isRenewed = (): boolean => {
        const old = shop.ids().filter((id) => hung.has(id)).length;
        fewestStarted = Math.min(fewestStarted, old + shop.inDns());
        return old === 0 && shop.inDns() === 3;
      };
      await shop.watchUntil("three new instances", isRenewed, 10 * minute);
      // Each is hung or serves, except the one that is being replaced.
      expect(fewestStarted).toBe(2);
      expect(shop.seen.size).toBe(6);
    }),
  );

  it("whose database is gone for good tries each instance in turn, and returns with the database", () =>
    eachShop(3, { health }, async (shop) => {
      const first = new Set(shop.ids());
      shop.setFault(() => "answered 500");
      await shop.pass(6 * minute);
      expect(shop.seen.size).toBe(4);
      const allAreNew = () => shop.ids().every((id) => !first.has(id));
      await shop.watchUntil("the turn of each", allAreNew, 10 * minute);
      expect(shop.fewestRunning).toBe(2);
      expect(shop.world.services().why("web").failures[0]).toMatchObject({
        reason: "unhealthy",
        message: expect.stringContaining("HTTP / on port 'http': answered 500") as string,
      });
      shop.setFault(() => undefined);
      await shop.watchUntil("all in DNS", () => shop.inDns() === 3, 2 * minute);
    }));

  it("keeps the instances that recover while they wait for their turn", () =>
    eachShop(3, { health }, async (shop) => {
      shop.setFault(() => hangs);
      await shop.watchUntil("the first successor", () => shop.seen.size === 4);
      shop.setFault((_, ageMs) => (ageMs < 5000 ? nothingListens : undefined));
      await shop.pass(3 * minute);
      expect([shop.seen.size, shop.inDns()]).toEqual([4, 3]);
    }));

  it("and maxFailures has its instances replaced after that many failures", () =>
    eachShop(1, { health: { ...health, maxFailures: 3 } }, async (shop) => {
      const hung = new Set(shop.ids());
      shop.setFault(({ spec }) => (hung.has(spec.id) ? hangs : undefined));
      await shop.pass(5000);
      expect(shop.running().filter(({ spec }) => hung.has(spec.id))).toHaveLength(0);
    }));
});

describe.each<[string, Partial<ServiceInput>, string]>([
  ["no check", {}, "listens on port 8000: correct the port, or set 'readiness: false'"],
  ["a health check", { health }, `{ grace: "15m" } in the options of a 'health' check`],
])("a new version of a service with %s", (_, checks, advice) => {
  const one = { ...checks, instances: 1 };
  const startsIn = (ms: number) => (container: FoundContainer, ageMs: number) =>
    container.spec.image === "web:2" && ageMs < ms ? nothingListens : undefined;

  it("may take minutes to start", () =>
    eachShop(3, one, async (shop) => {
      shop.setFault(startsIn(shop.world.random.between(minute, 4.5 * minute)));
      await shop.put({ ...one, image: "web:2" });
      await shop.watchUntil("the update", () => shop.view().phase === "running", 5 * minute);
      expect(shop.view()).toMatchObject({ spec: { image: "web:2" }, failures: 0 });
      expect(shop.fewestInDns).toBe(1);
    }));

  it("is rolled back if it does not listen in time, and starts with the grace that the error names", () =>
    eachShop(2, one, async (shop) => {
      const old = shop.ids();
      shop.setFault(startsIn(7 * minute));
      await shop.put({ ...one, image: "web:2" });
      await shop.watchUntil(
        "the rollback",
        () => shop.view().rolledBack !== undefined,
        5.1 * minute,
      );
      const { why, failures } = shop.view().rolledBack!;
      expect(why).toContain("no further instance became healthy within 5 min");
      expect(why).toContain(advice);
      expect(failures[0]?.message).toContain("port 'http': connection refused");
      await shop.watchUntil("the end of the new instance", () => shop.ids().length === 1);
      expect(shop.ids()).toEqual(old);

      const patient = { ...(checks.health ?? { ...health, kind: "tcp" }), graceMs: 15 * minute };
      await shop.put({ ...one, image: "web:2", health: patient });
      await shop.watchUntil("the update", () => shop.view().phase === "running", 8 * minute);
      expect(shop.view()).toMatchObject({ spec: { image: "web:2" }, failures: 0 });
      expect(shop.fewestInDns).toBe(1);
    }));
});

describe("a service that was stored without the check of its port", () => {
  const unchecked = { awaitPort: false };
  const withVolume = { volumes, instances: 1 };

  it("gains it by a rolling update", () =>
    eachShop(3, unchecked, async (shop) => {
      await shop.put({});
      const areChecked = () => shop.running().every(({ spec }) => spec.readiness?.passive);
      await shop.watchUntil("checked instances", areChecked);
      expect(shop.fewestInDns).toBe(3);
    }));

  it("keeps its instances if the port never listens, and opting out changes nothing", () =>
    eachShop(1, unchecked, async (shop) => {
      const old = shop.ids().sort();
      shop.setFault(() => nothingListens);
      await shop.put({});
      await shop.watchUntil(
        "the rollback",
        () => shop.view().rolledBack !== undefined,
        5.1 * minute,
      );
      await shop.put(unchecked);
      await shop.pass(minute);
      expect([shop.ids().sort(), shop.fewestInDns]).toEqual([old, 3]);
    }));

  it("is not restarted for it if it has a volume, and its next instance can opt out in place", () =>
    eachShop(2, { ...withVolume, ...unchecked }, async (shop) => {
      shop.setFault(() => nothingListens);
      await shop.put(withVolume);
      shop.restartAnAgentWithin(10_000);
      await shop.pass(minute);
      expect([shop.seen.size, shop.fewestInDns]).toEqual([1, 1]);

      const [first = ""] = shop.ids();
      for (const { engine } of shop.world.machines.values())
        if (engine.ofTask(first)) engine.exit(first, { exitCode: 1 });
      await shop.watchUntil("the advice", () => /readiness: false/.test(shop.view().problem ?? ""));
      expect(shop.inDns()).toBe(0);
      await shop.put({ ...withVolume, ...unchecked });
      await shop.watchUntil("DNS", () => shop.inDns() === 1, 5000);
      expect(shop.seen.size).toBe(2);
    }));
});
