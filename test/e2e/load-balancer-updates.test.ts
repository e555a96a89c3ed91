/** Updates of an app that dies at once on TERM, behind the real HAProxy and with default settings. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { type ClientRequest, type IncomingMessage, request } from "node:http";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { haproxyImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";
import { OneNode } from "./one-node";
import { expectDone, TerraformProject } from "./terraform-project";
import { ask } from "./traffic";

jest.setTimeout(300_000);

const address = "127.78.25.1";
const place = new OneNode("lbu", address);
const project = new TerraformProject();
const [port, tcpPort, maxConnections] = [8080, 8081, 30];
const cluster = "${covey_cluster.c.access_key}";

/** `lingering` gets its requests through a load balancer that is then replaced. */
const apps = {
  rule: {},
  lingering: {},
  domain: { domains: ["domain.test"] },
  single: { domains: ["single.test"], exclusive: true },
  streams: { domains: ["streams.test"] },
};
type App = keyof typeof apps;

function write(version: string, ofBalancer = {}): void {
  const app = (name: string, more: object) => ({
    name,
    cluster,
    image: haproxyImage,
    command: ["perl", "/slow-app.pl"],
    files: [{ path: "/slow-app.pl", text: readFileSync(join(__dirname, "slow-app.pl"), "utf8") }],
    container: { stop_signal: "TERM" },
    env: { VERSION: version },
    ports: [{ name: "http", container_port: 80 }],
    health: { http: "/", port: "http" },
    depends_on: ["covey_node.n1"],
    ...more,
  });
  const rules = ["rule", "lingering"].map((service) => ({ host: `${service}.test`, service }));
  project.write({
    covey_cluster: { c: place.cluster() },
    covey_node: { n1: place.node({ resources: { cpus: 4, memory_mib: 4096 } }) },
    covey_service: Object.fromEntries(
      Object.entries(apps).map(([name, more]) => [name, app(name, more)]),
    ),
    covey_load_balancer: {
      front: {
        name: "front",
        image: haproxyImage,
        cluster,
        serves_domains: true,
        listeners: [
          { port, rules },
          { port: tcpPort, mode: "tcp", service: "streams" },
        ],
        max_connections: maxConnections,
        depends_on: ["covey_node.n1"],
        ...ofBalancer,
      },
    },
  });
}

const to = (app: App) => ({ host: address, port, headers: { host: `${app}.test` } });
const tasksOf = async (name: string) =>
  (await place.covey.json("tasks")).filter(({ id }) => id.startsWith(`${name}.`));
const sockets: (Socket | ClientRequest)[] = [];

async function answerOf(sent: ClientRequest): Promise<IncomingMessage> {
  return ((await once(sent, "response")) as [IncomingMessage])[0];
}

/** Resolves when an upload and a download are under way, to a function that lets them end. */
async function transfers(app: App): Promise<() => Promise<string[]>> {
  const { headers, ...at } = to(app);
  const download = request({ ...at, headers, path: "/download", agent: false }).end();
  const expecting = { ...headers, expect: "100-continue" };
  const upload = request({ ...at, headers: expecting, path: "/upload", method: "POST" });
  sockets.push(download, upload);
  const begun = [once(upload, "continue"), once(download, "response")];
  const results = [upload, download].map((one) => answerOf(one).then(text).catch(String));
  await Promise.all(begun);
  const dripping = setInterval(() => upload.write("."), 500).unref();
  return async () => {
    clearInterval(dripping);
    upload.end();
    return (await Promise.all(results)).map((said) => said.replace(/^\.+/, ""));
  };
}

function open(at: number): Socket {
  const socket = connect(at, address).on("error", () => undefined);
  sockets.push(socket);
  return socket;
}

async function openStream(at: number, path: string, lines = ""): Promise<string> {
  const socket = open(at);
  socket.write(`GET ${path} HTTP/1.1\r\nHost: streams.test\r\n${lines}\r\n`);
  return String(await once(socket, "data")).slice(9, 12);
}

