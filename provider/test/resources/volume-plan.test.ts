import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { UNKNOWN } from "../../src/plugin";
import { aService } from "./a-service";
import { Driver, joinKey, type Model, type Outcome } from "./driver";
import type { FakeCluster } from "./fake-cluster";

jest.setTimeout(30_000);

let cluster: FakeCluster;
let service: Model;
let terraform: Driver;

beforeEach(async () => {
  ({ cluster, config: service, terraform } = await aService());
});
afterEach(() => cluster.close());

const volume = (name: string, more: Model = {}): Model => ({
  name,
  cluster: service["cluster"],
  size_mib: 64,
  ...more,
});
const mounting = (name: string): Model => ({
  ...service,
  instances: 1,
  volumes: [{ volume: name, target: "/data" }],
});

async function said(type: string, config: Model | null, prior?: Outcome): Promise<string> {
  const { diagnostics } = await terraform.planOf(type, config, prior);
  return diagnostics
    .map(({ severity, summary, detail }) => `${severity}: ${summary}: ${detail}`)
    .join("\n");
}

/** The state of a volume that a task has used. */
async function used(config: Model, nodes = ["n1"]): Promise<Outcome> {
  const { planned } = await new Driver("covey_volume").plan(config);
  const state = { ...(planned as Model), id: "id", uid: "uid", nodes };
  return { state, prior: { state }, error: "", warnings: [] };
}

describe("a volume with three members", () => {
  const three = (more: Model = {}) => said("covey_volume", volume("db", { members: 3, ...more }));
  const addNode = (name: string, key: unknown) =>
    terraform.planOf("covey_node", { name, address: "127.77.7.98", cluster: key });

  it("warns of a cluster with one node, until the plan adds two", async () => {
    cluster.nodes = [{ name: "n1" }, { name: "old", gone: true }];
    expect(await three()).toMatch(/^warning: .* the cluster has 1.* Set members to 1/);
    for (const name of ["n2", "n3"]) await addNode(name, joinKey({ n1: "127.0.0.1" }));
    expect(await three()).toBe("");
  });

  it("warns in the first deploy, when no cluster can be asked", async () => {
    await addNode("n1", UNKNOWN);
    expect(await three({ cluster: UNKNOWN })).toContain("the cluster has 1");
  });
});

describe("a service that mounts another volume at the same path", () => {
  async function planWith(more: Model): Promise<string> {
    const before = await terraform.apply(mounting("data"));
    expect(await said("covey_volume", volume("orders", more))).toBe("");
    return said("covey_service", mounting("orders"), before);
  }

  it("is refused, and told how to keep the data", async () => {
    expect(await planWith({})).toMatch(
      /^error: .* would get an empty volume at \/data.*renamedFrom: "data".*startEmpty: true/,
    );
  });

  it.each([
    { renamed_from: "data" },
    { start_empty: true },
    { restore_from: { repository: "/backups", password: "p" } },
  ])("is planned if the volume has %j", async (more) => {
    expect(await planWith(more)).toBe("");
  });
});

describe("a volume without a backup", () => {
  async function planOn(host: Model, more: Model = {}): Promise<string> {
    const node = { name: "n1", address: "127.77.7.98", cluster: UNKNOWN, ...host };
    await terraform.planOf("covey_node", node);
    return said("covey_volume", volume("data", { cluster: UNKNOWN, ...more }));
  }
  const server = { ssh: { host: UNKNOWN } };

  it("is refused on a server, with both ways out", async () => {
    expect(await planOn(server)).toMatch(/^error: .*has no backup.*repository.*backup: false/s);
  });

  it.each<[Model, Model]>([
    [server, { without_backup: true }],
    [server, { backup: { repository: "/backups", password: "p" } }],
    [{}, {}],
  ])("is planned on the host %p with %j", async (host, more) => {
    expect(await planOn(host, more)).toBe("");
  });
});

it("says in the plan that the default image of restic changes", async () => {
  const backup = { repository: "/backups", password: "p" };
  const pinned = volume("data", { backup: { ...backup, image: "restic/restic:0.18.0" } });
  const prior = await used(pinned);
  expect(await said("covey_volume", pinned, prior)).toBe("");
  expect(await said("covey_volume", volume("data", { backup }), prior)).toMatch(
    /^warning: .*restic:0\.18\.1, in place of restic\/restic:0\.18\.0/,
  );
});

