/** The real HAProxy takes the routes of domains from the agent's core, and the addresses of proxies. */
import { EventEmitter, once } from "node:events";
import { createServer, type RequestListener, type ServerResponse } from "node:http";
import { balancerLines } from "../../agent/src/adapters/haproxy/line";
import { systemClock } from "../../agent/src/adapters/system/clock";
import { balancerOf } from "../../agent/src/model/balancer/balancer";
import { domainsMost, type Route } from "../../agent/src/model/routes";
import { InstanceRoutes } from "../../agent/src/node/routes/instance-routes";
import type { Wanted } from "../../agent/src/node/routes/steps";
import { silentLog } from "../../agent/test/fakes/silent-log";
import { keptVariables } from "../../provider/src/resources/load-balancer/kept-attributes";
import type { Balancing } from "../../provider/src/resources/load-balancer/balancing";
import { attempt } from "../../scripts/command";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { selfSigned } from "../../scripts/self-signed";
import { waitFor, waitToPass } from "../../scripts/wait";
import { LoneBalancer } from "./lone-balancer";
import { ask, Traffic } from "./traffic";

jest.setTimeout(120_000);

const [address, serversAt] = ["127.78.23.1", "127.78.23.2"];
const [proxy, stranger] = ["127.78.23.8", "127.78.23.9"];
const ports = { secure: 8443, plain: 8080, private: 8081, cloudflare: 8082 };
const servers = { shop: 9001, blog: 9002, api: 9003, successor: 9004 };
const usual = { mode: "http", service: null, rules: null, balance: "roundrobin", sticky: false };
const trusted = { from: [proxy, "10.9.0.0/16"], header: "x-forwarded-for" };
const guarded = [
  { host: null, path_prefix: "/office", service: "api", allow: ["203.0.113.7"] },
  {
    host: null,
    path_prefix: "/once",
    service: "api",
    rate_limit: { requests: 1, per_ms: 600_000 },
  },
];
const rules = [
  { host: null, path_prefix: "/first", service: "api" },
  {
    host: null,
    path_prefix: "/limited",
    service: "api",
    rate_limit: { requests: 99, per_ms: 1000 },
  },
  { host: "shop.test", path_prefix: "/api", service: "api" },
  { host: "office.test", path_prefix: null, service: "api", allow: ["203.0.113.7"] },
  { host: "*.staging.test", path_prefix: null, service: "api", users: { ops: "secret" } },
  { host: null, path_prefix: "/any", service: "api" },
];
const balancing: Balancing = {
  name: "front",
  cpus: 1,
  address: "node",
  listeners: [
    { ...usual, port: ports.secure, rules, sticky: true, trust_proxy: trusted },
    { ...usual, port: ports.private, service: "api", rules: guarded, trust_proxy: trusted },
    {
      ...usual,
      port: ports.cloudflare,
      service: "api",
      trust_proxy: { from: [proxy], header: "CF-Connecting-IP" },
    },
  ],
  check: true,
  max_servers: 2,
  max_connections: 100,
  connect_timeout_ms: 5000,
  client_timeout_ms: 120_000,
  server_timeout_ms: 120_000,
  keep_alive_timeout_ms: 10_000,
  drain_ms: 1000,
  stats: null,
  https: { port: ports.secure, http_port: ports.plain, domains: null, certificates: null },
  serves_domains: true,
};

const holding = new EventEmitter();
const serve: RequestListener = ({ url, headers, socket }, answer) => {
  if (url === "/hold") holding.emit("held", answer);
  else if (url === "/fail") answer.writeHead(500).end();
  else if (url === "/protocol") answer.end(`used ${String(headers["x-forwarded-proto"])}.`);
  else
    answer.end(
      `${socket.localPort} ${String(headers["x-forwarded-for"])} ${String(headers["cf-connecting-ip"])}`,
    );
};
const webServers = Object.values(servers).map((port) => ({ port, server: createServer(serve) }));

const certificates = Object.fromEntries(
  ["shop.test", "blog.test", "a.staging.test", "*.many.test"].map((host) => [
    host,
    selfSigned(host),
  ]),
);
/** As Let's Encrypt writes a chain, with an empty line. */
const pemOf = ({ certificate, key }: { certificate: string; key: string }) =>
  `${certificate}\n${key}`;
const pems: Record<string, string> = { "broken.test": "no certificate\n" };
for (const [host, own] of Object.entries(certificates)) pems[host] = pemOf(own);

const route = (service: keyof typeof servers, ...domains: string[]): Route => ({
  service,
  domains,
  servers: [`${serversAt}:${servers[service]}`],
});
const lasting = [route("shop", "shop.test", "a.staging.test", "broken.test")];

let balancer: LoneBalancer;
let instance: InstanceRoutes;
let wanted: Wanted;

