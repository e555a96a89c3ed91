import { UNKNOWN } from "../../src/plugin";
import { aService } from "./a-service";
import { Driver, type Model } from "./driver";
import type { FakeCluster } from "./fake-cluster";

jest.setTimeout(30_000);

let cluster: FakeCluster;
let service: Model;

beforeEach(async () => {
  ({ cluster, config: service } = await aService());
});
afterEach(() => cluster.close());

type Update = readonly [before: Model, change: Model];

/** The summaries of one plan's warnings of failing requests. */
async function warningsOf(...updates: readonly Update[]): Promise<string[]> {
  const planner = new Driver("covey_service");
  const summaries: string[] = [];
  for (const [before, change] of updates) {
    const config = { ...service, instances: 1, ...before };
    const prior = await new Driver("covey_service").apply(config);
    const { diagnostics } = await planner.plan({ ...config, ...change }, prior);
    summaries.push(...diagnostics.map(({ summary }) => summary));
  }
  return summaries.filter((one) => one.includes("may fail requests"));
}

const mounts = { volumes: [{ volume: "data", target: "/data" }] };

it.each<readonly [...Update, boolean]>([
  [mounts, { image: UNKNOWN }, true],
  [{ exclusive: true }, { env: { TOKEN: UNKNOWN } }, true],
  [{}, { image: UNKNOWN, ...mounts }, true],
  [{}, { image: UNKNOWN }, false],
  [mounts, { image: "demo:2" }, false],
  [mounts, { cluster: UNKNOWN }, false],
])("warns only of an unknown effect that may end an instance first: %#", async (...row) => {
  const [before, change, warns] = row;
  expect(await warningsOf([before, change])).toEqual(
    warns ? ["Updating service 'web' may fail requests"] : [],
  );
});

describe("on nodes without room for one more instance", () => {
  beforeEach(() => {
    cluster.dryRun = { wanted: 1, placed: 0, summary: "no node has room", refusals: [] };
  });

  it.each<readonly [string, ...Update, boolean]>([
    ["the only instance is replaced", {}, { command: ["other"] }, true],
    ["the only instance gets a built image", {}, { image: UNKNOWN }, true],
    ["another instance serves meanwhile", { instances: 2 }, { command: ["other"] }, false],
    ["nothing restarts", {}, { tags: ["blue"] }, false],
    ["nothing changes", {}, {}, false],
  ])("the plan warns only where requests fail: %s", async (_, ...row) => {
    const [before, change, warns] = row;
    expect(await warningsOf([before, change])).toEqual(
      warns ? ["Updating service 'web' may fail requests"] : [],
    );
  });

  it("the plan warns of a load balancer's new rules, and not if there is room", async () => {
    const terraform = new Driver("covey_load_balancer");
    const front = (to: string): Model => ({
      name: "front",
      cluster: service["cluster"],
      listeners: [{ port: 80, service: to }],
    });
    const prior = await terraform.apply(front("web"));
    const said = async (to: string): Promise<string[]> =>
      (await terraform.plan(front(to), prior)).diagnostics.map(({ summary }) => summary);
    expect(await said("web")).toEqual([]);
    expect(await said("shop")).toEqual(["Updating load balancer 'front' may fail requests"]);
    cluster.dryRun = { wanted: 1, placed: 1, summary: "", refusals: [] };
    expect(await said("shop")).toEqual([]);
  });
});

describe("a service that joins the cluster network", () => {
  const fixed = { ports: [{ name: "http", container_port: 80, host_port: 31_080 }] };

  /** Plans each change against the same service on the bridge. */
  async function refusals(before: Model, ...changes: Model[]): Promise<boolean[]> {
    const config = { ...service, instances: 1, ...before };
    const prior = await new Driver("covey_service").apply(config);
    const found: boolean[] = [];
    for (const change of changes) {
      const next = { ...config, network: "cluster", ...change };
      const { diagnostics } = await new Driver("covey_service").plan(next, prior);
      found.push(diagnostics.some(({ summary }) => summary.includes("to join the cluster")));
    }
    return found;
  }

  it.each<readonly [string, Model, number]>([
    ["a volume", mounts, 1],
    ["exclusive", { exclusive: true }, 1],
    ["a fixed port", fixed, 1],
    ["no room for a successor", {}, 0],
  ])("is refused with %s, until it follows the advice", async (_, before, placed) => {
    cluster.dryRun = { wanted: 1, placed, summary: "", refusals: [] };
    expect(await refusals(before, {}, { network: "bridge" }, { revision: "2" })).toEqual([
      true,
      false,
      false,
    ]);
  });

  it("is refused before the apply, although a value is not known yet", async () => {
    expect(await refusals(mounts, { cluster: UNKNOWN }, { image: UNKNOWN })).toEqual([true, true]);
  });

  it("is accepted if its successor starts beside it", async () => {
    cluster.dryRun = { wanted: 1, placed: 1, summary: "", refusals: [] };
    expect(await refusals({}, {})).toEqual([false]);
  });
});

describe("a changed port", () => {
  const http = (port: number, name = "http") => ({ name, container_port: port });
  const target = (...ports: Model[]): Update => [{ name: "api", ports: [http(80)] }, { ports }];
  const client = (to: string): Update => [{ links: { backend: to } }, {}];
  const warning = ["Closing port 80 of service 'api' may fail requests"];

  it("is a warning if the target of a link is planned first", async () => {
    expect(await warningsOf(target(http(81)), client("api"))).toEqual(warning);
  });

  it("is a warning if its client is planned first", async () => {
    expect(await warningsOf(client("api--primary"), target(http(81)))).toEqual(warning);
  });

  it.each(["cluster", "bridge", "host"])("is a warning on the network %s", async (network) => {
    const [before, after] = target(http(81));
    expect(await warningsOf([{ ...before, network }, after], client("api"))).toEqual(warning);
  });

  it("is none if the old port stays", async () => {
    expect(await warningsOf(target(http(81), http(80, "old")), client("api"))).toEqual([]);
  });

  it("is none without a link to it", async () => {
    expect(await warningsOf(target(http(81)), client("other"))).toEqual([]);
  });
});
