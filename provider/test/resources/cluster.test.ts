import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TestAuthority } from "../../../agent/test/fakes/certificates";
import { UNKNOWN } from "../../src/plugin";
import { decodeAccessKey } from "../../src/resources/keys/access-key";
import { decodeJoinKey } from "../../src/resources/keys/join-key";
import { Driver } from "./driver";
import type { Outcome } from "./driver";
import { FakeVoters } from "./fake-voters";

let terraform: Driver;
// A provider remembers its plan, and Terraform starts a new one for each run.
beforeEach(() => {
  terraform = new Driver("covey_cluster");
});
const config = { name: "prod", voters: { n1: "10.0.0.1", n2: "10.0.0.2", n3: "10.0.0.3" } };

describe("a cluster that is made", () => {
  test("has its keys, all of one authority, and its second plan is empty", async () => {
    const cluster = await terraform.apply(config);

    expect(cluster.error).toBe("");
    expect(cluster.state).toMatchObject({
      id: "prod",
      datacenter: "dc1",
      consul: { mode: "managed" },
      endpoints: ["https://10.0.0.1:7440", "https://10.0.0.2:7440", "https://10.0.0.3:7440"],
    });
    const join = decodeJoinKey(String(cluster.state?.["join_key"]));
    const access = decodeAccessKey(String(cluster.state?.["access_key"]));
    expect(join.voters).toEqual(config.voters);
    expect(access.ca).toBe(join.authority.certificate);
    expect(access.token).toBe(cluster.state?.["token"]);
    expect(Buffer.from(join.gossipKey, "base64")).toHaveLength(32);
    expect(await terraform.isSettled(config, cluster)).toBe(true);
  });

  test("plans its endpoints, but not its secrets", async () => {
    const { planned } = await terraform.plan(config);
    expect(planned).toMatchObject({
      id: "prod",
      endpoints: ["https://10.0.0.1:7440", "https://10.0.0.2:7440", "https://10.0.0.3:7440"],
    });
    expect((planned as Record<string, unknown>)["join_key"]).toBe(UNKNOWN);
  });

  test("plans while a voter's address is not known yet", async () => {
    const { planned, diagnostics } = await terraform.plan({ ...config, voters: { n1: UNKNOWN } });
    expect(diagnostics).toEqual([]);
    expect((planned as Record<string, unknown>)["endpoints"]).toBe(UNKNOWN);
  });
});

describe("a cluster that changes", () => {
  test("knows the new keys in the plan, so that its nodes change in the same apply", async () => {
    const cluster = await terraform.apply(config);
    const voters = { ...config.voters, n3: "10.0.0.33" };

    const { planned, requiresReplace } = await terraform.plan({ ...config, voters }, cluster);

    expect(requiresReplace).toEqual([]);
    const join = decodeJoinKey(String((planned as Record<string, unknown>)["join_key"]));
    expect(join.voters).toEqual(voters);
    expect(join.token).toBe(cluster.state?.["token"]);
    expect((await terraform.apply({ ...config, voters }, cluster)).error).toBe("");
  });

  test("its mesh gets another timing in place", async () => {
    const cluster = await terraform.apply(config);
    const { planned, requiresReplace } = await terraform.plan({ ...config, mesh: "wan" }, cluster);
    expect(requiresReplace).toEqual([]);
    const keyOf = (of: unknown): string => String((of as Record<string, unknown>)["join_key"]);
    expect(decodeJoinKey(keyOf(cluster.state)).mesh).toBeUndefined();
    expect(decodeJoinKey(keyOf(planned)).mesh).toBe("wan");
  });

  test("its commands without an image get one in place", async () => {
    const cluster = await terraform.apply(config);
    const wanted = { ...config, command_image: "tools:1" };
    const { planned, requiresReplace } = await terraform.plan(wanted, cluster);
    expect(requiresReplace).toEqual([]);
    const key = String((planned as Record<string, unknown>)["join_key"]);
    expect(decodeJoinKey(key).commandImage).toBe("tools:1");
    expect(decodeJoinKey(String(cluster.state?.["join_key"])).commandImage).toBeUndefined();
  });

  test.each([
    ["name", { ...config, name: "test" }, "name"],
    ["datacenter", { ...config, datacenter: "dc2" }, "datacenter"],
    [
      "kind of Consul",
      { ...config, consul: { mode: "external", address: "http://127.0.0.1:8500" } },
      "consul.mode",
    ],
  ])("its %s is replaced", async (_what, changed, path) => {
    const cluster = await terraform.apply(config);
    const { requiresReplace } = await terraform.plan(changed, cluster);
    expect(requiresReplace).toEqual([path]);
  });
});

