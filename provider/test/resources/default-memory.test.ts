import { UNKNOWN } from "../../src/plugin";
import { accessKey, Driver, type Model } from "./driver";
import { FakeCluster } from "./fake-cluster";

jest.setTimeout(30_000);

let cluster: FakeCluster;
let key: string;

beforeAll(async () => {
  cluster = await FakeCluster.make();
  key = accessKey([await cluster.listen()]);
});
afterAll(() => cluster.close());

async function warningsOf(type: string, more: Model): Promise<string[]> {
  const config = { name: "app", cluster: key, image: "nginx", ...more };
  const { diagnostics } = await new Driver(type, { accessKey: key }).plan(config);
  return diagnostics.map(({ summary }) => summary);
}

describe.each<[string, string, Model]>([
  ["covey_service", "an image of the same apply", { image: UNKNOWN }],
  ["covey_service", "a built image", { image: `covey.invalid/app@sha256:${"a".repeat(64)}` }],
  ["covey_job", "an image of the same apply", { image: UNKNOWN }],
  ["covey_job", "a run at each deploy", { run_on_deploy: true }],
])("a new %s with %s", (type, _, more) => {
  it("is warned of the default memory", async () => {
    expect(await warningsOf(type, more)).toEqual([expect.stringMatching(/'app' sets no memory$/)]);
  });

  it.each([{ memory_mib: 64 }, { memory_mib: 256, memory_limit_mib: 1024 }])(
    "is not after following the advice with %j",
    async (sizes) => {
      expect(await warningsOf(type, { ...more, ...sizes })).toEqual([]);
    },
  );
});

it.each(["covey_service", "covey_job"])("%s with a public image is not warned", async (type) => {
  expect(await warningsOf(type, {})).toEqual([]);
});
