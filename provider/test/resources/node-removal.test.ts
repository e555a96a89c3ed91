/** A node whose destroy is interrupted. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { failFast, waitFor } from "../../../scripts/wait";
import { joinKey } from "./driver";
import type { Model } from "./driver";
import { LocalNodes, nodeConfig, pidIn, runs } from "./local-nodes";

jest.setTimeout(60_000);

let nodes: LocalNodes;
let home: string;
let told: string[];

beforeEach(() => {
  nodes = new LocalNodes();
  home = join(nodes.directory, "n1");
  told = [];
});
afterEach(() => nodes.remove());

const agentLog = (): string => readFileSync(join(home, "agent.log"), "utf8");
const config = (address: string, more?: Model): Model =>
  nodeConfig("n1", joinKey({ n1: address }), home, more);

test("an interrupt while its tasks move leaves the node as it was, and ready for tasks again", async () => {
  const over = nodes.driver({ tasks: 2 });
  const node = await nodes.create(over, config("127.77.7.31"));
  expect(node.error).toBe("");

  const destroyed = over.destroy(node);
  await waitFor("the drain", { ...failFast(Infinity), everyMs: 50 }, () =>
    agentLog().includes("drains n1"),
  );
  await over.interrupt();
  const { error, state } = await destroyed;

  expect(error).toMatch(/Destroying node 'n1' was interrupted: .*2 tasks.*nothing was removed/i);
  expect(state).toEqual(node.state);
  expect(runs(pidIn(join(home, "agent.pid")))).toBe(true);
  expect(agentLog()).toContain("takes back n1");
});

test("a timeout while its tasks move ends the destroy with the node as it was, and the next one removes it", async () => {
  const over = nodes.driver({ tasks: 2 });
  const node = await nodes.create(over, config("127.77.7.32", { timeouts: { delete: "1s" } }));
  expect(node.error).toBe("");

  const { error, state } = await over.destroy(node);

  expect(error).toMatch(/2 tasks .*after 1 s.*timeouts\.delete/);
  expect(state).toEqual(node.state);
  expect(runs(pidIn(join(home, "agent.pid")))).toBe(true);
  const patient = await over.apply(config("127.77.7.32"), node);
  expect((await over.destroy(patient)).error).toBe("");
  expect(existsSync(home)).toBe(false);
});

test("each long step of a removal is told in the log", async () => {
  const over = nodes.driver({ tasks: 1 }, (line) => told.push(line));
  const node = await nodes.create(over, config("127.77.7.33"));
  expect(node.error).toBe("");

  expect((await over.destroy(node)).error).toBe("");

  expect(told.join("\n")).toMatch(
    /node n1: moving 1 task to other nodes[^]*node n1: leaving the cluster[^]*node n1: removing the node from this machine/,
  );
});

test("an interrupt after the node began to leave is too late: it is removed, and the others forget it", async () => {
  const over = nodes.driver({}, (line) => {
    if (line.includes("leaving the cluster")) void over.interrupt();
  });
  const key = joinKey({ n1: "127.77.7.34", n2: "127.77.7.35", n3: "127.77.7.36" });
  const node = await nodes.create(over, nodeConfig("n1", key, home));
  const other = join(nodes.directory, "n2");
  await nodes.create(over, nodeConfig("n2", key, other));

  const { error, state } = await over.destroy(node);

  expect(error).toBe("");
  expect(state).toBeUndefined();
  expect(existsSync(home)).toBe(false);
  expect(readFileSync(join(other, "agent.log"), "utf8")).toContain("forgets /v1/nodes/n1");
});
