import {
  copyFileSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { FakeControl } from "../../../agent/test/fakes/control";
import { type OperationContext, UNKNOWN } from "../../src/plugin";
import { isSameCluster } from "../../src/resources/cluster-client";
import { apiOf, decodeJoinKey } from "../../src/resources/keys/join-key";
import { statusTokenOf } from "../../src/resources/load-balancer/status-token";
import { accessOf, ownClient } from "../../src/resources/node/node-access";
import { awaitsCompletion, completeRotation } from "../../src/resources/rotation/complete";
import { Driver, type Outcome } from "./driver";
import { RotatingAgent } from "./rotating-agent";

jest.setTimeout(120_000);

const terraform = new Driver("covey_cluster");
const net = `127.92.${100 + (process.pid % 100)}`;
const config = { name: "prod", voters: { n1: `${net}.1` } };
const raised = { ...config, secrets_version: 2 };
const keyOf = ({ state }: Outcome) => decodeJoinKey(String(state?.["join_key"]));
const stages = () => agents.map(({ secrets }) => secrets?.view().stage);
const journals = () =>
  readdirSync(join(folder, "covey")).map((name) => join(folder, "covey", name));

let folder: string;
let founded: Outcome;
let agents: RotatingAgent[];
let voter: RotatingAgent;
let worker: RotatingAgent;
let dead: string[];
let meshVersion: number;

const keys = () => ({ version: meshVersion, nodes: agents.map(({ name }) => ({ name })) });
const fake = Object.assign(new FakeControl(), {
  keys,
  rotateKeys: () => Promise.resolve({ ...keys(), version: ++meshVersion }),
  members: () =>
    agents.map(({ name }) => ({ name, status: dead.includes(name) ? "dead" : "alive" })),
  apiOf: (name: string) => apiOf(`${net}.${name.slice(1)}`),
});

async function addAgent(): Promise<RotatingAgent> {
  const number = agents.length + 1;
  const agent = new RotatingAgent(`n${number}`, `${net}.${number}`, folder, () => fake.control());
  agents.push(agent);
  await agent.start(keyOf(founded));
  return agent;
}

const accessTo = ({ name, address }: RotatingAgent, cluster: Outcome) =>
  accessOf({ name, address, key: keyOf(cluster) });

/** Acts like the update of a node, and returns its warnings. */
async function update(agent: RotatingAgent, cluster: Outcome): Promise<string[]> {
  const warnings: string[] = [];
  const context = {
    signal: new AbortController().signal,
    log: { info: () => undefined },
    diagnostics: { warn: (summary: string) => warnings.push(summary) },
  } as unknown as OperationContext;
  await agent.start(keyOf(cluster));
  await completeRotation(context, keyOf(cluster), accessTo(agent, cluster));
  return warnings;
}

async function rotate(): Promise<Outcome> {
  const rotated = await terraform.apply(raised, founded);
  expect(rotated.error).toBe("");
  return rotated;
}

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "covey-rotation-"));
  Object.assign(process.env, { XDG_STATE_HOME: folder, COVEY_PROGRESS: "/dev/null" });
  [agents, dead, meshVersion] = [[], [], 0];
  founded = await terraform.apply(config);
  [voter, worker] = [await addAgent(), await addAgent()];
});

afterEach(async () => {
  await Promise.all(agents.map((agent) => agent.stop()));
  rmSync(folder, { recursive: true });
});