beforeAll(async () => {
  await ensureHaproxyImage(() => undefined);
  write("1");
  expectDone(await project.init());
  expectDone(await project.apply());
  for (const app of Object.keys(apps) as App[])
    await waitFor({ what: app, deadlineMs: 60_000 }, async () => (await ask(to(app))).text === "1");
});

afterEach(() => sockets.splice(0).forEach((one) => one.destroy()));

afterAll(async () => {
  await project.destroy();
  project.remove();
  place.remove();
});

it("lets uploads and downloads end, and waits for no WebSocket, event stream or TCP session", async () => {
  const ends = [await transfers("lingering")];
  write("1", { drain_ms: 31_000 });
  expectDone(await project.apply());
  await waitFor({ what: "the old load balancer to stop listening", deadlineMs: 30_000 }, async () =>
    (await tasksOf("front")).some(({ state }) => state === "TASK_KILLING"),
  );
  for (const app of ["rule", "domain", "single"] as const) ends.push(await transfers(app));
  const upgrade =
    "Connection: upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";
  expect(await openStream(port, "/socket", upgrade)).toBe("101");
  expect(await openStream(port, "/events")).toBe("200");
  expect(await openStream(tcpPort, "/events")).toBe("200");

  const [streaming] = await tasksOf("streams");
  write("2", { drain_ms: 31_000 });
  const applied = project.apply();
  // If streams held their instance for the time-out, the transfers would be cut by then.
  await waitFor({ what: "the old instances to stop", deadlineMs: 120_000 }, async () => {
    const live = await place.covey.json("tasks");
    const stops = (app: string): boolean =>
      live.some(({ id, state }) => id.startsWith(`${app}.`) && state === "TASK_KILLING");
    const hasEnded = live.every(({ id, state }) => id !== streaming?.id || state === "TASK_KILLED");
    return hasEnded && ["rule", "lingering", "domain"].every(stops);
  });
  // The transfers go on for 20 s, during which each service answers.
  for (let second = 0; second < 20; second++) {
    await sleep(1000);
    expect((await ask(to("single"))).text).toBe("1");
  }
  for (const app of ["rule", "domain"] as const) expect((await ask(to(app))).text).toBe("2");
  const whole = ["uploaded to 1", "downloaded from 1"];
  expect(await Promise.all(ends.map((end) => end()))).toEqual(ends.map(() => whole));
  expectDone(await applied);
  expect((await ask(to("single"))).text).toBe("2");
  await waitFor({ what: "the old instances to end", deadlineMs: 30_000 }, async () =>
    (await place.covey.json("tasks")).every(({ state }) => state !== "TASK_KILLING"),
  );
});

it("keeps a full load balancer, and names maxConnections until it is raised", async () => {
  const problems = async () =>
    (await place.covey.json("problems")).filter(({ cause }) => cause === "connections");
  const before = (await tasksOf("front")).filter(({ state }) => state === "TASK_RUNNING");
  const fill = (): void => {
    for (let count = 0; count < maxConnections + 5; count++) open(tcpPort);
  };
  fill();
  const [problem] = await waitFor({ what: "the problem", deadlineMs: 90_000 }, async () => {
    const found = await problems();
    return found.length > 0 ? found : undefined;
  });
  expect(problem?.message).toMatch(/port 8081 has all its 30 connections.*raise maxConnections/);
  expect(await tasksOf("front")).toContainEqual(
    expect.objectContaining({ id: before[0]?.id, state: "TASK_RUNNING", healthy: true }),
  );
  expect((await ask(to("rule"))).status).toBe(200);

  write("2", { max_connections: 2 * maxConnections });
  expectDone(await project.apply());
  await waitFor(
    { what: "the problem to end", deadlineMs: 60_000 },
    async () => (await problems()).length === 0,
  );
  expect(await openStream(tcpPort, "/")).toBe("200");
});
