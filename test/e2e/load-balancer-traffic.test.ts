/** Ordinary traffic passes unchanged through the default HAProxy and through the oldest one. */
import { once } from "node:events";
import type { EventEmitter } from "node:events";
import { createServer } from "node:http";
import type { RequestListener } from "node:http";
import { EchoClient, echoPath, EchoServer, endOfChat } from "../../agent/test/fakes/grpc-echo";
import type { Balancing, Listener } from "../../provider/src/resources/load-balancer/balancing";
import { attempt } from "../../scripts/command";
import { ensureHaproxyImage, ensureOldHaproxyImage } from "../../scripts/images/haproxy-image";
import { selfSigned } from "../../scripts/self-signed";
import { LoneBalancer } from "./lone-balancer";

const [address, secondAddress, serversAt] = ["127.78.22.1", "127.78.22.2", "127.78.22.3"];
const ports = { plain: 8080, secure: 8443, stripping: 8081, tcp: 8082, source: 8083 };
const services = { web: [9001, 9002, 9003, 9004], shop: [9005], calls: [9006] };
const own = selfSigned("shop.test");
const timeoutMs = 3000;
/** The servers' streams are silent for this long. */
const silenceMs = timeoutMs + 1500;

const usual = { mode: "http", service: "web", rules: null, balance: "roundrobin", sticky: false };
const admin = { host: null, path_prefix: "/admin", service: "shop", users: { ops: "secret" } };
const rules = [
  admin,
  { host: null, path_prefix: echoPath, service: "calls", http2: true },
  { host: "shop.test", path_prefix: "/page", service: "shop" },
  { host: "*.shop.test", path_prefix: null, service: "shop" },
];
const listeners: Listener[] = [
  { ...usual, port: ports.secure, rules, gzip: true },
  { ...usual, port: ports.stripping, rules, strip_authorization: true },
  { ...usual, port: ports.tcp, mode: "tcp", service: "calls", tls: true, http2: true },
  { ...usual, port: ports.source, balance: "source" },
];
const balancing: Balancing = {
  name: "front",
  cpus: 1,
  address: "node",
  listeners,
  check: true,
  max_servers: 8,
  max_connections: 100,
  connect_timeout_ms: 5000,
  client_timeout_ms: timeoutMs,
  server_timeout_ms: timeoutMs,
  keep_alive_timeout_ms: 10_000,
  drain_ms: 1000,
  max_header_bytes: 32_768,
  stats: null,
  https: { port: ports.secure, http_port: ports.plain, domains: null, certificates: [own] },
};

let crashes = 0;

/** Answers with its port and the lines of the request's head, unless the path asks for more. */
const serve: RequestListener = ({ url, rawHeaders, socket }, answer) => {
  const lines = rawHeaders.flatMap((name, at) => (at % 2 ? [] : `${name}: ${rawHeaders[at + 1]}`));
  if (url === "/crash") {
    crashes++;
    socket.end();
  } else if (url === "/events") {
    answer.writeHead(200, { "content-type": "text/event-stream" }).write("data: first\n\n");
    setTimeout(() => answer.end("data: second\n\n"), silenceMs);
  } else if (url === "/cookies")
    answer.setHeader("set-cookie", `a=${"b".repeat(20_000)}`).end("ok");
  else if (url !== "/hang") answer.end([`port ${socket.localPort}`, ...lines].join("\n"));
};

const webServers = [...services.web, ...services.shop].map((port) => ({
  port,
  server: createServer({ maxHeaderSize: 65_536 }, serve),
}));

const callServer = new EchoServer(silenceMs);

beforeAll(async () => {
  for (const { server, port } of webServers)
    await once(server.listen(port, serversAt), "listening");
  await callServer.listen(`${serversAt}:${services.calls[0]}`);
});

afterAll(() => {
  for (const { server } of webServers) server.close().closeAllConnections();
  callServer.close();
});

async function curl(url: string, ...options: string[]): Promise<string> {
  const { stdout, stderr } = await attempt("curl", ["-sSik", "--noproxy", "*", ...options, url]);
  return stdout + stderr;
}

const secure = `https://${address}:${ports.secure}`;
const stripping = `http://${address}:${ports.stripping}`;
const headers = (...lines: string[]): string[] => lines.flatMap((line) => ["-H", line]);
const protocols = ["--http1.1", "--http2"];

async function withClient(port: number, use: (client: EchoClient) => Promise<void>): Promise<void> {
  const client = new EchoClient(`${address}:${port}`, "shop.test", own.certificate);
  await use(client).finally(() => client.close());
}

