/** Managed Consul servers that are off, return in another form, are replaced, or become clients. */
import { rmSync } from "node:fs";
import { waitFor } from "../../../scripts/wait";
import { createConsulCall, parseAnswer } from "../../src/adapters/consul/http";
import type { ConsulProcess } from "../../src/adapters/consul/process/consul-process";
import {
  DeadMembers,
  type RaftServer,
  type SerfMember,
} from "../../src/adapters/consul/process/dead-members";
import { systemClock } from "../../src/adapters/system/clock";
import { describeWith } from "../needs";
import { consulProbe } from "./consul-binary";
import { httpPort, ManagedServers, net } from "./managed-servers";

jest.setTimeout(240_000);

/** Gossip takes up to half a minute to declare a death. */
const slowlyMs = 90_000;

describeWith("consul", consulProbe, "the servers of a managed Consul", () => {
  const servers = new ManagedServers([]);
  const hosts = new Map([1, 2, 3, 4, 5, 6].map((node) => [node, `${net}.${20 + node}`]));
  const running = new Map<number, ConsulProcess>();
  let declared = [1, 2, 3];
  let written = 0;

  const hostOf = (node: number): string => hosts.get(node) ?? "";
  const votersOf = (nodes: readonly number[]) =>
    Object.fromEntries(nodes.map((node) => [`n${node}`, hostOf(node)]));
  const callTo = (node: number) =>
    createConsulCall({ address: `http://${hostOf(node)}:${httpPort}`, token: servers.token });

  async function ask<T>(node: number, path: string, body?: unknown): Promise<T> {
    const method = body === undefined ? "GET" : "PUT";
    const answer = await callTo(node)({ method, path, body, deadlineMs: 5000 });
    if (answer.status !== 200) throw new Error(`${answer.status}: ${answer.text}`);
    return parseAnswer(answer) as T;
  }

  /** Starts the node's Consul, or takes it over as a restarted agent does. */
  async function start(node: number, nodes = declared): Promise<void> {
    const voters = votersOf(nodes);
    const place = { address: hostOf(node), server: nodes.includes(node) };
    const change = { ...place, voters, servers: Object.values(voters) };
    running.set(node, await servers.start(await servers.options(node - 1, change)));
  }

  const boot = (...nodes: number[]) => Promise.all(nodes.map((node) => start(node)));

  async function shutDown(node: number): Promise<void> {
    await running.get(node)?.stop({ leave: false });
    running.delete(node);
  }

  async function cutPower(): Promise<void> {
    for (const consul of running.values()) {
      consul.detach();
      if (consul.pid !== undefined) process.kill(consul.pid, "SIGKILL");
    }
    await Promise.all([...running.keys()].map(shutDown));
  }

  /** Checks the last value, and writes the next. */
  async function expectService(node: number): Promise<void> {
    if (written > 0) {
      const read = () => ask<number>(node, "/v1/kv/kept?raw&consistent");
      expect(await waitFor(`a read at n${node}`, slowlyMs, read)).toBe(written);
    }
    written++;
    await waitFor(`a write at n${node}`, slowlyMs, () => ask(node, "/v1/kv/kept", written));
  }

  const statusOf = async (node: number, at: number) =>
    (await ask<SerfMember[]>(at, "/v1/agent/members")).find(({ Name }) => Name === `n${node}`)
      ?.Status;
  const isDead = (node: number, at: number) =>
    waitFor(`the death of n${node}`, slowlyMs, async () => (await statusOf(node, at)) === 4);

  async function serversAt(node: number): Promise<string[]> {
    const { Servers } = await ask<{ Servers: RaftServer[] }>(
      node,
      "/v1/operator/raft/configuration",
    );
    return Servers.map(({ Address, Voter }) => (Voter ? Address : `no vote: ${Address}`)).sort();
  }

  const expectVotes = (nodes: readonly number[], at: number) =>
    waitFor(`the votes of ${nodes.join(", ")}`, slowlyMs, async () => {
      expect(await serversAt(at)).toEqual(nodes.map((node) => `${hostOf(node)}:8300`).sort());
      return true;
    });

  beforeAll(async () => {
    await boot(1, 2, 3);
    await expectService(1);
  });
  afterAll(() => servers.close());

  test("switch off the cleanup that an earlier release has stored, and keep the other settings", async () => {
    const path = "/v1/operator/autopilot/configuration";
    const stored = () => ask<{ CleanupDeadServers: boolean }>(1, path);
    await ask(1, path, {
      ...(await waitFor("the settings", slowlyMs, stored)),
      CleanupDeadServers: true,
    });
    await waitFor(
      "the cleanup to be off",
      slowlyMs,
      async () => !(await stored()).CleanupDeadServers,
    );
    expect(await stored()).toMatchObject({ ServerStabilizationTime: "2s" });
    expect(await ask(1, "/v1/agent/self")).toMatchObject({
      DebugConfig: { ReconnectTimeoutLAN: "876000h0m0s" },
    });
  });

  test("that were shut down in turn serve again with the first and the last of them", async () => {
    await shutDown(1);
    await isDead(1, 2);
    // Autopilot removes dead servers in the round in which it promotes a new one.
    await start(6, [2, 3, 6]);
    running.get(6)?.detach();
    await expectVotes([1, 2, 3, 6], 2);
    await running.get(6)?.stop({ leave: true });
    await expectVotes([1, 2, 3], 2);
    await expectService(2);
    await shutDown(2);
    await shutDown(3);
    await boot(1, 3);
    await expectService(1);
  });

  test.each([
    [1, 2],
    [2, 3],
  ])(
    "that lost their power serve again with n%d and n%d, and keep the third",
    async (one, other) => {
      await cutPower();
      await boot(one, other);
      await expectService(other);
      await expectVotes([1, 2, 3], one);
    },
  );

  test("take one back with an empty disk, and it counts for the majority", async () => {
    rmSync((await servers.options(0, { address: hostOf(1) })).dataDir, { recursive: true });
    await boot(1);
    await waitFor(
      "its copy",
      slowlyMs,
      async () => (await ask(1, "/v1/kv/kept?raw&stale")) === written,
    );
    await shutDown(2);
    await expectService(1);
  });

  test("take one back at a new address", async () => {
    await cutPower();
    hosts.set(2, `${net}.29`);
    await boot(1, 2, 3);
    await expectVotes([1, 2, 3], 1);
    await shutDown(3);
    await expectService(2);
  });

  test("remove a dead one when its successor votes", async () => {
    await isDead(3, 1);
    declared = [1, 2, 4];
    await boot(1, 2, 4);
    await expectVotes(declared, 1);
  });

  test("remove those that have become clients", async () => {
    declared = [1, 2, 4, 5, 6];
    rmSync((await servers.options(5, { address: hostOf(6) })).dataDir, { recursive: true });
    await boot(...declared);
    await expectVotes(declared, 1);
    declared = [1, 2, 4];
    await boot(5, 6);
    await expectVotes(declared, 1);
    await boot(...declared);
  });

  test("forget a dead client and a replaced server after three days, but never a dead voter", async () => {
    await Promise.all([shutDown(4), shutDown(6)]);
    await Promise.all([isDead(4, 1), isDead(6, 1)]);
    await expectService(1);
    let hours = 0;
    const clock = { ...systemClock, nowMs: () => hours * 3_600_000 };
    const options = { address: "n1", voters: votersOf(declared), clock, log: servers.recorded.log };
    const members = new DeadMembers(callTo(1), options);
    for (hours of [0, 71]) await members.sweep();
    expect(await statusOf(6, 1)).toBe(4);
    hours = 72;
    await members.sweep();
    const statuses = await Promise.all([3, 4, 5, 6].map((node) => statusOf(node, 1)));
    expect(statuses).toEqual([3, 4, 1, 3]);
    await expectVotes(declared, 1);
  });
});
