/** A domain has one owner, and moves between the services of a stack without a gap. */
import { waitFor } from "../../../scripts/wait";
import { aService } from "./a-service";
import { Driver, type Model } from "./driver";
import type { FakeCluster } from "./fake-cluster";
import { FakeThings } from "./fake-things";

jest.setTimeout(60_000);

const domain = "shop.example.org";
let cluster: FakeCluster;
let web: Model;

beforeEach(async () => {
  const made = await aService();
  [cluster, web] = [made.cluster, { ...made.config, domains: [domain] }];
  cluster.things = new FakeThings();
});
afterEach(() => cluster.close());

function stackOf(stack: string, type = "covey_service"): Driver {
  const own = { id: stack, stack, recoverCommand: "" };
  return new Driver(type, { accessKey: web["cluster"] as string }, undefined, { stack: own });
}

function balancer(service: string, more: Model = {}): Model {
  const listeners = [{ port: 443, rules: [{ host: domain, service }] }];
  return {
    name: "front",
    cluster: web["cluster"],
    serves_domains: true,
    https: {},
    listeners,
    ...more,
  };
}

async function refusalOf(terraform: Driver, config: Model): Promise<string> {
  const { diagnostics } = await terraform.plan(config);
  return diagnostics.flatMap(({ severity, detail }) => (severity === "error" ? detail : [])).join();
}

it("is refused to another stack in its plan, and both ways out work", async () => {
  const own = await stackOf("shop").apply(web);
  const blog = { ...web, name: "blog" };
  expect(await refusalOf(stackOf("blog"), blog)).toContain("service 'web' of stack 'shop'");
  expect(await refusalOf(stackOf("blog"), { ...blog, domains: ["blog.example.org"] })).toBe("");
  await stackOf("shop").apply({ ...web, domains: null }, own);
  expect((await stackOf("blog").apply(blog)).error).toBe("");
});

it.each([
  ["a path below it", {}, { path: "/blog" }],
  ["the rest of its host", { path: "/shop" }, {}],
])("has %s refused in another stack's plan, until its owner consents", async (_, ours, theirs) => {
  const own = await stackOf("shop").apply({ ...web, ...ours });
  const blog = { ...web, name: "blog", ...theirs };
  expect(await refusalOf(stackOf("shop"), blog)).toBe("");
  expect(await refusalOf(stackOf("blog"), blog)).toContain('sharedWith: ["blog"]');
  await stackOf("shop").apply({ ...web, ...ours, shared_with: ["blog"] }, own);
  expect(await refusalOf(stackOf("other"), blog)).toContain('sharedWith: ["other"]');
  expect((await stackOf("blog").apply(blog)).error).toBe("");
});

it("is refused to a second service of the same plan", async () => {
  const terraform = stackOf("shop");
  expect(await refusalOf(terraform, web)).toBe("");
  expect(await refusalOf(terraform, { ...web, name: "staging" })).toContain(
    "'web' and 'staging' both",
  );
});

it("may be shared by paths, but a redirect takes all of a host", async () => {
  const terraform = stackOf("shop");
  const api = { ...web, name: "api", path: "/api" };
  expect([await refusalOf(terraform, web), await refusalOf(terraform, api)]).toEqual(["", ""]);
  expect(await refusalOf(terraform, { ...api, name: "v2", path: "/api/" })).toContain(
    "'api' and 'v2'",
  );
  const blog = { ...web, name: "blog", domains: ["blog.example.org"], redirect_from: [domain] };
  expect(await refusalOf(terraform, blog)).toContain("'web' and 'blog'");
});

it.each([
  [{ users: { team: "hunter2\n" } }, "no line end"],
  [{ users: {} }, "users"],
  [{ response_headers: { "Content-Length": "1" } }, "frames the answer"],
  [{ response_headers: { a: "b\r\nc: d" } }, "one line"],
  [{ unavailable_page: "é".repeat(6001) }, "12000 bytes"],
  [{ domains: null, redirect_from: [domain] }, "add 'domains'"],
])("has no such setting as %j", async (more, rule) => {
  const problems = JSON.stringify(await stackOf("shop").validate({ ...web, ...more }));
  expect(problems).toContain(rule);
  expect(problems).not.toContain("hunter2");
});

it("is refused without a port", async () => {
  const problems = await stackOf("shop").validate({ ...web, ports: null, health: null });
  expect(JSON.stringify(problems)).toContain("set 'port'");
  expect(await stackOf("shop").validate(web)).toEqual([]);
});

