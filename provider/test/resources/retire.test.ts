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

  it.each([
    ["gives way to a service that lacks room", "resources", ["shop"]],
    ["stays if the new service has a wrong constraint", "constraint", ["web", "shop"]],
  ])("%s", async (_, rule, left) => {
    cluster.views = [{ phase: "unplaceable" }];
    cluster.why = { refusals: [{ node: "n1", rule, message: "no" }], failures: [] };
    await terraform.apply({ ...service, name: "shop", timeouts: { create: "9s" } });
    expect([...cluster.services.keys()]).toEqual(left);
  });
});