function want(...routes: Route[]): void {
  const all = routes
    .flatMap(({ domains }) => domains)
    .map((domain) => {
      const pem = pems[domain] ?? pems["*.many.test"] ?? "";
      return { domain, pem, id: Buffer.from(domain + pem.slice(40, 60)).toString("hex") };
    });
  wanted = {
    table: {
      routes,
      certificates: Object.fromEntries(all.map(({ domain, id }) => [domain, id])),
      isPartial: false,
    },
    pems: Object.fromEntries(all.map(({ id, pem }) => [id, pem])),
    options: balancerOf({ env: keptVariables(balancing, "") })?.routeOptions ?? "",
  };
}

async function give(...routes: Route[]): Promise<void> {
  want(...lasting, ...routes);
  await instance.update();
  // On a busy machine an attempt may time out, and the next one follows by itself.
  const patience = { deadlineMs: 100_000, explain: () => instance.problem ?? "" };
  await waitFor("HAProxy to have the table", patience, () => instance.serves === wanted.table);
}

function at(host: string, path = "/") {
  const tls = { servername: host, ca: Object.values(certificates).map((one) => one.certificate) };
  return { host: address, port: ports.secure, path, headers: { host }, tls };
}

const portOf = async (host: string, path?: string): Promise<number> =>
  parseInt((await ask(at(host, path))).text);

beforeAll(async () => {
  for (const { server, port } of webServers)
    await once(server.listen(port, serversAt), "listening");
  const image = await ensureHaproxyImage(() => undefined);
  balancer = new LoneBalancer({
    image,
    address,
    serversAt,
    services: { api: [servers.api] },
    balancing,
  });
  const line = balancerLines(balancer.exec)("front");
  instance = new InstanceRoutes({ clock: systemClock, log: silentLog }, line, () => wanted);
  want(...lasting);
  await balancer.start(() => instance.update());
}, 600_000);

afterAll(async () => {
  instance.close();
  await balancer.remove();
  for (const { server } of webServers) server.close().closeAllConnections();
});

describe("domains", () => {
  it("are served from the start, although one has a broken certificate", async () => {
    const { text, headers } = await ask(at("shop.test"));
    expect(parseInt(text)).toBe(servers.shop);
    expect(headers["set-cookie"]).toEqual([expect.stringMatching(/^covey-routes=\w+/)]);
    await give();
    expect(instance.problem).toContain("HAProxy refuses the certificate of broken.test");
  });

  it("have their service in the log of failed requests, also one without an instance", async () => {
    await give({ ...route("blog", "idle.many.test"), servers: [] });
    for (const host of ["shop.test", "idle.many.test"]) await ask(at(host, "/fail"));
    await waitToPass("the log", 30_000, async () => {
      expect((await balancer.log()).match(/service=\S+ status=\d+/g)).toEqual([
        "service=shop status=500",
        "service=blog status=503",
      ]);
    });
    await give();
  });

  it("show no app's certificate to a stranger, and are not served on other listeners", async () => {
    await expect(ask(at("unknown.test"))).rejects.toThrow("unrecognized name");
    const headers = { host: "shop.test" };
    expect(parseInt((await ask({ host: address, port: ports.private, headers })).text)).toBe(
      servers.api,
    );
    expect((await ask({ host: address, port: ports.plain, headers })).status).toBe(308);
  });

  it("yield only to rules that name their host, and keep the guards of all rules", async () => {
    expect([await portOf("shop.test", "/api"), await portOf("shop.test", "/any")]).toEqual([
      servers.api,
      servers.shop,
    ]);
    const staging = at("a.staging.test");
    expect((await ask(staging)).status).toBe(401);
    const headers = { ...staging.headers, authorization: `Basic ${btoa("ops:secret")}` };
    expect(parseInt((await ask({ ...staging, headers })).text)).toBe(servers.shop);
  });

  it("keep the guards of a rule although an earlier rule matches and yields", async () => {
    await give(route("blog", "office.test"));
    for (const path of ["/first", "/limited"]) {
      expect((await ask(at("a.staging.test", path))).status).toBe(401);
      const office = { ...at("shop.test", path), headers: { host: "office.test" } };
      expect((await ask(office)).status).toBe(403);
      expect(await portOf("shop.test", path)).toBe(servers.shop);
    }
  });

  it("answer the authority by HTTPS too, to which a proxy may redirect it", async () => {
    const { text } = await ask(at("a.staging.test", "/.well-known/acme-challenge/token"));
    expect(text).toBe("token.thumbprint");
  });

  it("come, get a new certificate, move and go up to the limit, and no request fails", async () => {
    await give(route("blog", "blog.test"));
    expect((await ask(at("blog.test"))).headers["set-cookie"]).toHaveLength(1);
    const held = once(holding, "held");
    const open = ask(at("blog.test", "/hold"));
    const [answer] = (await held) as [ServerResponse];
    const renewed = selfSigned("blog.test");
    const blog = at("blog.test");
    const traffic = [
      at("shop.test"),
      { ...blog, tls: { ...blog.tls, ca: [...blog.tls.ca, renewed.certificate] } },
    ].map((one) => new Traffic(one));
    try {
      pems["blog.test"] = pemOf((certificates["blog.test"] = renewed));
      await give(route("successor", "blog.test"));
      answer.end("kept");
      expect((await open).text).toBe("kept");
      const many = Array.from({ length: domainsMost - 4 }, (_, n) => ({
        ...route("api", `d${n}.many.test`),
        service: `app-${n}`,
      }));
      await give(route("successor", "blog.test"), ...many);
      expect([await portOf("blog.test"), await portOf("d495.many.test")]).toEqual([
        servers.successor,
        servers.api,
      ]);
      await give(route("successor", "blog.test"));
    } finally {
      await Promise.all(traffic.map((one) => one.stop()));
    }
    expect(traffic.flatMap(({ failures }) => failures)).toEqual([]);
    await give({ ...route("blog", "blog.test"), servers: [] });
    expect((await ask(at("blog.test"))).status).toBe(503);
    await give();
    await expect(ask(at("blog.test"))).rejects.toThrow("unrecognized name");
    const line = balancerLines(balancer.exec)("front");
    const left = String(await line.ask(["show servers state", "show ssl cert"]));
    line.close();
    expect(left.match(/ route-\d+ |\.pem/g)).toHaveLength(1 + lasting[0]!.domains.length);
  });
});

