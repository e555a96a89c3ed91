import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { failFast, waitFor } from "../../../scripts/wait";
import { clusterName, joinKey } from "./driver";
import type { Model } from "./driver";
import { configIn, LocalNodes, nodeConfig, pidIn, runs } from "./local-nodes";

jest.setTimeout(60_000);

let nodes: LocalNodes;
let directory: string;
const driver: LocalNodes["driver"] = (behaviour) => nodes.driver(behaviour);
const create: LocalNodes["create"] = (over, config) => nodes.create(over, config);

beforeEach(() => {
  nodes = new LocalNodes();
  ({ directory } = nodes);
});
afterEach(() => nodes.remove());

test("a node is installed, started, read as alive, and removed without a trace", async () => {
  const over = driver();
  const home = join(directory, "n1");
  const config = nodeConfig("n1", joinKey({ n1: "127.77.7.1" }), home);

  const node = await create(over, config);

  expect(node.error).toBe("");
  // This machine runs no service that could start the node at boot.
  for (const { summary } of node.warnings)
    expect(summary).toBe("A node does not start with its machine");
  expect(node.state).toMatchObject({
    id: `${clusterName}/n1`,
    address: "127.77.7.1",
    api: "https://127.77.7.1:7440",
    status: "alive",
  });
  expect(statSync(home).mode & 0o777).toBe(0o700);
  expect(statSync(join(home, "agent.json")).mode & 0o777).toBe(0o600);
  const read = await over.read(node);
  expect(read.state).toEqual(node.state);
  expect(await over.isSettled(config, read)).toBe(true);

  const pids = ["agent", "supervisor", "watcher"].map((one) => pidIn(join(home, `${one}.pid`)));
  expect(pids.map(runs)).toEqual([true, true, true]);
  expect((await over.destroy(node)).error).toBe("");
  expect(existsSync(home)).toBe(false);
  expect(pids.map(runs)).toEqual([false, false, false]);
  expect((await over.read(node)).state).toBeUndefined();
});

test("a node that is removed has left before the others forget it", async () => {
  const over = driver();
  const key = joinKey({ n1: "127.77.7.24", n2: "127.77.7.25", n3: "127.77.7.26" });
  const [first] = await Promise.all(
    ["n1", "n2", "n3"].map((name) => create(over, nodeConfig(name, key, join(directory, name)))),
  );

  if (first) expect((await over.destroy(first)).error).toBe("");

  const logs = ["n2", "n3"].map((name) => readFileSync(join(directory, name, "agent.log"), "utf8"));
  expect(logs.join("")).toContain("forgets /v1/nodes/n1");
  expect(existsSync(join(directory, "n1"))).toBe(false);
});

test("the folders a cluster's last node leaves empty go with it, others stay", async () => {
  const over = driver();
  const config = (home: string): Model => nodeConfig("n1", joinKey({ n1: "127.77.7.27" }), home);
  const alone = await create(over, config(join(directory, `covey/${clusterName}/n1`)));
  expect((await over.destroy(alone)).error).toBe("");
  expect(existsSync(join(directory, "covey"))).toBe(false);

  mkdirSync(join(directory, "covey/other"), { recursive: true });
  const beside = await create(over, config(join(directory, `covey/${clusterName}/n1`)));
  expect((await over.destroy(beside)).error).toBe("");
  expect(readdirSync(join(directory, "covey"))).toEqual(["other"]);

  const elsewhere = await create(over, config(join(directory, "data/n1")));
  expect((await over.destroy(elsewhere)).error).toBe("");
  expect(readdirSync(join(directory, "data"))).toEqual([]);
});

test("an agent that is killed is started again by its supervisor", async () => {
  const over = driver();
  const home = join(directory, "n1");
  const node = await create(over, nodeConfig("n1", joinKey({ n1: "127.77.7.2" }), home));
  const before = pidIn(join(home, "agent.pid"));

  process.kill(before, "SIGKILL");
  await waitFor(
    "another agent",
    { ...failFast(Infinity), everyMs: 50 },
    () => existsSync(join(home, "agent.pid")) && pidIn(join(home, "agent.pid")) !== before,
  );

  expect((await over.read(node)).state?.["status"]).toBe("alive");
  expect(readFileSync(join(home, "agent.log"), "utf8")).toContain("ended with code 137");
});