it.each([
  { https: null, listeners: [{ port: 80 }] },
  { https: null, listeners: [{ port: 5432, mode: "tcp", service: "db" }, { port: 80 }] },
  { https: {}, listeners: [{ port: 443 }] },
])("is served by a listener that leaves all to the defaults: %j", async (more) => {
  const terraform = stackOf("infra", "covey_load_balancer");
  expect(await terraform.validate(balancer("web", more))).toEqual([]);
  expect(await refusalOf(terraform, balancer("web", more))).toBe("");
});

describe("a load balancer of another stack", () => {
  const infra = (): Driver => stackOf("infra", "covey_load_balancer");

  it("keeps the host of its rule, unless the rule leads to that service", async () => {
    const made = await infra().apply(balancer("web"));
    expect(await infra().isSettled(balancer("web"), await infra().read(made))).toBe(true);
    expect(await refusalOf(stackOf("blog"), { ...web, name: "blog" })).toContain(
      "load balancer 'front' of stack 'infra'",
    );
    expect(await refusalOf(stackOf("shop"), web)).toBe("");
  });

  it("cannot take a service's domain, unless it serves no domains", async () => {
    await stackOf("shop").apply(web);
    expect(await refusalOf(infra(), balancer("other"))).toContain("service 'web' of stack 'shop'");
    const apart = balancer("other", { serves_domains: null, https: null });
    expect(await refusalOf(infra(), apart)).toBe("");
  });
});

describe("a domain that a deploy moves to a new service", () => {
  async function moving(view: Model): Promise<{ readonly removed: Promise<{ error: string }> }> {
    const old = await stackOf("shop").apply(web);
    await stackOf("shop").apply({ ...web, name: "store" });
    cluster.viewOf.set("store", { phase: "deploying", healthy: 0, ...view });
    return { removed: stackOf("shop").destroy(old) };
  }

  it("keeps its old service until the new one has a healthy instance", async () => {
    const { removed } = await moving({});
    const looks = cluster.looks;
    // More looks than fit into the wait for a new service that never comes.
    await waitFor(
      { what: "the provider's looks", deadlineMs: 50_000 },
      () => cluster.looks > looks + 24 || undefined,
    );
    expect(cluster.services.has("web")).toBe(true);
    cluster.viewOf.clear();
    expect([(await removed).error, cluster.services.has("web")]).toEqual(["", false]);
  });

  it("keeps it while the same apply is slow to store the new one", async () => {
    const old = await stackOf("shop").apply(web);
    const [terraform, store] = [stackOf("shop"), { ...web, name: "store" }];
    await terraform.plan(store);
    const removed = terraform.destroy(old);
    const looks = cluster.looks;
    await waitFor(
      { what: "the provider's looks", deadlineMs: 50_000 },
      () => cluster.looks > looks + 12 || !cluster.services.has("web") || undefined,
    );
    expect(cluster.services.has("web")).toBe(true);
    await terraform.apply(store);
    expect([(await removed).error, cluster.services.has("web")]).toEqual(["", false]);
  });

  it("lets a destroy or the next deploy remove the failed one, and then the old one", async () => {
    const old = await stackOf("shop").apply(web);
    const failed = await stackOf("shop").apply({ ...web, name: "store" });
    cluster.viewOf.set("store", { phase: "failing", healthy: 0, failures: 3 });
    const terraform = stackOf("shop");
    const outcomes = await Promise.all([terraform.destroy(old), terraform.destroy(failed)]);
    expect([...outcomes.map(({ error }) => error), cluster.services.size]).toEqual(["", "", 0]);
  });

  it.each([
    [{ [domain]: "store" }, true],
    [{ [domain]: "web" }, false],
    [{ [`${domain}/api`]: "api" }, false],
  ])(
    "with the program's domains %j, keeps it for one that is yet to come: %s",
    async (domains, stays) => {
      const old = await stackOf("shop").apply(web);
      const terraform = new Driver("covey_service", {
        accessKey: web["cluster"] as string,
        domains,
      });
      expect([(await terraform.destroy(old)).error, cluster.services.has("web")]).toEqual([
        "",
        stays,
      ]);
    },
  );

  it("keeps it if the new one fails", async () => {
    const { removed } = await moving({ phase: "failing", failures: 3 });
    expect((await removed).error).toContain("covey why store");
    expect(cluster.services.has("web")).toBe(true);
  });
});

it.each([
  [{ view: { isServed: false, problem: "no load balancer serves its domains" }, warns: 1 }],
  [{ view: { isServed: true }, warns: 0 }],
])("a deploy waits for its routes, and warns of a problem: %j", async ({ view, warns }) => {
  cluster.views = [
    { routes: { isServed: false } },
    { routes: { isServed: false } },
    { routes: view },
  ];
  const { error, warnings } = await stackOf("shop").apply(web);
  expect([error, warnings.length, cluster.looks]).toEqual(["", warns, 2]);
});
