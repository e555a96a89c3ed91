/** The real HAProxy, in its oldest and its usual version, logs and counts requests. */
import { EventEmitter, once } from "node:events";
import { Agent, createServer, type ServerResponse } from "node:http";
import { connect } from "node:net";
import { balancerReports } from "../../agent/src/adapters/haproxy/reports";
import { quantileMs, type RequestReport, requestsIn, sumOf } from "../../agent/src/model/requests";
import type { Balancing } from "../../provider/src/resources/load-balancer/balancing";
import { ensureHaproxyImage, ensureOldHaproxyImage } from "../../scripts/images/haproxy-image";
import { waitFor, waitToPass } from "../../scripts/wait";
import { LoneBalancer } from "./lone-balancer";
import { ask } from "./traffic";

jest.setTimeout(300_000);

const [address, serversAt] = ["127.78.88.1", "127.78.88.2"];
const [port, serverPort, closedPort] = [8080, 9001, 9002];
const timeoutMs = 3000;
const services = {
  ...Object.fromEntries(["web", "counted", "last", "slow"].map((name) => [name, [serverPort]])),
  refusing: [closedPort],
  absent: [],
};
const rules = [
  ...Object.keys(services).map((service) => ({ host: service, path_prefix: null, service })),
  { host: "office", path_prefix: null, service: "counted", allow: ["203.0.113.7"] },
];
const usual: Balancing = {
  name: "front",
  // The default. Several threads may drop records (docs/reference/requests.md).
  cpus: 0.5,
  address: "node",
  listeners: [{ port, mode: "http", service: "web", rules, balance: "roundrobin", sticky: false }],
  check: false,
  max_servers: 2,
  max_connections: 100,
  connect_timeout_ms: 5000,
  client_timeout_ms: 120_000,
  server_timeout_ms: timeoutMs,
  keep_alive_timeout_ms: 10_000,
  drain_ms: 60_000,
  retries: 0,
  stats: null,
};

const holding = new EventEmitter();
const server = createServer(({ url = "", headers, socket }, answer) => {
  if (url === "/hold") holding.emit("held", answer);
  else if (url === "/close") socket.destroy();
  else if (url === "/garbage") socket.end("no HTTP\r\n\r\n");
  else answer.writeHead(Number(/\/(\d{3})/.exec(url)?.[1] ?? 200)).end(headers["x-request-id"]);
});
beforeAll(() => once(server.listen(serverPort, serversAt), "listening"));
afterAll(() => server.close().closeAllConnections());

const get = (host: string, path: string, headers = {}) =>
  ask({ host: address, port, path, headers: { host, ...headers } });

