/** The real HAProxy follows what services say about their domains, and serves rules and domains alike. */
import { once } from "node:events";
import { Agent, createServer } from "node:http";
import { balancerLines } from "../../agent/src/adapters/haproxy/line";
import { systemClock } from "../../agent/src/adapters/system/clock";
import { routesOf } from "../../agent/src/frameworks/domains/tables";
import { Counters, readRows } from "../../agent/src/frameworks/services/traffic/counters";
import { balancerOf } from "../../agent/src/model/balancer/balancer";
import type { ServiceSpec } from "../../agent/src/model/service";
import { siteLimits } from "../../agent/src/model/site";
import { InstanceRoutes } from "../../agent/src/node/routes/instance-routes";
import type { Wanted } from "../../agent/src/node/routes/steps";
import { silentLog } from "../../agent/test/fakes/silent-log";
import { serviceSpec } from "../../agent/test/samples/specs";
import { answerTalks, Talk } from "../../agent/test/talk";
import type { Balancing } from "../../provider/src/resources/load-balancer/balancing";
import { keptVariables } from "../../provider/src/resources/load-balancer/kept-attributes";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { waitFor, waitToPass } from "../../scripts/wait";
import { LoneBalancer } from "./lone-balancer";
import { ask, Traffic } from "./traffic";

jest.setTimeout(120_000);

const [address, serversAt] = ["127.78.41.1", "127.78.41.2"];
/** The listeners take all addresses of this machine, so no other test may have these ports. */
const ports = { front: 18_410, proxied: 18_411 };
const instances = { shop: [9001], blog: [9002], ruled: [9003, 9004], routed: [9005, 9006] };
type App = keyof typeof instances;
/** The name server answers from it too. */
const ready: Record<string, number[]> = { ...instances };

const usual = { mode: "http", service: null, balance: "roundrobin", sticky: false };
const anyHost = { host: null, service: "ruled" };
const balancing: Balancing = {
  name: "front",
  cpus: 2,
  address: "any",
  listeners: [
    {
      ...usual,
      port: ports.front,
      rules: [
        { host: "ruled.test", path_prefix: null, service: "ruled" },
        { ...anyHost, path_prefix: "/six", allow: ["::1"] },
        { ...anyHost, path_prefix: "/four", allow: ["127.0.0.0/8"] },
      ],
    },
    {
      ...usual,
      port: ports.proxied,
      service: "ruled",
      rules: [{ ...anyHost, path_prefix: "/once", rate_limit: { requests: 1, per_ms: 600_000 } }],
      trust_proxy: { from: ["127.0.0.0/8"], header: "x-forwarded-for" },
    },
  ],
  check: true,
  max_servers: 2,
  max_connections: 100,
  connect_timeout_ms: 5000,
  client_timeout_ms: 5000,
  server_timeout_ms: 120_000,
  drain_ms: 1000,
  stats: null,
  serves_domains: true,
  access_log: true,
};

const webServers = Object.entries(instances).flatMap(([app, all]) =>
  all.map((port) => {
    const server = createServer(({ url, headers }, answer) => {
      if (url === "/crash") answer.destroy();
      answer.setHeader("x-powered-by", "node").setHeader("x-frame-options", "ALLOWALL");
      answer.end(JSON.stringify({ app, port, url, headers }));
    });
    answerTalks(server, app);
    return { server, port };
  }),
);

type Sites = Partial<Record<App, Partial<ServiceSpec>>>;
const first: Sites = {
  shop: { domains: ["shop.test"] },
  routed: { domains: ["routed.test"] },
  blog: { domains: ["start.test"], path: "/a", users: { a: "b" }, responseHeaders: { "x-a": "b" } },
};

let balancer: LoneBalancer;
let instance: InstanceRoutes;
let wanted: Wanted;

function want(sites: Sites): void {
  const specs = Object.entries({ ...first, ...sites }).map(([app, site]) => serviceSpec(app, site));
  const routing = routesOf(specs, (app) => ready[app]!.map((port) => `${serversAt}:${port}`));
  const options = balancerOf({ env: keptVariables(balancing, "") })?.routeOptions ?? "";
  wanted = { table: { ...routing, certificates: {}, isPartial: false }, pems: {}, options };
}