describe.each(["covey_volume", "covey_backup"])("a changed backup password of %s", (type) => {
  const repository = "rest:https://me:login-secret@backups.example.org/data";
  const configOf = (backup: Model): Model =>
    type === "covey_volume"
      ? volume("data", { backup })
      : { ...backup, cluster: service["cluster"], join_key: "key" };

  async function planFrom(before: Model, after: Model): Promise<string> {
    const old = { repository, password: "old-secret" };
    const { planned } = await new Driver(type).plan(configOf({ ...old, ...before }));
    const made = type === "covey_volume" ? { id: "id", uid: "uid", nodes: [] } : { id: "id" };
    const state = { ...(planned as Model), ...made };
    const prior = { state, prior: { state }, error: "", warnings: [] };
    return said(type, configOf({ ...old, ...after }), prior);
  }

  it.each([
    ["alone", { password: "new-secret" }],
    ["with the login", { password: "new-secret", repository: repository.replace("me:", "you:") }],
    ["to a value that is not known yet", { password: UNKNOWN }],
  ])("is warned of, with restic's commands and no secret: %s", async (_, after) => {
    const text = await planFrom({}, after);
    expect(text).toMatch(/^warning: The backup password of .*key add.*key remove ID/);
    expect(text).not.toContain("secret");
  });

  it.each([
    ["the repository changes too", {}, { password: "new-secret", repository: "/backups" }],
    ["the state was imported", { password: "" }, {}],
    ["only another setting changes", {}, { keep: 3 }],
  ])("is not warned of if %s", async (_, before, after) => {
    expect(await planFrom(before, after)).toBe("");
  });
});

it("says in the plan when the data of a destroyed volume is deleted", async () => {
  expect(await said("covey_volume", null, await used(volume("kept")))).toBe("");
  // The state of a volume that was never refreshed has no nodes.
  const doomed = await used(volume("data", { on_destroy: "delete" }), []);
  expect(await said("covey_volume", null, doomed)).toContain("deletes it 3600 s after the destroy");
  expect(await said("covey_volume", volume("orders"), doomed)).toContain("deletes it 3600 s");
  expect(await said("covey_volume", volume("orders", { renamed_from: "data" }), doomed)).toBe("");
});

it("says that restore_from does nothing to a volume which has data", async () => {
  const late = volume("data", { restore_from: { repository: "/backups", password: "p" } });
  expect(await said("covey_volume", late, await used(volume("data")))).toContain("is not restored");
});

describe.each(["first", "last"])("a rename that is planned %s is refused", (order) => {
  async function planBoth(config: Model | null, prior: Outcome): Promise<string> {
    const steps = [
      () => said("covey_volume", volume("orders", { renamed_from: "data" })),
      () => said("covey_volume", config, prior),
    ];
    let text = "";
    for (const step of order === "first" ? steps : steps.toReversed()) text += await step();
    return text;
  }

  it("if the program still declares the former volume", async () => {
    expect(await planBoth(volume("data"), await used(volume("data")))).toMatch(
      /error: .*still declares 'data'/,
    );
  });

  it("if the destroy would delete the data at once", async () => {
    const prior = await used(volume("data", { on_destroy: "delete", delete_after_ms: 0 }));
    expect(await planBoth(null, prior)).toMatch(/error: .*on_destroy = "keep" before/);
  });
});

it("asks again if the cluster does not say whether a destroyed volume is gone", async () => {
  const failure = { status: 500, code: "internal", detail: "the master has a fault" };
  cluster.problems = [{ status: 204 }, failure, failure];
  const destroyed = await new Driver("covey_volume").destroy(await used(volume("data")));
  expect([destroyed.error, cluster.problems]).toEqual(["", []]);
});

it.each<[string, number, Model, RegExp]>([
  ["file", 1, {}, /^$/],
  ["terraform.app.tfstate", 0, {}, /^error: .*holds Terraform's state/],
  ["file", 65, {}, /^error: .*raise its size/],
  ["file", 513, {}, /^error: .*covey volumes import data --from/],
  ["file", 1, { members: 3 }, /^error: .*only one member/],
  ["file", 1, { fill_from: "mistyped" }, /^warning: .*does not exist/],
])("the plan judges fill_from with %s of %d MiB and %j", async (name, mebibytes, more, verdict) => {
  const folder = fs.mkdtempSync(join(tmpdir(), "covey-fill-plan-"));
  fs.writeFileSync(join(folder, name), "");
  fs.truncateSync(join(folder, name), mebibytes * 1024 ** 2);
  const planned = said("covey_volume", volume("data", { fill_from: folder, ...more }));
  expect(await planned.finally(() => fs.rmSync(folder, { recursive: true }))).toMatch(verdict);
});
