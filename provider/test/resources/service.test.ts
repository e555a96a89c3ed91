import { createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { UNKNOWN } from "../../src/plugin";
import { accessKey, clusterName, type Driver, joinKey } from "./driver";
import type { Model } from "./driver";
import type { FakeCluster } from "./fake-cluster";
import { aService } from "./a-service";

jest.setTimeout(30_000);

let cluster: FakeCluster;
let config: Model;
let terraform: Driver;

beforeEach(async () => {
  ({ cluster, config, terraform } = await aService());
});
afterEach(() => cluster.close());

test("a service is put, waited for, settled, changed in place and deleted", async () => {
  cluster.views = [
    { phase: "deploying", healthy: 0 },
    { phase: "deploying", healthy: 2 },
    { phase: "running" },
  ];

  const web = await terraform.apply(config);

  expect(web.error).toBe("");
  expect(web.state).toMatchObject({
    id: `${clusterName}/web`,
    healthy: 3,
    cpus: 0.1,
    memory_mib: 64,
    env: null,
  });
  expect(cluster.puts[0]).toMatchObject({
    name: "web",
    instances: 3,
    memMiB: 64,
    ports: [{ name: "http", containerPort: 80, protocol: "tcp" }],
    health: { kind: "http", path: "/", port: "http", intervalMs: 1000 },
  });
  const read = await terraform.read(web);
  expect(read.state).toEqual(web.state);
  expect(await terraform.isSettled(config, read)).toBe(true);

  const scaled = await terraform.apply({ ...config, instances: 4 }, web);
  expect(scaled).toMatchObject({ error: "", state: { instances: 4, healthy: 4 } });

  expect(await terraform.destroy(scaled)).toMatchObject({
    error: "",
    warnings: [],
    state: undefined,
  });
  expect(cluster.services.size).toBe(0);
});

test("`exclusive` is put, and read back as it was written", async () => {
  for (const exclusive of [true, false, null]) {
    const wanted = { ...config, name: `db-${String(exclusive)}`, instances: 1, exclusive };
    const db = await terraform.apply(wanted);
    expect(db).toMatchObject({ error: "", state: { exclusive } });
    expect(cluster.puts.at(-1)?.["exclusive"]).toBe(exclusive ?? undefined);
    expect(await terraform.isSettled(wanted, await terraform.read(db))).toBe(true);
  }
});

test("one instance on every node is put in place of a number, and the two together are refused", async () => {
  const { instances, ...rest } = config;
  const agentOf = { ...rest, everywhere: true };
  const put = await terraform.apply(agentOf);
  expect(put).toMatchObject({ error: "", state: { everywhere: true } });
  expect(cluster.puts.at(-1)).toMatchObject({ everywhere: true });
  expect(await terraform.isSettled(agentOf, await terraform.read(put))).toBe(true);
  const both = await terraform.validate({ ...agentOf, instances });
  expect(JSON.stringify(both)).toContain("contradicts everywhere");
});

test("container options are put, read back as they were written, and found if others change them", async () => {
  const container = {
    user: "nobody",
    cap_drop: ["ALL"],
    cap_add: [],
    ulimits: [{ name: "nofile", soft: 1, hard: -1 }],
    tmpfs: [{ path: "/tmp", size_mib: 16 }],
    volumes: [{ source: "/srv", target: "/data" }],
    extra_hosts: { db: "10.0.0.9" },
    logs: { max_size_mib: 1, max_files: 2 },
    log_driver: { name: "syslog", options: { "syslog-address": "udp://10.0.0.9:514" } },
    init: false,
  };
  const web = await terraform.apply({ ...config, container });
  expect(web.error).toBe("");
  expect(cluster.puts[0]?.["container"]).toEqual({
    user: "nobody",
    capDrop: ["ALL"],
    capAdd: [],
    ulimits: [{ name: "nofile", soft: 1, hard: -1 }],
    tmpfs: [{ path: "/tmp", sizeMiB: 16 }],
    volumes: [{ source: "/srv", target: "/data", readOnly: false }],
    extraHosts: [{ name: "db", address: "10.0.0.9" }],
    logs: { maxSizeMiB: 1, maxFiles: 2 },
    logDriver: {
      name: "syslog",
      options: [{ name: "syslog-address", value: "udp://10.0.0.9:514" }],
    },
    init: false,
  });
  const read = await terraform.read(web);
  expect(read.state).toEqual(web.state);
  expect(await terraform.isSettled({ ...config, container }, read)).toBe(true);

  const plain = await terraform.apply({ ...config, container: {} }, web);
  const readPlain = await terraform.read(plain);
  expect(await terraform.isSettled({ ...config, container: {} }, readPlain)).toBe(true);
});

test("secrets are put, recognized by their digests, found if others change them, and never shown", async () => {
  const provided = {
    ...config,
    pull: "always",
    registry_auth: { username: "u", password: "hunter2" },
    secrets: { DB: "hunter3", EMPTY: "" },
  };
  const web = await terraform.apply(provided);
  expect(web.error).toBe("");
  expect(cluster.puts[0]?.["provision"]).toEqual({
    pull: "always",
    registryAuth: { username: "u", password: "hunter2" },
    secrets: { DB: "hunter3", EMPTY: "" },
  });
  const read = await terraform.read(web);
  expect(read.state).toEqual(web.state);
  expect(await terraform.isSettled(provided, read)).toBe(true);

  const [[, spec]] = [...cluster.services] as [[string, { provision: { secrets: object[] } }]];
  spec.provision.secrets[0] = { name: "DB", digest: "d" };
  const drifted = await terraform.read(web);
  expect(drifted.state).toMatchObject({
    registry_auth: { password: "hunter2" },
    secrets: { DB: "(another value, with the digest d)", EMPTY: "" },
  });
  expect(await terraform.isSettled(provided, drifted)).toBe(false);

  const plain = await terraform.apply(config, web);
  expect((await terraform.read(plain)).state).toMatchObject({ pull: "missing", secrets: null });
});

test.each([
  [{ secrets: { "../up": "hunter2" } }, /a file's name/],
  [{ secrets: { BIG: "hunter2".repeat(10_000) } }, /at most 65536 bytes/],
  [{ pull: "never" }, /one of "missing", "always"/],
])("what nodes cannot provide is refused in the plan, without its value", async (more, words) => {
  const said = JSON.stringify(await terraform.validate({ ...config, ...more }));
  expect(said.replaceAll("\\", "")).toMatch(words);
  expect(said).not.toContain("hunter2");
});

test.each<[object, object]>([
  [{ command: ["ready", "-q"] }, { kind: "command", command: ["ready", "-q"] }],
  [
    { grpc: "", port: "http" },
    { kind: "grpc", port: "http" },
  ],
  [
    { grpc: "web", port: "http", min_successes: 2, min_failures: 5 },
    { kind: "grpc", service: "web", minSuccesses: 2, minFailures: 5 },
  ],
  [
    { tcp: true, port: "http" },
    { kind: "tcp", port: "http" },
  ],
])("readiness %j is put and read back", async (readiness, put) => {
  const web = await terraform.apply({ ...config, readiness });
  expect(web.error).toBe("");
  expect(cluster.puts[0]?.["readiness"]).toMatchObject(put);
  const read = await terraform.read(web);
  expect(await terraform.isSettled({ ...config, readiness }, read)).toBe(true);
});

test.each([
  [{ tcp: true }, /port is missing/],
  [{ command: ["a"], port: "http" }, /a command asks no port/],
  [{ command: ["a"], grpc: "" }, /exactly one of http, tcp, grpc, command/],
])("a check %j is refused in the plan", async (health, words) => {
  expect(JSON.stringify(await terraform.validate({ ...config, health }))).toMatch(words);
});

test("a service is planned while its cluster does not exist yet", async () => {
  const { planned, diagnostics } = await terraform.plan({ ...config, cluster: UNKNOWN });
  expect(diagnostics).toEqual([]);
  expect(planned).toMatchObject({ id: UNKNOWN, version: UNKNOWN });
});

test.each([
  [403, "forbidden", true],
  [503, "no-master", false],
  [400, "invalid", false],
])("the answer %i %s to a dry run fails the plan: %s", async (status, code, fails) => {
  cluster.dryRun = { status, code, detail: "it is limited to the scopes pr-*" };
  const refusal = { severity: "error", detail: "It is limited to the scopes pr-*." };
  expect((await terraform.plan(config)).diagnostics).toMatchObject(fails ? [refusal] : []);
});

describe("where the cluster has no place for it", () => {
  const full = {
    wanted: 3,
    placed: 1,
    nodes: { n1: 1 },
    summary: "1 of 3 instances have a place; of the others, no node has 64 MiB of memory",
    refusals: [],
  };

  test("the plan warns, in the cluster's words", async () => {
    cluster.dryRun = full;
    const { diagnostics } = await terraform.plan(config);
    expect(diagnostics).toMatchObject([
      {
        severity: "warning",
        summary: `Service 'web' does not fit into cluster '${clusterName}' as it is now`,
      },
    ]);
    expect(diagnostics[0]?.detail).toMatch(/^1 of 3 instances have a place; .* not counted in\.$/);
    expect(cluster.dryRuns).toMatchObject([{ name: "web", instances: 3, memMiB: 64 }]);
    expect(cluster.puts).toEqual([]);
  });

  test.each([
    ["a known key", () => joinKey({ a: "127.77.7.99" })],
    ["a key that changes with the voters", () => UNKNOWN],
  ])("the plan does not warn if it adds a node with %s", async (_, key) => {
    cluster.dryRun = full;
    await terraform.planOf("covey_node", { name: "b", address: "127.77.7.98", cluster: key() });
    expect((await terraform.plan(config)).diagnostics).toEqual([]);
  });

  test("the question has neither secrets nor the variables that would need them", async () => {
    await terraform.plan({ ...config, secrets: { KEY: "x" }, secret_env: ["KEY"] });
    expect(cluster.dryRuns).toHaveLength(1);
    expect(cluster.dryRuns[0]).not.toHaveProperty("provision");
  });

  test("the plan has no warning if all have one, or if that is unknown", async () => {
    expect((await terraform.plan(config)).diagnostics).toEqual([]);
    cluster.dryRun = { ...full, placed: 3 };
    expect((await terraform.plan(config)).diagnostics).toEqual([]);
    await cluster.close();
    expect((await terraform.plan(config)).diagnostics).toEqual([]);
  });

  test("a cluster that takes connections and gives no answer is not waited for again", async () => {
    let connections = 0;
    const mute = createServer(() => (connections += 1));
    await new Promise<void>((resolve) => mute.listen(0, "127.0.0.1", resolve));
    const endpoint = `https://127.0.0.1:${(mute.address() as AddressInfo).port}`;
    const known = { ...config, cluster: accessKey([endpoint]) };
    try {
      expect((await terraform.plan(known)).diagnostics).toEqual([]);
      const before = connections;
      expect(before).toBeGreaterThan(0);
      expect((await terraform.plan({ ...known, name: "other" })).diagnostics).toEqual([]);
      expect(connections).toBe(before);
    } finally {
      mute.close();
    }
  });

  test("unknown values are left out, and nothing is asked if they matter", async () => {
    cluster.dryRun = full;
    const image = await terraform.plan({
      ...config,
      image: UNKNOWN,
      memory_mib: 64,
      env: { A: UNKNOWN },
    });
    expect(image.diagnostics).toHaveLength(1);
    expect((await terraform.plan({ ...config, instances: UNKNOWN })).diagnostics).toEqual([]);
    expect(cluster.dryRuns).toHaveLength(1);
  });

  test("nothing is asked about a change that needs no other place", async () => {
    const web = await terraform.apply(config);
    const asked = cluster.dryRuns.length;
    cluster.dryRun = full;
    expect((await terraform.plan({ ...config, image: "demo:2" }, web)).diagnostics).toEqual([]);
    expect(cluster.dryRuns).toHaveLength(asked);
    expect((await terraform.plan({ ...config, cpus: 4 }, web)).diagnostics).toHaveLength(1);
  });
});

test("the job that runs before an update is put, and read back as it was written", async () => {
  const wanted = { ...config, before_update: "migrate" };
  const web = await terraform.apply(wanted);
  expect(web).toMatchObject({ error: "", state: { before_update: "migrate" } });
  expect(cluster.puts.at(-1)).toMatchObject({ beforeUpdate: "migrate" });
  expect(await terraform.isSettled(wanted, await terraform.read(web))).toBe(true);
});
