/** A load balancer made by Terraform. Its rules change and its servers die under traffic. */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { Resolver } from "node:dns/promises";
import { Agent } from "node:http";
import { connect } from "node:net";
import { text as readText } from "node:stream/consumers";
import { attempt, run } from "../../scripts/command";
import { processesOf } from "../../scripts/demo/processes";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { haproxyImage } from "../../scripts/paths";
import { selfSigned } from "../../scripts/self-signed";
import { waitFor } from "../../scripts/wait";
import { OneNode } from "./one-node";
import { expectDone, TerraformProject } from "./terraform-project";
import { ask, Traffic } from "./traffic";
import type { Answer } from "./traffic";

const address = "127.78.20.1";
const place = new OneNode("lbt", address);
const project = new TerraformProject();
const front = { host: address, port: 8080 };
const statsPage = { host: address, port: 8404 };
/** The folder in which its instances hand over their sockets (haproxy-program.sh). */
const handOver = `/var/opt/covey-haproxy.${createHash("md5").update(`${address}/front`).digest("hex")}`;
const login = { authorization: `Basic ${Buffer.from("ops:hunter 22").toString("base64")}` };

/** A web server that answers with its host name at `/` and `/api`, and says at `/cgi-bin/env` what it was sent. */
const sayName =
  "mkdir -p /www/api /www/cgi-bin; busybox seq 1000 > /www/long.html; printf '#!/bin/sh\\necho Content-Type: text/plain; echo; env' > /www/cgi-bin/env; busybox chmod +x /www/cgi-bin/env; hostname | tee /www/api/index.html > /www/index.html; exec busybox httpd -f -p 80 -h /www";

function service(name: string, instances: number): Record<string, unknown> {
  return place.service({
    name,
    instances,
    // On a busy machine Docker shares processor time by this number. Without enough of it, an
    // instance fails its checks and leaves DNS.
    cpus: 0.5,
    command: ["sh", "-c", sayName],
    health: { http: "/", port: "http" },
  });
}

/** Answers with the first line that it receives. */
const echo = place.service({
  name: "echo",
  command: ["busybox", "nc", "-ll", "-p", "80", "-e", "busybox", "head", "-n", "1"],
});

function write(
  rules: readonly Record<string, unknown>[],
  sticky = false,
  more = {},
  ofApi = {},
): void {
  project.write({
    covey_cluster: { c: place.cluster() },
    covey_node: { n1: place.node({ resources: { cpus: 4, memory_mib: 2048 } }) },
    covey_service: { web: service("web", 3), api: { ...service("api", 1), ...ofApi }, echo },
    covey_load_balancer: {
      front: {
        name: "front",
        image: haproxyImage,
        cluster: "${covey_cluster.c.access_key}",
        listeners: [
          { port: front.port, service: "${covey_service.web.name}", rules, sticky },
          { port: 8081, mode: "tcp", service: "${covey_service.api.name}" },
        ],
        drain_ms: 15_000,
        keep_alive_timeout_ms: 5000,
        stats: { port: statsPage.port, user: "ops", password: "hunter 22" },
        depends_on: ["covey_node.n1"],
        ...more,
      },
    },
  });
}

function report(line: string): void {
  process.stderr.write(`load balancer: ${line}\n`);
}

async function containersOf(name: string): Promise<readonly string[]> {
  const filters = ["label=covey.cluster=lbt", `name=covey-${name}.`];
  const listed = await run("docker", ["ps", "-q", ...filters.flatMap((one) => ["--filter", one])]);
  return listed.split("\n").filter((id) => id !== "");
}

/** Sends this many requests and returns the names of the instances that answered. */
async function namesIn(times: number, port = front.port): Promise<ReadonlySet<string>> {
  const names = new Set<string>();
  for (let i = 0; i < times; i++) names.add((await ask({ host: address, port })).text);
  return names;
}

beforeAll(async () => {
  await ensureHaproxyImage(() => undefined);
  write([]);
  expectDone(await project.init());
}, 300_000);

afterAll(async () => {
  await project.destroy();
  project.remove();
  place.remove();
}, 120_000);

