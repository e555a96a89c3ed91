import {
  type SimulatedCluster,
  startSimulatedCluster,
} from "../../../agent/test/benches/simulated-cluster";
import { encodeAccessKey } from "../../src/resources/keys/access-key";
import { Driver, type Model } from "./driver";

jest.setTimeout(60_000);

let simulated: SimulatedCluster;
let cluster: string;
let terraform: Driver;

beforeAll(async () => {
  simulated = await startSimulatedCluster({ size: "empty" });
  const { url, ca, token } = simulated;
  cluster = encodeAccessKey({ cluster: "sim", endpoints: [url], ca, token });
  terraform = new Driver("covey_fence", { accessKey: cluster });
});
afterAll(() => simulated.close());

const fence = (more: Model = {}): Model => ({
  ...{ cluster, cloud: "hetzner", secret: "hunter2", servers: [{ node: "n1", id: "7" }] },
  ...more,
});

it("is read, imported and removed, and the cluster never shows its secret", async () => {
  const made = await terraform.apply(fence());
  expect([made.error, await terraform.isSettled(fence(), await terraform.read(made))]).toEqual([
    "",
    true,
  ]);
  const { state } = await terraform.import("fence");
  expect(state).toMatchObject({ cloud: "hetzner", after_ms: 300_000, servers: [{ id: "7" }] });
  expect(JSON.stringify(state)).not.toContain("hunter2");
  await terraform.apply(fence({ secret: "another" }), made);
  expect(await terraform.isSettled(fence(), await terraform.read(made))).toBe(false);
  await terraform.destroy(made);
  expect((await terraform.read(made)).state).toBeUndefined();
});

it.each([
  [{ cloud: "aws", region: "eu-central-1" }, "needs 'accessKeyId'"],
  [{ servers: ["n1", "n2"].map((node) => ({ node, id: "7" })) }, "server 7 is listed twice"],
  [{ after_ms: 1000 }, "30000"],
])("refuses %j", async (more, said) => {
  expect(JSON.stringify(await terraform.validate(fence(more)))).toContain(said);
});
