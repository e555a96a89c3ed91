import { DeployBench } from "../../../../test/benches/deploy-bench";
import { serviceSpec } from "../../../../test/samples/specs";
import { changedFields } from "./history";

let bench: DeployBench;
beforeEach(async () => {
  bench = await DeployBench.with("n1", "n2", "n3");
});

const history = () => bench.cluster.settled(bench.services.serviceHistory("web"));

describe("the history of a service", () => {
  it("says who changed what and when, and outlives the master", async () => {
    await bench.deploy({}, "anna");
    await bench.pass(15_000);
    await bench.deploy({ image: "web:2", env: { LEVEL: "debug" } }, "ben");
    await bench.pass(20_000);
    await bench.cluster.changeMaster();
    await bench.pass(1000);
    const entries = await history();
    expect(entries.map(({ by, image, changed, state }) => [by, image, changed, state])).toEqual([
      ["ben", "web:2", ["env.LEVEL", "image"], "current"],
      ["anna", "web:1", [], "replaced"],
    ]);
    expect(entries[0]?.atMs).toBeGreaterThan(entries[1]?.atMs ?? Infinity);
    expect(JSON.stringify(entries)).not.toContain("debug");
  });

  it("tells by the definition which changes need new containers", async () => {
    await bench.deploy();
    await bench.deploy({ env: { tags: "a" }, killGraceMs: 1234, tags: ["a"], instances: 1 });
    const [newest] = await history();
    expect(newest?.changed).toEqual(expect.arrayContaining(["env.tags", "killGraceMs", "tags"]));
    expect(newest?.replacing).toEqual(["env.tags"]);
  });

  it("has a change whose record is still being written", async () => {
    let write = (): void => undefined;
    bench.cluster.store.recordsWaitFor = new Promise((resolve) => (write = resolve));
    await bench.deploy();
    await bench.pass(100);
    const entries = bench.services.serviceHistory("web");
    await bench.pass(100);
    write();
    expect(await bench.cluster.settled(entries)).toHaveLength(1);
  });

  it("keeps ten changes, and nothing of a service that was deleted", async () => {
    for (let instances = 1; instances <= 14; instances++) await bench.deploy({ instances });
    expect(await history()).toHaveLength(10);
    await bench.cluster.settled(bench.services.deleteService("web"));
    await bench.pass(1000);
    await bench.deploy();
    expect(await history()).toHaveLength(1);
  });

  it("names a version that was rolled back as bad, and why", async () => {
    await bench.deploy();
    await bench.pass(15_000);
    const { version } = await bench.deploy({ image: "web:2" });
    await bench.crash(version);
    const [current, bad] = await history();
    expect(current).toMatchObject({ image: "web:1", state: "current" });
    expect(current?.note).toMatch(`version ${version} was rolled back: 3 of its instances ended`);
    expect(bad).toMatchObject({ image: "web:2", state: "bad" });
  });
});

describe("a rollback by hand", () => {
  it("brings the last good version back, with as many instances as are wanted", async () => {
    await bench.deploy();
    await bench.pass(15_000);
    const good = bench.view().version;
    await bench.deploy({ image: "web:2", instances: 5 });
    await bench.pass(3000);
    const view = await bench.cluster.settled(bench.services.rollbackService("web"));
    expect(view).toMatchObject({ version: good, spec: { image: "web:1", instances: 5 } });
  });

  it("goes to any version in the history, and refuses others", async () => {
    const { version } = await bench.deploy();
    for (const image of ["web:2", "web:3"]) {
      await bench.deploy({ image });
      await bench.pass(40_000);
    }
    await expect(
      bench.cluster.settled(bench.services.rollbackService("web", "nope")),
    ).rejects.toThrow("has no version 'nope' to go back to: 'covey history web' lists them");
    await bench.cluster.settled(bench.services.rollbackService("web", version));
    await bench.pass(40_000);
    expect(bench.view()).toMatchObject({ version, phase: "running", spec: { image: "web:1" } });
  });

  it("is refused for a service with one version", async () => {
    await bench.deploy();
    await expect(bench.cluster.settled(bench.services.rollbackService("web"))).rejects.toThrow(
      "has no earlier version",
    );
  });
});

test("the fields that differ are named without their values", () => {
  const before = serviceSpec("web", { env: { A: "1", B: "2" }, tags: ["a"] });
  const after = serviceSpec("web", { env: { A: "3", C: "4" }, update: { canary: 1 } });
  expect(changedFields(before, after)).toEqual(["env.A", "env.B", "env.C", "tags", "update"]);
  expect(changedFields(before, { ...before, version: "x" })).toEqual([]);
});
