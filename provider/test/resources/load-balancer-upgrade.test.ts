/** Load balancers that an earlier version of the provider made: its state, and its service. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { errorAlertOf, reportsVariable } from "../../../agent/src/model/requests";
import { withProviderData } from "../../src/plugin";
import { InProcessTerraform } from "../../src/plugin/testing";
import type { TestPrior, TestState } from "../../src/plugin/testing";
import { loadBalancerResource, PlanRecord } from "../../src/resources";
import type { ProviderData } from "../../src/resources";
import { statusTokenOf } from "../../src/resources/load-balancer/status-token";
import { accessKey, clusterName, providerData } from "./driver";
import type { Model } from "./driver";
import { FakeCluster } from "./fake-cluster";
import ofVersion4 from "./released/load-balancer-0.4.0.json";

jest.setTimeout(30_000);

interface Made {
  readonly config: Model;
  readonly state: Model;
  readonly put: Model;
}

const file = join(__dirname, "released/load-balancers.json");
const recorded = JSON.parse(readFileSync(file, "utf8")) as readonly Made[];

let cluster: FakeCluster;
let key: string;
let terraform: InProcessTerraform;
let data: ProviderData;
const type = "covey_load_balancer";

beforeEach(async () => {
  cluster = await FakeCluster.make();
  key = accessKey([await cluster.listen()]);
  data = providerData({ accessKey: key });
  terraform = new InProcessTerraform(
    withProviderData<ProviderData>().provider({
      name: "covey",
      address: "example.invalid/covey/covey",
      version: "0.0.0",
      schema: { attributes: {} },
      configure: () => data,
      resources: [loadBalancerResource],
    }),
  );
  await terraform.configure();
});
afterEach(() => cluster.close());

function found({ put, state }: Made): Promise<TestState> {
  const name = String(put["name"]);
  cluster.services.set(name, put);
  const stored = { ...state, cluster: key, id: `${clusterName}/${name}` };
  return terraform.upgrade(type, stored, 0);
}

async function apply(config: Model, prior: TestPrior): Promise<TestState> {
  const applied = await terraform.apply(type, config, prior);
  expect(applied.diagnostics).toEqual([]);
  // Terraform's next run has a plan of its own.
  Object.assign(data, { plan: new PlanRecord() });
  return applied;
}

describe.each(recorded.map((one) => [String(one.put["name"]), one] as const))(
  "load balancer '%s' of an earlier version",
  (_name, made) => {
    const config = (changes: Model = {}): Model => ({ ...made.config, cluster: key, ...changes });

    test("keeps its attributes, is updated once, and is settled then", async () => {
      const prior = await found(made);
      const read = await terraform.read(type, prior);
      expect((read.state as Model)["listeners"]).toEqual((prior.state as Model)["listeners"]);
      const updated = await terraform.read(type, await apply(config(), read));
      expect(cluster.puts).toMatchObject([{ sharedPorts: made.put["sharedPorts"] }]);
      expect(cluster.puts[0]?.["env"]).toHaveProperty("COVEY_STATUS_TOKEN");
      const next = await terraform.plan(type, config(), updated);
      expect(next).toMatchObject({ planned: updated.state, diagnostics: [] });
    });

    test("keeps a grace of 15 s until another change replaces its instances", async () => {
      const created = await apply(config(), await terraform.read(type, await found(made)));
      const [put = {}] = cluster.puts;
      const health = { ...(put["health"] as Model), graceMs: 15_000 };
      cluster.services.set(String(put["name"]), { ...put, health });
      const read = await terraform.read(type, created);
      expect(await terraform.plan(type, config(), read)).toMatchObject({ planned: read.state });

      const scaled = await apply(config({ instances: 7 }), read);
      const spread = await apply(config({ instances: null, everywhere: true }), scaled);
      await apply(config({ cpus: 3 }), spread);
      expect(cluster.puts).toMatchObject(
        [120_000, 15_000, 15_000, 120_000].map((graceMs) => ({ health: { graceMs } })),
      );
    });
  },
);

describe("a load balancer of 0.4.0, which has no request log", () => {
  const config = (changes: Model = {}): Model => ({
    ...ofVersion4.config,
    cluster: key,
    ...changes,
  });
  const env = (): Model => ({
    ...ofVersion4.put.env,
    COVEY_STATUS_TOKEN: statusTokenOf(key, "front"),
  });
  const deployed = async () =>
    terraform.read(type, await found({ ...ofVersion4, put: { ...ofVersion4.put, env: env() } }));

  test("has an empty plan, and keeps its instances when it gets more", async () => {
    const read = await deployed();
    expect(await terraform.plan(type, config(), read)).toMatchObject({ planned: read.state });
    await apply(config({ instances: 2 }), read);
    expect(cluster.puts).toMatchObject([{ container: ofVersion4.put.container }]);
    expect(cluster.puts[0]?.["env"]).toEqual(env());
  });

  test.each([
    [{ retries: 1 }, false],
    [{ request_figures: true }, true],
    [{ access_log: true }, true],
    [{ access_log: true, request_figures: false }, false],
    [{ error_alert: { percent: 0.5 } }, true],
  ])("gets the log with %j, and figures: %s", async (changes: Model, counts) => {
    const read = await terraform.read(type, await apply(config(changes), await deployed()));
    const variables = cluster.puts[0]?.["env"] as Record<string, string>;
    expect(variables).toHaveProperty("HAPROXY_REQUEST_LOG");
    expect(reportsVariable in variables).toBe(counts);
    expect(errorAlertOf(variables)).toEqual(
      changes["error_alert"] && { percent: 0.5, minErrors: 10 },
    );
    expect(await terraform.plan(type, config(changes), read)).toMatchObject({
      planned: read.state,
    });
  });
});
