import { decodeJoinKey, encodeJoinKey, type MeshPreset } from "../../src/resources/keys/join-key";
import { UNKNOWN } from "../../src/plugin";
import { clusterName, Driver, joinKey } from "./driver";
import type { Model } from "./driver";

const terraform = new Driver("covey_node");
const voters = { n1: "10.77.1.1", n2: "10.77.2.1", n3: "10.77.3.1" };
const base = { name: "n1", cluster: "", local: {} };

beforeAll(() => {
  base.cluster = joinKey(voters);
});

async function problem(config: Model): Promise<string> {
  const { diagnostics } = await terraform.plan(config);
  return diagnostics
    .map(({ path, summary, detail }) => `[${path}] ${summary}: ${detail}`)
    .join("\n");
}

describe("a node's plan", () => {
  test("knows all that follows from the cluster", async () => {
    const { planned, diagnostics } = await terraform.plan(base);
    expect(diagnostics).toEqual([]);
    expect(planned).toMatchObject({
      id: `${clusterName}/n1`,
      address: "10.77.1.1",
      api: "https://10.77.1.1:7440",
      data_dir: `/var/lib/covey/${clusterName}/n1`,
      status: "alive",
      agent_hash: "0".repeat(64),
      config_hash: expect.stringMatching(/^[0-9a-f]{64}$/) as string,
    });
  });

  test("is made while the cluster does not exist yet", async () => {
    const { planned, diagnostics } = await terraform.plan({ ...base, cluster: UNKNOWN });
    expect(diagnostics).toEqual([]);
    expect(planned).toMatchObject({ address: UNKNOWN, api: UNKNOWN, id: UNKNOWN, status: "alive" });
  });

  test("takes the address of a node that is no voter from its configuration", async () => {
    const { planned } = await terraform.plan({ ...base, name: "n4", address: "10.77.4.1" });
    expect(planned).toMatchObject({ api: "https://10.77.4.1:7440" });
  });
});

describe("the defaults of a node", () => {
  const server = (more: Model = {}, ssh: Model = {}): Model => ({
    ...base,
    local: null,
    // No plan reaches a machine whose host is unknown.
    ssh: { host: UNKNOWN, ...ssh },
    public_addresses: [],
    ...more,
  });
  const planOf = async (config: Model): Promise<Model> =>
    (await terraform.plan(config)).planned as Model;
  const partsOf = async (config: Model): Promise<string[]> => {
    const plan = await planOf(config);
    return ["firewall", "encryption", "network", "prepare"].filter((part) => plan[part]);
  };

  test.each([
    [{}, ["firewall", "encryption", "network", "prepare"]],
    [{ without: ["network"] }, ["firewall", "encryption", "prepare"]],
    [{ without: ["encryption"] }, ["firewall", "prepare"]],
    [{ without: ["firewall"] }, ["prepare"]],
    [{ without: ["firewall"], prepare: false }, []],
  ])("give a server with %j these parts: %j", async (more, parts) => {
    expect(await partsOf(server(more))).toEqual(parts);
  });

  test("ask nothing of this machine or a container", async () => {
    expect(await partsOf(base)).toEqual([]);
    expect(await partsOf({ ...base, local: null, docker: { image: "node" } })).toEqual([]);
  });

  test.each([
    [{ user: "ops" }, null],
    [{ user: "ops", sudo: true }, true],
    [{ user: UNKNOWN }, UNKNOWN],
    [{ user: "ops", sudo: UNKNOWN }, UNKNOWN],
  ])("prepare a machine with the login %j only as root", async (login, prepare) => {
    expect((await planOf(server({}, login)))["prepare"]).toBe(prepare);
  });

  test("wait for a `without` that is known later", async () => {
    expect((await planOf(server({ without: [UNKNOWN] })))["firewall"]).toBe(UNKNOWN);
  });

  test("refuse a part that is both set and left out", async () => {
    expect(await problem(server({ firewall: {}, without: ["firewall"] }))).toContain("Remove one");
  });

  test("give a server the timing of a site, and this machine its own", async () => {
    const hashOf = async (config: Model, mesh?: MeshPreset): Promise<unknown> => {
      const cluster = encodeJoinKey({ ...decodeJoinKey(base.cluster), mesh });
      return (await planOf({ ...config, cluster }))["config_hash"];
    };
    expect(await hashOf(server())).toBe(await hashOf(server(), "lan"));
    expect(await hashOf(server())).not.toBe(await hashOf(server(), "local"));
    expect(await hashOf(base)).toBe(await hashOf(base, "local"));
  });
});

