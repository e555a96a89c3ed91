/** Stories of services that scale, and of tasks that yield. Four nodes have room for sixteen instances. */
import { serviceProblems } from "../../src/frameworks/services/views/problems";
import type { ServiceSpec } from "../../src/model/service";
import { usualKillGraceMs } from "../../src/model/task/task";
import { serviceSpec } from "../samples/specs";
import { db, downAfterMs, PoolCluster, scaled, sources } from "./pool-cluster";

jest.setTimeout(120_000);

let cluster: PoolCluster;
let world: PoolCluster["world"];

const firm = (name: string, more: Partial<ServiceSpec> = {}) =>
  serviceSpec(name, { cpus: 1, memMiB: 200, ...more });
const filler = (name: string, min = 0) =>
  scaled(name, { min, max: 20 }, { yields: true, cpus: 0.9 });
const count = (name: string): number => cluster.running(name).length;
const reaches = (name: string, wanted: number, withinMs?: number) =>
  cluster.world.waitFor(`${wanted} of ${name}`, () => count(name) === wanted, withinMs);
const causes = (name: string): string[] =>
  serviceProblems(cluster.view(name)).map(({ cause }) => cause);

beforeEach(async () => {
  cluster = await new PoolCluster("stories").start();
  ({ world } = cluster);
});

async function fill(min = 0): Promise<void> {
  await world.put(filler("crunch", min));
  await reaches("crunch", 16);
}

describe("a service that scales", () => {
  it.each([
    ["requests", sources.requests],
    ["processor use", sources.cpu],
    ["a report by HTTP", sources.http("shop")],
    ["a report by a command", sources.command("shop")],
  ])("grows at once with %s, and shrinks late", async (_name, on) => {
    cluster.setLoad("shop", 8);
    await world.put(scaled("shop", { min: 1, max: 8, on }));
    await reaches("shop", 1);
    await world.advance(10_000);
    cluster.setLoad("shop", 45);
    await reaches("shop", 5, 20_000);
    cluster.setLoad("shop", 15);
    await world.advance(downAfterMs - 5000);
    expect([count("shop"), cluster.view("shop").scale?.cause]).toEqual([5, "earlier-load"]);
    await reaches("shop", 2, 30_000);
    expect(world.services().why("shop").scale).toMatchObject({ wish: 2, cause: "load" });
  });

  it.each(["silence", "<html>", "-1", "", "null", '{"load":"3"}', "1e999"])(
    "keeps its instances if its source answers %j, and says so",
    async (answer) => {
      cluster.setLoad("mail", 30);
      await world.put(scaled("mail", { min: 0, max: 8, on: sources.command("mail") }));
      await reaches("mail", 3);
      cluster.nonsense.set("mail", answer);
      cluster.setLoad("mail", 0);
      await world.advance(3 * downAfterMs);
      expect([count("mail"), causes("mail")]).toEqual([3, ["load-silent"]]);
      cluster.nonsense.delete("mail");
      await reaches("mail", 0);
      expect(causes("mail")).toEqual([]);
    },
  );

  it("starts from the instances that it had as a fixed number, and stops idle ones first", async () => {
    await world.put(firm("mail", { instances: 4 }));
    await reaches("mail", 4);
    const before = cluster.running("mail");
    cluster.setLoad("mail", 30);
    cluster.idle.set("mail", [world.addressOf(before[0]?.node ?? "")]);
    await world.put(scaled("mail", { min: 1, max: 8, on: sources.http("mail") }));
    await world.advance(downAfterMs - 5000);
    expect(cluster.running("mail")).toEqual(before);
    await reaches("mail", 3);
    expect(cluster.running("mail")).toEqual(before.slice(1));
  });

  it("is judged by its min in a full cluster, says that it is short, and can be updated", async () => {
    cluster.setLoad("shop", 300);
    const shop = scaled("shop", { min: 2, max: 30, on: sources.requests }, { cpus: 0.9 });
    await world.put(shop);
    await reaches("shop", 16);
    await world.advance(120_000);
    expect([cluster.view("shop").phase, causes("shop")]).toEqual(["running", ["short"]]);
    await world.put({ ...shop, image: "shop:2" });
    await cluster.world.waitFor("the update", () => cluster.view("shop").updated === 16, 600_000);
    expect(cluster.view("shop").rolledBack).toBeUndefined();
  });
});

