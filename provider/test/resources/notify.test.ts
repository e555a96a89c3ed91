import { accessKey, Driver } from "./driver";
import { FakeCluster } from "./fake-cluster";

jest.setTimeout(30_000);

const url = "https://hooks.example/s3cret";
let fake: FakeCluster;
let cluster: string;
let terraform: Driver;

beforeEach(async () => {
  fake = await FakeCluster.make();
  cluster = accessKey([await fake.listen()]);
  terraform = new Driver("covey_notify", { accessKey: cluster });
});
afterEach(() => fake.close());

test.each([
  { receivers: [{ url: `${url}\n`, format: "ntfy" }] },
  { receivers: [], heartbeat: { url } },
])("%j is settled, until somebody else changes or removes it", async (settings) => {
  const config = { cluster, ...settings };
  const made = await terraform.apply(config);
  expect(made.error).toBe("");
  expect(await terraform.isSettled(config, await terraform.read(made))).toBe(true);
  expect(await terraform.apply(config, await terraform.import("notify"))).toMatchObject({
    state: made.state,
  });
  await terraform.apply({ cluster, receivers: [{ url: `${url}2`, format: "ntfy" }] }, made);
  expect(await terraform.isSettled(config, await terraform.read(made))).toBe(false);
  await terraform.destroy(made);
  expect((await terraform.read(made)).state).toBeUndefined();
});

test.each([
  [[], "has no receiver or heartbeat"],
  [["hooks.example/s3cret"], "a URL of http or https"],
  [["https://hooks.example:port/s3cret"], "no valid host or port"],
  [[url, url], "receiver 2 has the URL of an earlier one"],
])("the plan refuses %j without showing it", async (urls, why) => {
  const said = JSON.stringify(
    await terraform.validate({ cluster, receivers: urls.map((one) => ({ url: one })) }),
  );
  expect(said).toContain(why);
  expect(said).not.toContain("s3cret");
});
