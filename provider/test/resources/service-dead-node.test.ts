/** Deploys while a server is dead, so that some instances have no place. */
import { aService } from "./a-service";
import { Driver, type Model } from "./driver";
import type { FakeCluster } from "./fake-cluster";

jest.setTimeout(60_000);

let cluster: FakeCluster;
let service: Model;

beforeEach(async () => {
  ({ cluster, config: service } = await aService());
});
afterEach(() => cluster.close());

const short = (state: "updating" | "updated" | "held", updated: number) =>
  ({
    phase: "unplaceable",
    problem: "no node takes its next instance",
    running: 2,
    healthy: 2,
    updated,
    shortage: { state, lostNodes: ["n3"] },
  }) as const;

const front = (): Model => ({
  name: "front",
  cluster: service["cluster"],
  listeners: [{ port: 80, service: "web" }],
});

it.each([
  ["covey_service", () => service],
  ["covey_load_balancer", front],
])("%s is updated with a warning, and the next plan is empty", async (type, of) => {
  const terraform = new Driver(type);
  const config = { ...of(), instances: 3 };
  const made = await terraform.apply(config);
  cluster.views = [short("updating", 0), short("updating", 1), short("updated", 2)];
  const next = { ...config, image: "next:2" };
  const updated = await terraform.apply(next, made);
  expect(updated).toMatchObject({ error: "", state: { healthy: 2 } });
  expect(JSON.stringify(updated.warnings)).toMatch(/runs 2 of its 3 instances.*Node 'n3' is lost/);
  expect(await terraform.isSettled(next, await terraform.read(updated))).toBe(true);
});

it("a service on every node says which node it has not reached", async () => {
  cluster.views = [{ ...short("updated", 2), phase: "running", nodes: 2 }];
  const made = await new Driver("covey_load_balancer").apply({ ...front(), everywhere: true });
  expect(made.error).toBe("");
  expect(JSON.stringify(made.warnings)).toContain(
    "Node 'n3' is lost. A node gets this version when it",
  );
});

it("an update whose members must wait fails with the way out, and the next deploy ends it", async () => {
  const terraform = new Driver("covey_service");
  const made = await terraform.apply(service);
  cluster.views = [{ ...short("held", 0), fallback: "v1", problem: "run 'covey kill db.1'" }];
  const next = { ...service, image: "next:2" };
  const held = await terraform.apply(next, made);
  expect(held.error).toMatch(/waits for a node that is lost.*'n3'.*'covey kill db\.1'/);
  expect(await terraform.isSettled(next, await terraform.read(held))).toBe(false);
  cluster.views = [short("updated", 2)];
  expect((await terraform.apply(next, held)).error).toBe("");
});

it("a service whose only instance is on the lost node is stored, and blocks nothing", async () => {
  const terraform = new Driver("covey_service");
  const made = await terraform.apply({ ...service, instances: 1 });
  cluster.views = [{ ...short("held", 0), running: 0, healthy: 0, unfinished: true }];
  const next = { ...service, instances: 1, image: "next:2" };
  const stored = await terraform.apply(next, made);
  expect(stored.error).toBe("");
  expect(JSON.stringify(stored.warnings)).toMatch(/does not run, because.*Node 'n3' is lost/);
  expect(await terraform.isSettled(next, await terraform.read(stored))).toBe(true);
});

it("the plan seeks a successor only for the instances of a load balancer that run", async () => {
  const terraform = new Driver("covey_load_balancer");
  cluster.views = [short("updated", 2)];
  const made = await terraform.apply({ ...front(), instances: 3 });
  const said = async (placed: number): Promise<string[]> => {
    cluster.dryRun = { wanted: 3, placed, summary: "", refusals: [] };
    const plan = await terraform.plan({ ...front(), instances: 3, image: "next:2" }, made);
    return plan.diagnostics.map(({ detail }) => detail);
  };
  expect(await said(2)).toEqual([]);
  expect(await said(1)).toEqual([expect.stringContaining("To avoid that, free as much room")]);
});
