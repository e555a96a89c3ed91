import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LocalConnection, makeAuthority } from "../../src/connection";
import { clusterName, Driver, joinKey } from "./driver";
import { writeFakeBundle } from "./fake-agent";
import { configIn, LocalNodes, nodeConfig, pidIn } from "./local-nodes";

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

test("a node with an address of its own gets a Docker network, and it goes with the node", async () => {
  const over = driver();
  const config = nodeConfig("n1", joinKey({ n1: "10.177.7.1" }), join(directory, "n1"));
  const networks = async () =>
    (await new LocalConnection().engine("/var/run/docker.sock").networks()).filter(
      ({ name }) => name === `covey-${clusterName}-n1`,
    );

  const node = await create(over, config);

  expect(node.error).toBe("");
  expect(await networks()).toMatchObject([
    { subnets: ["10.177.7.0/24"], labels: { "covey.cluster": clusterName, "covey.node": "n1" } },
  ]);
  await over.destroy(node);
  expect(await networks()).toEqual([]);
});

/** The key of a cluster in which n1 is one of three voters. */
const among = (n1: string): string => joinKey({ n1, n2: "127.77.7.24", n3: "127.77.7.25" });

test("a node moved to another address is installed there, and gone here", async () => {
  const over = driver();
  const home = join(directory, "n1");
  const node = await create(over, nodeConfig("n1", among("127.77.7.19"), home));
  writeFileSync(join(home, "store"), "");

  const moved = await over.apply(nodeConfig("n1", among("127.77.7.20"), home), node);

  expect(moved.error).toBe("");
  expect(moved.state?.["api"]).toBe("https://127.77.7.20:7440");
  expect((await over.read(moved)).state?.["status"]).toBe("alive");
  expect(existsSync(join(home, "store"))).toBe(false);
});

test("the only voter takes a new address with its data in place", async () => {
  const over = driver({ holders: ["n1"] });
  const home = join(directory, "n1");
  const config = nodeConfig("n1", joinKey({ n1: "127.77.7.26" }), home);
  const node = await create(over, config);
  writeFileSync(join(home, "store"), "");
  const { diagnostics } = await over.plan({ ...config, data_dir: `${home}-new` }, node);
  expect(JSON.stringify(diagnostics)).toMatch(/has data.*No other node could take/);

  const wanted = { ...config, cluster: joinKey({ n1: "127.77.7.28" }) };
  expect((await over.plan(wanted, node)).diagnostics).toMatchObject([
    { severity: "warning", summary: "The new address of node 'n1' restarts its tasks" },
  ]);
  const moved = await over.apply(wanted, node);

  expect([moved.error, moved.state?.["api"]]).toEqual(["", "https://127.77.7.28:7440"]);
  expect(await over.isSettled(wanted, await over.read(moved))).toBe(true);
  expect(existsSync(join(home, "store"))).toBe(true);
  expect(readFileSync(join(home, "agent.log"), "utf8")).toContain("drains n1");
  // A node with a volume cannot be removed after the test.
  writeFileSync(join(home, "moved"), "");
});

test("a healthy node with data is not reinstalled, and its destroy names the data's folder", async () => {
  const over = driver({ holders: ["n1"] });
  const home = join(directory, "n1");
  const config = nodeConfig("n1", among("127.77.7.61"), home);
  const node = await create(over, config);
  const moved = { ...config, cluster: among("127.77.7.62") };
  const said = async (changed: typeof config) =>
    JSON.stringify((await over.plan(changed, node)).diagnostics);

  const refusal = /reinstalled, but has data.*data of orders.*covey drain n1 --move-volumes/;
  expect(await said(moved)).toMatch(refusal);
  expect(await said({ ...config, data_dir: `${home}-new` })).toMatch(refusal);
  expect(await said({ ...config, attributes: { rack: "r1" } })).toBe("[]");
  writeFileSync(join(home, "moved"), "");
  expect(await said(moved)).toBe("[]");

  mkdirSync(`${home}.volumes/4f2a`, { recursive: true });
  const { warnings } = await over.destroy(node);
  expect(warnings.map(({ detail }) => detail).join()).toContain(`It is in ${home}.volumes on`);
});

describe("three running voters", () => {
  const voters = { n1: "127.77.7.63", n2: "127.77.7.64", n3: "127.77.7.65" };
  const names = Object.keys(voters);
  const configOf = (name: string) => nodeConfig(name, joinKey(voters), join(directory, name));
  const made = () => {
    const over = driver();
    return Promise.all(names.map((name) => create(over, configOf(name))));
  };

  test("restart one after the other, although Terraform updates them side by side", async () => {
    const before = await made();
    const steps: string[] = [];
    const newer = nodes.driver({ release: 2 }, (line) => {
      steps.push(...(/node (n\d): (?:checking|starting|waiting)/.exec(line)?.slice(1) ?? []));
    });
    const after = await Promise.all(
      names.map((name, at) => newer.apply(configOf(name), before[at])),
    );
    expect(after.map(({ error }) => error)).toEqual(["", "", ""]);
    expect(steps.join("")).toMatch(/^(?:(n\d)\1\1){3}$/);
  });

  test("keep their majority if the new agent does not start", async () => {
    const before = await made();
    const pids = () => ["n2", "n3"].map((name) => pidIn(join(directory, name, "agent.pid")));
    const running = pids();
    const broken = driver({ endsWith: 1 });
    const errors: string[] = [];
    for (const [at, name] of names.entries()) {
      const config = { ...configOf(name), timeouts: { update: "2s" } };
      errors.push((await broken.apply(config, before[at])).error);
    }
    expect(errors[0]).toContain("Node 'n1' did not start");
    for (const error of errors.slice(1)) expect(error).toContain("update of voter 'n1' has failed");
    expect(pids()).toEqual(running);
  });

  test("are not moved up when the first host is taken out of their list", async () => {
    const [first] = await made();
    const cluster = joinKey({ n1: voters.n2, n2: voters.n3, n3: "127.77.7.66" });
    const { diagnostics } = await driver().plan({ ...configOf("n1"), cluster }, first);
    expect(JSON.stringify(diagnostics)).toMatch(
      /'n1' would move to the machine of node 'n2'.*addNodes/,
    );
  });
});

test("a node is installed again if its cluster was created again under the same name", async () => {
  const over = driver();
  const home = join(directory, "n1");
  const voters = { n1: "127.77.7.23" };
  const node = await create(over, nodeConfig("n1", joinKey(voters), home));
  const other = await makeAuthority(`Covey ${clusterName}`, new Date());

  const renewed = await over.apply(nodeConfig("n1", joinKey(voters, other), home), node);

  expect(renewed.error).toBe("");
  expect(configIn(home)["tls"]).toMatchObject({ ca: other.certificate });
});

test("an import by data directory finds what the node was made with", async () => {
  const home = join(directory, "n1");
  const key = joinKey({ n1: "127.77.7.21" });
  const keyFile = join(directory, "join.key");
  writeFileSync(keyFile, `${key}\n`);
  const over = new Driver("covey_node", {
    bundle: writeFakeBundle(join(directory, "covey.js")),
    joinKeyFile: keyFile,
  });
  const config = nodeConfig("n1", key, home, {
    resources: { cpus: 2, memory_mib: 512, ports: "31000-31010" },
    attributes: { rack: "r1" },
    timeouts: null,
  });
  const node = await create(over, config);

  const found = await over.import(home);

  expect(found.state).toEqual(node.state);
  expect(await over.isSettled(config, found)).toBe(true);
  expect((await over.import(directory)).error).toContain("does not contain an agent.json");
});