describe.each([
  { version: "3.0", ensureImage: ensureHaproxyImage, isOld: false },
  { version: "2.6", ensureImage: ensureOldHaproxyImage, isOld: true },
])("HAProxy $version", ({ ensureImage, isOld }) => {
  const balancers: LoneBalancer[] = [];

  beforeAll(async () => {
    const common = { image: await ensureImage(() => undefined), serversAt };
    balancers.push(
      new LoneBalancer({ ...common, address, services, balancing }),
      new LoneBalancer({
        ...common,
        address: secondAddress,
        services: { ...services, web: [...services.web].reverse() },
        balancing: { ...balancing, repeat_requests: false },
      }),
    );
    await Promise.all(balancers.map((one) => one.start()));
  }, 600_000);

  afterAll(() => Promise.all(balancers.map((one) => one.remove())), 60_000);

  it.each([
    ["an HTTP listener", ports.secure],
    ["a TCP listener", ports.tcp],
  ])("carries gRPC with TLS through %s: calls, streams and their status", (_, port) =>
    withClient(port, async (client) => {
      expect(await new Promise((resolve) => client.say("hi", resolve))).toBe("hi");
      const call = client.chat();
      for (const text of ["one", "x".repeat(1_000_000)]) {
        call.write(text);
        expect(await once(call, "data")).toEqual([text]);
      }
      call.end();
      expect(await once(call, "error")).toMatchObject([endOfChat]);
    }),
  );

  it("tells a gRPC server that its client has cancelled", () =>
    withClient(ports.secure, async (client) => {
      const waits = once(callServer.events, "waits");
      const call = client.say("never", () => undefined);
      const [served] = (await waits) as [EventEmitter];
      const cancelled = once(served, "cancelled");
      call.cancel();
      await expect(cancelled).resolves.toBeDefined();
    }));

  it("keeps silent event streams open, and still ends a request that hangs", async () => {
    const asked = [
      headers("Accept: text/event-stream"),
      ...(isOld ? [] : [headers("Accept: */*")]),
    ];
    const streams = asked.flatMap((accept) =>
      protocols.map((protocol) => curl(`${secure}/events`, protocol, "--compressed", ...accept)),
    );
    const [hung, ...events] = await Promise.all([curl(`${secure}/hang`), ...streams]);
    expect(hung).toMatch(/^HTTP\/2 504/);
    for (const text of events) expect(text).toMatch(/data: first\n\ndata: second\n\n$/);
  });

  if (!isOld)
    it("keeps a gRPC stream open while both sides are silent", () =>
      withClient(ports.secure, async (client) => {
        const call = client.chat();
        call.write("later");
        expect(await once(call, "data")).toEqual(["later"]);
        await once(call.end(), "error");
      }));

  it.each(protocols)("routes a host by any of its spellings (%s)", async (protocol) => {
    for (const host of ["SHOP.test", "shop.test.", "shop.test.:443", "a.shop.test."])
      expect(await curl(`${secure}/page`, protocol, ...headers(`Host: ${host}`))).toContain(
        `port ${services.shop[0]}`,
      );
    expect(await curl(`http://${address}:${ports.plain}/a`, "-H", "Host: shop.test.")).toContain(
      `location: https://shop.test:${ports.secure}/a`,
    );
  });

  it.each([[[]], [["1.1.1.1, 2.2.2.2"]], [["1.1.1.1", "2.2.2.2, 3.3.3.3"]]])(
    "turns X-Forwarded-For %j into one line with the client's true address",
    async (sent) => {
      const lines = headers(...sent.map((value) => `X-Forwarded-For: ${value}`));
      const seen = await curl(secure, "--interface", "127.78.22.9", ...lines);
      expect(seen.match(/(?<=^x-forwarded-for: ).*/gim)).toEqual(["127.78.22.9"]);
    },
  );

  it("removes a checked password if it is told to, and no other authorization", async () => {
    const login = ["-u", "ops:secret"];
    expect(await curl(`${secure}/admin`, ...login)).toContain("authorization: Basic");
    const stripped = await curl(`${stripping}/admin`, ...login);
    expect(stripped).toMatch(/^HTTP\/1.1 200/);
    expect(stripped).not.toMatch(/authorization/i);
    expect(await curl(`${stripping}/admin`)).toMatch(/^HTTP\/1.1 401/);
    expect(await curl(stripping, "-H", "Authorization: Bearer a")).toContain("Bearer a");
  });

  it.each(protocols)("passes large and many headers (%s)", async (protocol) => {
    const cookie = `a=${"b".repeat(30_000)}`;
    const many = headers(...Array.from({ length: 110 }, (_, at) => `x-${at}: a`));
    expect(await curl(secure, protocol, "-b", "a=b", ...many)).toContain("x-109: a");
    expect(await curl(secure, protocol, "-H", `Cookie: ${cookie}`)).toContain(cookie);
    expect(await curl(`${secure}/?${"q".repeat(20_000)}`, protocol)).toMatch(/^HTTP\S+ 200/);
    expect(await curl(`${secure}/cookies`, protocol)).toContain(`a=${"b".repeat(20_000)}`);
  });

  it.each([
    ["once", address, 2],
    ["never without `repeat_requests`", secondAddress, 1],
  ])("repeats a request that ends its server %s", async (_, at, hit) => {
    crashes = 0;
    expect(await curl(`http://${at}:${ports.stripping}/crash`)).toMatch(/^HTTP\S+ 502/);
    expect(crashes).toBe(hit);
  });

  if (!isOld)
    it("sends a client to the same server by `source`, whatever the order of DNS answers", async () => {
      const serversBy = async (at: string): Promise<(string | undefined)[]> => {
        const found = [];
        for (let client = 10; client < 26; client++) {
          const from = ["--interface", `127.78.22.${client}`];
          found.push(/port \d+/.exec(await curl(`http://${at}:${ports.source}`, ...from))?.[0]);
        }
        return found;
      };
      const first = await serversBy(address);
      expect(new Set(first).size).toBeGreaterThan(1);
      expect(await serversBy(secondAddress)).toEqual(first);
    });
});