async function give(sites: Sites = {}): Promise<void> {
  want(sites);
  await instance.update();
  await waitFor("HAProxy to have the table", 100_000, () => instance.serves === wanted.table);
  expect(instance.problem).toBeUndefined();
}

const at = (host: string, path = "/", headers: Record<string, string> = {}) => ({
  host: address,
  port: ports.front,
  path,
  headers: { host, ...headers },
});

interface Seen {
  readonly app: App;
  readonly port: number;
  readonly url: string;
  readonly headers: Record<string, string>;
}
const seen = async (asked: Parameters<typeof ask>[0]) =>
  JSON.parse((await ask(asked)).text) as Seen;
const statusOf = async (asked: Parameters<typeof ask>[0]) => (await ask(asked)).status;
const login = (text: string) => ({
  authorization: `Basic ${Buffer.from(text).toString("base64")}`,
});

beforeAll(async () => {
  for (const { server, port } of webServers)
    await once(server.listen(port, serversAt), "listening");
  const image = await ensureHaproxyImage(() => undefined);
  balancer = new LoneBalancer({ image, address, serversAt, services: ready, balancing });
  const line = balancerLines(balancer.exec)("front");
  instance = new InstanceRoutes({ clock: systemClock, log: silentLog }, line, () => wanted);
  want({});
  await balancer.start(() => instance.update());
}, 600_000);

afterAll(async () => {
  instance.close();
  await balancer.remove();
  for (const { server } of webServers) server.close().closeAllConnections();
});

it("starts with its settings", async () => {
  expect(await ask(at("start.test", "/a"))).toMatchObject({ status: 401, headers: { "x-a": "b" } });
  expect((await seen(at("start.test", "/a", login("a:b")))).app).toBe("blog");
});

const forged = {
  "X-Forwarded-For": "6.6.6.6",
  "X-Real-IP": "6.6.6.6",
  "X-Forwarded-Host": "evil.test",
  "X-Forwarded-Proto": "https",
  "X-Forwarded-Port": "666",
  X_Forwarded_For: "6.6.6.6",
  Forwarded: "for=6.6.6.6;host=evil.test",
  "True-Client-IP": "6.6.6.6",
  "CF-Connecting-IP": "6.6.6.6",
  "X-Original-URL": "/evil",
};

describe.each(["ruled", "routed"] as const)("the %s service", (app) => {
  const own = at(`${app}.test`);
  const [one, other] = instances[app] as [number, number];
  const counters = new Counters();

  /** Resolves when exactly these instances get the requests. */
  async function serveBy(...all: number[]): Promise<void> {
    ready[app] = all;
    await give();
    await waitToPass("the instances", 60_000, async () => {
      const answers = await Promise.all([1, 2, 3, 4].map(() => ask(own)));
      const found = answers.flatMap(({ status, text }) =>
        status === 503 ? [] : (JSON.parse(text) as Seen).port,
      );
      expect([[...new Set(found)].sort(), found.length]).toEqual([all, all.length && 4]);
    });
  }

  /** The requests that autoscaling sees since its last look. */
  async function load(): Promise<number[]> {
    const rows = readRows(await balancer.figures()).filter(({ service }) => service === app);
    return counters.take("front", rows, 0).flatMap((row) => (row.server ? [] : row.requests));
  }

  it("gets its host in any spelling, with the path as it was sent", async () => {
    for (const host of [`${app}.test`, `${app.toUpperCase()}.Test.:80`])
      expect(await seen(at(host, "/a%2Fb?c=d"))).toMatchObject({ app, url: "/a%2Fb?c=d" });
    expect(await statusOf(at(`x${app}.test`))).toBe(404);
  });

  it.each([
    ["IPv4", "127.0.0.1"],
    ["IPv6", "::1"],
  ])("sees the true address of a visitor by %s, whatever that one claims", async (_, host) => {
    const { headers } = await seen({ ...at(`${app}.test`, "/", forged), host });
    expect(headers).toEqual({
      host: `${app}.test`,
      "x-forwarded-for": host,
      "x-real-ip": host,
      "x-forwarded-proto": "http",
      "x-request-id": expect.any(String) as string,
    });
  });

  it.each([
    ["an instance leaves", [one], 200],
    ["it returns", [one, other], 200],
    ["no instance is ready", [], 503],
    ["one is ready again", [other], 200],
  ])("has its true load when %s", async (_, all, status) => {
    await serveBy(...all);
    await load();
    for (let sent = 0; sent < 7; sent++) expect(await statusOf(own)).toBe(status);
    expect(await load()).toEqual([7]);
  });
});

