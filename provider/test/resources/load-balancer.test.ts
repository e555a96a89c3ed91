import { errorAlertOf } from "../../../agent/src/model/balancer/balancer";
import { balancerOf, containerParts, serviceInputFields } from "@covey/agent/contract";
import { UNKNOWN } from "../../src/plugin";
import { loadBalancerSchema } from "../../src/resources/load-balancer/schema";
import { accessKey, clusterName, Driver } from "./driver";
import type { Model } from "./driver";
import { FakeCluster } from "./fake-cluster";

jest.setTimeout(30_000);

let cluster: FakeCluster;
let config: Model;
let terraform: Driver;

beforeEach(async () => {
  cluster = await FakeCluster.make();
  const key = accessKey([await cluster.listen()]);
  terraform = new Driver("covey_load_balancer", { accessKey: key });
  config = { name: "front", cluster: key, listeners: [{ port: 80, service: "web" }] };
});

afterEach(() => cluster.close());

const env = (put: Model | undefined): Record<string, string> =>
  put?.["env"] as Record<string, string>;
const attribute = (planned: unknown, name: string): unknown => (planned as Model)[name];
const stats = { port: 8404, user: "ops", password: "hunter 22" };

test("a load balancer is put as a service, settled, changed in place and deleted", async () => {
  const made = await terraform.apply(config);
  expect(made.error).toBe("");
  expect(made.state).toMatchObject({
    id: `${clusterName}/front`,
    healthy: 1,
    image: "haproxy:3.0.31",
  });
  expect(cluster.puts[0]).toMatchObject({
    network: "host",
    sharedPorts: [80],
    ports: [{ name: "status", containerPort: 0 }],
    health: { kind: "http", path: "/healthz", port: "status" },
    constraints: [{ attribute: "node", operator: "UNIQUE" }],
    container: { stopSignal: "USR1" },
    // Four hours for connections that survive a change, plus the drain.
    killGraceMs: 14_430_000,
    env: { HAPROXY_CONFIG: made.state?.["haproxy_config"], HAPROXY_DRAIN_MS: "30000" },
  });
  const read = await terraform.read(made);
  expect(read.state).toEqual(made.state);
  expect(await terraform.isSettled(config, read)).toBe(true);

  const rules = [{ path_prefix: "/api", service: "api" }];
  const changed = await terraform.apply(
    { ...config, listeners: [{ port: 80, service: "web", rules }] },
    read,
  );
  expect(changed.error).toBe("");
  expect(env(cluster.puts[1])["HAPROXY_CONFIG"]).toContain("_api._tcp.service.consul");
  expect(await terraform.destroy(changed)).toMatchObject({ error: "", state: undefined });
  expect(cluster.services.size).toBe(0);
});

test("a switch to everywhere and back changes only where the instances run", async () => {
  const edge = { attribute: "edge", operator: "LIKE", value: "yes" };
  const counted = { ...config, instances: 2, constraints: [edge] };
  const everywhere = { ...config, everywhere: true, constraints: [edge] };
  const switched = await terraform.apply(everywhere, await terraform.apply(counted));
  expect(switched.error).toBe("");
  const [before, after] = cluster.puts;
  expect(after).toEqual({ ...before, instances: 1, everywhere: true, constraints: [edge] });
  expect(await terraform.isSettled(everywhere, await terraform.read(switched))).toBe(true);
  expect(await terraform.isSettled(everywhere, await terraform.import("front"))).toBe(true);

  const back = await terraform.apply(counted, switched);
  expect(cluster.puts[2]).toEqual(before);
  expect(await terraform.isSettled(counted, await terraform.read(back))).toBe(true);
});

test.each([
  [{ instances: 2 }, /2 contradicts everywhere/],
  [{ constraints: [{ attribute: "rack", operator: "UNIQUE" }] }, /UNIQUE spreads a number/],
])("everywhere is refused together with %j", async (more, message) => {
  const said = await terraform.validate({ ...config, everywhere: true, ...more });
  expect(said.map(({ detail }) => detail).join("\n")).toMatch(message);
});

test("its configuration is in the plan where it is known, and what is not known yet is settled later", async () => {
  const known = await terraform.plan(config);
  expect(attribute(known.planned, "haproxy_config")).toContain("_web._tcp.service.consul");
  const listeners = [{ port: 80, service: UNKNOWN }];
  const unknown = await terraform.plan({ ...config, listeners });
  expect(unknown.diagnostics).toEqual([]);
  expect(attribute(unknown.planned, "haproxy_config")).toBe(UNKNOWN);
});

test("a plan prints a digest in place of its configuration, which changes with it", async () => {
  const digestWith = async (more: object) =>
    attribute((await terraform.plan({ ...config, ...more })).planned, "program_digest");
  expect(loadBalancerSchema.attributes.haproxy_config.sensitive).toBe(true);
  expect(await digestWith({})).toMatch(/^[0-9a-f]{12}$/);
  expect(await digestWith({ max_connections: 77 })).not.toBe(await digestWith({}));
});