test("a node whose processes are gone is read as down, and the next apply starts it again", async () => {
  const over = driver();
  const home = join(directory, "n1");
  const config = nodeConfig("n1", joinKey({ n1: "127.77.7.3" }), home);
  const node = await create(over, config);
  for (const name of ["supervisor", "watcher", "agent"])
    process.kill(pidIn(join(home, `${name}.pid`)), "SIGKILL");

  const down = await over.read(node);
  expect(down.state?.["status"]).toBe("down");
  expect(await over.isSettled(config, down)).toBe(false);
  const again = await over.apply(config, down);

  expect(again.error).toBe("");
  expect(again.state?.["status"]).toBe("alive");
  expect(runs(pidIn(join(home, "agent.pid")))).toBe(true);
});

test("an apply takes over an agent whose supervisor was killed", async () => {
  const over = driver();
  const home = join(directory, "n1");
  const config = nodeConfig("n1", joinKey({ n1: "127.77.7.4" }), home);
  const node = await create(over, config);
  const orphan = pidIn(join(home, "agent.pid"));
  process.kill(pidIn(join(home, "supervisor.pid")), "SIGKILL");

  const { error } = await over.apply({ ...config, attributes: { rack: "r1" } }, node);

  expect(error).toBe("");
  expect(runs(orphan)).toBe(false);
  expect(runs(pidIn(join(home, "agent.pid")))).toBe(true);
});

test("only changed attributes or a new program restart the agent", async () => {
  const over = driver();
  const home = join(directory, "n1");
  const config = nodeConfig("n1", joinKey({ n1: "127.77.7.5" }), home);
  const first = await create(over, config);
  const pid = (): number => pidIn(join(home, "agent.pid"));
  const [unchanged, file] = [pid(), configIn(home)];

  const same = await over.apply({ ...config, timeouts: { create: "30s" } }, first);
  expect(pid()).toBe(unchanged);
  expect(configIn(home)).toEqual(file);

  const racked = { ...config, attributes: { rack: "r1" } };
  const rack = await over.apply(racked, same);
  const restarted = pid();
  expect(restarted).not.toBe(unchanged);
  expect(configIn(home)).toEqual({ ...file, attributes: { rack: "r1" } });
  expect(rack.state?.["config_hash"]).not.toBe(first.state?.["config_hash"]);

  const released = driver({ release: 2 });
  const upgraded = await released.apply(racked, rack);
  expect(pid()).not.toBe(restarted);
  expect(upgraded.state?.["agent_hash"]).not.toBe(first.state?.["agent_hash"]);
});

test("an update that was interrupted before the agent was restarted is finished by the next", async () => {
  const over = driver();
  const home = join(directory, "n1");
  const config = nodeConfig("n1", joinKey({ n1: "127.77.7.22" }), home);
  const node = await create(over, config);
  const before = pidIn(join(home, "agent.pid"));
  writeFileSync(join(home, "restart-needed"), "");

  const found = await over.read(node);
  expect(found.state?.["status"]).toBe("down");
  const finished = await over.apply(config, found);

  expect(finished.error).toBe("");
  expect(pidIn(join(home, "agent.pid"))).not.toBe(before);
  expect(existsSync(join(home, "restart-needed"))).toBe(false);
});

test("an edited configuration is seen as a change, and undone", async () => {
  const over = driver();
  const home = join(directory, "n1");
  const config = nodeConfig("n1", joinKey({ n1: "127.77.7.6" }), home);
  const node = await create(over, config);
  const edited = { ...configIn(home), attributes: { x: "y" } };
  writeFileSync(join(home, "agent.json"), JSON.stringify(edited));

  const drifted = await over.read(node);
  expect(drifted.state?.["config_hash"]).not.toBe(node.state?.["config_hash"]);
  expect((await over.apply(config, drifted)).error).toBe("");

  expect(configIn(home)["attributes"]).toEqual({});
});
