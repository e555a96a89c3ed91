import { DomainsBench } from "../../../test/benches/domains-bench";
import type { MemoryZone } from "../../../test/fakes/memory-zone";
import { drainWaits } from "../../cli/power/decide";
import type { ServiceSpec } from "../../model/service";
import { ZoneError } from "../../ports/dns-zone";
import { dnsFramework } from "./dns";

const [shop, blog, wildcard] = ["shop.example.org", "blog.example.org", "*.pr.example.org"];
const terms = { provider: "rfc2136", zone: "example.org", ttlSeconds: 60 } as const;
const dns = { dns: terms, dnsSecret: "c2VjcmV0" };
const mark = '"covey cluster=test"';
const [ipv4, ipv6] = [(n: number) => `203.0.113.${n}`, (n: number) => `2001:db8::${n}`];
const all = [1, 2, 3, 4];

let world: DomainsBench;
let cluster: DomainsBench["cluster"];
let zone: MemoryZone;

beforeEach(async () => {
  world = await DomainsBench.make();
  ({ cluster } = world);
  ({ zone } = cluster);
  for (const n of all) cluster.agent(`n${n}`).publicAddresses = [ipv4(n), ipv6(n)];
  await world.changeMaster();
});

async function front(changes: Partial<ServiceSpec> = dns): Promise<void> {
  await world.addBalancer({ everywhere: true, constraints: [], ...changes });
}

async function serve(name: string, ...domains: string[]): Promise<void> {
  await world.put(name, { domains });
  await cluster.pass(3000);
}

const problems = (): string[] =>
  cluster.control
    .commandsOf(dnsFramework)
    .problems()
    .map(({ name, cause, message }) => `${name} ${cause}: ${message}`);
const frontsOn = (node: string): string[] =>
  [...cluster.agent(node).tasks.keys()].filter((id) => id.startsWith("front."));

