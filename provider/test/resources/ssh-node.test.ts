/** `covey_node` over SSH, with a real sshd on loopback and a fake agent. */
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { userInfo } from "node:os";
import { join } from "node:path";
import { describeWith, dockerProbe } from "../../../agent/test/needs";
import { sshdProbe, SshKeys, SshServer } from "../connection/ssh-server";
import { clusterName, Driver } from "./driver";
import type { Model } from "./driver";
import { writeFakeBundle } from "./fake-agent";
import { SshNodes } from "./ssh-nodes";

jest.setTimeout(180_000);

const needs = (): string | undefined => sshdProbe() ?? dockerProbe();

describeWith("sshd and docker", needs, "a node over SSH", () => {
  let keys: SshKeys;
  let server: SshServer;
  let nodes: SshNodes;

  beforeAll(async () => {
    keys = new SshKeys();
    server = await SshServer.start(keys);
  });
  afterAll(async () => {
    await server.stop();
    keys.remove();
  });
  beforeEach(() => {
    nodes = new SshNodes(keys, server);
  });
  afterEach(() => nodes.remove());

  test("is installed, read as alive, found unchanged, and removed without a trace", async () => {
    const over = nodes.driver();
    const wanted = nodes.config("127.77.8.1");
    const node = await nodes.create(over, wanted);
    expect(node.error).toBe("");
    expect(node.state).toMatchObject({ id: `${clusterName}/n1`, status: "alive" });
    const read = await over.read(node);
    expect(read.state).toEqual(node.state);
    expect(await over.isSettled(wanted, read)).toBe(true);
    expect((await over.destroy(node)).error).toBe("");
    expect(existsSync(join(nodes.directory, "n1"))).toBe(false);
    expect((await over.read(node)).state).toBeUndefined();
    expect(nodes.told.join("\n")).toMatch(
      /connecting[^]*checking ssh[^]*installing[^]*copying the Node\.js program[^]*starting the agent[^]*waiting until the cluster has it/,
    );
  });

  test("has a running agent after an interrupt during its restart", async () => {
    const wanted = nodes.config("127.77.8.41");
    const first = await nodes.create(nodes.driver(), wanted);
    const before = nodes.pid();
    nodes.told = [];
    const newer = nodes.driver({ release: 2, attached: false });
    const update = newer.apply(wanted, first);
    await nodes.reported("starting the agent");
    await newer.interrupt();
    expect((await update).error).toMatch(/interrupted/i);
    // With the former hash in its state, a node that has not joined counts as down even if it runs.
    const state = { ...first.state, agent_hash: await newer.data.bundle.hash() };
    const read = await newer.read({ ...first, prior: { state } });
    expect(read.state?.["status"]).toBe("alive");
    expect(nodes.pid()).not.toBe(before);
  });

  test("gets a new agent or a new Node.js in place, and keeps no old one", async () => {
    const first = await nodes.create(nodes.driver(), nodes.config("127.77.8.3"));
    const before = nodes.pid();
    const other = nodes.config("127.77.8.3", { runtime: nodes.smallRuntime("runtime-2") });
    const { planned } = await nodes.driver().plan(other, first);
    expect(planned).not.toMatchObject({ runtime_hash: first.state?.["runtime_hash"] });
    const renewed = await nodes.driver({ release: 2 }).apply(other, first);
    expect(renewed.error).toBe("");
    expect(nodes.pid()).not.toBe(before);
    expect(nodes.programs()).toEqual([`node-${String(renewed.state?.["runtime_hash"])}`]);
    expect(renewed.state?.["agent_hash"]).not.toBe(first.state?.["agent_hash"]);
  });

  test("whose server has an unknown key is not touched", async () => {
    const wanted = nodes.config("127.77.8.6");
    const ssh = { ...(wanted["ssh"] as Model), host_key: `SHA256:${"A".repeat(43)}` };
    const { error, state } = await nodes.create(nodes.driver(), { ...wanted, ssh });
    expect(error).toMatch(
      /^\[ssh\] Node 'n1': could not check the host key: .*but host_key is SHA256:A/,
    );
    expect(state).toBeUndefined();
    expect(existsSync(join(nodes.directory, "n1"))).toBe(false);
  });

  test("is imported by URL", async () => {
    const wanted = nodes.config("127.77.8.10");
    const node = await nodes.create(nodes.driver(), wanted);
    const known = `[127.0.0.1]:${server.port} ${keys.publicKey(keys.host)}`;
    const home = join(nodes.directory, "home");
    const before = process.env["HOME"];
    process.env["HOME"] = home;
    try {
      mkdirSync(join(home, ".ssh"), { recursive: true });
      writeFileSync(join(home, ".ssh/known_hosts"), known);
      const over = new Driver("covey_node", {
        bundle: writeFakeBundle(join(nodes.directory, "covey.js")),
        machines: nodes.machines,
        sshKeyFile: keys.user,
      });
      const { username } = userInfo();
      const id = `ssh://${username}@127.0.0.1:${server.port}${join(nodes.directory, "n1")}`;
      const found = await over.import(id);
      expect(found.error).toBe("");
      expect(found.state).toMatchObject({
        id: `${clusterName}/n1`,
        local: null,
        ssh: { host: "127.0.0.1", port: server.port, private_key_file: keys.user },
        config_hash: node.state?.["config_hash"],
      });
      expect((await over.import("ssh://x")).error).toContain("has another form");
    } finally {
      if (before === undefined) delete process.env["HOME"];
      else process.env["HOME"] = before;
    }
  });
});