describe("a load balancer described in Terraform", () => {
  it("serves from the moment that apply returns, and the next plan is empty", async () => {
    expectDone(await project.apply());
    expect((await namesIn(12)).size).toBe(3);
    expect((await namesIn(2, 8081)).size).toBe(1);
    expect(existsSync(handOver)).toBe(true);
    expectDone(await project.plan());
  }, 180_000);

  it("is in DNS with its own port, and shows its statistics only after a login", async () => {
    const resolver = new Resolver({ timeout: 1000, tries: 2 });
    resolver.setServers([`${address}:53`]);
    expect(await resolver.resolveSrv("front.service.consul")).toMatchObject([{ port: front.port }]);
    expect((await ask(statsPage)).status).toBe(401);
    const page = await ask({ ...statsPage, headers: login });
    expect(page.text).toContain("web.http.roundrobin");
  }, 30_000);

  it("changes its rules without one failed request, on connections old and new", async () => {
    const before = await containersOf("front");
    const traffic = new Traffic(front);
    const kept = new Agent({ keepAlive: true, maxSockets: 1 });
    expect((await ask({ ...front, agent: kept })).status).toBe(200);
    await traffic.flows(100);
    write([{ path_prefix: "/api", service: "api" }]);
    const startedMs = performance.now();
    const applied = project.apply();
    const seen = await waitFor(
      { what: "the new rule to apply", deadlineMs: 60_000 },
      async (): Promise<Answer | undefined> => {
        const answer = await ask({ ...front, path: "/api/" });
        return answer.text === (await ask({ host: address, port: 8081 })).text ? answer : undefined;
      },
    );
    const reloadMs = performance.now() - startedMs;
    expect(seen.status).toBe(200);
    expectDone(await applied);
    expect((await ask({ ...front, agent: kept })).status).toBe(200);
    await traffic.flows(100);
    await traffic.stop();
    kept.destroy();
    report(`the first request by the new rule came ${reloadMs.toFixed(0)} ms after apply began`);
    report(`${traffic.failures.length} of ${traffic.answered} requests failed meanwhile`);
    expect(traffic.failures).toEqual([]);
    expect(traffic.cutOff).toBe(0);
    expect(traffic.answered).toBeGreaterThan(400);
    await waitFor({ what: "the old instance to end", deadlineMs: 20_000 }, async () => {
      const after = await containersOf("front");
      return after.length === 1 && after[0] !== before[0] ? after : undefined;
    });
  }, 180_000);

  it("loses only the requests that a killed server was answering, and finds its replacement", async () => {
    const traffic = new Traffic(front);
    await traffic.flows(100);
    const before = await namesIn(12);
    const [victim = ""] = await containersOf("web");
    await run("docker", ["kill", victim]);
    await waitFor({ what: "the new server to answer", deadlineMs: 60_000 }, async () => {
      const now = await namesIn(12);
      return now.size === 3 && [...now].some((name) => !before.has(name)) ? now : undefined;
    });
    await traffic.flows(100);
    await traffic.stop();
    report(`${traffic.failures.length} of ${traffic.answered} failed after a server was killed`);
    expect(traffic.failures).toEqual([]);
    // One server was killed, and each client has one request at a time.
    expect(traffic.cutOff).toBeLessThanOrEqual(traffic.clientCount);
  }, 120_000);

  it("loses no request when a service's only instance is replaced on its node", async () => {
    const api = { ...front, path: "/api/" };
    write([{ path_prefix: "/api", service: "api" }], false, {}, { env: { ROUND: "2" } });
    const before = (await ask({ host: address, port: 8081 })).text;
    const traffic = new Traffic(api);
    await traffic.flows(100);
    expectDone(await project.apply());
    await waitFor(
      { what: "the old instance to end", deadlineMs: 30_000 },
      async () => (await containersOf("api")).length === 1,
    );
    await traffic.flows(100);
    await traffic.stop();
    expect((await ask(api)).text).not.toBe(before);
    expect(traffic.failures).toEqual([]);
  }, 120_000);

  it("comes back on the same port when it is killed itself", async () => {
    const [killed = ""] = await containersOf("front");
    await run("docker", ["kill", killed]);
    await waitFor(
      { what: "the next instance to serve", deadlineMs: 60_000 },
      async () => (await ask(front)).status === 200,
    );
    expect(await containersOf("front")).not.toContain(killed);
  }, 90_000);

  it("keeps a client with its instance by a cookie, even after a change", async () => {
    write([{ path_prefix: "/api", service: "api" }], true);
    expectDone(await project.apply());
    // The new configuration finds the instances one after the other, by their names in DNS.
    const clients = await waitFor(
      { what: "answers of all three instances", deadlineMs: 30_000 },
      async () => {
        const asked = await Promise.all(Array.from({ length: 6 }, () => ask(front)));
        const cookies = asked.map(({ headers }) => headers["set-cookie"]?.[0]);
        return new Set(cookies).size === 3 ? asked : undefined;
      },
    );
    write([{ host: "api.example.org", service: "api" }], true);
    expectDone(await project.apply());
    for (const { text, headers } of clients) {
      const cookie = headers["set-cookie"]?.[0]?.split(";")[0] ?? "";
      expect((await ask({ ...front, headers: { cookie } })).text).toBe(text);
    }
  }, 180_000);
});

