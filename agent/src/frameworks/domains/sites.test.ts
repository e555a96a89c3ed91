/** The settings of services' domains travel from the master's commands to HAProxy's maps. */
import { DomainsBench } from "../../../test/benches/domains-bench";
import { domainProblems } from "../../contract/domain";
import { ownersFramework } from "../owners/owners";

const [shop, www] = ["shop.example.org", "www.example.org"] as const;
const domains = [shop];
let site: DomainsBench;

beforeEach(async () => {
  site = await DomainsBench.make();
  await site.addBalancer();
});

const view = (name: string) => site.bench.view(name);
const servicesAt = (key: string) => site.haproxy.serversOf(key)?.map((one) => one.split(":")[0]);
const settingsAt = (key: string) => {
  const id = `${site.haproxy.hosts.get(key)?.split("/")[2]}/`;
  const own = [...site.haproxy.settings.keys()].filter((one) => one.startsWith(id));
  return own.map((one) => one.slice(id.length));
};

async function own(service: string, stack: string): Promise<void> {
  const owners = site.cluster.control.commandsOf(ownersFramework);
  await site.cluster.settled(owners.setServiceOwner("service", service, { id: stack, stack }));
}

async function act(command: Promise<unknown>): Promise<void> {
  await site.cluster.settled(command);
  await site.bench.pass(1000);
}

it("replaces no instance for any setting, and leaves nothing of one that is gone", async () => {
  await site.put("shop", { domains });
  const tasks = site.cluster.tasks();
  const more = { users: { a: "b" }, unavailablePage: "<p>", responseHeaders: { a: "b" } };
  await site.put("shop", { domains, path: "/a", redirectFrom: [www], ...more });
  expect(site.haproxy.certificatesOf(www)).toHaveLength(1);
  expect(site.commands.domains()).toMatchObject([
    { url: `https://${shop}/a`, isServed: true },
    { domain: www, redirectsTo: shop },
  ]);
  await site.put("shop", { domains });
  await site.bench.pass(20_000);
  expect([site.cluster.tasks(), [...site.haproxy.hosts.keys()]]).toEqual([tasks, domains]);
  expect(site.haproxy.settings.size).toBe(0);
});

it("does not list a domain as served before it has a certificate", async () => {
  site.astray.add(www);
  await site.put("shop", { domains: [shop, www] });
  expect(site.commands.domains().map(({ isServed }) => isServed)).toEqual([true, false]);
});

it.each([
  [{ users: { a: "b" } }, "add 'domains'"],
  [{ domains, redirectFrom: domains }, "remove it from one"],
  [{ domains, responseHeaders: { a: "b".repeat(2500) } }, "the limit is 2500"],
])("refuses %j", (props, wayOut) => {
  expect(domainProblems({ ...props, ports: [{ protocol: "tcp" }] })).toMatchObject([
    { message: expect.stringContaining(wayOut) as string },
  ]);
});

describe("a password", () => {
  const users = { team: "hunter2" };

  it("is in no view, and stays when a rollback brings an older version back", async () => {
    await site.put("shop", { domains });
    await site.bench.pass(120_000);
    const good = view("shop").version;
    await site.put("shop", { domains, users, image: "shop:2" });
    await act(site.bench.services.rollbackService("shop", good));
    expect(settingsAt(shop)).toContain("login");
    const { services } = site.bench;
    const past = Promise.all([
      services.serviceHistory("shop"),
      services.earlierDefinitions("shop"),
    ]);
    const shown = [view("shop"), services.allServices(), await site.cluster.settled(past)];
    expect(JSON.stringify(shown)).not.toContain("hunter2");
  });

  it("also guards the paths below it, unless their service has its own", async () => {
    for (const name of ["shop", "api", "admin"]) await own(name, "acme");
    await site.put("shop", { domains, users: { a: "b" } });
    await site.put("api", { domains: [shop, www], path: "/v1/api" });
    await site.put("admin", { domains, path: "/admin", users: { c: "d" } });
    expect([`${shop}/v1/api/`, `${www}/v1/api/`, `${shop}/admin/`].map(settingsAt)).toEqual([
      ["login", `login/${btoa("a:b")}`],
      [],
      ["login", `login/${btoa("c:d")}`],
    ]);
  });

  it("keeps a domain from a load balancer that could not ask for it", async () => {
    site.haproxy.isOld = true;
    await site.put("shop", { domains, users });
    expect(servicesAt(shop)).toBeUndefined();
    expect(JSON.stringify(site.commands.problems())).toContain("the settings of 'shop'");
    expect(view("shop").routes?.isServed).toBe(false);
  });
});

it("keeps maintenance through a deploy and a change of master, until it is switched off", async () => {
  await site.put("shop", { domains });
  const tasks = site.cluster.tasks();
  await act(site.bench.services.setMaintenance("shop", true));
  expect(site.cluster.tasks()).toEqual(tasks);
  await site.put("shop", { domains, image: "shop:2" });
  await site.changeMaster();
  await site.bench.pass(30_000);
  expect([settingsAt(shop), view("shop").maintenance]).toEqual([["maintenance"], true]);
  expect(site.commands.domains()).toMatchObject([{ isInMaintenance: true }]);
  await act(site.bench.services.setMaintenance("shop", false));
  expect([settingsAt(shop), view("shop").maintenance]).toEqual([[], undefined]);
  await expect(act(site.bench.services.setMaintenance("front", true))).rejects.toThrow("has none");
});

