/** Load balancers that an earlier version of the provider made: its state, and its service. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { withProviderData } from "../../src/plugin";
import { InProcessTerraform } from "../../src/plugin/testing";
import type { TestPrior, TestState } from "../../src/plugin/testing";
import { loadBalancerResource } from "../../src/resources";
import type { ProviderData } from "../../src/resources";
import { accessKey, clusterName, providerData } from "./driver";
import type { Model } from "./driver";
import { FakeCluster } from "./fake-cluster";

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
const type = "covey_load_balancer";

beforeEach(async () => {
  cluster = await FakeCluster.make();
  key = accessKey([await cluster.listen()]);
  const data = providerData({ accessKey: key });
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
