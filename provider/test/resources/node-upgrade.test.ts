import { join } from "node:path";
import { leastVersion, version } from "@covey/agent/contract";
import { joinKey } from "./driver";
import { LocalNodes, nodeConfig } from "./local-nodes";

jest.setTimeout(60_000);

let nodes: LocalNodes;
beforeEach(() => (nodes = new LocalNodes()));
afterEach(() => nodes.remove());

const configOf = (name: string, cluster: string) =>
  nodeConfig(name, cluster, join(nodes.directory, name));

test("the plan refuses an agent that is too old, and names the step through the least version", async () => {
  const config = configOf("n1", joinKey({ n1: "127.77.17.1" }));
  const old = await nodes.create(nodes.driver({ version: "0.4.0" }), config);
  expect((await nodes.driver({ version }).plan(config, old)).diagnostics).toMatchObject([
    {
      severity: "error",
      detail: expect.stringContaining(`deploy with Covey ${leastVersion} first`) as string,
    },
  ]);
});

test("a node that was off while the others moved up gets the new agent at once", async () => {
  const cluster = joinKey({ n1: "127.77.17.2" });
  const today = nodes.driver({ version });
  await nodes.create(today, configOf("n1", cluster));
  const config = { ...configOf("n2", cluster), address: "127.77.17.3" };
  const old = await nodes.create(nodes.driver({ version: "0.4.0" }), config);
  expect((await nodes.driver({ version, release: 2 }).plan(config, old)).diagnostics).toEqual([]);
});