it("gives a path of another stack's domain only with its consent, and its own paths freely", async () => {
  for (const name of ["shop", "api"]) await own(name, "acme");
  await own("blog", "writers");
  await site.put("shop", { domains });
  await site.put("api", { domains, path: "/api" });
  const blog = (path: string) => site.put("blog", { domains, path });
  await expect(blog("/blog")).rejects.toThrow(`deploy 'shop' with sharedWith: ["writers"]`);
  await site.put("shop", { domains, sharedWith: ["writers"] });
  await expect(blog("/api/login")).rejects.toThrow("deploy 'api' with sharedWith");
  await expect(blog("/")).rejects.toThrow("a domain leads to one service");
  await blog("/blog");
  expect([shop, `${shop}/api/`, `${shop}/blog/`].flatMap(servicesAt)).toEqual([
    "shop",
    "api",
    "blog",
  ]);
  expect(view("blog").routes).toEqual({ isServed: true });
});

describe("a service that a deploy renames", () => {
  const names = () => site.bench.services.services().map(({ spec }) => spec.name);

  beforeEach(() => own("old", "acme").then(() => own("new", "acme")));

  it("serves until its successor is ready, which comes minutes later", async () => {
    await site.put("old", { domains });
    await act(site.bench.services.retireService("old", true));
    await site.bench.pass(600_000);
    await site.put("new", { domains, cpus: 1000 });
    await site.bench.pass(3_600_000);
    expect(servicesAt(shop)).toEqual(["old"]);
    site.haproxy.watch = () => expect(servicesAt(shop)).toHaveLength(1);
    await site.put("new", { domains });
    await site.bench.pass(10_000);
    expect([servicesAt(shop), names()]).toEqual([["new"], ["front", "new"]]);
  });

  it("keeps its route and its certificate without a server if it must end first", async () => {
    await site.put("old", { domains, exclusive: true, unavailablePage: "<p>" });
    await act(site.bench.services.retireService("old", true));
    await site.bench.pass(60_000);
    expect([names(), servicesAt(shop), settingsAt(shop)]).toEqual([["front"], [], ["page"]]);
    expect(site.haproxy.certificatesOf(shop)).toHaveLength(1);
    await site.put("new", { domains, exclusive: true });
    await site.remove("new");
    expect(servicesAt(shop)).toBeUndefined();
  });

  it.each(["old", "new"])(
    "stays closed after the maintenance of %s, and is listed as served meanwhile",
    async (closed) => {
      await site.put("old", { domains });
      if (closed === "old") await act(site.bench.services.setMaintenance("old", true));
      await site.put("new", { domains, cpus: 1000 });
      if (closed === "new") await act(site.bench.services.setMaintenance("new", true));
      expect([servicesAt(shop), settingsAt(shop)]).toEqual([["old"], ["maintenance"]]);
      const served = site.commands.domains().filter(({ isServed }) => isServed);
      expect([served.map(({ service }) => service), view("new").routes?.lag]).toEqual([
        ["old"],
        expect.any(String),
      ]);
      await site.put("new", { domains });
      await site.remove("old");
      expect([servicesAt(shop), settingsAt(shop)]).toEqual([["new"], ["maintenance"]]);
    },
  );

  it("ends after half an hour if no successor comes, and at once if none is announced", async () => {
    await site.put("old", { domains });
    await site.put("other", { domains: [www] });
    await act(site.bench.services.retireService("old", true));
    await act(site.bench.services.retireService("other"));
    expect(names()).toEqual(["front", "old"]);
    await site.bench.pass(1_810_000);
    expect([names(), site.haproxy.hosts.size]).toEqual([["front"], 0]);
  });
});

describe("a load balancer whose agent is silent", () => {
  async function deployWithout(answers: boolean): Promise<void> {
    const read = site.cluster.notifier.read.bind(site.cluster.notifier);
    site.cluster.notifier.read = (url) =>
      url.endsWith("/healthz") && !answers ? Promise.reject(new Error("dead")) : read(url);
    await site.put("shop", { domains });
    site.stopAgent();
    await site.cluster.lose("n3");
    await site.put("shop", { domains, image: "shop:2" });
    await site.bench.pass(10_000);
  }

  it("holds the deploy and is named, for as long as it answers visitors", async () => {
    await deployWithout(true);
    const named = expect.stringContaining("node 'n3' is silent") as string;
    expect(view("shop").routes).toEqual({ isServed: false, lag: named });
    expect(site.commands.domains()).toMatchObject([{ isServed: false, problem: named }]);
    expect(site.commands.problems()).toMatchObject([{ name: "front", message: named }]);
  });

  it("is forgotten if its machine is dead too", async () => {
    await deployWithout(false);
    expect([view("shop").routes?.lag, site.commands.problems()]).toEqual([undefined, []]);
  });
});