describe("a cluster whose voters change", () => {
  const net = `127.91.${100 + (process.pid % 100)}`;
  const votersOf = (...ends: number[]): Record<string, string> =>
    Object.fromEntries(ends.map((end) => [`n${end}`, `${net}.${end}`]));
  const joinKeyOf = ({ state }: Outcome): string => String(state?.["join_key"]);
  let master: FakeVoters;
  let founded: Outcome;

  beforeEach(async () => {
    founded = await terraform.apply({ name: "prod", voters: votersOf(1, 2, 3) });
    master = new FakeVoters("n1", "n2", "n3");
    await master.listen(joinKeyOf(founded), `${net}.1`);
  });
  afterEach(() => master.close());

  test("asks its master, waits until the new ones vote, and is not replaced; its nodes learn the first voters", async () => {
    master.known.push("n4");
    const config = { name: "prod", voters: votersOf(1, 2, 4) };
    expect((await terraform.plan(config, founded)).requiresReplace).toEqual([]);
    const changed = await terraform.apply(config, founded);
    expect(changed.error).toBe("");
    expect(master.asked).toEqual([{ names: ["n1", "n2", "n4"], awaitUnknown: true }]);
    expect(master.voters).toEqual(["n1", "n2", "n4"]);
    const key = decodeJoinKey(joinKeyOf(changed));
    expect(key).toMatchObject({ voters: config.voters, founders: ["n1", "n2", "n3"] });
    expect(key.gossipKey).toBe(decodeJoinKey(joinKeyOf(founded)).gossipKey);
    expect(await terraform.isSettled(config, changed)).toBe(true);
  });

  test("does not wait for a node that the same apply creates later", async () => {
    const changed = await terraform.apply({ name: "prod", voters: votersOf(1, 2, 4) }, founded);
    expect(changed.error).toBe("");
    expect(master.voters).toEqual(["n1", "n2", "n3"]);
  });

  test("asks for the current voters if most seem to go, because they may have changed without Terraform", async () => {
    const config = { name: "prod", voters: votersOf(1, 4, 5) };
    master.become("n1", "n4", "n5");
    const { requiresReplace, diagnostics } = await terraform.plan(config, founded);
    expect([requiresReplace, diagnostics]).toEqual([[], []]);
    expect((await terraform.apply(config, founded)).error).toBe("");
  });

  test.each([
    ["most are swapped", [1, 4, 5]],
    ["three become one", [2]],
  ])("is not replaced if %s: the plan is refused, and its advice works", async (_, ends) => {
    const refused = await terraform.plan({ name: "prod", voters: votersOf(...ends) }, founded);
    expect(refused.requiresReplace).toEqual([]);
    expect(refused.diagnostics).toMatchObject([{ severity: "error" }]);
    expect(refused.diagnostics[0]?.detail).toContain("Keep 3 voters, and replace at most 1");
    const advised = await terraform.plan({ name: "prod", voters: votersOf(2, 3, 4) }, founded);
    expect([advised.requiresReplace, advised.diagnostics]).toEqual([[], []]);
  });

  test("may have any voters if another name replaces it", async () => {
    const plan = await terraform.plan({ name: "other", voters: votersOf(4) }, founded);
    expect([plan.requiresReplace, plan.diagnostics]).toEqual([["name"], []]);
  });
});