describe("a firm task", () => {
  it("gets its room from the fewest yielding ones, which return afterwards", async () => {
    await fill();
    await world.put(firm("big", { cpus: 2, memMiB: 300 }));
    await reaches("big", 1, 5000);
    await world.advance(20_000);
    expect([count("crunch"), cluster.view("crunch").scale?.takenBack]).toEqual([14, 2]);
    expect(world.services().why("crunch")).toMatchObject({
      failures: [],
      summary: expect.stringContaining("wait for spare capacity") as string,
    });
    await world.settled(world.services().deleteService("big"));
    await reaches("crunch", 16, 10_000);
  });

  it.each<[string, () => Promise<unknown>]>([
    ["a service", () => world.put(firm("late"))],
    ["a job", () => world.settled(cluster.jobs.startRun("late", { args: [], env: {} }))],
    [
      "a one-off command",
      () => {
        const request = { command: ["sh"], env: {}, tty: false, stdin: false, key: "k1" };
        return world.settled(cluster.jobs.startOneOff("late", request));
      },
    ],
  ])("of %s gets room although no node has anything left to offer", async (kind, start) => {
    for (const name of ["front", "bus"]) await world.settled(world.services().deleteService(name));
    if (kind !== "a service") await cluster.putJob({ name: "late", image: "job:1", cpus: 1 });
    await world.put({ ...filler("crunch"), cpus: 1 });
    await reaches("crunch", 16);
    await start();
    await reaches("crunch", 15, 10_000);
    const all = () => [...world.machines.values()].flatMap((machine) => machine.running());
    await world.waitFor("its container", () => all().length === 16, 10_000);
    expect(count("crunch")).toBe(15);
  });

  it("takes nothing below a min, and nothing on a node where it could not run", async () => {
    await fill(15);
    await world.put(firm("big", { cpus: 2, memMiB: 300 }));
    await world.put(
      firm("lost", { constraints: [{ attribute: "node", operator: "LIKE", value: "n9" }] }),
    );
    await world.advance(60_000);
    expect([count("crunch"), cluster.view("big").phase]).toEqual([16, "unplaceable"]);
  });

  it("takes the task that has its fixed port, and waits for its end", async () => {
    const ports = [{ name: "http", containerPort: 80, hostPort: 31_049, protocol: "tcp" } as const];
    cluster.stubborn.add("crunch");
    await world.put({ ...filler("crunch"), ports, killGraceMs: 60_000 });
    await world.advance(10_000);
    const holders = count("crunch");
    await world.put(firm("web", { ports }));
    expect(await reaches("web", 1, 13_000)).toBeGreaterThan(7000);
    expect(count("crunch")).toBe(holders - 1);
  });

  it("waits for the room of an instance that stops with the usual grace, and takes none", async () => {
    cluster.stubborn.add("old");
    await world.put(firm("old", { killGraceMs: usualKillGraceMs }));
    await world.put(filler("crunch"));
    await reaches("crunch", 15);
    const fillers = () => cluster.running("crunch").map(({ spec }) => spec.id);
    const before = fillers();
    await world.settled(world.services().deleteService("old"));
    await world.put(firm("web"));
    await reaches("web", 1, usualKillGraceMs + 5000);
    expect(fillers()).toEqual(before);
  });

  it("tries another node when its victim's engine hangs", async () => {
    await fill();
    let stuck: string | undefined;
    for (const { name, engine } of world.machines.values()) {
      const stop = engine.stop.bind(engine);
      engine.stop = (...given) =>
        (stuck ??= name) === name ? new Promise(() => undefined) : stop(...given);
    }
    await world.put(firm("web"));
    await reaches("web", 1, 60_000);
    expect(cluster.running("web")[0]?.node).not.toBe(stuck);
  });

  it("is updated beside its old instance, and fits in a dry run", async () => {
    await world.put(firm("web", { cpus: 0.9 }));
    await world.put(filler("crunch"));
    await reaches("crunch", 15);
    expect(world.services().dryRun(firm("more", { instances: 4 })).placed).toBe(4);
    await world.put(firm("web", { cpus: 0.9, image: "web:2" }));
    let fewest = 1;
    await cluster.world.waitFor(
      "the update",
      () => ((fewest = Math.min(fewest, count("web"))), cluster.view("web").phase === "running"),
    );
    expect(fewest).toBe(1);
  });

  it("of a service that runs everywhere gets room on each node", async () => {
    await fill();
    await world.put(firm("logs", { everywhere: true }));
    await reaches("logs", 4, 10_000);
    expect(count("crunch")).toBe(12);
  });
});

