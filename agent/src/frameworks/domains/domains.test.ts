import { DomainsBench } from "../../../test/benches/domains-bench";
import { serviceSpec } from "../../../test/samples/specs";
import { domainsMost } from "../../model/routes";
import { serviceProblems } from "../services/views/problems";
import { ownersFramework } from "../owners/owners";

const [shop, www, blog] = ["shop.example.org", "www.example.org", "blog.example.org"] as const;
let site: DomainsBench;

beforeEach(async () => {
  site = await DomainsBench.make();
});

const view = (name: string) => site.bench.view(name);
const problemsOf = (name: string) => serviceProblems(view(name)).map(({ message }) => message);
const servicesAt = (domain: string) =>
  site.haproxy.serversOf(domain)?.map((one) => one.split(":")[0]);

async function own(service: string, stack: string): Promise<void> {
  const owners = site.cluster.control.commandsOf(ownersFramework);
  await site.cluster.settled(owners.setServiceOwner("service", service, { id: stack, stack }));
}

it("says that no load balancer serves a domain, until one does", async () => {
  await site.put("shop", { domains: [shop] });
  expect(problemsOf("shop")).toEqual([expect.stringContaining('cluster.addLoadBalancer("front")')]);
  await site.addBalancer();
  expect(problemsOf("shop")).toEqual([]);
  expect(view("shop")).toMatchObject({
    routes: { isServed: true },
    certificate: { delivered: true },
  });
});

describe("an instance that stops", () => {
  const ask = (servers = [site.bench.addressOf("shop", "main")]) =>
    site.commands.balancers({ service: "shop", servers });

  beforeEach(async () => {
    await site.put("shop", { domains: [shop], instances: 1, exclusive: true });
    await site.addBalancer({ instances: 1 });
  });

  it("hears of the load balancers' nodes, also from a new master and after their removal", async () => {
    await site.changeMaster();
    await site.bench.pass(30_000);
    site.cluster.agent("n3").deaf = true;
    await site.remove("front");
    expect(ask().nodes).toEqual(["n3"]);
    await site.cluster.end(site.cluster.tasks().find((id) => id.startsWith("front."))!);
    expect(ask().nodes).toEqual([]);
  });

  it("keeps its domain while it is the last one and its agent has not begun", async () => {
    for (const agent of site.cluster.agents.values()) agent.deaf = true;
    await site.put("shop", { domains: [shop], instances: 1, exclusive: true, image: "shop:2" });
    expect([ask().isLast, ask(["10.9.9.9:1"]).isLast]).toEqual([true, false]);
    expect(servicesAt(shop)).toEqual(["shop"]);
    await site.remove("shop");
    expect([ask().isLast, servicesAt(shop)]).toEqual([false, undefined]);
  });
});

it("orders nothing for a load balancer without HTTPS", async () => {
  await site.addBalancer({ servesDomains: { https: false } });
  await site.put("shop", { domains: [shop] });
  expect([servicesAt(shop), site.cluster.authority.orders]).toEqual([["shop"], []]);
});

it("orders nothing for a domain that the load balancer's own certificate covers", async () => {
  const secrets = [{ name: "certificate-0.pem", value: "*.preview.example.org", digest: "d" }];
  await site.addBalancer({ provision: { secrets } });
  await site.put("shop", { domains: ["a.preview.example.org", "a.b.preview.example.org"] });
  expect(site.cluster.authority.orders).toEqual([["a.b.preview.example.org"]]);
});

it("keeps HTTPS for a domain that moves from the load balancer to its service", async () => {
  await site.addBalancer({ certificate: { domains: [shop, www] } });
  site.astray.add(shop);
  await site.put("shop", { domains: [shop] });
  await site.addBalancer();
  expect(site.haproxy.certificatesOf(shop)).toEqual([expect.stringContaining(`${shop} ${www}`)]);
});

it("lists the load balancer's own domains with the state of their certificate", async () => {
  await site.addBalancer({ certificate: { domains: [shop] } });
  expect(site.commands.domains()).toMatchObject([{ notAfterMs: expect.any(Number) as number }]);
  site.astray.add(www);
  await site.addBalancer({ certificate: { domains: [www] } });
  expect(site.commands.domains()).toMatchObject([
    { problem: expect.stringContaining(www) as string },
  ]);
});

