import { DeployBench } from "../../../../test/benches/deploy-bench";

let bench: DeployBench;
beforeEach(async () => {
  bench = await DeployBench.with("n1", "n2", "n3");
  await bench.deploy();
  await bench.pass(15_000);
});

describe("a new version that does not become healthy", () => {
  it("is rolled back: the last good one is whole again, and the reason stays", async () => {
    const good = bench.view().version;
    const { version } = await bench.deploy({ image: "web:2" });
    expect(bench.view().fallback).toBe(good);
    await bench.crash(version);
    expect(bench.view()).toMatchObject({ version: good, phase: "running", healthy: 4, updated: 4 });
    expect(bench.view().spec.image).toBe("web:1");
    expect(bench.view().rolledBack).toMatchObject({
      from: version,
      why: expect.stringMatching(/instances ended; the last: exit code 9$/) as string,
    });
    await bench.cluster.changeMaster();
    await bench.pass(1000);
    expect(bench.view().rolledBack?.from).toBe(version);
  });

  it.each([
    ["the next deploy", () => bench.deploy()],
    ["an hour", () => bench.pass(3_600_000)],
  ])("is no longer reported after %s, by the next master either", async (_, then) => {
    const { version } = await bench.deploy({ image: "web:2" });
    await bench.crash(version);
    expect(bench.view().rolledBack).toBeDefined();
    await then();
    expect(bench.view().rolledBack).toBeUndefined();
    await bench.cluster.changeMaster();
    expect(bench.view().rolledBack).toBeUndefined();
  });

  it("is rolled back by the next master, if the one that saw it dies", async () => {
    const good = bench.view().version;
    const { version } = await bench.deploy({ image: "web:2" });
    await bench.crash(version, 1);
    await bench.cluster.changeMaster();
    await bench.crash(version);
    expect(bench.view()).toMatchObject({ version: good, phase: "running", updated: 4 });
  });

  it("is rolled back even if the good one was replaced right after its deploy", async () => {
    const { version: good } = await bench.deploy({ image: "web:2" });
    await bench.pass(13_000);
    expect(bench.view()).toMatchObject({ version: good, phase: "running", updated: 4 });
    const { version } = await bench.deploy({ image: "web:3" });
    expect(bench.view().fallback).toBe(good);
    await bench.crash(version);
    expect(bench.view()).toMatchObject({ version: good, phase: "running", updated: 4 });
  });

  it.each([
    ["before the agents have reported", true],
    ["as soon as the agents have reported", false],
  ])("goes back one release, not two, if a new master gets it %s", async (_, isEarly) => {
    const { version: good } = await bench.deploy({ image: "web:2" });
    await bench.pass(13_000);
    const deploy = () => bench.deploy({ image: "web:3" });
    await bench.cluster.changeMaster(0, isEarly ? deploy : undefined);
    if (!isEarly) await deploy();
    await bench.crash(bench.view().version);
    expect(bench.view()).toMatchObject({ version: good, phase: "running", updated: 4 });
  });

  it("does not go back to an unfinished release that a new master found", async () => {
    const good = bench.view().version;
    await bench.deploy({ image: "web:2" });
    await bench.cluster.changeMaster(0, () => bench.deploy({ image: "web:3" }));
    await bench.crash(bench.view().version);
    expect(bench.view().version).toBe(good);
  });

  it("costs no old instance if it ends soon after its start, though it has no check", async () => {
    const good = bench.view().version;
    const { version } = await bench.deploy({ image: "web:2" });
    for (let round = 0; round < 10; round++) {
      await bench.crash(version, 1, 1000);
      expect(bench.versions()[good]).toBe(4);
    }
    expect(bench.view().rolledBack?.from).toBe(version);
  });

  it("leaves the reason of each node, if none has room for it", async () => {
    await bench.deploy({ cpus: 64 });
    await bench.pass(70_000);
    expect(bench.view().rolledBack?.refusals).toMatchObject(
      ["n1", "n2", "n3"].map((node) => ({ node, rule: "resources" })),
    );
  });

  it("stays if the service says so", async () => {
    const { version } = await bench.deploy({ image: "web:2", rollback: false });
    await bench.crash(version);
    expect(bench.view()).toMatchObject({ version, phase: "failing" });
  });

  it("comes back with the number of instances that was wanted last", async () => {
    await bench.deploy({ instances: 5 });
    await bench.pass(15_000);
    const { version } = await bench.deploy({ instances: 5, image: "web:2" });
    await bench.crash(version);
    expect(bench.view()).toMatchObject({ phase: "running", updated: 5 });
  });
});

describe("a first version", () => {
  it("that is bad has nothing to go back to, and stays", async () => {
    await bench.cluster.settled(bench.services.deleteService("web"));
    await bench.pass(1000);
    const { version } = await bench.deploy({ image: "web:3" });
    await bench.crash(version);
    expect(bench.view()).toMatchObject({ version, phase: "failing" });
  });
});

describe("a manual rollback after a new password", () => {
  const url = (password: string, database = "shop") =>
    `postgres://shop:${password}@database-url.uses.internal:5432/${database}?sslmode=disable`;
  const deploy = async (image: string, values: Record<string, string>, target = "db--primary") => {
    const secrets = Object.entries(values).map(([name, value]) => ({ name, value, digest: value }));
    const links = { "database-url.uses.internal": target };
    const { version } = await bench.deploy({ image, links, provision: { secrets } });
    await bench.pass(15_000);
    return version;
  };
  const rollBack = async (to?: string) => {
    await bench.cluster.settled(bench.services.rollbackService("web", to));
    await bench.pass(15_000);
    const running = [...bench.cluster.agents.values()].flatMap(({ tasks }) => [...tasks.values()]);
    const said = running.map(({ spec: { image, provision } }) =>
      [image, ...(provision?.secrets ?? []).map(({ value }) => value)].join(" "),
    );
    return [...new Set(said)];
  };

  it("brings the program and its own secrets back, but keeps the password of `uses`", async () => {
    await deploy("web:2", { DATABASE_URL: url("old"), KEY: "https://a:old@example.org" });
    await deploy("web:3", { DATABASE_URL: url("n%40w"), KEY: "https://a:typo@example.org" });
    expect(await rollBack()).toEqual([`web:2 ${url("n%40w")} https://a:old@example.org`]);
  });

  it.each([
    ["database", url("new", "other"), "db--primary"],
    ["server", url("new"), "other--primary"],
  ])("goes back to the earlier login if the present one is for another %s", async (_, now, at) => {
    await deploy("web:2", { DATABASE_URL: url("old") });
    await deploy("web:3", { DATABASE_URL: now }, at);
    expect(await rollBack()).toEqual([`web:2 ${url("old")}`]);
  });

  it("is refused if only the password would go back, and names the way to an earlier version", async () => {
    const first = await deploy("web:2", { DATABASE_URL: url("old") });
    await deploy("web:3", { DATABASE_URL: url("old") });
    await deploy("web:3", { DATABASE_URL: url("new") });
    await expect(rollBack()).rejects.toThrow(/differs only in a password .* by --to/);
    expect(await rollBack(first)).toEqual([`web:2 ${url("new")}`]);
  });
});