describe("a load balancer with HTTPS and guards", () => {
  const [first, second] = [selfSigned("shop.test"), selfSigned("shop.test")];
  const tls = { servername: "shop.test", ca: [first.certificate, second.certificate] };
  const secure = { host: address, port: 8443, tls };
  const [office, proxy, stranger] = ["127.78.20.7", "127.78.20.8", "127.78.21.9"];
  const password = `a "b" #c $d \\e: ü'`;

  function writeWith(certificate: object): void {
    const rules = [
      { path_prefix: "/api", service: "web", users: { ops: password } },
      { host: "office.test", service: "web", allow: [office] },
      { host: "open.test", service: "web", allow: ["0.0.0.0/0"] },
      { host: "slow.test", service: "web", rate_limit: { requests: 2, per_ms: 600_000 } },
    ];
    const allow = ["127.0.0.1", "127.78.20.0/24", "192.0.2.1"];
    write([], false, {
      https: { port: secure.port, http_port: front.port, certificates: [certificate] },
      listeners: [
        { port: front.port, service: "web", rules, gzip: true, allow, accept_proxy: [proxy] },
        {
          port: 8081,
          mode: "tcp",
          service: "echo",
          allow,
          accept_proxy: [proxy],
          send_proxy: "v1",
        },
      ],
    });
  }

  const curl = (path: string, ...options: string[]): Promise<string> =>
    run("curl", [
      "-sSik",
      "--noproxy",
      "*",
      "--path-as-is",
      ...options,
      `https://${address}:${secure.port}${path}`,
    ]);
  const status = async (path: string, ...options: string[]): Promise<number> =>
    Number((await curl(path, ...options)).split(" ")[1]);
  const handshake = (...options: string[]) =>
    attempt("openssl", ["s_client", "-connect", `${address}:${secure.port}`, ...options]);

  it("shows no key and no password in the plan, and the next plan is empty", async () => {
    writeWith(first);
    const applied = await project.apply();
    expectDone(applied);
    expect(applied.text).not.toMatch(/PRIVATE KEY|#c/);
    expectDone(await project.plan());
  }, 120_000);

  it("speaks HTTP/2, redirects HTTP, and refuses old TLS", async () => {
    expect(await curl("/cgi-bin/env", "--http2")).toMatch(/^HTTP\/2 200.*FORWARDED_PROTO=https/s);
    // The instance before may accept connections for a moment longer.
    await waitFor(
      { what: "the old instance to end", deadlineMs: 60_000 },
      async () => (await containersOf("front")).length === 1,
    );
    const moved = await ask({ ...front, path: "/a?b=c", headers: { host: "shop.test:8080" } });
    expect([moved.status, moved.headers.location]).toEqual([308, "https://shop.test:8443/a?b=c"]);
    expect((await handshake("-tls1_2")).code).toBe(0);
    expect((await handshake("-tls1_1", "-cipher", "ALL@SECLEVEL=0")).stderr).toContain(
      "alert protocol version",
    );
  }, 90_000);

  it("asks for a rule's password, however the path is spelled", async () => {
    for (const path of ["/api/", "//api/", "/%61pi/", "/API", "/api;x/", "/%2fapi/", "/\\api"])
      expect([path, await status(path)]).toEqual([path, 401]);
    for (const path of ["/x/../api/", "/./api/", "/x/%2e%2e/api/", "/%61pi/%zz"])
      expect([path, await status(path)]).toEqual([path, 400]);
    expect(await status("/apiary")).toBe(404);
    expect(await status("/api/", "-u", "ops:wrong")).toBe(401);
    expect(await status("/api/", "-u", `ops:${password}`)).toBe(200);
  });

  it("lets in the addresses of the rule, or else those of the listener", async () => {
    const asked = [
      [office, "office.test", 200],
      [address, "office.test", 403],
      [address, "OFFICE.test.", 403],
      [stranger, "shop.test", 403],
      [stranger, "slow.test", 403],
      [stranger, "open.test", 200],
    ] as const;
    for (const [from, host, expected] of asked)
      expect([from, host, await status("/", "--interface", from, "-H", `Host: ${host}`)]).toEqual([
        from,
        host,
        expected,
      ]);
  });

  it("limits the requests of each client to a rule", async () => {
    const seen = [];
    for (const from of [office, office, office, address])
      seen.push(await status("/", "--interface", from, "-H", "Host: slow.test"));
    expect(seen).toEqual([200, 200, 429, 200]);
    expect(await status("/", "--interface", office)).toBe(200);
  });

  it("compresses text for clients that accept it", async () => {
    expect(await curl("/long.html", "--compressed")).toMatch(/content-encoding: gzip.*1000\n$/s);
    expect(await curl("/long.html")).not.toContain("content-encoding");
  });

  it("passes the client's address on, and believes only its proxies", async () => {
    const heard = (localAddress: string, line = ""): Promise<string> => {
      const socket = connect({ host: address, port: 8081, localAddress });
      socket.write(line);
      return readText(socket).catch(() => "");
    };
    const header = (client: string) => `PROXY TCP4 ${client} ${address} 1234 8081\r\n`;
    expect(await heard(office)).toContain(`PROXY TCP4 ${office} `);
    expect(await heard(proxy, header("192.0.2.1"))).toBe(header("192.0.2.1"));
    expect(await heard(proxy, header("192.0.2.2"))).toBe("");
    expect(await heard(stranger, header("192.0.2.1"))).toBe("");
    expect(await status("/", "--interface", proxy, "--haproxy-protocol")).toBe(200);
  });

  it("changes its certificate without one failed request", async () => {
    const traffic = new Traffic(secure);
    await traffic.flows(50);
    writeWith(second);
    const applied = await project.apply();
    await waitFor(
      { what: "the old instance to end", deadlineMs: 60_000 },
      async () => (await containersOf("front")).length === 1,
    ).finally(() => traffic.stop());
    expectDone(applied);
    expect([traffic.failures, traffic.cutOff]).toEqual([[], 0]);
    expect((await handshake()).stdout).toContain(second.certificate);
  }, 180_000);
});

describe("a load balancer", () => {
  it("listens only on loopback, and hands that socket over", async () => {
    const local = { host: "127.0.0.1", port: 28_420 };
    const apply = async (sticky: boolean): Promise<void> => {
      const listener = { port: local.port, service: "${covey_service.web.name}", loopback: true };
      write([], false, { listeners: [{ ...listener, sticky }], address: "any", stats: null });
      expectDone(await project.apply());
      await waitFor(
        { what: "the old instance to end", deadlineMs: 60_000 },
        async () => (await containersOf("front")).length === 1,
      );
    };
    await apply(false);
    await expect(ask({ ...local, host: address })).rejects.toThrow("ECONNREFUSED");
    const traffic = new Traffic(local);
    await traffic.flows(50);
    await apply(true).finally(() => traffic.stop());
    expect([traffic.failures, traffic.cutOff]).toEqual([[], 0]);
    expect((await ask(local)).headers).toHaveProperty("set-cookie");
    expectDone(await project.plan());
  }, 360_000);

  it("leaves nothing behind when everything is destroyed", async () => {
    expectDone(await project.destroy());
    expect(await containersOf("front")).toEqual([]);
    expect(processesOf(place.folder)).toEqual([]);
    expect(existsSync(place.dataDir)).toBe(false);
    expect(existsSync(handOver)).toBe(false);
  }, 120_000);
});