describe("bad input names the value, the rule and the way out", () => {
  test.each([
    ["no voters", { voters: {} }, /0 voters: there must be 1, 3, 5 or 7/],
    ["two voters", { voters: { n1: "10.0.0.1", n2: "10.0.0.2" } }, /2 voters: .* name 1 or 3/],
    [
      "two with one address",
      { voters: { n1: "10.0.0.1", n2: "10.0.0.1", n3: "10.0.0.3" } },
      /'n1' and 'n2' have the same address 10\.0\.0\.1/,
    ],
    ["a name that is no label", { voters: { N_1: "10.0.0.1" } }, /'N_1' is not a DNS label/],
    [
      "an address that is none",
      { voters: { n1: "10.0.0" } },
      /"10\.0\.0" is neither an IPv4 address/,
    ],
    [
      "a cluster's name that is no label",
      { name: "My Cluster" },
      /"My Cluster" is not a DNS label/,
    ],
    ["a timing of the mesh that there is not", { mesh: "moon" }, /"local", "lan", "wan"/],
    ["an external Consul without address", { consul: { mode: "external" } }, /needs the address/],
    [
      "a managed Consul with a token",
      { consul: { token: "x" } },
      /'token' only applies to an external Consul/,
    ],
  ])("%s", async (_what, change, message) => {
    const found = await terraform.validate({ ...config, ...change });
    expect(found.map(({ detail }) => detail).join("\n")).toMatch(message);
  });
});

describe("an external Consul over https", () => {
  const external = { mode: "external", address: "https://127.0.0.1:8501" };
  let ca: string;
  let pair: { readonly cert: string; readonly key: string };
  beforeAll(async () => {
    const authority = await TestAuthority.make();
    ca = authority.ca;
    pair = await authority.issue("consul", "127.0.0.1");
  });

  test("is known to the nodes with its authority, and with the certificate shown to it", async () => {
    const consul = { ...external, token: "t", ca, cert: pair.cert, key: pair.key };
    const cluster = await terraform.apply({ ...config, consul });
    expect(decodeJoinKey(String(cluster.state?.["join_key"])).consul).toEqual(consul);
    expect(await terraform.isSettled({ ...config, consul }, cluster)).toBe(true);
  });

  test.each([
    [
      "a certificate for plain http",
      () => ({ address: "http://127.0.0.1:8500", ca }),
      /https port/,
    ],
    ["a certificate without its key", () => ({ cert: pair.cert }), /cert, key/],
    ["a key of another", () => ({ cert: ca, key: pair.key }), /does not belong to the certificate/],
    ["an authority that is none", () => ({ ca: "/etc/ca.pem" }), /not a PEM certificate/],
    ["a damaged authority", () => ({ ca: ca.slice(0, 100) }), /'ca'.* cannot be used/],
    [
      "a managed one with an authority",
      () => ({ mode: "managed", address: null, ca }),
      /'ca' only applies/,
    ],
  ])("is refused in the plan: %s", async (_what, change, message) => {
    const found = await terraform.validate({ ...config, consul: { ...external, ...change() } });
    const said = found.map(({ detail }) => detail).join("\n");
    expect(said).toMatch(message);
    expect(said).not.toContain("PRIVATE KEY");
  });
});

test("an import by join key brings back the very same cluster", async () => {
  const directory = mkdtempSync(join(tmpdir(), "covey-cluster-"));
  try {
    const wanted = { ...config, command_image: "tools:1" };
    const cluster = await terraform.apply(wanted);
    writeFileSync(join(directory, "join.key"), `${String(cluster.state?.["join_key"])}\n`);

    const found = await terraform.import(join(directory, "join.key"));

    expect(found.state).toEqual(cluster.state);
    expect(await terraform.isSettled(wanted, found)).toBe(true);
    expect((await terraform.import("/nowhere")).error).toContain(
      "path of a file that contains a join key",
    );
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
});
