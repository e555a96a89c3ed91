/** Services that scale while their checks fail, and while their instances have open streams. */
import { streamsEndWithinMs } from "../../src/frameworks/services/scale/scaler";
import type { LoadSource } from "../../src/model/scale";
import type { ServiceSpec } from "../../src/model/service";
import { webOf } from "./cluster-stories";
import { downAfterMs, PoolCluster, scaled, sources } from "./pool-cluster";

jest.setTimeout(240_000);

const { ports, health } = webOf({});
const check = { ...health!, kind: "command", port: "", command: ["check"] } as const;

let cluster: PoolCluster;
let world: PoolCluster["world"];

const wish = (): number | undefined => cluster.view("shop").scale?.wish;
const serves = (count: number, withinMs?: number) =>
  world.waitFor(
    `${count} ready`,
    () => cluster.view("shop").healthy === count && cluster.running("shop").length === count,
    withinMs,
  );
const put = (on: LoadSource, more: Partial<ServiceSpec> = {}, min = 1) =>
  world.put(scaled("shop", { min, max: 12, on }, { ports, ...more }));

beforeEach(async () => {
  cluster = await new PoolCluster("overload").start();
  ({ world } = cluster);
});

/** The check of an instance fails while `fails` says so, by the time since its start. */
function failChecks(fails: (ageMs: number) => boolean): void {
  for (const { engine, time } of world.machines.values()) {
    const { program } = engine;
    engine.program = (spec, command, env) => {
      if (command[0] !== "check") return program!(spec, command, env);
      const { startedAtMs = 0 } = engine.all().find((one) => one.spec.id === spec.id) ?? {};
      return Promise.resolve({ exitCode: Number(fails(time.wallMs() - startedAtMs)), output: "" });
    };
  }
}

describe.each([
  ["turn unready", { readiness: check }],
  ["are killed by their health check", { health: check }],
])("overloaded instances that %s", (_how, checks) => {
  it.each([
    ["processor use", sources.cpu],
    ["requests", sources.requests],
    ["their own report", { ...sources.http("shop"), service: "shop" }],
  ])("make their service grow by %s", async (_name, on) => {
    // An instance can do 20, and a new one answers until requests have piled up.
    let load = 5;
    failChecks((ageMs) => ageMs > 2000 && load > 20 * cluster.running("shop").length);
    cluster.setLoad("shop", load);
    await put(on, checks);
    await serves(1);
    await world.advance(20_000);
    // The check fails before the master has read any of the new load.
    load = 60;
    await world.waitFor("the failed check", () => cluster.view("shop").healthy === 0);
    cluster.setLoad("shop", load);
    await world.waitFor("the recovery", () => cluster.view("shop").healthy >= 6, 60_000);
    await world.advance(30_000);
    expect(wish()).toBeLessThanOrEqual(8);
  });
});

it("the processor use of killed instances counts while their replacements start", async () => {
  let fails = false;
  failChecks(() => fails);
  cluster.setLoad("shop", 38);
  await put(sources.cpu, { health: check });
  await serves(4);
  await world.advance(10_000);
  fails = true;
  await world.waitFor("the kills", () => cluster.view("shop").failures >= 4);
  await world.advance(10_000);
  expect(cluster.view("shop").scale?.load).toBeCloseTo(1.9, 0);
});

it("the processor use of a start adds no instance", async () => {
  failChecks((ageMs) => ageMs < 30_000);
  cluster.setLoad("shop", 20);
  await put(sources.cpu, { readiness: check });
  await serves(1);
  cluster.setLoad("shop", 5);
  await world.advance(20_000);
  expect(wish()).toBe(1);
});

describe("scaling in", () => {
  const servers = (): string[] =>
    cluster
      .running("shop")
      .map(({ node, spec }) => `${world.addressOf(node)}:${spec.ports[0]?.hostPort}`);

  async function quietWithStreams(on: LoadSource, min: number): Promise<string[]> {
    cluster.setLoad("shop", 38);
    await put(on, {}, min);
    await serves(4);
    const streaming = servers().slice(-2);
    cluster.streams.set("shop", streaming);
    cluster.setLoad("shop", 0);
    await world.advance(3 * downAfterMs);
    expect(servers()).toEqual(streaming);
    return streaming;
  }

  it.each([
    ["requests", sources.requests, 1],
    ["processor use", sources.cpu, 1],
    ["a report, down to zero", sources.command("shop"), 0],
  ])("by %s stops an instance only when its streams have ended", async (_name, on, min) => {
    const streaming = await quietWithStreams(on, min);
    expect(cluster.view("shop").scale?.reason).toContain("open streams");
    cluster.streams.set("shop", streaming.slice(1));
    await serves(1, 10_000);
    expect(servers()).toEqual(streaming.slice(1));
    cluster.streams.delete("shop");
    await serves(min, 10_000);
  });

  it("does not take silent load balancers for the end of the streams", async () => {
    const streaming = await quietWithStreams(sources.cpu, 1);
    cluster.nonsense.set("shop", "silence");
    await world.advance(streamsEndWithinMs / 20);
    expect(servers()).toEqual(streaming);
  });
});