describe("a node's firewall", () => {
  // No plan reaches a machine whose host is unknown.
  const remote = { ...base, local: null, ssh: { host: UNKNOWN }, public_addresses: [] };
  const hashOf = async (more: Model): Promise<unknown> => {
    const { planned } = await terraform.plan({ ...remote, cluster: base.cluster, ...more });
    return (planned as Model)["config_hash"];
  };

  test.each([
    [{ local: {} }, "the machine that deploys"],
    [{ local: null, docker: { image: "node" } }, "a container"],
  ])("is refused with %j, with the way out", async (place, why) => {
    expect(await problem({ ...base, ...place, firewall: {} })).toMatch(
      new RegExp(`^\\[firewall\\] Node 'n1' cannot have a firewall: .*${why}.*trustedNetwork`),
    );
  });

  test("is part of the agent's configuration, with its `allow` and the port of SSH", async () => {
    const hashes = await Promise.all([
      hashOf({ without: ["firewall"] }),
      hashOf({}),
      hashOf({ firewall: { allow: ["10.1.0.0/16", "fd00::1"] } }),
      hashOf({ firewall: {}, ssh: { host: UNKNOWN, port: 31_022 } }),
    ]);
    expect(new Set(hashes).size).toBe(4);
    expect(await hashOf({ firewall: { allow: [UNKNOWN] } })).toBe(UNKNOWN);
    expect(await hashOf({ public_addresses: null })).toBe(UNKNOWN);
  });

  test("may have encryption, which is part of the configuration with its MTU", async () => {
    const hashes = await Promise.all(
      [
        { without: ["encryption"] },
        {},
        { encryption: { mtu: 1300 } },
        { encryption: { mtu: UNKNOWN } },
      ].map(hashOf),
    );
    expect(new Set(hashes).size).toBe(4);
    expect(hashes[3]).toBe(UNKNOWN);
  });

  test.each(["10.1.0.0/33", "example.org", "10.1.0.1 }", ""])("cannot allow '%s'", async (one) => {
    const found = await terraform.validate({ ...remote, firewall: { allow: [one] } });
    expect(JSON.stringify(found)).toContain("is not an address or a network such as");
  });
});

test("a file of this machine may be named from the home directory", async () => {
  const files = { private_key_file: "~/.ssh/id_ed25519", known_hosts_file: "~/.ssh/known_hosts" };
  const found = (ssh: Model) =>
    terraform.validate({ ...base, local: null, ssh: { host: "10.77.1.1", ...ssh } });
  expect(await found(files)).toEqual([]);
  expect(JSON.stringify(await found({ private_key_file: "id_ed25519" }))).toContain(
    "an absolute path, or one below ~/",
  );
});

describe("a contradiction is told at plan, at its attribute", () => {
  test("a voter with another address", async () => {
    expect(await problem({ ...base, address: "10.77.9.1" })).toMatch(
      /^\[address\] .*declares voter 'n1' at 10\.77\.1\.1/,
    );
  });

  test("the address of a voter for another node", async () => {
    expect(await problem({ ...base, name: "n4", address: "10.77.2.1" })).toMatch(
      /^\[address\] .*10\.77\.2\.1, which belongs to voter 'n2'/,
    );
  });

  test("no address for a node that is no voter", async () => {
    expect(await problem({ ...base, name: "n4" })).toMatch(
      /^\[address\] .*'n4' is not among the voters .*set address/,
    );
  });

  test("a DNS name for a container, also where it has it from the cluster", async () => {
    const docker = { host: "unix:///var/run/docker.sock" };
    const named = joinKey({ ...voters, n1: "n1.example.org" });
    expect(await problem({ ...base, cluster: named, local: null, docker })).toMatch(
      /^\[address\] .*'n1' is a container, but its address is the name 'n1\.example\.org'.*a voter gets it from the cluster's voters/,
    );
  });

  test("a text that is no join key", async () => {
    const text = await problem({ ...base, cluster: "covey1a.secret-secret" });
    expect(text).toMatch(/^\[cluster\] .*a key of another kind/);
    expect(text).not.toContain("secret-secret");
  });
});

test.each([
  ["no way to the machine", { local: null }, /exactly one of local/],
  ["a relative data directory", { data_dir: "data" }, /"data" is not an absolute path/],
  [
    "a port range upside down",
    { resources: { ports: "32000-31000" } },
    /"32000-31000" is not a list of port ranges/,
  ],
  [
    "a reservation for everybody",
    { resources: { reserved: { "*": { cpus: 1 } } } },
    /'\*' stands for all roles/,
  ],
  [
    "more reserved than there is",
    { resources: { cpus: 2, reserved: { eng: { cpus: 1.5 }, ads: { cpus: 1 } } } },
    /cpus is 2, but 2.5 are reserved/,
  ],
  [
    "a set by the name of an amount",
    { resources: { sets: { cpus: ["a"] } } },
    /of key "cpus".*none of cpus, mem, disk, gpus and ports/,
  ],
  ["an item twice", { resources: { sets: { licences: ["a", "a"] } } }, /equal to element 0/],
  [
    "a reserved item that is not offered",
    { resources: { sets: { licences: ["a"] }, reserved: { eng: { sets: { licences: ["b"] } } } } },
    /b is reserved, but is not among the licences in sets/,
  ],
  [
    "an item for two roles",
    {
      resources: {
        sets: { licences: ["a"] },
        reserved: { eng: { sets: { licences: ["a"] } }, ads: { sets: { licences: ["a"] } } },
      },
    },
    /licences a is also reserved for/,
  ],
  [
    "an SSH host with its port",
    { local: null, ssh: { host: "10.0.0.5:22" } },
    /"10\.0\.0\.5:22" contains a port; set port instead/,
  ],
  ["a timeout that is none", { timeouts: { create: "soon" } }, /"soon" is not a duration/],
])("%s is refused", async (_what, change, message) => {
  const found = await terraform.validate({ ...base, ...change });
  expect(found.map(({ detail }) => detail).join("\n")).toMatch(message);
});