test("the plan warns where the cluster has no place for it", async () => {
  const summary = "0 of 1 instances have a place";
  cluster.dryRun = { wanted: 1, placed: 0, nodes: {}, summary, refusals: [] };
  expect((await terraform.plan(config)).diagnostics).toMatchObject([
    {
      severity: "warning",
      summary: `Service 'front' does not fit into cluster '${clusterName}' as it is now`,
    },
  ]);
  expect(cluster.dryRuns).toMatchObject([{ name: "front", sharedPorts: [80] }]);
});

test("an import restores all settings but the passwords", async () => {
  const said = {
    ...config,
    instances: 2,
    stats: { port: 8404 },
    constraints: [{ attribute: "edge", operator: "LIKE", value: "yes" }],
    stream_timeout_ms: 1000,
    retries: 0,
    repeat_requests: false,
    max_header_bytes: 32_768,
    listeners: [
      { port: 80, rules: [{ host: "*.a.org", service: "web" }], sticky: true },
      {
        port: 81,
        rules: [{ host: "a.org", service: "api", http2: true }],
        strip_authorization: true,
      },
      { port: 5432, mode: "tcp", service: "db", balance: "leastconn" },
    ],
  };
  const made = await terraform.apply(said);
  expect(made.error).toBe("");
  const imported = await terraform.import("front");
  expect(imported.error).toBe("");
  expect(imported.state).toEqual(made.state);
  expect(await terraform.isSettled(said, imported)).toBe(true);
});

test("changes by hand are detected and reverted, even in parts that no attribute shows", async () => {
  const made = await terraform.apply(config);
  const service = cluster.services.get("front") ?? {};
  cluster.services.set("front", { ...service, instances: 3 });
  expect((await terraform.read(made)).state).toMatchObject({ instances: 3 });

  for (const changes of [{ killGraceMs: 1 }, { env: {} }, { sharedPorts: [81] }]) {
    cluster.services.set("front", { ...service, ...changes });
    const read = await terraform.read(made);
    expect(read.state).toMatchObject({ haproxy_config: null, listeners: [{ port: 80 }] });
    expect(await terraform.isSettled(config, read)).toBe(false);
    expect((await terraform.apply(config, read)).error).toBe("");
    expect(cluster.services.get("front")).toEqual(service);
  }
});

test("a service that is no load balancer is not imported", async () => {
  cluster.services.set("web", { name: "web", ports: [], env: {}, constraints: [], instances: 1 });
  expect((await terraform.import("web")).error).toMatch(
    /'web' is not a load balancer.*covey_service/,
  );
});

test("an existing one of the same name is not taken over", async () => {
  await terraform.apply(config);
  expect((await terraform.apply(config)).error).toMatch(/exists already/);
});

const secrets = (put: Model | undefined): string => JSON.stringify(put?.["provision"]);

test("the password of the stats page is a secret, and in no variable", async () => {
  const made = await terraform.apply({ ...config, stats });
  expect(made.error).toBe("");
  expect(JSON.stringify(env(cluster.puts[0]))).not.toContain("hunter");
  expect(secrets(cluster.puts[0])).toContain("user ops insecure-password hunter");
  expect(await terraform.isSettled({ ...config, stats }, await terraform.read(made))).toBe(true);
});

test("a stats page without a login gets a generated one", async () => {
  const said = { ...config, stats: { port: 8404 } };
  const made = await terraform.apply(said);
  const password = String(made.state?.["stats_password"]);
  expect(password).toMatch(/^[0-9a-f]{32}$/);
  expect(secrets(cluster.puts[0])).toContain(`user admin insecure-password ${password}`);
  expect(JSON.stringify(env(cluster.puts[0]))).not.toContain(password);
  expect(await terraform.isSettled(said, await terraform.read(made))).toBe(true);
});

const https = { domains: ["shop.example.org"] };

test.each([
  [{}, undefined],
  [{ https }, true],
  [{ serves_domains: true }, true],
  [{ serves_domains: true, constraints: [{ attribute: "a", operator: "LIKE", value: "b" }] }, true],
  [{ serves_domains: true, constraints: [{ attribute: "rack", operator: "UNIQUE" }] }, undefined],
  [{ https, instances: 1 }, undefined],
  [{ https, everywhere: false }, undefined],
])("with %j, everywhere is %s and the address stays the node's", async (more, everywhere) => {
  const said = { ...config, ...more };
  const made = await terraform.apply(said);
  expect(made.error).toBe("");
  expect(cluster.puts[0]?.["everywhere"] === true).toBe(everywhere === true);
  expect(made.state?.["haproxy_config"]).not.toContain("bind *");
  expect(await terraform.isSettled(said, await terraform.read(made))).toBe(true);
});

