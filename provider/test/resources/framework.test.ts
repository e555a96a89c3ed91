import { createHash } from "node:crypto";
import { accessKey, clusterName, Driver } from "./driver";
import type { Model, Outcome } from "./driver";
import { FakeCluster } from "./fake-cluster";

jest.setTimeout(30_000);

let cluster: FakeCluster;
let config: Model;
let terraform: Driver;

beforeEach(async () => {
  cluster = await FakeCluster.make();
  const key = accessKey([await cluster.listen()]);
  terraform = new Driver("covey_framework", { accessKey: key });
  config = { name: "spark", cluster: key, roles: ["eng/spark"] };
});

afterEach(() => cluster.close());

const tokenOf = ({ state }: Outcome): string => String(state?.["token"]);
const digestOf = (token: string): string => createHash("sha256").update(token).digest("hex");

test("a framework is put with the digest of its token, settled, and deleted", async () => {
  const spark = await terraform.apply(config);
  expect(spark).toMatchObject({
    error: "",
    state: { id: `${clusterName}/spark`, token_version: 1 },
  });
  expect(tokenOf(spark)).toMatch(/^[\w-]{43}$/);
  const roles = ["eng/spark"];
  expect(cluster.principals.get("spark")).toEqual({
    name: "spark",
    rights: { read: roles, register: roles, launch: roles, reserve: roles },
    tokens: [digestOf(tokenOf(spark))],
    sealedToken: expect.not.stringContaining(tokenOf(spark)) as string,
  });
  const read = await terraform.read(spark);
  expect(read.state).toEqual(spark.state);
  expect(await terraform.isSettled(config, read)).toBe(true);
  expect(await terraform.destroy(spark)).toMatchObject({ error: "", state: undefined });
  expect(cluster.principals.size).toBe(0);
});

test("frameworks of the principal end with it, and no others, even if it was already deleted", async () => {
  const spark = await terraform.apply(config);
  for (const [id, principal] of Object.entries({ one: "spark", two: "spark", three: "ann" }))
    cluster.frameworks.set(id, principal);
  cluster.principals.clear();
  expect(await terraform.destroy(spark)).toMatchObject({ error: "", state: undefined });
  expect([...cluster.frameworks.keys()]).toEqual(["three"]);
});

test("roles, rate and the image of its commands change in place and leave the token; another token_version makes a new one", async () => {
  const spark = await terraform.apply(config);
  const rate = { calls_per_second: 50 };
  const wider = { ...config, roles: ["eng", "ads"], rate, command_image: "tools:1" };
  const changed = await terraform.apply(wider, spark);
  expect(changed).toMatchObject({ error: "", state: { rate: { ...rate, queue: 100 } } });
  expect(tokenOf(changed)).toBe(tokenOf(spark));
  expect(cluster.principals.get("spark")).toMatchObject({
    rights: { register: ["eng", "ads"] },
    rate: { callsPerSecond: 50, queue: 100 },
    commandImage: "tools:1",
  });
  const renewed = await terraform.apply({ ...wider, token_version: 2 }, changed);
  expect(renewed.error).toBe("");
  expect(tokenOf(renewed)).not.toBe(tokenOf(spark));
  expect(cluster.principals.get("spark")).toMatchObject({
    tokens: [digestOf(tokenOf(renewed))],
  });
});

test("rights that others have removed are shown, and restored by the next apply", async () => {
  const spark = await terraform.apply(config);
  const before = cluster.principals.get("spark") ?? {};
  const rights = { ...(before["rights"] as Model), launch: [] };
  cluster.principals.set("spark", { ...before, rights, tokens: ["another"] });
  const drifted = await terraform.read(spark);
  expect(drifted.state).toMatchObject({ roles: [], token: null });
  const again = await terraform.apply(config, drifted);
  expect(again).toMatchObject({ error: "", state: { roles: ["eng/spark"] } });
  expect(cluster.principals.get("spark")).toMatchObject({ tokens: [digestOf(tokenOf(again))] });
  cluster.principals.clear();
  expect((await terraform.read(again)).state).toBeUndefined();
});

test("a principal that is not in this state is not taken over; it can be imported, and gets a new token unless it has a sealed one", async () => {
  const spark = await terraform.apply(config);
  expect(tokenOf(await terraform.import("spark"))).toBe(tokenOf(spark));
  cluster.principals.set("spark", { ...cluster.principals.get("spark"), sealedToken: undefined });
  const refused = await terraform.apply(config);
  expect(refused.error).toMatch(/Framework 'spark' exists already.*covey principals remove spark/s);
  const imported = await terraform.import("spark");
  expect(imported).toMatchObject({ error: "", state: { roles: ["eng/spark"], token: null } });
  const applied = await terraform.apply(config, imported);
  expect(applied.error).toBe("");
  expect(tokenOf(applied)).toMatch(/^[\w-]{43}$/);
  expect((await new Driver("covey_framework").import("spark")).error).toMatch(/COVEY_ACCESS_KEY/);
});

test.each([
  [{ name: "a b" }, "name", /letters, digits/],
  [{ roles: [] }, "roles", /at least one role/],
  [{ rate: { calls_per_second: 0 } }, "rate.calls_per_second", /0.001/],
] as const)("%j is refused at %s before anything is sent", async (wrong, path, why) => {
  const [problem] = await terraform.validate({ ...config, ...wrong });
  expect(problem).toMatchObject({ severity: "error", path });
  expect(`${problem?.summary ?? ""} ${problem?.detail ?? ""}`).toMatch(why);
});

test("a cluster that does not answer leaves the framework as it was last seen", async () => {
  const spark = await terraform.apply(config);
  await cluster.close();
  const read = await terraform.read(spark);
  expect(read.state).toEqual(spark.state);
  expect(read.warnings).toMatchObject([{ summary: "Framework 'spark' could not be refreshed" }]);
});
