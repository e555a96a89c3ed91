import { once } from "node:events";
import * as fs from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { rebuildFileName, recoveryFileName, recoveryText } from "@covey/agent/contract";
import { UNKNOWN } from "../../src/plugin";
import { StoredState } from "../../src/resources";
import { thingTypes } from "../../src/resources/owners/thing";
import {
  accessKey,
  authority,
  clusterName,
  Driver,
  joinKey,
  type Model,
  type Outcome,
} from "./driver";
import { FakeCluster } from "./fake-cluster";
import { FakeThings } from "./fake-things";

const voters = { a: "10.0.0.1" };
const cluster = { name: clusterName, voters };
const remedy = "'covey recover-state --stack shop'";
let folder: string;

beforeEach(() => (folder = fs.mkdtempSync(join(tmpdir(), "covey-lost-"))));
afterEach(() => fs.rmSync(folder, { recursive: true }));

const put = (name: string, text: string): void => fs.writeFileSync(join(folder, name), text);

function putRecoveryFile(stack?: string, workspace = "default"): void {
  const state = stack === undefined ? undefined : { stack, workspace };
  put(recoveryFileName(clusterName), recoveryText(clusterName, joinKey(voters), { state }));
}

function putState(stack: string): void {
  const attributes = { id: clusterName, ca_certificate: authority.certificate };
  const resources = [
    { type: "covey_cluster", name: "c", instances: [{ attributes }] },
    { type: "covey_node", name: "a", instances: [{ attributes: {} }] },
  ];
  put(`terraform.${stack}.tfstate`, JSON.stringify({ resources }));
}

/** The errors of one plan of the stack `shop`, which creates these resources. `stored`: a cluster of its state. */
async function errorsOf(
  resources: Record<string, Model> | [string, Model][],
  stored?: Outcome,
): Promise<string> {
  const file = join(folder, "terraform.shop.tfstate");
  const place = { folder, file, stack: "shop", workspace: "default" };
  const setting = { place, stored: new StoredState(place, undefined) };
  const terraform = new Driver("covey_cluster", {}, undefined, setting);
  if (stored) await terraform.plan(cluster, stored);
  const errors: string[] = [];
  for (const [type, config] of Array.isArray(resources) ? resources : Object.entries(resources)) {
    const { diagnostics } = await terraform.planOf(type, config);
    errors.push(...diagnostics.filter((one) => one.severity === "error").map((one) => one.detail));
  }
  return errors.join("\n");
}

test.each([undefined, "", '{"resources":[]}'])(
  "the state %p beside the recovery file is refused, until the user deletes that file",
  async (state) => {
    if (state !== undefined) put("terraform.shop.tfstate", state);
    putRecoveryFile("shop");
    const error = await errorsOf({ covey_cluster: cluster });
    expect(error).toContain(remedy);
    fs.rmSync(/delete (\S+)\.$/.exec(error)?.[1] ?? "");
    expect(await errorsOf({ covey_cluster: cluster })).toBe("");
  },
);

test("nothing is created after an interrupted rebuild, until the user deletes its mark", async () => {
  const prior = await new Driver("covey_cluster").apply(cluster);
  const plan = () => errorsOf({ covey_role: { name: "team", cluster: UNKNOWN } }, prior);
  put(rebuildFileName(clusterName), "");
  const error = await plan();
  expect(error).toContain("Run 'covey rebuild' again");
  fs.rmSync(/delete (\S+)\.$/.exec(error)?.[1] ?? "");
  expect(await plan()).toBe("");
});

test("a file of 0.4.0 names no stack, and counts unless a stack has its cluster", async () => {
  putRecoveryFile();
  expect(await errorsOf({ covey_cluster: cluster })).toContain(remedy);
  putState("staging");
  expect(await errorsOf({ covey_cluster: cluster })).toBe("");
});

test.each([
  ["another stack", "staging", "default"],
  ["another workspace", "shop", "prod"],
])("the file of %s blocks nothing", async (_whose, stack, workspace) => {
  putRecoveryFile(stack, workspace);
  expect(await errorsOf({ covey_cluster: cluster })).toBe("");
});

