import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { clusterName, joinKey, token } from "./driver";
import type { Model } from "./driver";
import { LocalNodes, nodeConfig } from "./local-nodes";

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

test("an agent that keeps ending fails the node with its last words, secrets taken out", async () => {
  const over = driver({ endsWith: 3 });
  const home = join(directory, "n1");
  const config = nodeConfig("n1", joinKey({ n1: "127.77.7.7" }), home, {
    timeouts: { create: "4s" },
  });

  const { state, error } = await create(over, config);

  expect(error).toContain("Node 'n1' did not start");
  expect(error).toContain("the agent ended with code 3");
  expect(error).toContain("fake agent n1 with token [secret]");
  expect(error).not.toContain(token);
  expect(state).toMatchObject({ id: `${clusterName}/n1`, status: "down" });
});

test("a failed node is removed and created again, despite remains of the first attempt", async () => {
  const home = join(directory, "n1");
  const config = nodeConfig("n1", joinKey({ n1: "127.77.7.8" }), home, {
    timeouts: { create: "3s" },
  });
  const { error } = await driver({ endsWith: 3 }).apply(config);
  expect(error).not.toBe("");

  const { state, error: second } = await create(driver(), config);

  expect(second).toBe("");
  expect(state?.["status"]).toBe("alive");
});

test("a node whose cluster has no majority yet is accepted with one warning that names the others", async () => {
  const over = driver({ attached: false, missingVoters: ["n2", "n3"] });
  const voters = { n1: "127.77.7.9", n2: "127.77.7.10", n3: "127.77.7.11" };

  const { error, warnings } = await create(
    over,
    nodeConfig("n1", joinKey(voters), join(directory, "n1")),
  );

  expect(error).toBe("");
  expect(warnings.map(({ detail }) => detail).join("\n")).toContain(
    "waits for other voters: n2, n3",
  );

  const address = "127.77.7.67";
  const next = await create(
    over,
    nodeConfig("n4", joinKey(voters), join(directory, "n4"), { address }),
  );
  expect(next.error).toBe("");
  expect(next.warnings.filter(({ summary }) => summary.includes("other voters"))).toEqual([]);
});

test("a node that the master does not accept fails at its deadline, with that reason", async () => {
  const over = driver({ attached: false });
  const config = nodeConfig("n1", joinKey({ n1: "127.77.7.12" }), join(directory, "n1"), {
    timeouts: { create: "2s" },
  });

  const { error } = await create(over, config);

  expect(error).toContain("after 2 s without progress the agent runs, but no master is elected");
});

test("an update that the master has not accepted is not done, also after a killed deploy", async () => {
  const config = nodeConfig("n1", joinKey({ n1: "127.77.7.12" }), join(directory, "n1"), {
    timeouts: { create: "20s", update: "8s" },
  });
  const before = await create(driver(), config);
  const over = driver({ attached: false });

  const failed = await over.apply(config, before);

  expect(failed.error).toContain("the agent runs, but no master is elected");
  for (const state of [failed, before])
    expect(await over.isSettled(config, await over.read(state))).toBe(false);
});

describe("an obstacle is named, and nothing is created", () => {
  async function refusal(config: Model): Promise<string> {
    const { state, error } = await create(driver(), config);
    expect(state).toBeUndefined();
    return error;
  }

  test("a Docker engine that does not answer", async () => {
    const config = nodeConfig("n1", joinKey({ n1: "127.77.7.13" }), join(directory, "n1"), {
      docker_socket: "/nowhere/docker.sock",
    });
    expect(await refusal(config)).toMatch(
      /Docker does not answer at \/nowhere\/docker.sock.*ENOENT.*Start it/,
    );
  });

  test("a port in use", async () => {
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(7440, "127.77.7.14", resolve));
    const config = nodeConfig("n1", joinKey({ n1: "127.77.7.14" }), join(directory, "n1"));
    expect(await refusal(config)).toContain(
      "tcp port 7440 of 127.77.7.14 (the agent's API) is not available",
    );
    server.close();
  });

  test("a data directory of another node", async () => {
    const over = driver();
    const home = join(directory, "n1");
    const voters = joinKey({ n1: "127.77.7.15", n2: "127.77.7.16", n3: "127.77.7.17" });
    await create(over, nodeConfig("n1", voters, home));
    expect(await refusal(nodeConfig("n2", voters, home))).toContain(
      `${home} belongs to node 'n1' of cluster '${clusterName}'`,
    );
  });

  test("a data directory with other files", async () => {
    const home = join(directory, "home");
    mkdirSync(home);
    writeFileSync(join(home, "letter.txt"), "dear");
    const config = nodeConfig("n1", joinKey({ n1: "127.77.7.18" }), home);
    expect(await refusal(config)).toContain("contains files but no agent.json");
    expect(readFileSync(join(home, "letter.txt"), "utf8")).toBe("dear");
  });

  test("a network that overlaps", async () => {
    const config = nodeConfig("n1", joinKey({ n1: "172.17.0.77" }), join(directory, "n1"));
    expect(await refusal(config)).toMatch(
      /172.17.0.0\/24, which would overlap Docker network bridge/,
    );
  });
});
