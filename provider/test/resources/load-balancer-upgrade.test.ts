/** Load balancers that an earlier version of the provider made: its state, and its service. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { withProviderData } from "../../src/plugin";
import { InProcessTerraform } from "../../src/plugin/testing";
import type { TestPrior, TestState } from "../../src/plugin/testing";
import { PlanRecord } from "../../src/resources";
import type { ProviderData } from "../../src/resources";
import { loadBalancerResource } from "../../src/resources/load-balancer/load-balancer";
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
      expect(JSON.stringify(cluster.puts[0]?.["env"])).not.toContain("hunter");
      const next = await terraform.plan(type, config(), updated);
      expect(next).toMatchObject({ planned: updated.state, diagnostics: [] });
    });
  },
);