describe("a visitor by IPv6", () => {
  const from = (host: string, path: string) => statusOf({ ...at("any.test", path), host });

  it("counts as itself for `allow` and in the log", async () => {
    expect([await from("::1", "/six"), await from("::1", "/four")]).toEqual([200, 403]);
    expect([await from(address, "/six"), await from(address, "/four")]).toEqual([403, 200]);
    await waitToPass("the log", 30_000, async () =>
      expect(await balancer.log()).toMatch(/path=\/six .* client=::1 /),
    );
  });

  it("shares a request limit with its /64", async () => {
    const statuses = [];
    for (const client of ["2001:db8:0:1::1", "2001:db8:0:1::2", "2001:db8:0:2::1"])
      statuses.push(
        await statusOf({ ...at("a", "/once", { "x-forwarded-for": client }), port: ports.proxied }),
      );
    expect(statuses).toEqual([200, 429, 200]);
  });
});

describe("a trusted proxy", () => {
  it("may name the host, but the address is the one that it has vouched for", async () => {
    const sent = { ...forged, "X-Forwarded-For": "203.0.113.7" };
    expect((await seen({ ...at("a", "/", sent), port: ports.proxied })).headers).toMatchObject({
      "x-forwarded-host": "evil.test",
      "x-real-ip": "203.0.113.7",
    });
  });

  it("keeps an idle connection that outlasts a visitor's", async () => {
    const agents = [new Agent({ keepAlive: true }), new Agent({ keepAlive: true })] as const;
    await ask({ ...at("ruled.test"), port: ports.proxied, agent: agents[0] });
    await ask({ ...at("ruled.test"), agent: agents[1] });
    const idle = () => agents.map(({ freeSockets }) => Object.keys(freeSockets).length);
    await waitFor("the visitor's connection to end", 60_000, () => idle()[1] === 0);
    expect(idle()).toEqual([1, 0]);
    agents[0].destroy();
  });
});