describe("the records of a domain", () => {
  beforeEach(() => front());

  it("lead to each node with a ready load balancer, and then cost a read a minute", async () => {
    await serve("shop", shop, "shop.example.com");
    expect(zone.valuesOf(shop)).toEqual(all.map(ipv4));
    expect(zone.valuesOf(shop, "AAAA")).toEqual(all.map(ipv6));
    expect(zone.valuesOf(`_covey.${shop}`, "TXT")).toEqual([mark]);
    expect(zone.all().filter(({ name }) => !name.endsWith(".example.org"))).toEqual([]);
    const { calls } = zone;
    await cluster.pass(600_000);
    expect([zone.calls - calls <= 10, problems()]).toEqual([true, []]);
  });

  it("lose a dead node within 15 s, and get it back", async () => {
    await serve("shop", shop);
    await cluster.lose("n4", 15_000);
    expect([zone.valuesOf(shop), zone.valuesOf(shop, "AAAA")]).toEqual(
      [ipv4, ipv6].map((address) => [1, 2, 3].map(address)),
    );
    await cluster.find("n4");
    await cluster.pass(3000);
    expect(zone.valuesOf(shop)).toEqual(all.map(ipv4));
  });

  it("stay as they are while no load balancer is ready", async () => {
    await serve("shop", shop);
    await front({ ...dns, everywhere: false, instances: 0 });
    await cluster.pass(600_000);
    expect([frontsOn("n1"), zone.valuesOf(shop)]).toEqual([[], all.map(ipv4)]);
  });

  it("are not touched by a new master before it has heard of all tasks", async () => {
    await serve("shop", shop);
    const { length } = zone.made;
    await world.changeMaster(async () => {
      cluster.agent("n1").attach(cluster.masterAddress);
      await cluster.pass(2500);
    });
    await cluster.pass(10_000);
    const names = zone.made.slice(length).flatMap((made) => made.map(({ after }) => after?.name));
    expect(names).toEqual(["_covey-master-test.example.org"]);
  });

  it("are not changed by a call of a deposed master that arrives late", async () => {
    await serve("shop", shop);
    const { promise: arrived, resolve: arrive } = Promise.withResolvers<undefined>();
    zone.before = () => {
      zone.before = () => undefined;
      return arrived;
    };
    await cluster.lose("n4", 3000);
    await cluster.find("n4");
    await world.changeMaster();
    await cluster.pass(10_000);
    const { length } = zone.made;
    arrive(undefined);
    await cluster.pass(60_000);
    expect([zone.made.length, zone.valuesOf(shop)]).toEqual([length, all.map(ipv4)]);
  });

  it("go five minutes after their service, so that a domain can move", async () => {
    await serve("shop", shop);
    await world.remove("shop");
    await cluster.pass(280_000);
    expect(zone.valuesOf(shop)).toEqual(all.map(ipv4));
    await cluster.pass(30_000);
    expect(zone.all().map(({ name }) => name)).toEqual(["_covey-master-test.example.org"]);
  });

  it.each([
    ["addresses of a person", [shop, "AAAA", "2001:db8:9::9"], `set the TXT record _covey.${shop}`],
    ["the mark of another cluster", [`_covey.${shop}`, "TXT", '"covey cluster=x"'], "another"],
    ["a CNAME", [shop, "CNAME", "x"], "a CNAME record"],
    ["name servers of its own", [shop, "NS", "x"], "other name servers"],
  ] as const)("are left alone if it has %s", async (_, [name, type, value], why) => {
    zone.put(name, type, value);
    await serve("shop", shop, blog);
    await cluster.pass(60_000);
    expect(zone.all().filter((one) => one.name.endsWith(shop))).toMatchObject([
      { name, values: [value] },
    ]);
    expect([zone.valuesOf(blog), problems()]).toEqual([
      all.map(ipv4),
      [expect.stringContaining(why)],
    ]);
  });

  it.each(["A", "CNAME"])(
    "hide no foreign wildcard with %s, until that is allowed",
    async (type) => {
      const deep = `api.d.${shop}`;
      zone.put(`*.${shop}`, type, "192.0.2.1");
      await serve("shop", deep, shop);
      expect(zone.all().filter(({ name }) => name.endsWith(`d.${shop}`))).toEqual([]);
      expect(zone.valuesOf(shop)).toEqual(all.map(ipv4));
      const [, name = "", text = ""] = /TXT record (\S+) to (".*")/.exec(problems()[0] ?? "") ?? [];
      zone.put(name, "TXT", text);
      await cluster.pass(62_000);
      expect([zone.valuesOf(deep), problems()]).toEqual([all.map(ipv4), []]);
    },
  );

  it("are taken over without a gap by whoever follows the problem's advice", async () => {
    zone.put(shop, "A", "192.0.2.1");
    await serve("shop", shop);
    const [, name = "", text = ""] = /TXT record (\S+) to (".*")/.exec(problems()[0] ?? "") ?? [];
    zone.put(name, "TXT", text);
    await cluster.pass(62_000);
    expect([zone.valuesOf(shop), problems()]).toEqual([all.map(ipv4), []]);
  });

  it("are made although the provider refuses another name, in few calls for many", async () => {
    const names = Array.from({ length: 200 }, (_, n) => `app${n}.example.org`);
    zone.before = (changes) => {
      if (changes?.some(({ after }) => after?.name === names[7]))
        throw new ZoneError("it is forbidden", { isRefusal: true });
    };
    const { calls } = zone;
    await serve("shop", ...names);
    expect(names.filter((name) => zone.valuesOf(name).length !== 4)).toEqual([names[7]]);
    expect(zone.calls - calls).toBeLessThan(30);
    expect(problems()).toEqual([expect.stringContaining(`${names[7]}, because it is forbidden`)]);
    zone.before = () => undefined;
    await cluster.pass(10_000);
    expect([zone.valuesOf(names[7]!).length, problems()]).toEqual([4, []]);
  });

  it("wait as long as the provider asks, but not after a new secret, which replaces nothing", async () => {
    zone.before = () => {
      throw new ZoneError("too many requests", { retryAfterMs: 300_000 });
    };
    await serve("shop", shop);
    const [{ calls }, before] = [zone, frontsOn("n1")];
    await cluster.pass(200_000);
    expect([zone.calls, problems()]).toEqual([calls, [expect.stringContaining("too many")]]);
    zone.before = () => undefined;
    await front({ ...dns, dnsSecret: "bmV3" });
    expect([zone.valuesOf(shop), frontsOn("n1")]).toEqual([all.map(ipv4), before]);
    const shown = [world.bench.view("front"), [...cluster.agent("n1").tasks.values()]];
    expect(JSON.stringify(shown)).not.toContain("bmV3");
  });

  it("keep the present secret through a rollback", async () => {
    await front({ ...dns, revision: "2", dnsSecret: "bmV3" });
    await cluster.settled(world.bench.services.rollbackService("front"));
    await cluster.pass(5000);
    expect(cluster.zoneSecrets).toEqual([dns.dnsSecret, "bmV3"]);
  });

  it("name a node without a known address, but not one that shall get no visitors", async () => {
    cluster.agent("n3").publicAddresses = [];
    cluster.agent("n4").publicAddresses = undefined;
    await world.changeMaster();
    await serve("shop", shop);
    expect([zone.valuesOf(shop), problems()]).toEqual([
      [1, 2].map(ipv4),
      [expect.stringContaining("lack the node n4, because")],
    ]);
  });
});

