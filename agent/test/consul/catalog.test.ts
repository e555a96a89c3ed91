import { Resolver } from "node:dns/promises";
import { createServer } from "node:net";
import { waitFor } from "../../../scripts/wait";
import { createConsulCatalog } from "../../src/adapters/consul/catalog/catalog";
import { createConsulCall } from "../../src/adapters/consul/http";
import type { Catalog, CatalogEntry } from "../../src/ports/catalog";
import { describeWith } from "../needs";
import { consulProbe } from "./consul-binary";
import { ManagedServers, dnsPort, net } from "./managed-servers";

jest.setTimeout(60_000);

describeWith("consul", consulProbe, "the catalog in Consul", () => {
  const servers = new ManagedServers([`${net}.21`]);
  const client = () => servers.options(0, { node: "n2", address: `${net}.22`, server: false });
  const resolver = new Resolver({ timeout: 1000, tries: 1 });
  const open = (node: string, address: string, change: { token?: string } = {}): Catalog =>
    createConsulCatalog({
      address,
      token: servers.token,
      cluster: "test",
      node,
      consulNode: (name) => name,
      ...change,
    });
  const own = open("n1", servers.url(0));
  const other = open("n2", `http://${net}.22:18500`);
  /** Resolves to [] if the name does not exist. */
  const resolve = (name: string): Promise<string[]> =>
    resolver.resolve4(`${name}.service.consul`).catch(() => []);

  beforeAll(async () => {
    resolver.setServers([`${net}.21:${dnsPort}`]);
    await servers.start(await servers.options(0));
    await servers.start(await client());
    await waitFor("a catalog", async () => (await own.ping()) === undefined);
    await waitFor("one on n2", async () => (await other.ping()) === undefined);
    await waitFor("DNS for everybody", async () => (await resolve("consul")).length === 1);
  });
  afterAll(() => servers.close());

  test("an entry is in DNS with address and port while its check passes", async () => {
    await own.register(ttl("covey-task-a", "web", 31_001));
    expect(await resolve("web")).toEqual([]);
    await own.setHealth("covey-task-a", true, "HTTP 200");
    await waitFor("an answer", async () => (await resolve("web")).includes(`${net}.21`));
    const [srv] = await resolver.resolveSrv("web.service.consul");
    expect(srv).toMatchObject({ port: 31_001 });
    await own.setHealth("covey-task-a", false, "HTTP 500\nwith a second line");
    await waitFor("no answer", async () => (await resolve("web")).length === 0);
  });

  test("a further port of a task has a name of its own, and is no answer to the task's", async () => {
    await own.register(ttl("covey-task-web.1.a", "ports", 31_010));
    await own.register(ttl("covey-task-admin:web.1.a", "ports--admin", 31_011));
    await own.setHealth("covey-task-web.1.a", true, "");
    await own.setHealth("covey-task-admin:web.1.a", true, "");
    await waitFor("an answer", async () => (await resolve("ports--admin")).length === 1);
    const ports = async (name: string): Promise<number[]> =>
      (await resolver.resolveSrv(`${name}.service.consul`)).map(({ port }) => port);
    expect(await ports("ports")).toEqual([31_010]);
    expect(await ports("_ports--admin._tcp")).toEqual([31_011]);
  });

  test("registered again, an entry keeps its state: a task taken over does not vanish from DNS", async () => {
    await own.register(ttl("covey-task-b", "kept", 31_002));
    await own.setHealth("covey-task-b", true, "");
    await waitFor("an answer", async () => (await resolve("kept")).length === 1);
    await open("n1", servers.url(0)).register(ttl("covey-task-b", "kept", 31_002));
    expect(await resolve("kept")).toEqual([`${net}.21`]);
  });

  test("no registration equals the last one, which Consul 1.14 would ignore", async () => {
    const call = createConsulCall({ address: servers.url(0), token: servers.token });
    const registered = async (): Promise<unknown> => {
      await own.register(ttl("covey-task-b", "kept", 31_002));
      const { text } = await call({ method: "GET", path: "/v1/agent/checks", deadlineMs: 5000 });
      return (JSON.parse(text) as Record<string, { Notes: string }>)["service:covey-task-b"]?.Notes;
    };
    expect(await registered()).not.toEqual(await registered());
  });

  test("a fixed name answers without a check, survives sweeps, and leaves no node behind", async () => {
    const answers = (name: string, addresses: string[]) =>
      waitFor(name, async () => (await resolve(name)).join() === addresses.join());
    await other.setFixed("data--at-0", "10.0.0.1");
    await other.setFixed("data--at-1", `${net}.22`);
    await other.setFixed("data--at-0", "10.0.0.2");
    await own.removeNode("n2");
    await answers("data--at-0", ["10.0.0.2"]);
    expect(await resolver.reverse(`${net}.22`)).toEqual([expect.stringMatching(/^n2\.node\./)]);
    await own.setFixed("data--at-0", undefined);
    await answers("data--at-0", []);
    expect([...(await own.listFixed())]).toEqual([["data--at-1", `${net}.22`]]);
    await own.setFixed("data--at-1", undefined);
    const nodes = await (await fetch(`${servers.url(0)}/v1/catalog/nodes`)).text();
    expect(nodes).not.toContain("covey-names");
  });

  test("a check fails if nobody renews its TTL", async () => {
    await own.register({ ...ttl("covey-task-c", "brief", 1), check: { kind: "ttl", ttlMs: 300 } });
    await own.setHealth("covey-task-c", true, "");
    // If its first sync has failed, a Consul that has just started passes nothing on for up to 30 s.
    await waitFor("no answer", 45_000, async () => (await resolve("brief")).length === 0);
    await own.deregister("covey-task-c");
    expect(await own.listOwn()).not.toContain("covey-task-c");
  });

  test("a living node notices removed entries; they are back at once if registered again, else soon", async () => {
    const entry = { ...ttl("covey-task-r", "returned", 31_003), address: `${net}.22` };
    const remove = async (): Promise<void> => {
      await own.removeNode("n2");
      await waitFor("no answer", async () => (await resolve("returned")).length === 0);
    };
    await other.register(entry);
    await other.setHealth("covey-task-r", true, "");
    await waitFor("an answer", async () => (await resolve("returned")).length === 1);
    expect(await other.listEntered()).toEqual(["covey-task-r"]);
    await remove();
    expect(await other.listOwn()).toEqual(["covey-task-r"]);
    await other.register(entry);
    await waitFor("an answer again", async () => (await resolve("returned")).length === 1);
    await remove();
    expect(await other.listEntered()).toEqual([]);
    // The Consul agent itself would compare only after a minute.
    await waitFor("an answer", async () => (await resolve("returned")).length === 1);
    await other.deregister("covey-task-r");
  });

  test("an entry whose health is outdated in Consul is soon corrected", async () => {
    await other.register({ ...ttl("covey-task-h", "healthy", 31_009), address: `${net}.22` });
    await other.setHealth("covey-task-h", true, "");
    await waitFor("an answer", async () => (await resolve("healthy")).length === 1);
    const call = createConsulCall({ address: servers.url(0), token: servers.token });
    const check = { CheckID: "service:covey-task-h", Name: "h", Status: "critical" };
    const body = {
      Node: "n2",
      Address: `${net}.22`,
      SkipNodeUpdate: true,
      Check: { ...check, ServiceID: "covey-task-h" },
    };
    await call({ method: "PUT", path: "/v1/catalog/register", body, deadlineMs: 5000 });
    expect(await resolve("healthy")).toEqual([]);
    expect(await other.listEntered()).toEqual(["covey-task-h"]);
    // The Consul agent itself would compare only after a minute.
    await waitFor("an answer again", async () => (await resolve("healthy")).length === 1);
    await other.deregister("covey-task-h");
  });

  test("an entry checked by tcp is in DNS at once, also in place of a ttl that failed, and follows the port", async () => {
    const listener = createServer((socket) => socket.destroy());
    const listen = (): Promise<void> =>
      new Promise((done) => listener.listen(18_700, `${net}.21`, done));
    await own.register({ ...ttl("covey-agent", "covey", 18_700), tags: ["voter", "master"] });
    expect(await resolve("master.covey")).toEqual([]);
    const entry: CatalogEntry = {
      ...ttl("covey-agent", "covey", 18_700),
      tags: ["voter", "master"],
      check: { kind: "tcp", intervalMs: 1000 },
    };
    await listen();
    await open("n1", servers.url(0)).register(entry);
    expect(await resolve("master.covey")).toEqual([`${net}.21`]);
    await new Promise((done) => listener.close(done));
    await waitFor("it is critical", async () => (await resolve("covey")).length === 0);
    await listen();
    await waitFor("it passes again", async () => (await resolve("master.covey")).length === 1);
    await new Promise((done) => listener.close(done));
    expect(await own.listOwn()).toContain("covey-agent");
  });

  test("lists its own entries only, and forgets what was taken out; twice is no error", async () => {
    await own.register(ttl("covey-task-d", "web", 31_004));
    await other.register(ttl("covey-task-e", "web", 31_005));
    expect(await own.listOwn()).toContain("covey-task-d");
    expect(await own.listOwn()).not.toContain("covey-task-e");
    expect(await other.listOwn()).toEqual(["covey-task-e"]);
    await own.deregister("covey-task-d");
    await own.deregister("covey-task-d");
    expect(await own.listOwn()).not.toContain("covey-task-d");
  });

  test("the health of a missing entry cannot be set, and ids are Covey's", async () => {
    await expect(own.setHealth("covey-task-none", true, "")).rejects.toThrow(
      /cannot set the health of covey-task-none: Consul at .* answered/,
    );
    await expect(own.register(ttl("web-1", "web", 1))).rejects.toThrow(/begin with 'covey-'/);
  });

  test("a wrong token is an error that says so and does not show it", async () => {
    const token = "00000000-1111-4222-8333-444444444444";
    const refused = open("n1", servers.url(0), { token });
    await expect(refused.register(ttl("covey-task-x", "x", 1))).rejects.toThrow(
      /403.*check the Consul token/,
    );
    await expect(refused.ping()).resolves.toMatch(/403/);
    await refused.listOwn().catch((error: unknown) => {
      expect(JSON.stringify(error, Object.getOwnPropertyNames(error))).not.toContain(token);
    });
  });

  test("says which nodes have entries, and sweeps one whose Consul lives", async () => {
    await other.register(ttl("covey-task-f", "swept", 31_006));
    await other.setHealth("covey-task-f", true, "");
    await waitFor("an answer", async () => (await resolve("swept")).length === 1);
    expect((await own.listNodes()).sort()).toEqual(["n1", "n2"]);
    expect(await own.removeNode("n2")).toBeGreaterThanOrEqual(1);
    // The living Consul of n2 may put its entries back at any moment, so the sweep is repeated.
    await waitFor("a sweep that leaves only n1", async () => {
      await own.removeNode("n2");
      return (await resolve("swept")).length === 0 && (await own.listNodes()).join() === "n1";
    });
    for (const id of await other.listOwn()) await other.deregister(id);
  });

  test("a node is swept also where Consul's name for it is not known, and may share its Consul agent with others", async () => {
    const external = (node: string, address: string): Catalog =>
      createConsulCatalog({
        address,
        token: servers.token,
        cluster: "test",
        node,
      });
    const far = external("n3", `http://${net}.22:18500`);
    const near = external("n4", servers.url(0));
    for (const [catalog, id] of [
      [far, "covey-task-x"],
      [near, "covey-task-y"],
    ] as const) {
      await catalog.register(ttl(id, "foreign", 31_008));
      await catalog.setHealth(id, true, "");
    }
    await waitFor(
      "two",
      async () => (await resolver.resolveSrv("foreign.service.consul")).length === 2,
    );
    const asking = external("n1", servers.url(0));
    expect(await asking.removeNode("n3")).toBe(1);
    await asking.removeNode("n4");
    await waitFor("nobody", async () => (await resolve("foreign")).length === 0);
    expect(await near.listOwn()).toEqual([]);
    // A catalog with another Consul agent notices that the entry is missing, without waiting for
    // that agent.
    await waitFor("its loss", async () => (await far.listEntered()).length === 0);
    expect(await far.listOwn()).toEqual(["covey-task-x"]);
    await far.register(ttl("covey-task-x", "foreign", 31_008));
    await waitFor("it is there", async () => (await resolve("foreign")).length === 1);
    expect(await far.listEntered()).toEqual(["covey-task-x"]);
    await far.deregister("covey-task-x");
  });

  test("another node removes the entries of a node whose Consul is gone; an unknown node has none", async () => {
    await other.register(ttl("covey-task-g", "lost", 31_007));
    await other.setHealth("covey-task-g", true, "");
    await waitFor("an answer", async () => (await resolve("lost")).length === 1);
    const consul = await servers.start(await client());
    await consul.stop({ leave: false });
    expect(await own.removeNode("n2")).toBe(1);
    expect(await resolve("lost")).toEqual([]);
    expect(await own.removeNode("n2")).toBe(0);
    expect(await own.removeNode("nobody")).toBe(0);
  });

  test("`ping` reports that Consul does not answer, and all other calls fail", async () => {
    const reason = await other.ping();
    expect(reason).toContain(`http://${net}.22:18500`);
    expect(reason).toContain("ECONNREFUSED");
    await expect(other.deregister("covey-task-g")).rejects.toThrow(/cannot be reached/);
  });
});

function ttl(id: string, service: string, port: number): CatalogEntry {
  return {
    id,
    service,
    address: `${net}.21`,
    port,
    tags: [],
    meta: {},
    check: { kind: "ttl", ttlMs: 60_000 },
  };
}
