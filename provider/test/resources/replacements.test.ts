import { aService } from "./a-service";
import { Driver, joinKey, type Model, type Outcome, watching } from "./driver";
import type { FakeCluster } from "./fake-cluster";

jest.setTimeout(60_000);

let cluster: FakeCluster;
let service: Model;

beforeEach(async () => {
  ({ cluster, config: service } = await aService());
});
afterEach(() => cluster.close());

type Declared = readonly [type: string, config: Model];

const key = (): Model => ({ cluster: service["cluster"] });
const web = (name: string, more: Model = {}): Declared => [
  "covey_service",
  { ...service, name, instances: 1, ...more },
];
const front = (name: string, port = 80): Declared => [
  "covey_load_balancer",
  { ...key(), name, listeners: [{ port, service: "web" }] },
];
const job = (name: string, image = "job"): Declared => ["covey_job", { ...key(), name, image }];
const volume = (name: string): Declared => ["covey_volume", { ...key(), name, size_mib: 64 }];
const role = (name: string): Declared => ["covey_role", { ...key(), name }];
const shop = (name: string): Declared => ["covey_cluster", { name, voters: { a: "10.207.9.1" } }];
const node = (name: string, address = "10.207.9.1"): Declared => [
  "covey_node",
  { name, address, cluster: joinKey({ a: "127.77.7.99" }) },
];
const mounts = (name: string): Model => ({ volumes: [{ volume: name, target: "/data" }] });

async function stateOf([type, config]: Declared): Promise<Outcome> {
  const driver = new Driver(type);
  if (!["covey_volume", "covey_node"].includes(type)) return driver.apply(config);
  const planned = Object.entries((await driver.plan(config)).planned as Model);
  const known = planned.map(([name, one]) => [name, typeof one === "symbol" ? null : one] as const);
  const more = type === "covey_node" ? { status: "alive", id: "shop/a" } : {};
  const state = { ...Object.fromEntries(known), ...more };
  return { state, prior: { state }, error: "", warnings: [] };
}

describe.each(["destroy", "create"])("a plan in which the %s comes first", (first) => {
  async function said(former: Declared, next: Declared, address?: string, ...before: Declared[]) {
    const state = await stateOf(former);
    const planner = watching(() => Promise.resolve(address));
    for (const one of before) await planner.planOf(...one);
    const steps = [() => planner.planOf(former[0], null, state), () => planner.planOf(...next)];
    const lines: string[] = [];
    for (const step of first === "destroy" ? steps : steps.toReversed())
      for (const { severity, summary, detail } of (await step()).diagnostics)
        lines.push(`${severity}: ${summary}: ${detail}`);
    return lines.join("\n");
  }

  it.each([shop, node, web, front, job, volume, role].map((make) => [make.name, make] as const))(
    "refuses to destroy and create one name: %s",
    async (_, make) => {
      expect(await said(make("one"), make("one"))).toMatch(
        /^error: This plan would destroy and create [a-z ]+ 'one'/,
      );
    },
  );

  it.each([
    [shop, "covey_cluster.site_shop_resource_4628A3C8", 'movedFrom: "site/shop",'],
    [shop, "covey_cluster.my_site_shop_resource_C175DFC7", 'movedFrom: "my_site/shop",'],
    [shop, "covey_cluster.shop_resource_69A19F08", 'movedFrom: "shop/shop",'],
    [shop, "covey_cluster.my-shop_resource_1FF90794", 'movedFrom: "my-shop/shop",'],
    [web, "covey_service.shop_service-one_resource_30E0EE92", 'movedFrom: "shop",'],
    [web, "covey_service.eu_west_service-one_resource_049EB7A5", 'movedFrom: "eu_west/eu_west",'],
    [web, "covey_service.own", '.resource.moveFromId("covey_service.own")'],
  ])("prints the line that mends it (%#)", async (make, address, line) => {
    const text = await said(make("one"), make("one"), address);
    expect(text).toContain(`\n  ${line}\n`);
    expect(text).not.toContain("correct this line");
  });

  it("says so if the address has lost a part of the path", async () => {
    const address = "covey_cluster.mysite_shop_resource_D7C73EF3"; // of "my site/shop"
    expect(await said(shop("one"), shop("one"), address)).toContain("correct this line");
  });

  it("refuses a name that goes from a service to a load balancer", async () => {
    expect(await said(web("one"), front("one"))).toMatch(/^error: .*Free the name in one deploy/);
  });

  it("refuses another name for a living node's machine", async () => {
    expect(await said(node("one"), node("two"))).toMatch(/^error: .* a node at 10\.207\.9\.1/);
  });

  it.each([
    ["a cluster", () => [shop("one"), shop("two")]],
    ["a load balancer", () => [front("one"), front("two")]],
    ["an exclusive service", () => [web("one", { exclusive: true }), web("two")]],
    [
      "a service with a volume",
      () => [web("one", mounts("a")), web("two", { ...mounts("a"), image: "new" })],
    ],
  ])("warns if %s is renamed", async (_, pair) => {
    expect(await said(...(pair() as [Declared, Declared]))).toMatch(
      /^warning: Replacing [a-z ]+ 'one' with [a-z ]+ 'two' may fail requests.* keep the name 'one'/,
    );
  });

  it("warns if a renamed service does not fit beside the old one", async () => {
    cluster.dryRun = { wanted: 1, placed: 0, summary: "no node has room", refusals: [] };
    expect(await said(web("one"), web("two"))).toMatch(/may fail requests: .* does not fit beside/);
  });

  it("refuses to rename a service and its volume without the data", async () => {
    expect(await said(web("one", mounts("a")), web("two", mounts("b")), "", volume("b"))).toMatch(
      /^error: .* would get an empty volume at \/data.*renamedFrom: "a"/m,
    );
  });

  it("warns that a renamed service with autoscaling starts from its min", async () => {
    const scaled = { instances: null, scale: { min: 2, max: 9, on: { kind: "cpu" } } };
    expect(await said(web("one", scaled), web("two", scaled))).toMatch(
      /^warning: Service 'two' starts with its min.* service 'one'/,
    );
  });

  it("warns that a renamed job loses its runs", async () => {
    expect(await said(job("one"), job("two"))).toMatch(/^warning: .*open runs are stopped/);
  });

  it.each([
    ["a renamed service that fits", () => [web("one"), web("two")]],
    ["a load balancer on other ports", () => [front("one"), front("two", 81)]],
    ["a job with another program", () => [job("one"), job("two", "other")]],
    ["a node on another machine", () => [node("one"), node("two", "10.207.8.1")]],
    ["one name for two kinds", () => [web("one"), job("one")]],
  ])("says nothing of %s", async (_, pair) => {
    expect(await said(...(pair() as [Declared, Declared]))).toBe("");
  });

  it("says nothing of one name in two clusters", async () => {
    const { state } = await stateOf(shop("other"));
    const [type, config] = job("one");
    expect(await said(job("one"), [type, { ...config, cluster: state?.["access_key"] }])).toBe("");
  });
});