describe("a drain", () => {
  const waits = (): string[] =>
    drainWaits(
      { tasks: cluster.control.tasks(), services: [world.bench.view("front")] },
      { node: "n4", leaving: "instances", ignored: [], isOverdue: false },
    );

  it.each([
    ["on every node", {}],
    ["that moves", { everywhere: false, constraints: [], instances: 4 }],
  ])("leaves DNS first, and keeps a load balancer %s for one TTL", async (_, placed) => {
    await front({ ...dns, ...placed });
    await serve("shop", shop);
    await cluster.pass(100_000);
    const before = frontsOn("n4");
    await cluster.settled(cluster.control.drain("n4", 600_000));
    await cluster.pass(2000);
    expect(zone.valuesOf(shop)).toEqual([1, 2, 3].map(ipv4));
    await cluster.pass(60_000);
    expect([before.length, frontsOn("n4"), waits()]).toEqual([
      1,
      before,
      [expect.stringContaining("DNS may still lead")],
    ]);
    await cluster.pass(8000);
    expect([frontsOn("n4"), waits()]).toEqual([[], []]);
  });

  it("waits while the address cannot be removed, also under a new master", async () => {
    await front();
    await serve("shop", shop);
    zone.before = () => {
      throw new ZoneError("it is down");
    };
    await cluster.settled(cluster.control.drain("n4", 600_000));
    await world.changeMaster();
    await cluster.pass(300_000);
    expect([frontsOn("n4").length, waits()]).toEqual([1, [expect.stringContaining("it is down")]]);
  });
});

describe("a wildcard certificate", () => {
  const challenge = "_acme-challenge.pr.example.org";
  const certificate = { domains: ["pr.example.org", wildcard] };

  it("is proven by two texts beside a stranger's, and serves every preview", async () => {
    zone.put(challenge, "TXT", '"certbot"');
    let seen: string[] = [];
    cluster.authority.answer = async ({ byDns }) => {
      const remove = await byDns?.publish(["a", "b"].map((text) => ({ name: challenge, text })));
      seen = zone.valuesOf(challenge, "TXT");
      remove?.();
    };
    await front({ ...dns, certificate });
    const previews = Array.from({ length: 20 }, (_, n) => `${n}.pr.example.org`);
    await serve("previews", ...previews);
    await cluster.pass(30_000);
    expect([cluster.authority.orders, cluster.authority.last?.byDns?.domains]).toEqual([
      [certificate.domains],
      certificate.domains,
    ]);
    expect([seen, zone.valuesOf(challenge, "TXT")]).toEqual([
      ['"a"', '"b"', '"certbot"'],
      ['"certbot"'],
    ]);
    expect([zone.valuesOf(wildcard), zone.valuesOf(previews[0]!)]).toEqual([all.map(ipv4), []]);
    expect(world.bench.view("previews").certificate).toMatchObject({ delivered: true });
    const renewal = cluster.settled(world.bench.services.renewCertificate("previews"));
    await expect(renewal).rejects.toThrow("'covey renew front'");
  });

  it("is not ordered while the zone cannot be changed, and says why", async () => {
    zone.before = () => {
      throw new ZoneError("it is down");
    };
    await front({ ...dns, certificate });
    expect([cluster.authority.orders, world.bench.view("front").certificate?.problem]).toEqual([
      [],
      expect.stringContaining("it is down"),
    ]);
  });

  it("covers one label, and its record hides behind no other", async () => {
    zone.put("mail.pr.example.org", "MX", "x");
    await front({ ...dns, certificate });
    const names = ["mail.pr.example.org", "a.pr.example.org", "api.a.pr.example.org"];
    await serve("previews", ...names);
    await cluster.pass(30_000);
    expect(names.map((name) => zone.valuesOf(name).length)).toEqual([4, 4, 4]);
    expect(cluster.authority.orders).toEqual([certificate.domains, [names[2]]]);
  });

  it("is no reason to resolve another domain before its records have spread", async () => {
    await front();
    const read = cluster.notifier.read.bind(cluster.notifier);
    const asked: number[] = [];
    cluster.notifier.read = (url) => {
      asked.push(cluster.clock.nowMs());
      return read(url);
    };
    const beganMs = cluster.clock.nowMs();
    await serve("shop", shop);
    await cluster.pass(10_000);
    expect(asked.map((atMs) => atMs - beganMs >= 6000)).toEqual([true]);
  });
});

describe("without dns, a dead node's address", () => {
  const addresses = () => world.commands.domains()[0]?.addresses;

  beforeEach(async () => {
    cluster.dns.set(shop, [ipv4(3), ipv4(4), "192.0.2.1", ipv6(4)]);
    await front({});
    await serve("shop", shop);
    await cluster.pass(10_000);
  });

  it("is a problem, also for a master that has never met the node, until the records change", async () => {
    expect(problems()).toEqual([]);
    await cluster.lose("n4");
    cluster.agents.delete("n4");
    await world.changeMaster();
    await cluster.pass(30_000);
    expect(problems()).toEqual([
      expect.stringContaining(`remove ${ipv4(4)} (node 'n4'), ${ipv6(4)} (node 'n4') from`),
    ]);
    expect(addresses()).toEqual([
      { address: "192.0.2.1", isLiving: false },
      { address: ipv4(3), node: "n3", isLiving: true },
      { address: ipv4(4), node: "n4", isLiving: false },
      { address: ipv6(4), node: "n4", isLiving: false },
    ]);
    cluster.dns.set(shop, [ipv4(3)]);
    await cluster.pass(40_000);
    expect([problems(), zone.calls]).toEqual([[], 0]);
  });
});