describe.each(["api", "zip"])("the instances of '%s' above its min", (name) => {
  const database = { ...db, cpus: 0.9 };
  const greedy = (more: Partial<ServiceSpec> = {}) =>
    scaled(name, { min: 2, max: 30, on: sources.http(name) }, { cpus: 0.9, ...more });
  const takenBack = () => cluster.view(name).scale?.takenBack;

  async function crowd(instances: number, more?: Partial<ServiceSpec>): Promise<void> {
    cluster.setLoad(name, 300);
    await world.put(greedy(more));
    await reaches(name, instances);
  }

  async function startDb(): Promise<void> {
    await cluster.storage.declare("data");
    await world.put(database);
    await reaches("db", 1);
  }

  it("leave an instance its room through an update and a back-off, as do waiting services and jobs", async () => {
    await startDb();
    await crowd(15);
    await world.put({ ...database, image: "db:2" });
    await world.waitFor("the update", () => cluster.view("db").updated === 1, 20_000);
    expect(takenBack()).toBe(0);
    await world.put(firm(`${name}-all`, { cpus: 0.9, instances: 20 }));
    await cluster.putJob({ name: "late", image: "job:1", cpus: 0.9, memMiB: 200 });
    await reaches(`${name}-all`, 13);
    await world.advance(20_000);
    await world.settled(cluster.jobs.startRun("late", { args: [], env: {} }));
    for (let crashes = 0; crashes < 5; crashes++) {
      cluster.crash("db");
      await reaches("db", 1, 15_000);
    }
    cluster.crash("db");
    await world.advance(10_000);
    expect(JSON.stringify(world.services().why(`${name}-all`).refusals)).toContain("kept for 'db'");
    await reaches("db", 1, 15_000);
    expect([count(name), count("late")]).toEqual([2, 0]);
  });

  it("give way to a new service with their whole grace, and return afterwards", async () => {
    cluster.stubborn.add(name);
    await crowd(16, { killGraceMs: 90_000 });
    expect(world.services().dryRun(firm("web", { cpus: 0.9, instances: 20 })).placed).toBe(14);
    await world.put(firm("web", { cpus: 0.9 }));
    await world.advance(5000);
    expect(world.services().why("web").summary).toContain("stopping to make room");
    expect(await reaches("web", 1, 90_000)).toBeGreaterThan(80_000);
    expect([takenBack(), world.services().why(name).failures]).toEqual([1, []]);
    await world.settled(world.services().deleteService("web"));
    await reaches(name, 16, 10_000);
  });

  it.each([1, 2])(
    "give way at once to %i instances on nodes that were made smaller",
    async (instances) => {
      let cpus = 4;
      cluster = await new PoolCluster("smaller", {
        adjust: (options) => ({ ...options, resources: { ...options.resources, cpus } }),
        // The invariants take a node that runs more than it has for a fault of the master.
        unchecked: true,
      }).start();
      ({ world } = cluster);
      await crowd(16);
      cpus = 3;
      for (const node of world.names) {
        world.killAgent(node);
        world.startAgent(node);
        await world.advance(15_000);
      }
      expect(count(name)).toBe(16);
      await world.put(firm("web", { cpus: 0.9, instances }));
      await reaches("web", instances, 10_000);
    },
  );

  it("give way only after all that yields, and never to another service's extra instances", async () => {
    await fill();
    cluster.setLoad(name, 120);
    await world.put(greedy());
    await reaches(name, 12, 20_000);
    await world.put(firm("web", { cpus: 0.9, instances: 3 }));
    await reaches("web", 3, 10_000);
    expect([count("crunch"), takenBack()]).toEqual([1, 0]);
    cluster.setLoad("shop", 300);
    await world.put(scaled("shop", { min: 2, max: 30, on: sources.requests }, { cpus: 0.9 }));
    await world.advance(120_000);
    expect(["crunch", "shop", name].map(count)).toEqual([0, 2, 11]);
  });
});

