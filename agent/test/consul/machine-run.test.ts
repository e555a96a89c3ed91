import { readdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { waitFor } from "../../../scripts/wait";
import { createConsulCatalog } from "../../src/adapters/consul/catalog/catalog";
import { createConsulCall } from "../../src/adapters/consul/http";
import { comparePrivateFiles } from "../../src/adapters/consul/process/private-files";
import { processFiles } from "../../src/adapters/consul/process/process-config";
import { describeWith } from "../needs";
import { consulProbe } from "./consul-binary";
import { ManagedServers, net } from "./managed-servers";

jest.setTimeout(60_000);

describeWith("consul", consulProbe, "the files of a Consul with a healthy task", () => {
  const servers = new ManagedServers([`${net}.1`]);
  const id = "covey-task-web.1";
  afterAll(() => servers.close());

  const statusOf = async (): Promise<string | undefined> => {
    const call = createConsulCall({ address: servers.url(0), token: servers.token });
    const answer = await call({ method: "GET", path: "/v1/agent/checks", deadlineMs: 5000 });
    const checks = JSON.parse(answer.text) as Record<string, { Status?: string } | undefined>;
    return checks[`service:${id}`]?.Status;
  };

  async function startAgain(meanwhile: (dataDir: string) => void): Promise<string | undefined> {
    const options = await servers.options(0);
    const consul = await servers.start(options);
    // Kills them without an orderly end, as a power cut does.
    process.kill(consul.pid ?? 0, "SIGKILL");
    consul.detach();
    meanwhile(options.dataDir);
    await servers.start(options);
    return waitFor("its check", statusOf);
  }

  beforeAll(async () => {
    await servers.startAll();
    const catalog = createConsulCatalog({
      address: servers.url(0),
      token: servers.token,
      cluster: "test",
      node: "n1",
    });
    await waitFor("a leader", async () => (await catalog.ping()) === undefined);
    await catalog.register({
      id,
      service: "web",
      address: `${net}.1`,
      port: 80,
      tags: [],
      meta: {},
      check: { kind: "ttl", ttlMs: 120_000 },
    });
    await catalog.setHealth(id, true, "");
    expect(await statusOf()).toBe("passing");
  });

  async function compare(): ReturnType<typeof comparePrivateFiles> {
    const call = createConsulCall({ address: servers.url(0), token: servers.token });
    return comparePrivateFiles(call, await servers.options(0));
  }

  test("are as Covey expects", async () => {
    expect(await compare()).toEqual({ mismatch: undefined, isComplete: true });
  });

  test.each(["node-id", "serf/local.keyring", "raft", "services", "checks", "checks/state"])(
    "are a mismatch if Consul keeps %s elsewhere",
    async (name) => {
      const path = join(servers.root, "n1/data", name);
      renameSync(path, `${path}.v2`);
      const { mismatch } = await compare().finally(() => renameSync(`${path}.v2`, path));
      expect(mismatch).toContain(`: ${name} (`);
    },
  );

  test("are a mismatch if the keyring has another form", async () => {
    const path = join(servers.root, "n1/data/serf/local.keyring");
    const text = readFileSync(path, "utf8");
    writeFileSync(path, `{"keys":${text}}`);
    const { mismatch } = await compare().finally(() => writeFileSync(path, text));
    expect(mismatch).toContain(": serf/local.keyring (");
  });

  test("are a mismatch that the agent finds by itself, if a token has another form", async () => {
    const folder = join(servers.root, "n1/data/services");
    const file = join(folder, readdirSync(folder)[0] ?? "");
    const text = readFileSync(file, "utf8");
    writeFileSync(file, text.replace('"Token":', '"Secret":'));
    const consul = await servers.start(await servers.options(0));
    const mismatch = await waitFor("the mismatch", () => consul.mismatch);
    writeFileSync(file, text);
    expect(mismatch).toMatch(/^Consul \d.*: services \(to rotate the token\)\. Upgrade/);
  });

  test("keep the task's health if only Consul had ended and the task still serves", async () => {
    expect(await startAgain(() => undefined)).toBe("passing");
  });

  test("lose the task's health if the machine had restarted: DNS names no task that ended with it", async () => {
    const inAnotherRun = (dataDir: string): void =>
      writeFileSync(processFiles(dataDir).machineRun, "an earlier boot");
    expect(await startAgain(inAnotherRun)).toBe("critical");
  });

  test("may all be empty after a power cut but for raft's, even during a rotation", async () => {
    const options = await servers.options(0, { isRotating: () => true });
    const call = createConsulCall({ address: servers.url(0), token: servers.token });
    const key = { path: "/v1/kv/kept", query: { raw: "" }, deadlineMs: 10_000 };
    await waitFor(
      "a write",
      async () => (await call({ ...key, method: "PUT", body: 7 })).status === 200,
    );
    await (await servers.start(options)).stop({ leave: false });
    for (const name of readdirSync(options.dataDir, { recursive: true, encoding: "utf8" })) {
      const path = join(options.dataDir, name);
      if (statSync(path).isFile() && !name.startsWith("data/raft/")) writeFileSync(path, "");
    }
    await servers.start(options);
    await waitFor("the value", async () => (await call({ ...key, method: "GET" })).text === "7");
    expect((await compare()).mismatch).toBeUndefined();
  });
});