describe("trustProxy", () => {
  async function curl(
    port: number,
    from: string,
    path: string,
    ...headers: string[]
  ): Promise<string> {
    const options = [
      "-sSi",
      "--noproxy",
      "*",
      "--interface",
      from,
      ...headers.flatMap((one) => ["-H", one]),
    ];
    return (await attempt("curl", [...options, `http://${address}:${port}${path}`])).stdout;
  }

  it.each([
    [proxy, ["203.0.113.7"], "203.0.113.7"],
    [proxy, ["6.6.6.6, 203.0.113.7"], "203.0.113.7"],
    [proxy, ["6.6.6.6", "203.0.113.7, 10.9.1.1"], "203.0.113.7"],
    [proxy, ["2001:db8::7"], "2001:db8::7"],
    [proxy, ["203.0.113.7:51234"], "203.0.113.7"],
    [proxy, ["6.6.6.6, [2001:db8::7]:51234"], "2001:db8::7"],
    [proxy, ["203.0.113.7, [unknown]:1"], proxy],
    [proxy, ["203.0.113.7, unknown"], proxy],
    [proxy, [], proxy],
    [stranger, ["203.0.113.7"], stranger],
    [stranger, ["203.0.113.7, 10.9.1.1"], stranger],
  ])("from %s with X-Forwarded-For %j, the app and `allow` see %s", async (from, sent, client) => {
    const headers = sent.map((value) => `X-Forwarded-For: ${value}`);
    expect(await curl(ports.private, from, "/", ...headers)).toContain(` ${client} undefined`);
    const office = await curl(ports.private, from, "/office", ...headers);
    expect(office.split(" ")[1]).toBe(client === "203.0.113.7" ? "200" : "403");
  });

  it.each([
    [proxy, ports.plain, "https", "used https."],
    [proxy, ports.plain, "http", " 308 "],
    [stranger, ports.plain, "https", " 308 "],
    [proxy, ports.private, "HTTPS", "used https."],
    [proxy, ports.private, "gopher", "used http."],
    [stranger, ports.private, "https", "used http."],
  ])(
    "from %s to port %i with X-Forwarded-Proto %s, the answer has '%s'",
    async (from, port, sent, answer) => {
      const headers = ["Host: shop.test", `X-Forwarded-Proto: ${sent}`];
      expect(await curl(port, from, "/protocol", ...headers)).toContain(answer);
    },
  );

  it("limits each client by itself, also if the proxy sends them on one connection", async () => {
    const url = `http://${address}:${ports.private}/once`;
    const requests = ["1.1.1.1", "2.2.2.2", "1.1.1.1"].map((client) => [
      ...["-so", "/dev/null", "-w", "%{http_code}/%{num_connects} ", "--noproxy", "*"],
      ...["--interface", proxy, "-H", `X-Forwarded-For: ${client}`, url],
    ]);
    const { stdout } = await attempt(
      "curl",
      requests.flatMap((one) => ["--next", ...one]).slice(1),
    );
    expect(stdout).toBe("200/1 200/0 429/0 ");
  });

  it.each([
    [proxy, "203.0.113.7"],
    [stranger, stranger],
  ])("from %s with another header, the app sees %s in both", async (from, client) => {
    const sent = ["CF-Connecting-IP: 203.0.113.7", "X-Forwarded-For: 6.6.6.6"];
    expect(await curl(ports.cloudflare, from, "/", ...sent)).toContain(` ${client} ${client}`);
  });
});