test("a higher version replaces every secret, and keeps what containers hold", async () => {
  const seed = keyOf(founded).token;
  expect((await terraform.plan(raised, founded)).planned).toMatchObject({ token: UNKNOWN, seed });
  const rotated = await rotate();
  for (const name of ["token", "gossip_key", "ca_certificate", "ca_private_key"])
    expect(rotated.state?.[name]).not.toBe(founded.state?.[name]);
  const [before = "", after = ""] = [founded, rotated].map(({ state }) =>
    String(state?.["access_key"]),
  );
  expect(isSameCluster(before, after)).toBe(true);
  expect(statusTokenOf(after, "front")).toBe(statusTokenOf(before, "front"));
  expect(voter.secrets?.digestKeyOf(keyOf(rotated).token)).toBe(seed);
  expect(readFileSync(worker.copy, "utf8")).not.toContain("PRIVATE KEY");
  expect(journals().map((path) => statSync(path).mode & 0o777)).toEqual([0o600]);
  expect(await terraform.isSettled(raised, await terraform.read(rotated))).toBe(true);
  expect(journals()).toEqual([]);
  expect((await terraform.apply(config, rotated)).error).toMatch(
    /is 1, but cluster 'prod' has version 2/,
  );
  writeFileSync(join(folder, "key"), String(rotated.state?.["join_key"]));
  expect((await terraform.import(join(folder, "key"))).state).toEqual(rotated.state);
});

test("the state of an earlier release plans no change", async () => {
  const state = { ...(founded.prior.state as object), seed: null, secrets_version: null };
  const read = await terraform.read({ ...founded, prior: { ...founded.prior, state } });
  expect(await terraform.isSettled(config, read)).toBe(true);
});

test("the last of 30 nodes completes the rotation", async () => {
  while (agents.length < 30) await addAgent();
  const rotated = await rotate();
  for (const agent of agents.slice(1)) await update(agent, rotated);
  expect([meshVersion, await awaitsCompletion(accessTo(worker, rotated))]).toEqual([1, true]);
  await update(voter, rotated);
  expect([meshVersion, ...new Set(stages())]).toEqual([2, "settled"]);
});

test.each(["trust", "use"])(
  "a deploy that failed at '%s' continues, also after restarts",
  async (step) => {
    worker.failsAt = step;
    expect((await terraform.apply(raised, founded)).error).toContain("Node 'n2' cannot get");
    worker.failsAt = undefined;
    for (const agent of agents) await agent.start(keyOf(founded));
    const { token } = keyOf(await rotate());
    expect(agents.map(({ secrets }) => secrets?.token())).toEqual([token, token]);
  },
);

test("a deploy that lost its state and its journal continues from a voter's copy", async () => {
  const lost = await rotate();
  await update(voter, lost);
  const [path = ""] = journals();
  rmSync(path);
  expect((await terraform.apply(raised, founded)).error).toContain(`from a voter to ${path} `);
  copyFileSync(worker.copy, path);
  expect((await terraform.apply(raised, founded)).error).toContain("a node that is no voter");
  copyFileSync(voter.copy, path);
  expect((await rotate()).state).toEqual(lost.state);
});

test("a node that dies half-way does not stop the others, and returns by its update", async () => {
  worker.failsAt = "use";
  await terraform.apply(raised, founded);
  dead = ["n2"];
  await worker.stop();
  const rotated = await rotate();
  expect(await update(voter, rotated)).toEqual(["The mesh keeps its old key for now"]);
  dead = [];
  expect(await update(worker, rotated)).toEqual([]);
  expect(stages()).toEqual(["settled", "settled"]);
});

test("a dead node is refused before anything changes", async () => {
  dead = ["n2"];
  const refused = await terraform.apply(raised, founded);
  expect(refused.error).toContain("not alive: n2");
  expect([refused.state, meshVersion, ...stages()]).toEqual([
    founded.state,
    0,
    "settled",
    "settled",
  ]);
});

test("a second rotation waits for the nodes of the first", async () => {
  const { error } = await terraform.apply({ ...config, secrets_version: 3 }, await rotate());
  expect(error).toContain("deploy once with secrets_version 2");
});

test("a principal may take no step, even as an operator", async () => {
  const client = ownClient({ ...accessTo(voter, founded), token: "token-of-root" });
  const step = client.putSecrets({ step: "drop", token: keyOf(founded).token });
  await expect(step.finally(() => client.close())).rejects.toThrow("a principal may not");
});
