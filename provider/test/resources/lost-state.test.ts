import { once } from "node:events";
import * as fs from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { rebuildFileName, recoveryFileName, recoveryText } from "@covey/agent/contract";
import { UNKNOWN, withProviderData } from "../../src/plugin";
import { InProcessTerraform, type TestPrior } from "../../src/plugin/testing";
import {
  clusterResource,
  LostState,
  nodeResource,
  roleResource,
  StoredState,
} from "../../src/resources";
import type { ProviderData } from "../../src/resources";
import {
  accessKey,
  authority,
  clusterName,
  Driver,
  joinKey,
  type Model,
  providerData,
} from "./driver";
import { FakeCluster } from "./fake-cluster";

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
  stored?: TestPrior,
): Promise<string> {
  const file = join(folder, "terraform.shop.tfstate");
  const place = { folder, file, stack: "shop", workspace: "default" };
  const lost = new LostState(place, new StoredState(place, undefined));
  const terraform = new InProcessTerraform(
    withProviderData<ProviderData>().provider({
      name: "covey",
      address: "example.invalid/covey/covey",
      version: "0.0.0",
      schema: { attributes: {} },
      configure: () => providerData(),
      resources: [clusterResource, nodeResource, roleResource].map((one) => lost.watching(one)),
    }),
  );
  await terraform.configure();
  if (stored) await terraform.plan("covey_cluster", cluster, stored);
  const errors: string[] = [];
  for (const [type, config] of Array.isArray(resources) ? resources : Object.entries(resources)) {
    const { diagnostics } = await terraform.plan(type, config);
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
  const { prior } = await new Driver("covey_cluster").apply(cluster);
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

  it("is refused if the cluster has one of its things", async () => {
    const other = await FakeCluster.make();
    try {
      const key = accessKey([await other.listen()]);
      other.roles.set("r2", { name: "r2", weight: 2, guarantee: {}, limit: {} });
      expect(await errorsOf(roles(2, key))).toBe("");
      expect(await errorsOf(roles(3, key))).toContain(remedy);
    } finally {
      await other.close();
    }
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
