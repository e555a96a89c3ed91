/** The name server in front of a real Consul: which client gets which names, and for how long. */
import { createSocket } from "node:dgram";
import { Resolver } from "node:dns/promises";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { waitFor } from "../../../scripts/wait";
import { createConsulCatalog } from "../../src/adapters/consul/catalog/catalog";
import { ManagedConsul } from "../../src/adapters/consul/process/managed-consul";
import { describeWith } from "../needs";
import { consulProbe } from "./consul-binary";
import { ManagedServers, dnsPort, net } from "./managed-servers";

jest.setTimeout(60_000);

const address = `${net}.41`;
/** An address that is neither a node's nor the machine's usual source address. */
const stranger = `${net}.42`;
const outsideResolver = `${net}.43`;

describeWith("consul", consulProbe, "the name server of a node with a managed Consul", () => {
  const servers = new ManagedServers([address]);
  const outside = createSocket("udp4");
  let consul: ManagedConsul;

  async function managed(): Promise<ManagedConsul> {
    return new ManagedConsul({
      ...(await servers.options(0)),
      resolvers: [outsideResolver],
      dockerSocket: join(servers.root, "no-docker.sock"),
      program: [process.execPath, "--import", "tsx", join(__dirname, "../../src/main.ts")],
    });
  }
  function resolverFrom(localAddress?: string): Resolver {
    const resolver = new Resolver({ timeout: 2000, tries: 1 });
    resolver.setServers([`${address}:${dnsPort}`]);
    if (localAddress !== undefined) resolver.setLocalAddress(localAddress);
    return resolver;
  }
  const pid = (): number => {
    const file = join(servers.root, "n1/names.pid.json");
    return (JSON.parse(readFileSync(file, "utf8")) as { pid: number }).pid;
  };

  beforeAll(async () => {
    // A name server that answers each question with the same address.
    outside.on("message", (asked, from) => {
      const answer = Buffer.from(asked);
      answer.writeUInt16BE(0x8180, 2);
      answer.writeUInt16BE(1, 6);
      answer.writeUInt16BE(0, 10);
      const end = asked.indexOf(0, 12) + 5;
      const record = Buffer.from([0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4, 192, 0, 2, 1]);
      outside.send(Buffer.concat([answer.subarray(0, end), record]), from.port, from.address);
    });
    outside.bind(53, outsideResolver);
    await once(outside, "listening");
    consul = await managed();
    await consul.start();
    const catalog = createConsulCatalog({
      address: servers.url(0),
      token: servers.token,
      cluster: "test",
      node: "n1",
      consulNode: (name) => name,
    });
    await waitFor("a leader", 15_000, async () => (await catalog.ping()) === undefined);
    await catalog.register({
      id: "covey-task-names",
      service: "web",
      address,
      port: 80,
      tags: [],
      meta: {},
      check: { kind: "ttl", ttlMs: 600_000 },
    });
    await catalog.setHealth("covey-task-names", true, "");
  });
  afterAll(async () => {
    await consul.stop({ leave: false });
    await servers.close();
    outside.close();
  });

  test("resolves the cluster's names for everybody", async () => {
    for (const from of [undefined, stranger])
      expect(
        await waitFor("an answer", () => resolverFrom(from).resolve4("web.service.consul")),
      ).toEqual([address]);
  });

  test("resolves outside names for the machine and the nodes, and refuses strangers", async () => {
    expect(await resolverFrom().resolve4("example.org")).toEqual(["192.0.2.1"]);
    expect(await resolverFrom(address).resolve4("example.org")).toEqual(["192.0.2.1"]);
    await expect(resolverFrom(stranger).resolve4("example.org")).rejects.toMatchObject({
      code: "EREFUSED",
    });
  });

  test("survives its agent, and the next agent takes it over", async () => {
    const before = pid();
    consul.detach();
    consul = await managed();
    await consul.start();
    expect(pid()).toBe(before);
    expect(await resolverFrom().resolve4("example.org")).toEqual(["192.0.2.1"]);
  });

  test("is replaced by an agent with another program", async () => {
    const before = pid();
    const file = join(servers.root, "n1/names.pid.json");
    writeFileSync(file, readFileSync(file, "utf8").replace('"digest":"', '"digest":"older'));
    consul.detach();
    consul = await managed();
    await consul.start();
    expect(pid()).not.toBe(before);
    expect(await resolverFrom().resolve4("web.service.consul")).toEqual([address]);
  });

  test("is started again when it is killed, and ends with Consul", async () => {
    const before = pid();
    process.kill(before, "SIGKILL");
    await waitFor("another process", 15_000, () => pid() !== before);
    expect(await resolverFrom().resolve4("example.org")).toEqual(["192.0.2.1"]);
    await consul.stop({ leave: false });
    await waitFor("its end", 10_000, () => !existsSync(join(servers.root, "n1/names.pid.json")));
  });
});