describe.each([
  ["3.0", ensureHaproxyImage, "failed"],
  ["2.6", ensureOldHaproxyImage, "all"],
])("HAProxy %s", (_version, ensureImage, logged) => {
  let balancer: LoneBalancer;
  let following: Promise<void> | undefined;
  const over = new AbortController();
  const reports: RequestReport[] = [];
  const tallyOf = (name: string) => sumOf(reports.filter(({ service }) => service === name));
  const lineWith = (text: string) =>
    waitFor(
      { what: `a line with ${text}`, deadlineMs: 30_000, explain: () => balancer.log() },
      async () => (await balancer.log()).split("\n").find((line) => line.includes(text)),
    );

  async function follow(): Promise<void> {
    for await (const some of balancerReports(balancer.exec)("", over.signal)) reports.push(...some);
  }

  beforeAll(async () => {
    const image = await ensureImage(() => undefined);
    const balancing = { ...usual, request_figures: true, access_log: logged === "all" };
    balancer = new LoneBalancer({ image, address, serversAt, services, balancing });
    await balancer.start();
  });
  afterAll(async () => {
    await balancer.remove();
    await following;
  });

  test("logs a failed request with the id that the app got, and without its secrets", async () => {
    const path = "/500/cart;jsessionid=secret?token=secret";
    const { text: id } = await get("shop.test", path, { cookie: "session=secret" });
    expect(id).toMatch(/^[\da-f-]{36}$/);
    const client = logged === "all" ? " client=127.0.0.1" : "";
    expect(await lineWith(id)).toMatch(
      new RegExp(
        `^request time=\\d{4}-\\d\\d-\\d\\dT[\\d:]{8}\\.\\d{3}Z id=${id} service=web status=500 method=GET host=shop.test path=/500/cart instance=${serversAt}:${serverPort} ms=\\d+${client} cause="the instance answered"$`,
      ),
    );
    await lineWith((await get("shop.test", "http://shop.test/500?secret")).text);
    expect(await balancer.log()).not.toContain("secret");
  });

  test("logs when a request arrived, and not when its connection fell idle", async () => {
    const asked = { host: address, port, agent: new Agent({ keepAlive: true }) };
    await ask({ ...asked, path: "/200" });
    await get("slow", "/hold");
    const sentMs = Date.now();
    const { text: id } = await ask({ ...asked, path: "/500" });
    const answeredMs = Date.now();
    asked.agent.destroy();
    const atMs = Date.parse(/ time=(\S+)/.exec(await lineWith(id))?.[1] ?? "");
    // HAProxy's clock is coarse.
    expect(atMs).toBeGreaterThan(sentMs - timeoutMs / 3);
    expect(atMs).toBeLessThan(answeredMs + timeoutMs / 3);
  });

  test("logs other requests only with accessLog", async () => {
    const answers = [await get("web", "/200"), await get("web", "/404")];
    await lineWith((await get("web", "/500")).text);
    const log = await balancer.log();
    for (const { text: id } of answers) expect(log.includes(id)).toBe(logged === "all");
  });

  test("passes a client's id on, and keeps the client's texts inside their fields", async () => {
    const id = 'a status=200 "$(x)\u009b';
    expect((await get("web", "/200", { "x-request-id": "own id" })).text).toBe("own id");
    await get("web", `/500/"<@x>'\\${"y".repeat(9000)}`, { "x-request-id": id });
    expect(await lineWith("id=a%20status=200%20%22%24%28x%29%9B service=web status=500")).toMatch(
      / path=\/500\/%22%3C%40x%3E%27%5Cy{900,1024} instance=/,
    );
  });

  test.each([
    ["absent", "/", 503, "the service has no ready instance"],
    ["refusing", "/", 503, "the instance refused the connection"],
    ["web", "/close", 502, "the instance closed the connection without an answer"],
    ["web", "/garbage", 502, "the instance's answer was invalid"],
    ["slow", "/hold", 504, "the instance's answer timed out (serverTimeout)"],
  ])("names the cause for %s%s", async (service, path, status, cause) => {
    const id = `${service}${path}`;
    expect((await get(service, path, { "x-request-id": id })).status).toBe(status);
    const line = await lineWith(`id=${id} service=${service} status=${status}`);
    expect(line).toContain(`cause="${cause}`);
  });

  test.each([
    ["large headers", `GET / HTTP/1.1\r\nhost: web\r\ncookie: ${"x".repeat(20_000)}`],
    ["a long URL", `GET /${"x".repeat(20_000)} HTTP/1.1\r\nhost: web`],
    ["an invalid header", "GET / HTTP/1.1\r\nhost: web\r\nuser name: x"],
  ])("logs a request that it refuses for %s", async (_, head) => {
    const line = / service=- status=400 method=- host=- path=- .*"the request was invalid, /g;
    const count = async () => (await balancer.log()).match(line)?.length ?? 0;
    const before = await count();
    const socket = connect(port, address).on("error", () => undefined);
    socket.resume().write(`${head}\r\n\r\n`);
    await waitToPass("its line", { deadlineMs: 30_000 }, async () => {
      expect(await count()).toBe(before + 1);
    }).finally(() => socket.destroy());
  });

  test("counts each request once, also those that came before the agent", async () => {
    const send = async () => {
      for (let at = 0; at < 50; at++) await get("counted", at % 10 === 0 ? "/503" : "/404");
    };
    await Promise.all([send(), send(), get("office", "/")]);
    following = follow();
    await Promise.all([send(), send()]);
    await waitToPass("the counts", { deadlineMs: 30_000 }, () => {
      expect([requestsIn(tallyOf("counted")), tallyOf("counted").errors]).toEqual([200, 20]);
    });
    expect(quantileMs(tallyOf("slow"), 1)).toBeGreaterThanOrEqual(timeoutMs);
    expect(reports.find(({ service }) => service === "absent")?.failures).toMatchObject([
      { id: "absent/", status: 503, method: "GET", cause: "the service has no ready instance" },
    ]);
  });

  test("reports the requests that end while it stops", async () => {
    const answered = get("last", "/hold", { accept: "text/event-stream" });
    const [held] = (await once(holding, "held")) as [ServerResponse];
    await balancer.stopSoftly();
    await lineWith("stopped");
    held.writeHead(500).end();
    await Promise.all([answered, following]);
    expect(tallyOf("last").errors).toBe(1);
    expect(await lineWith("service=last")).toContain("status=500");
  });
});
