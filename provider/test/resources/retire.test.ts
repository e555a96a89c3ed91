import { aService } from "./a-service";
import type { Driver, Model, Outcome } from "./driver";
import type { FakeCluster } from "./fake-cluster";

jest.setTimeout(60_000);

let cluster: FakeCluster;
let service: Model;
let terraform: Driver;

beforeEach(async () => {
  ({ cluster, config: service, terraform } = await aService());
});
afterEach(() => cluster.close());

describe("a removed service that something leads to", () => {
  let removed: Outcome;

  beforeEach(async () => {
    cluster.users.set("web", ["service 'front'"]);
    cluster.tasks = [[{ id: "web.1", node: "n1", state: "TASK_RUNNING" }]];
    removed = await terraform.destroy(await terraform.apply(service));
  });

  it("leaves the state and runs on", () => {
    expect(removed).toMatchObject({ state: undefined, error: "" });
    expect(removed.warnings).toMatchObject([
      { summary: "Service 'web' runs until nothing leads to it" },
    ]);
    expect([...cluster.services.keys()]).toEqual(["web"]);
  });

  it("is taken over by a program that declares it again", async () => {
    expect((await terraform.apply(service)).error).toBe("");
    expect(cluster.retired.size).toBe(0);
  });

  const lacking = (memMiB: number, node = "n1") => ({
    node,
    rule: "resources",
    needed: { memMiB },
    free: { memMiB: 100 },
  });

  it.each([
    ["gives way to a service that fits in its room", lacking(101), true],
    ["gives way to a service that needs its port", { node: "n1", rule: "port" }, true],
    ["stays if the new service is too large even without it", lacking(65_536), false],
    ["stays if the room is missing on another node", lacking(101, "n2"), false],
    ["stays if the new service has a wrong constraint", { node: "n1", rule: "constraint" }, false],
  ])("%s, as the plan says", async (_, refusal, stops) => {
    const refusals = [{ ...refusal, message: "no" }];
    cluster.views = [{ phase: "unplaceable" }];
    cluster.why = { refusals, failures: [] };
    cluster.dryRun = { wanted: 1, placed: 0, summary: "no room", refusals };
    const shop = { ...service, name: "shop", timeouts: { create: "9s" } };
    const said = (await terraform.plan(shop)).diagnostics.map(({ summary }) => summary);
    expect(said.includes("Stopping the retired service 'web' may fail requests")).toBe(stops);
    await terraform.apply(shop);
    expect([...cluster.services.keys()]).toEqual(stops ? ["shop"] : ["web", "shop"]);
  });

  it("stays if the room of another retired service is enough, or if its own cannot help", async () => {
    for (const [name, node, memory_mib] of [
      ["far", "n2", 4096],
      ["large", "n1", 4096],
    ] as const) {
      cluster.users.set(name, ["service 'front'"]);
      cluster.tasksOf.set(name, [{ id: `${name}.1`, node, state: "TASK_RUNNING" }]);
      await terraform.destroy(await terraform.apply({ ...service, name, memory_mib }));
    }
    const refusals = [{ ...lacking(4000), message: "no" }];
    cluster.views = [{ phase: "unplaceable" }];
    cluster.why = { refusals, failures: [] };
    cluster.dryRun = { wanted: 1, placed: 0, summary: "no room", refusals };
    const shop = { ...service, name: "shop", timeouts: { create: "9s" } };
    const said = (await terraform.plan(shop)).diagnostics.map(({ summary }) => summary);
    expect(said.join().match(/(?<=retired service ')\w+/g)).toEqual(["large", "web"]);
    await terraform.apply(shop);
    expect([...cluster.services.keys()]).toEqual(["web", "far", "shop"]);
  });

  it("stays while preemption can make the room", async () => {
    cluster.views = [{ phase: "unplaceable" }];
    cluster.why = { refusals: [{ ...lacking(101), message: "no" }], failures: [] };
    cluster.dryRun = { wanted: 1, placed: 1, summary: "", refusals: [] };
    await terraform.apply({ ...service, name: "shop", timeouts: { create: "9s" } });
    expect([...cluster.services.keys()]).toEqual(["web", "shop"]);
  });
});