test.each([
  [{}, true, { percent: 2, minErrors: 10 }],
  [{ error_alert: { percent: 0.5 } }, true, { percent: 0.5, minErrors: 10 }],
  [{ error_alert: { enabled: false } }, true, undefined],
  [{ request_figures: false }, false, undefined],
  [{ listeners: [{ port: 80, mode: "tcp", service: "db" }] }, false, undefined],
])("with %j it counts requests: %s, and alerts by %j", async (more, counts, alert) => {
  const said = { ...config, ...more };
  const made = await terraform.apply(said);
  const spec = { ...cluster.puts[0], env: env(cluster.puts[0]) };
  expect(balancerOf(spec)?.reportsSocket !== undefined).toBe(counts);
  expect(errorAlertOf(spec)).toEqual(alert);
  expect(balancerOf(spec)?.settings.serverTimeoutMs).toBe(60_000);
  expect(await terraform.isSettled(said, await terraform.read(made))).toBe(true);
});

test("another threshold of the alert changes nothing that a container has", async () => {
  const made = await terraform.apply({ ...config, error_alert: { percent: 2 } });
  await terraform.apply({ ...config, error_alert: { percent: 5 } }, made);
  const [before, after] = cluster.puts.map((put) => containerParts(serviceInputFields, put));
  expect(cluster.puts[1]).toMatchObject({ errorAlert: { percent: 5 } });
  expect(after).toEqual(before);
});

const listener = (rule: Model): Model => ({
  listeners: [{ port: 80, service: "web", rules: [{ service: "api", ...rule }] }],
});

test.each([
  ["a line of its own in a host", listener({ host: "a.org\n  stats enable" }), /host/],
  ["a line at the end of a host", listener({ host: "a.org\n" }), /host/],
  ["a space in a host", listener({ host: "a.org or TRUE" }), /host/],
  ["a quote in a host", listener({ host: 'a"b.org' }), /host/],
  ["a port in a host", listener({ host: "a.org:80" }), /without a port/],
  ["capitals in a host", listener({ host: "A.org" }), /in lower case/],
  ["a star in the middle", listener({ host: "a.*.org" }), /host/],
  ["a line in a path", listener({ path_prefix: "/a\nbackend x" }), /path/],
  ["a line at the end of a path", listener({ path_prefix: "/a\n" }), /path/],
  ["a space in a path", listener({ path_prefix: "/a /b" }), /%XX/],
  ["a variable in a path", listener({ path_prefix: "/${HOME}" }), /path/],
  ["a quote in a path", listener({ path_prefix: "/a'b" }), /path/],
  ["a comment in a path", listener({ path_prefix: "/a#b" }), /path/],
  ["a backslash in a path", listener({ path_prefix: "/a\\b" }), /path/],
  ["a path from nowhere", listener({ path_prefix: "a" }), /beginning with `\/`/],
  ["a service that is no name", { listeners: [{ port: 80, service: "web\n" }] }, /DNS label/],
  ["a user with a colon", { stats: { ...stats, user: "a:b" } }, /user/],
  ["a password of two lines", { stats: { ...stats, password: "a\nb" } }, /printable/],
  ["an unknown balance", { listeners: [{ port: 80, service: "web", balance: "x" }] }, /leastconn/],
  ["no listener", { listeners: [] }, /listeners/],
] as const)("%s is refused before anything is sent", async (_what, changes, refusal) => {
  const said = await terraform.validate({ ...config, ...changes });
  expect(said.map(({ path, detail }) => `${path} ${detail}`).join("\n")).toMatch(refusal);
});

test("a contradiction that shows only in the plan is refused there", async () => {
  const listeners = [{ port: 80, mode: "tcp", service: "web", sticky: true }];
  const plan = await terraform.plan({ ...config, listeners });
  expect(plan.diagnostics.map(({ detail }) => detail).join()).toContain("has no cookies");
});

describe("one hundred rules", () => {
  const rulesOf = (host: (index: number) => string): object[] =>
    [...Array(100).keys()].map((i) => ({
      host: host(i),
      path_prefix: "/api/v1",
      service: `s${i}`,
    }));
  const long = (i: number): string =>
    `${"a".repeat(60)}.${"b".repeat(60)}.${"c".repeat(60)}.h${i}.org`;

  test.each([
    ["ordinary", (i: number): string => `customer-${i}.shop.example.com`],
    ["very long", long],
  ])("with %s names are one listener's, each to a service of its own", async (_what, host) => {
    const listeners = [{ port: 80, rules: rulesOf(host) }];
    const made = await terraform.apply({ ...config, listeners });
    expect(made.error).toBe("");
    const sent = env(cluster.puts.at(-1));
    const parts = Object.keys(sent).filter((name) => name.startsWith("HAPROXY_CONFIG"));
    expect(parts.map((name) => sent[name]).join("")).toBe(made.state?.["haproxy_config"]);
    expect(await terraform.isSettled({ ...config, listeners }, await terraform.read(made))).toBe(
      true,
    );
  });

  test("in each of several listeners are refused with the numbers", async () => {
    const listeners = [80, 81, 82].map((port) => ({ port, rules: rulesOf(long) }));
    const made = await terraform.plan({ ...config, listeners });
    expect(made.diagnostics.map(({ detail }) => detail).join()).toMatch(
      /bytes, but the limit is 131072/,
    );
  });
});