describe("with a load balancer", () => {
  beforeEach(() => site.addBalancer());

  it("serves each domain with its own certificate, and replaces no instance for it", async () => {
    await site.put("shop", { instances: 2 });
    const tasks = site.cluster.tasks();
    await site.put("shop", { instances: 2, domains: [shop, www] });
    expect(site.cluster.tasks()).toEqual(tasks);
    expect(servicesAt(www)).toEqual(["shop", "shop"]);
    expect(site.haproxy.certificatesOf(www)).toEqual([expect.stringContaining(`for ${www}\n`)]);
    expect(JSON.stringify([site.commands.domains(), view("shop")])).not.toContain("PRIVATE");
  });

  it("leaves nothing of a removed service, and serves its stored certificate when it returns", async () => {
    await site.put("shop", { domains: [shop] });
    await site.remove("shop");
    const { servers, hosts, stored } = site.haproxy;
    expect([servers.size, hosts.size, stored.size]).toEqual([0, 0, 0]);
    await site.changeMaster();
    await site.bench.pass(30_000);
    await site.put("other", { domains: [shop] });
    expect(site.haproxy.certificatesOf(shop)).toEqual([expect.stringContaining("order-1 ")]);
    expect(site.cluster.authority.orders).toHaveLength(1);
  });

  it("serves the other domains while one leads elsewhere, and orders only that one again", async () => {
    site.astray.add(www);
    await site.put("shop", { domains: [shop, www] });
    await site.put("blog", { domains: [blog] });
    expect(site.cluster.authority.orders).toEqual([[shop], [blog]]);
    expect([problemsOf("blog"), problemsOf("front")]).toEqual([[], []]);
    expect(problemsOf("shop")).toEqual([expect.stringContaining(`no certificate yet: ${www}`)]);
    site.astray.clear();
    await site.cluster.settled(site.bench.services.renewCertificate("shop"));
    await site.bench.pass(1000);
    expect(site.cluster.authority.orders).toEqual([[shop], [blog], [www]]);
    expect(problemsOf("shop")).toEqual([]);
  });

  it("reports a certificate that HAProxy refuses, keeps the former one, and ends by 'covey renew'", async () => {
    await site.put("shop", { domains: [shop] });
    site.haproxy.refuses = /order-2 /;
    const renew = () => site.cluster.settled(site.bench.services.renewCertificate("shop"));
    await renew();
    await site.put("blog", { domains: [blog] });
    await site.bench.pass(20_000);
    expect(site.haproxy.certificatesOf(shop)).toEqual([expect.stringContaining("order-1 ")]);
    expect(site.haproxy.certificatesOf(blog)).toHaveLength(1);
    expect(site.commands.problems()).toMatchObject([{ name: "front", cause: "routes" }]);
    await renew();
    await site.bench.pass(20_000);
    expect(site.haproxy.certificatesOf(shop)).toEqual([expect.stringContaining("order-4 ")]);
    expect(site.commands.problems()).toEqual([]);
  });

  it("reports a renewed certificate that HAProxy does not show, because it keeps the former", async () => {
    await site.put("shop", { domains: [shop] });
    site.haproxy.keeps = /order-1 /;
    await site.cluster.settled(site.bench.services.renewCertificate("shop"));
    await site.bench.pass(20_000);
    expect(site.commands.problems()).toMatchObject([
      {
        name: "front",
        message: expect.stringContaining(`former certificate of ${shop}`) as string,
      },
    ]);
  });

  it("refuses a domain of another owner, also if both ask at once, until that one gives it up", async () => {
    const ports = [{ name: "main", containerPort: 80, protocol: "tcp" }] as const;
    const puts = ["shop", "thief"].map((name) =>
      site.bench.services.putService(serviceSpec(name, { ports, domains: [shop] })),
    );
    const [first, second] = await site.cluster.settled(Promise.allSettled(puts));
    expect(first?.status).toBe("fulfilled");
    expect(second).toMatchObject({
      reason: { message: expect.stringContaining("deploy 'shop' without it") as unknown },
    });
    await site.put("shop", {});
    await site.put("thief", { domains: [shop] });
    expect(servicesAt(shop)).toEqual(["thief"]);
  });

  it("lets one stack move a domain, which leads to the old service until the new one is ready", async () => {
    await own("shop", "acme")
      .then(() => own("a-shop", "acme"))
      .then(() => own("thief", "other"));
    await site.put("shop", { domains: [shop] });
    await expect(site.put("thief", { domains: [shop] })).rejects.toThrow(
      "belongs to service 'shop'",
    );
    await site.put("a-shop", { domains: [shop], instances: 0 });
    expect(servicesAt(shop)).toEqual(["shop"]);
    expect(problemsOf("shop")).toEqual([expect.stringContaining("'a-shop' has its domain")]);
    await site.put("a-shop", { domains: [shop] });
    await site.remove("shop");
    expect([servicesAt(shop), problemsOf("a-shop")]).toEqual([["a-shop"], []]);
  });

  it.each(["by hand", "by itself"])(
    "does not get a former domain back when it is rolled back %s",
    async (how) => {
      await site.put("shop", { domains: [shop] });
      await site.bench.pass(120_000);
      const good = view("shop").version;
      const readiness = {
        kind: "tcp",
        port: "main",
        path: "",
        intervalMs: 1000,
        timeoutMs: 1000,
        graceMs: 0,
        maxFailures: 3,
      } as const;
      await site.put("shop", {
        image: "shop:2",
        domains: [www],
        ...(how === "by itself" && { cpus: 1000, readiness }),
      });
      await site.put("blog", { domains: [shop] });
      if (how === "by hand")
        await site.cluster.settled(site.bench.services.rollbackService("shop", good));
      await site.bench.pass(900_000);
      expect(view("shop").spec).toMatchObject({ image: "shop:1", domains: [www] });
      expect([view("shop").version, servicesAt(shop)]).toEqual([good, ["blog"]]);
    },
  );

  it("holds as many domains as the limit says, and refuses one more", async () => {
    const domains = Array.from({ length: domainsMost }, (_, at) => `d${at}.example.org`);
    await site.put("shop", { domains });
    await site.bench.pass(10_000);
    expect([site.haproxy.hosts.size, site.haproxy.stored.size]).toEqual([domainsMost, domainsMost]);
    await expect(site.put("blog", { domains: [blog] })).rejects.toThrow(
      `the limit is ${domainsMost}`,
    );
  }, 60_000);

  it("keeps the instances whose agents are lost, if the service has no others", async () => {
    await site.put("shop", {
      domains: [shop],
      constraints: [{ attribute: "node", operator: "LIKE", value: "n4" }],
    });
    await site.cluster.lose("n4");
    expect(servicesAt(shop)).toEqual(["shop"]);
  });

  it("gives keys only to nodes that run the load balancer", async () => {
    const question = {
      balancer: "front",
      has: undefined,
      certificates: [],
      isServed: false,
      problem: undefined,
    };
    await expect(site.commands.routes("n2", question)).rejects.toThrow("no instance of 'front'");
  });
});