describe("yielding workloads", () => {
  const job = { image: "job:1", cpus: 0.9, memMiB: 200 };

  it("share what is idle evenly, once tasks have run for a minute", async () => {
    await fill();
    await cluster.putJob({ ...job, name: "etl", parallel: 20, yields: true, mayRepeat: true });
    await world.settled(cluster.jobs.startRun("etl", { args: [], env: {} }));
    await world.advance(45_000);
    expect(count("etl")).toBe(0);
    await world.advance(60_000);
    expect([count("etl"), count("crunch")]).toEqual([8, 8]);
  });

  it("lose no retry to a firm job", async () => {
    cluster.runsMs.set("etl", 30_000).set("urgent", 5000);
    await cluster.putJob({
      ...job,
      name: "etl",
      parallel: 16,
      retries: 0,
      yields: true,
      mayRepeat: true,
    });
    await cluster.putJob({ ...job, name: "urgent", parallel: 3 });
    await world.settled(cluster.jobs.startRun("etl", { args: [], env: {} }));
    await reaches("etl", 16);
    await world.settled(cluster.jobs.startRun("urgent", { args: [], env: {} }));
    await reaches("urgent", 3, 6000);
    await cluster.world.waitFor(
      "the run's end",
      () => cluster.jobs.job("etl").last?.endedMs !== undefined,
    );
    expect(cluster.jobs.job("etl").last).toMatchObject({ state: "succeeded" });
    expect(cluster.jobs.job("etl").last?.attempts).toHaveLength(19);
  });

  it("wait for spare capacity without failing, and say so", async () => {
    await world.put(firm("all", { instances: 16, cpus: 0.9 }));
    await reaches("all", 16);
    await cluster.putJob({ ...job, name: "etl", yields: true, mayRepeat: true });
    await world.settled(cluster.jobs.startRun("etl", { args: [], env: {} }));
    await world.advance(600_000);
    expect(cluster.jobs.whyJob("etl").summary).toContain("has enough spare capacity");
    await world.settled(world.services().deleteService("all"));
    await reaches("etl", 1, 10_000);
  });

  it("are updated in a full cluster", async () => {
    await fill(2);
    await world.put({ ...filler("crunch", 2), image: "crunch:2" });
    await cluster.world.waitFor("the update", () => cluster.view("crunch").updated === 16, 600_000);
    expect(cluster.view("crunch").phase).toBe("running");
  });

  it("give way to a role's guarantee, and stay within a limit", async () => {
    await fill();
    const setRole = (name: string, terms: object) =>
      world.settled(
        world.masterControl().putRole({ name, weight: 1, guarantee: {}, limit: {}, ...terms }),
      );
    await setRole("analytics", { guarantee: { memMiB: 1500 } });
    await world.advance(30_000);
    expect(count("crunch")).toBe(12);
    await setRole("services", { limit: { cpus: 13 } });
    await setRole("analytics", {});
    await world.advance(30_000);
    expect(count("crunch")).toBe(14);
  });
});
