/** A node over SSH whose machine cannot be reached. Another node on this machine is its cluster. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import type { AddressInfo, Server, Socket } from "node:net";
import { userInfo } from "node:os";
import { join } from "node:path";
import { describeWith, dockerProbe } from "../../../agent/test/needs";
import { LocalConnection, Machines, nodePaths, removeRemains } from "../../src/connection";
import type { TestPlan } from "../../src/plugin/testing";
import { defaultNodeTiming } from "../../src/resources";
import { sshdProbe, SshKeys, SshServer } from "../connection/ssh-server";
import { untouched } from "../connection/untouched";
import { clusterName, Driver, joinKey, watching } from "./driver";
import type { Model, Outcome } from "./driver";
import { writeFakeBundle } from "./fake-agent";
import type { FakeBehaviour } from "./fake-agent";
import { configIn, LocalNodes, nodeConfig } from "./local-nodes";

jest.setTimeout(120_000);

const needs = (): string | undefined => sshdProbe() ?? dockerProbe();

describeWith("sshd and docker", needs, "a node whose machine is lost", () => {
  let keys: SshKeys;
  let server: SshServer;
  let nodes: LocalNodes;
  let way: Way;
  let machines: Machines;

  beforeAll(async () => {
    keys = new SshKeys();
    server = await SshServer.start(keys);
  });
  afterAll(async () => {
    await server.stop();
    keys.remove();
  });
  beforeEach(async () => {
    nodes = new LocalNodes();
    way = await Way.open(server.port);
    machines = new Machines();
  });
  afterEach(async () => {
    await machines.close();
    way.close();
    const name = { cluster: clusterName, node: "n3" };
    const paths = nodePaths(join(nodes.directory, "n3"));
    const dockerSocket = "/var/run/docker.sock";
    await removeRemains(new LocalConnection(), { name, paths, dockerSocket });
    await nodes.remove();
  });

  /** Creates nodes n1 and n3 of a cluster of three. n1 answers as the master. */
  async function made(
    net: number,
    behaviour: FakeBehaviour,
    told?: (line: string) => void,
  ): Promise<{ over: Driver; node: Outcome; other: Outcome; config: Model }> {
    const bundle = writeFakeBundle(join(nodes.directory, "covey.js"), behaviour);
    const nodeTiming = { ...defaultNodeTiming, pollMs: 50, readMs: 1500, lostMs: 500 };
    const over = new Driver("covey_node", { bundle, machines, nodeTiming }, told);
    const key = joinKey({ n1: `127.77.${net}.1`, n2: `127.77.${net}.2`, n3: `127.77.${net}.3` });
    const other = await nodes.create(over, nodeConfig("n1", key, join(nodes.directory, "n1")));
    const ssh = {
      host: "127.0.0.1",
      port: way.port,
      user: userInfo().username,
      private_key_file: keys.user,
      host_key: keys.publicKey(keys.host),
    };
    // A small program, which is copied quickly.
    const runtime = join(nodes.directory, "runtime");
    writeFileSync(runtime, `#!/bin/sh\nexec '${process.execPath}' "$@"\n`, { mode: 0o755 });
    const more = { ...untouched, ssh, local: null, runtime };
    const config = nodeConfig("n3", key, join(nodes.directory, "n3"), more);
    const node = await over.apply(config);
    expect(node.error).toBe("");
    // Closes connections, as the end of a Terraform run does.
    await machines.close();
    return { over, node, other, config };
  }

  const forget = (): void => writeFileSync(join(nodes.directory, "n1/forgot"), "");
  const errorsOf = async (plan: Promise<TestPlan>): Promise<string> =>
    (await plan).diagnostics
      .filter(({ severity }) => severity === "error")
      .map(({ summary, detail }) => `${summary}: ${detail}`)
      .join();
  const logOfCluster = (): string => readFileSync(join(nodes.directory, "n1/agent.log"), "utf8");

  test("is a warning on refresh, and its state is kept", async () => {
    const { over, node } = await made(21, {});
    way.cut();

    const read = await over.read(node);

    expect(read.error).toBe("");
    expect(read.state).toEqual(node.state);
    expect(read.warnings).toEqual([
      expect.objectContaining({ summary: "Node 'n3' could not be refreshed" }),
    ]);
    expect(read.warnings[0]?.detail).toContain(`127.0.0.1:${way.port}`);
  });

  test("is left out of deploys while it is dead, and is updated when it is back", async () => {
    const { over, node, config } = await made(27, { dead: ["n3"] });
    way.cut();
    const edited = { ...config, attributes: { rack: "r2" } };

    const read = await over.read(node);
    expect(read.warnings[0]?.detail).toContain("'covey forget n3'");
    expect(await over.isSettled(config, read)).toBe(true);
    const bundle = writeFakeBundle(join(nodes.directory, "newer.js"), { release: 2 });
    const newer = new Driver("covey_node", { ...over.data, bundle });
    const left = await newer.apply(edited, read);
    expect([left.error, left.state?.["status"]]).toEqual(["", "lost"]);
    expect(left.warnings).toMatchObject([{ summary: "Node 'n3' is lost" }]);
    expect(await newer.isSettled(edited, await newer.read(left))).toBe(true);

    way.leadTo(server.port);
    const back = await newer.read(left);
    expect(await newer.isSettled(edited, back)).toBe(false);
    const updated = await newer.read(await newer.apply(edited, back));
    expect(updated.state?.["agent_hash"]).toBe(await bundle.hash());
    expect(configIn(join(nodes.directory, "n3"))["attributes"]).toEqual({ rack: "r2" });
  });

  test("gives its address to a node of another name once it is forgotten", async () => {
    const { node, config } = await made(28, { dead: ["n3"] });
    way.cut();
    const cluster = joinKey({ n1: "127.77.28.1", n2: "127.77.28.2", n4: "127.77.28.3" });
    const swap = async (): Promise<string> => {
      const planner = watching(() => Promise.resolve(undefined));
      // Terraform may plan a destroy with the state from before the refresh.
      await planner.planOf("covey_node", null, node);
      return errorsOf(planner.planOf("covey_node", { ...config, name: "n4", cluster }));
    };

    expect(await swap()).toContain("run 'covey forget n3'");
    forget();
    expect(await swap()).toBe("");
  });

  describe("where a machine with other keys answers in its place", () => {
    let strange: SshKeys;
    let stranger: SshServer;
    beforeAll(async () => {
      strange = new SshKeys();
      stranger = await SshServer.start(strange);
    });
    afterAll(async () => {
      await stranger.stop();
      strange.remove();
    });
    const withLogin = (config: Model, login: Model): Model => ({
      ...config,
      ssh: { ...(config["ssh"] as Model), ...login },
    });

    test("stays an error, until the program has the key that the error names", async () => {
      const { over, node, config } = await made(22, {});
      way.leadTo(stranger.port);

      const read = await over.read(node);
      const error = await errorsOf(over.plan(config, read));
      expect(error).toContain("could not check the host key");
      expect(error).not.toContain("covey forget");
      expect((await over.destroy(node)).error).toContain("could not check the host key");

      const host_key = /set host_key to "(.*?)"/.exec(error)?.[1];
      const renewed = withLogin(config, { host_key, private_key_file: strange.user });
      const applied = await over.apply(renewed, read);
      expect([applied.error, applied.state?.["status"]]).toEqual(["", "alive"]);
    });

    test.each([
      [29, "host key", () => ({})],
      [30, "login", () => ({ host_key: strange.publicKey(strange.host) })],
    ])("is given up once it is forgotten (%d: another %s)", async (net, _, login) => {
      const { over, node: before, config: first } = await made(net, { dead: ["n3"] });
      const config = withLogin(first, login());
      const state = withLogin(before.prior.state as Model, login());
      const node = { ...before, prior: { ...before.prior, state } } as Outcome;
      way.leadTo(stranger.port);

      const advice = "run 'covey forget n3' and deploy again";
      expect(await errorsOf(over.plan(config, await over.read(node)))).toContain(advice);
      expect((await over.destroy(node)).error).toContain(advice);

      forget();
      expect(await over.isSettled(config, await over.read(node))).toBe(true);
      const { error, state: after, warnings } = await over.destroy(node);
      expect([error, after]).toEqual(["", undefined]);
      expect(warnings[0]?.summary).toContain("was given up");
    });
  });

  test("is not given up while its cluster still has it", async () => {
    const { over, node } = await made(23, {});
    way.cut();

    const { error, state } = await over.destroy(node);

    expect(error).toMatch(/Node 'n3' cannot be removed.*still considers the node alive/);
    expect(state).toEqual(node.state);
    expect(logOfCluster()).not.toContain("forgets /v1/nodes/n3");
  });

  test("is given up and forgotten if it stays away and its cluster considers it dead", async () => {
    const { over, node } = await made(24, { dead: ["n3"] });
    way.cut();

    const { error, state, warnings } = await over.destroy(node);

    expect(error).toBe("");
    expect(state).toBeUndefined();
    expect(warnings[0]?.detail).toContain(`terraform import covey_node.NAME ssh://`);
    expect(logOfCluster()).toContain("forgets /v1/nodes/n3");
  });

  test("is removed as usual if it comes back in time", async () => {
    const told: string[] = [];
    const { over, node } = await made(25, { dead: ["n3"] }, (line) => {
      told.push(line);
      if (line.includes("unless the machine comes back")) way.leadTo(server.port);
    });
    way.cut();

    const { error, warnings } = await over.destroy(node);

    expect(error).toBe("");
    expect(warnings).toEqual([]);
    expect(existsSync(join(nodes.directory, "n3"))).toBe(false);
  });

  test("stays in the state if nobody knows whether it is gone", async () => {
    const { over, node, other, config } = await made(26, { dead: ["n3"] });
    expect((await over.destroy(other)).error).toBe("");
    way.cut();

    // The fault may be in the network of the machine that deploys, so the node is not left out.
    const read = await over.read(node);
    expect(read.state).toEqual(node.state);
    expect((await over.apply({ ...config, attributes: { a: "b" } }, read)).error).not.toBe("");
    const { error, state } = await over.destroy(node);

    expect(error).toMatch(/No master of cluster .* could be asked.*terraform state rm/);
    expect(state).toEqual(node.state);
  });
});

/** A proxy to a machine. After `cut` it refuses connections, as a host without sshd does. */
class Way {
  readonly #sockets = new Set<Socket>();
  #to: number | undefined;

  private constructor(
    readonly port: number,
    private readonly server: Server,
    to: number,
  ) {
    this.#to = to;
    server.on("connection", (near: Socket) => this.#join(near));
  }

  static async open(to: number): Promise<Way> {
    const server = createServer().unref();
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    return new Way((server.address() as AddressInfo).port, server, to);
  }

  leadTo(port: number): void {
    this.cut();
    this.#to = port;
  }

  cut(): void {
    this.#to = undefined;
    for (const socket of this.#sockets) socket.resetAndDestroy();
  }

  close(): void {
    this.cut();
    this.server.close();
  }

  #join(near: Socket): void {
    near.on("error", () => undefined);
    if (this.#to === undefined) {
      near.resetAndDestroy();
      return;
    }
    const far = connect(this.#to, "127.0.0.1");
    far.on("error", () => near.destroy());
    for (const socket of [near, far]) {
      this.#sockets.add(socket);
      socket.once("close", () => this.#sockets.delete(socket));
    }
    near.pipe(far).pipe(near);
  }
}