describe("an edit", () => {
  const blog = { domains: ["blog.test"] };
  let traffic: Traffic;
  let talks: Talk[];

  beforeAll(async () => {
    await give({ blog });
    traffic = new Traffic(at("shop.test"));
    talks = ["shop.test", "blog.test"].map(
      (host) => new Talk(`ws://${address}:${ports.front}/`, { headers: { host } }),
    );
    await Promise.all(talks.map((talk) => talk.say("hello")));
  });

  afterEach(async () => {
    await traffic.flows(20);
    const answers = await Promise.all(talks.map((talk) => talk.say("there?")));
    if (traffic.failures.length + traffic.cutOff > 0 || answers.join() !== "shop,blog")
      throw new Error(`the edit has cut ${JSON.stringify([traffic.failures, answers])}`);
  });

  afterAll(async () => {
    for (const talk of talks) talk.end();
    await traffic.stop();
  });

  it("redirects other names, with path, query, port and headers, and without a login", async () => {
    const more = { responseHeaders: { "X-Robots-Tag": "noindex" }, users: { a: "b" } };
    await give({ blog: { ...blog, ...more, redirectFrom: ["www.blog.test"] } });
    expect(await ask(at("www.blog.test", "//evil.test/a%20b?c=d"))).toMatchObject({
      status: 308,
      headers: { location: "http://blog.test//evil.test/a%20b?c=d", "x-robots-tag": "noindex" },
    });
    expect((await ask(at("www.blog.test:81"))).headers.location).toBe("http://blog.test:81/");
  });

  it("sets, replaces and removes headers as they are written, for this service alone", async () => {
    const policy = `default-src 'self' %[src] \${HOST} "a"; img-src data: \\x`;
    const responseHeaders = {
      "Content-Security-Policy": policy,
      "X-Frame-Options": "DENY",
      "X-Powered-By": "",
    };
    await give({ blog: { ...blog, responseHeaders } });
    const { headers } = await ask(at("blog.test"));
    expect(headers).toMatchObject({ "content-security-policy": policy, "x-frame-options": "DENY" });
    expect(headers).not.toHaveProperty("x-powered-by");
    expect((await ask(at("shop.test"))).headers["x-frame-options"]).toBe("ALLOWALL");
    await give({ blog, shop: { ...first.shop, responseHeaders } });
    expect((await ask(at("blog.test"))).headers["x-frame-options"]).toBe("ALLOWALL");
  });

  it("sets headers on HAProxy's own errors and on a new WebSocket too", async () => {
    const site = { ...blog, responseHeaders: { "x-a": "b" } };
    await give({ blog: site });
    const talk = new Talk(`ws://${address}:${ports.front}/`, { headers: { host: "blog.test" } });
    expect(await talk.say("hello")).toBe("blog");
    talk.end();
    for (const [path, status] of [
      ["/crash", 502],
      ["/six", 403],
    ] as const)
      expect(await ask({ ...at("blog.test", path), method: "POST" })).toMatchObject({
        status,
        headers: { "x-a": "b" },
      });
  });

  it("asks for a password, which the service does not see, and is never open during a change", async () => {
    const password = "it's a: pässword; #1";
    await give({ blog: { ...blog, users: { team: password, other: "x" } } });
    const wrong = [{}, login("team:x"), login("team:"), { authorization: "Basic " }];
    for (const headers of wrong) expect(await statusOf(at("blog.test", "/", headers))).toBe(401);
    const { headers } = await seen(at("blog.test", "/", login(`team:${password}`)));
    expect(headers).not.toHaveProperty("authorization");
    const stranger = new Traffic(at("blog.test"));
    for (const round of [1, 2, 3, 4, 5])
      await give({ blog: { ...blog, users: { team: `password ${round}` } } });
    await stranger.stop();
    expect([stranger.answered, stranger.failures.length > 0]).toEqual([0, true]);
    expect(await statusOf(at("blog.test", "/", login(`team:${password}`)))).toBe(401);
  });

  it("gives a path to another service, and the longest path wins", async () => {
    const domains = ["shop.test"];
    await give({ blog: { domains, path: "/blog/" }, routed: { domains, path: "/blog/admin" } });
    const paths = ["/blog", "/blog/?a", "/blog/admin/x", "/blog/administer", "/blogger", "/"];
    const all = await Promise.all(paths.map((path) => seen(at("shop.test", path))));
    expect(all.map(({ app }) => app)).toEqual(["blog", "blog", "routed", "blog", "shop", "shop"]);
    expect([400, 404]).toContain(await statusOf(at("shop.test/blog")));
  });

  it("shows the longest page for maintenance and without an instance, and logs only the latter", async () => {
    const text = '<p>Zurück in 5 % [%[src]] "\n</p>';
    const page = text + "é".repeat((siteLimits.pageBytes - Buffer.byteLength(text)) / 2);
    const responseHeaders = { "x-long": "a".repeat(siteLimits.headerBytes - 8) };
    const site = { ...blog, unavailablePage: page, responseHeaders };
    const shown = { status: 503, text: page, headers: { "retry-after": "30", ...responseHeaders } };
    await give({ blog: { ...site, maintenance: true } });
    expect(await ask(at("blog.test", "/closed"))).toMatchObject(shown);
    for (const method of ["HEAD", "POST"])
      expect(await statusOf({ ...at("blog.test", "/closed"), method })).toBe(503);
    await give({ blog: site });
    expect(await statusOf(at("blog.test"))).toBe(200);
    ready["blog"] = [];
    await give({ blog: site });
    expect(await ask(at("blog.test", "/down"))).toMatchObject(shown);
    await give({ blog });
    expect((await ask(at("blog.test"))).text).toContain("This site is unavailable");
    await waitToPass("the log", 30_000, async () =>
      expect(await balancer.log()).toMatch(/service=blog status=503 .* path=\/down .*no ready/),
    );
    expect(await balancer.log()).not.toContain("/closed");
  });
});
