import { UNKNOWN } from "../../src/plugin";
import { aService } from "./a-service";
import { Driver, type Model, type Outcome } from "./driver";
import type { FakeCluster } from "./fake-cluster";

jest.setTimeout(30_000);

let cluster: FakeCluster;
let key: unknown;

beforeEach(async () => {
  const made = await aService();
  cluster = made.cluster;
  key = made.config["cluster"];
});
afterEach(() => cluster.close());

/** The system `db` of this scope. */
function db(scope: string, port: number, more: Model = {}): Model {
  const name = `${scope}-db`;
  const system = { kind: "PostgreSQL", name };
  const common = { cluster: key, image: "db", network: "host" };
  return { ...common, name, scope, system, shared_ports: [port], ...more };
}

const deployed = (config: Model) => new Driver("covey_service").apply(config);

async function refusalOf(config: Model, prior?: Outcome, planner = new Driver("covey_service")) {
  const { diagnostics } = await planner.plan(config, prior);
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  return errors.map(({ summary, detail }) => `${summary}. ${detail}`).join();
}

describe("two systems with one port", () => {
  const taken = "Services 'b-db' and 'a-db' both need port 12000";

  it("are refused if another stack has deployed the first, and each way out works", async () => {
    await deployed(db("a", 12_000));
    expect(await refusalOf(db("b", 12_000))).toContain(taken);
    expect(await refusalOf(db("b", 12_001))).toBe("");
    const constraints = [{ attribute: "rack", operator: "CLUSTER", value: "2" }];
    expect(await refusalOf(db("b", 12_000, { constraints }))).toBe("");
  });

  it("are refused in the plan that makes the cluster", async () => {
    const planner = new Driver("covey_service");
    const first = { cluster: UNKNOWN };
    expect(await refusalOf(db("a", 12_000, first), undefined, planner)).toBe("");
    expect(await refusalOf(db("b", 12_000, first), undefined, planner)).toContain(taken);
  });

  it("are accepted outside scopes, and may then move into scopes", async () => {
    await deployed(db("a", 5432, { scope: null }));
    const second = await deployed(db("b", 5432, { scope: null }));
    expect(await refusalOf(db("b", 5432), second)).toBe("");
  });
});

describe("a port that the user has not touched", () => {
  it.each([
    ["into", db.bind(null, "a", 5432, { scope: null }), {}],
    ["out of", db.bind(null, "a", 5432), { scope: null }],
  ])("does not change when a system moves %s a scope", async (_way, before, change) => {
    const prior = await deployed(before());
    expect(await refusalOf(db("a", 12_000, change), prior)).toContain("change 5432 to 12000. Keep");
    expect(await refusalOf(db("a", 5432, change), prior)).toBe("");
  });

  it("does not change by a rename, which may keep the former port", async () => {
    await deployed(db("a", 12_000));
    const system = { kind: "PostgreSQL", name: "a-new", renamed_from: "a-db" };
    const renamed = (port: number) => db("a", port, { name: "a-new", system });
    expect(await refusalOf(renamed(13_000))).toContain("change 12000 to 13000");
    expect(await refusalOf(renamed(12_000))).toBe("");
  });
});

it("lets the user change the port of a system that stays in its scope", async () => {
  expect(await refusalOf(db("a", 13_000), await deployed(db("a", 12_000)))).toBe("");
});