test("a cluster on other servers, and the replacement of one that the state has, are planned", async () => {
  putRecoveryFile("shop");
  expect(await errorsOf({ covey_cluster: { ...cluster, voters: { a: "10.9.9.9" } } })).toBe("");
  putState("shop");
  expect(await errorsOf({ covey_cluster: cluster })).toBe("");
});

test("a fresh checkout is refused if a machine has the node already", async () => {
  const covey_node = { name: "a", cluster: UNKNOWN, local: {}, data_dir: folder };
  const plan = (): Promise<string> => errorsOf({ covey_cluster: cluster, covey_node });
  expect(await plan()).toBe("");
  const tls = { ca: authority.certificate };
  put("agent.json", JSON.stringify({ cluster: clusterName, node: "a", tls }));
  expect(await plan()).toMatch(/already has its node 'a'.*'covey recover-state --stack shop'/s);
});

describe("a stack without a state that deploys to the cluster of another", () => {
  const roles = (count: number, key: string): [string, Model][] =>
    Array.from({ length: count }, (_, at) => ["covey_role", { name: `r${at}`, cluster: key }]);

  const things: Readonly<Record<string, Model>> = {
    covey_service: { image: "demo" },
    covey_load_balancer: { listeners: [{ port: 80, service: "web" }] },
    covey_job: { image: "job" },
    covey_volume: { size_mib: 64 },
    covey_role: { weight: 2 },
    covey_framework: { roles: ["eng"] },
  };
  const thing = (type: string, name: string, key: string): [string, Model] => [
    type,
    { ...things[type], name, cluster: key },
  ];
  const others: FakeCluster[] = [];
  afterEach(() => Promise.all(others.splice(0).map((one) => one.close())));

  /** A cluster with the thing `old`, whose owner it does not know. */
  async function clusterWith(type: string): Promise<{ other: FakeCluster; key: string }> {
    const other = await FakeCluster.make();
    others.push(other);
    other.things = new FakeThings();
    const key = accessKey([await other.listen()]);
    const [, config] = thing(type, "old", key);
    expect((await new Driver(type).apply(config)).error).toBe("");
    other.things.owners?.clear();
    other.requests.length = 0;
    return { other, key };
  }

  it("is tried with each type that has a name, except images, which need no recovery", () => {
    const named = Object.keys(thingTypes).filter((type) => !thingTypes[type]?.isSingle);
    expect([...Object.keys(things), "covey_image"].sort()).toEqual(named.sort());
  });

  it.each(Object.keys(things))("is refused once if the cluster has its %s", async (type) => {
    const { key } = await clusterWith(type);
    expect(await errorsOf([thing(type, "new", key)])).toBe("");
    const errors = await errorsOf(["new", "old", "old"].map((name) => thing(type, name, key)));
    expect(errors.split(remedy)).toHaveLength(2);
  });

  it("waits only briefly for the answer about any type, and then asks nothing more", async () => {
    const tryWith = async (type: string): Promise<unknown> => {
      const { other, key } = await clusterWith(type);
      other.slow = { requests: /^GET .v1.(?!owners)/, ms: 4000 };
      const errors = await errorsOf(["old", "new"].map((name) => thing(type, name, key)));
      return [type, errors, other.requests.filter((one) => !one.includes("owners")).length];
    };
    const types = Object.keys(things);
    expect(await Promise.all(types.map(tryWith))).toEqual(types.map((type) => [type, "", 1]));
  });

  it("does not ask a cluster that has left another guard's question unanswered", async () => {
    const { other, key } = await clusterWith("covey_role");
    other.unanswered = [];
    expect(
      await errorsOf(Object.keys(things).map((type) => thing(type, type.slice(-3), key))),
    ).toBe("");
    expect(other.unanswered).toEqual(["GET /v1/owners"]);
  });

  it("asks a cluster that does not answer only for its first resource", async () => {
    let connections = 0;
    const broken = createServer((socket) => {
      connections++;
      socket.destroy();
    });
    await once(broken.listen(0, "127.0.0.1"), "listening");
    try {
      const key = accessKey([`https://127.0.0.1:${(broken.address() as AddressInfo).port}`]);
      expect(await errorsOf(roles(1, key))).toBe("");
      const forOne = connections;
      expect(await errorsOf(roles(30, key))).toBe("");
      expect([forOne > 0, connections]).toEqual([true, 2 * forOne]);
    } finally {
      broken.close();
    }
  });
});
