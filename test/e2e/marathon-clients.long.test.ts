/**
 * Marathon's own clients, unchanged, on a real cluster of three nodes: marathon-python deploys and
 * follows events, and Prometheus discovers and scrapes the tasks. Each runs against an agent and
 * through `covey mesos-door`, and goes on when the master is killed or frozen.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { buildTestImage, testImage } from "../../agent/test/docker/engine";
import { run } from "../../scripts/command";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { agentBundle } from "../../scripts/paths";
import { fromCondaForge } from "../../scripts/program-checks/tools";
import { pythonWith } from "../../scripts/python-environment";
import { waitFor } from "../../scripts/wait";

jest.setTimeout(600_000);

const net = "127.78.137";
const door = `${net}.10:8080`;
const prometheusAt = `${net}.11:9090`;
const program = join(__dirname, "marathon-client.py");
const cluster = new LocalAgents({
  title: "marathon-clients",
  net,
  preset: "lan",
  logLevel: "info",
});
const folder = mkdtempSync(join(tmpdir(), "covey-marathon-clients-"));
const children: ChildProcess[] = [];
const token = randomBytes(24).toString("hex");
const ways = ["agent", "door"] as const;
const patiently = { deadlineMs: 120_000, everyMs: 200 };

type Way = (typeof ways)[number];
type Event = Readonly<Record<string, unknown>>;

interface Deployed {
  readonly deploymentId: string;
}

interface Task {
  readonly id: string;
  readonly host: string;
  readonly ports: readonly number[];
  readonly healthCheckResults: readonly { readonly alive: boolean }[];
}

interface App {
  readonly instances: number;
  readonly tasksHealthy: number;
  readonly tasks: readonly Task[];
  readonly deployments: readonly { readonly id: string }[];
}

let python = "";
/** The clients ask this agent, which is never the one that is killed. */
let asked = "";
const events: Record<Way, Event[]> = { agent: [], door: [] };

function start(command: string, words: readonly string[], env = process.env) {
  const child = spawn(command, words, { env, stdio: ["ignore", "pipe", "inherit"] });
  children.push(child);
  return child;
}

function environment(way: Way): NodeJS.ProcessEnv {
  if (way === "door") return { ...process.env, MARATHON_URL: `http://${door}` };
  const access = { MARATHON_TOKEN: token, MARATHON_CA: join(folder, "ca.pem") };
  return { ...process.env, MARATHON_URL: cluster.apiOf(asked), ...access };
}

async function call<Answer>(way: Way, method: string, given: object = {}): Promise<Answer> {
  const options = { env: environment(way), deadlineMs: 180_000 };
  return JSON.parse(await run(python, [program, method, JSON.stringify(given)], options)) as Answer;
}

/** Resolves with the first event of the type that has these fields. */
function heard(way: Way, eventType: string, fields: Event = {}): Promise<Event> {
  const wanted = Object.entries({ eventType, ...fields });
  return waitFor({ what: `${JSON.stringify(wanted)} by the ${way}`, ...patiently }, () =>
    events[way].find((one) => wanted.every(([key, value]) => one[key] === value)),
  );
}

async function finished(way: Way, { deploymentId: id }: Deployed): Promise<void> {
  await call(way, "wait", { id });
  await heard(way, "deployment_success", { id });
}

async function create(way: Way, id: string, more: object = {}): Promise<Deployed> {
  const app = await call<App>(way, "create_app", { app_id: id, app: { ...exporter, ...more } });
  return { deploymentId: app.deployments[0]?.id ?? "none" };
}

const appOf = (way: Way, id: string): Promise<App> => call(way, "get_app", { app_id: id });
const idsOf = (tasks: readonly Task[]): string[] => tasks.map(({ id }) => id).sort();

/** Serves its own variables as a metric. */
const exporter = {
  cmd: 'mkdir /www; echo "seen{app=\\"$MARATHON_APP_ID\\",port=\\"$PORT0\\",colour=\\"$COLOUR\\"} 1" > /www/metrics; exec httpd -f -h /www -p $HOST:$PORT0',
  cpus: 0.1,
  mem: 16,
  instances: 1,
  env: { COLOUR: "blue" },
  taskKillGracePeriodSeconds: 1,
  container: { type: "DOCKER", docker: { image: testImage } },
  portDefinitions: [{ port: 0, name: "http" }],
  healthChecks: [{ protocol: "HTTP", path: "/metrics", intervalSeconds: 1, timeoutSeconds: 5 }],
};

/** Waits until Prometheus scrapes exactly these tasks, and each has seen its app and its port. */
async function scraped(
  way: Way,
  id: string,
  colour: string,
  tasks: readonly Task[],
): Promise<void> {
  const wanted = tasks.map(({ host, ports: [port] }) => `${host}:${port} ${port} ${colour}`).sort();
  const query = encodeURIComponent(`seen{job="${way}",app="${id}"}`);
  await waitFor({ what: `Prometheus to scrape ${id}`, ...patiently }, async () => {
    const answer = await fetch(`http://${prometheusAt}/api/v1/query?query=${query}`);
    const { data } = (await answer.json()) as {
      data: { result: { metric: Record<"instance" | "port" | "colour", string> }[] };
    };
    const found = data.result.map(({ metric: m }) => `${m.instance} ${m.port} ${m.colour}`);
    expect(found.sort()).toEqual(wanted);
    return true;
  });
}

function startPrometheus(path: string): void {
  const direct = {
    servers: [cluster.apiOf(asked)],
    auth_token: token,
    tls_config: { ca_file: join(folder, "ca.pem") },
  };
  const discovery = { agent: direct, door: { servers: [`http://${door}`] } };
  const scrape_configs = ways.map((way) => ({
    job_name: way,
    marathon_sd_configs: [{ ...discovery[way], refresh_interval: "1s" }],
  }));
  const file = join(folder, "prometheus.yml");
  writeFileSync(file, JSON.stringify({ global: { scrape_interval: "1s" }, scrape_configs }));
  start(path, [
    `--config.file=${file}`,
    `--storage.tsdb.path=${join(folder, "data")}`,
    `--web.listen-address=${prometheusAt}`,
    "--log.level=warn",
  ]);
}

/** The master's name. If the asked agent is the master, it abdicates first. */
function otherMaster(): Promise<string> {
  return waitFor({ what: `another master than ${asked}`, ...patiently }, async () => {
    const { name } = await cluster.master();
    if (name !== asked) return name;
    await call("door", "delete_leader");
    return undefined;
  });
}

beforeAll(async () => {
  python = await pythonWith("marathon==0.13.0");
  const prometheus = await fromCondaForge("prometheus", "2.34.0");
  buildTestImage();
  await cluster.startAll();
  // It starts as the master, so its streams must also outlive its own abdication.
  asked = (await cluster.master()).name;
  writeFileSync(join(folder, "ca.pem"), cluster.ca);
  const tokens = [createHash("sha256").update(token).digest("hex")];
  const rights = { read: ["services"], launch: ["services"], escape: ["services"] };
  await cluster.withClient((client) => client.putPrincipal({ name: "deployer", rights, tokens }));
  const config = join(cluster.agent(asked).dataDir, "agent.json");
  const words = [agentBundle, "mesos-door", "--listen", door, "--config", config];
  await once(start(process.execPath, words).stdout, "data");
  startPrometheus(prometheus);
  for (const way of ways) {
    const { stdout } = start(python, [program, "event_stream", "{}"], environment(way));
    createInterface(stdout).on("line", (line) => events[way].push(JSON.parse(line) as Event));
    await heard(way, "event_stream_attached");
  }
});

afterAll(async () => {
  const running = children.filter((child) => child.kill("SIGKILL"));
  await Promise.all(running.map((child) => once(child, "exit")));
  await cluster.close();
  rmSync(folder, { recursive: true, force: true });
});

it.each(ways)("by the %s, an app is created, scaled, updated and deleted", async (way) => {
  const id = `/shop/${way}`;
  await finished(way, await create(way, id));
  await finished(way, await call(way, "scale_app", { app_id: id, instances: 2 }));
  const blue = await appOf(way, id);
  expect(blue).toMatchObject({ instances: 2, tasksHealthy: 2, deployments: [] });
  await scraped(way, id, "blue", blue.tasks);

  await finished(way, await call(way, "restart_app", { app_id: id }));
  expect(idsOf((await appOf(way, id)).tasks)).not.toContain(blue.tasks[0]?.id);
  const change = { app_id: id, app: { env: { COLOUR: "green" } } };
  await finished(way, await call(way, "update_app", change));
  const { tasks } = await appOf(way, id);
  expect(tasks).toHaveLength(2);
  await scraped(way, id, "green", tasks);

  const [victim, survivor] = idsOf(tasks);
  await finished(way, await call(way, "kill_task", { app_id: id, task_id: victim, scale: true }));
  expect(idsOf(await call(way, "list_tasks", { app_id: id }))).toEqual([survivor]);
  await heard(way, "health_status_changed_event", { taskId: victim, alive: true });
  await heard(way, "status_update_event", { taskId: victim, taskStatus: "TASK_KILLED", appId: id });

  await finished(way, await call(way, "delete_app", { app_id: id }));
  expect(await call(way, "list_tasks")).not.toContainEqual(expect.objectContaining({ appId: id }));
  await heard(way, "api_post_event", { uri: `/v2/apps${id}` });
  await heard(way, "app_terminated_event", { appId: id });
});

it("a deployment without room stays listed, is explained, allows kills and is rolled back", async () => {
  const id = "/stuck";
  await finished("agent", await create("agent", id));
  const [before] = idsOf((await appOf("agent", id)).tasks);
  const change = { app_id: id, app: { mem: 100_000 } };
  const { deploymentId } = await call<Deployed>("agent", "update_app", change);
  await waitFor({ what: "the queue to give reasons", ...patiently }, async () => {
    const offer = { reason: ["InsufficientMemory"] };
    expect(await call("agent", "list_queue", { embed_last_unused_offers: true })).toMatchObject([
      { app: { id }, count: 1, lastUnusedOffers: [offer, offer, offer] },
    ]);
    return true;
  });
  await call("agent", "reset_delay", { app_id: id });
  expect(await call("agent", "kill_given_tasks", { task_ids: [before] })).toBe(true);
  await heard("agent", "status_update_event", { taskId: before, taskStatus: "TASK_KILLED" });
  expect(await call("agent", "list_deployments")).toMatchObject([{ id: deploymentId }]);

  await finished(
    "agent",
    await call("agent", "delete_deployment", { deployment_id: deploymentId }),
  );
  await heard("agent", "deployment_failed", { id: deploymentId });
  expect(await appOf("agent", id)).toMatchObject({ mem: 16, tasksHealthy: 1 });
  await finished("agent", await call("agent", "delete_app", { app_id: id }));
});

it("all clients go on when the master is killed during a deployment", async () => {
  await otherMaster();
  const id = "/steady";
  const pinned = { constraints: [["hostname", "CLUSTER", asked]] };
  await finished("agent", await create("agent", id, pinned));
  const slow = { ...pinned, cmd: `sleep 8; ${exporter.cmd}` };
  const open = await create("door", "/slow", slow);
  const { tasks } = await appOf("agent", id);

  const master = await otherMaster();
  await cluster.kill(master);
  // The first answer already has every task with its health, so no load balancer drops one.
  for (const app of await Promise.all(ways.map((way) => appOf(way, id)))) {
    expect(idsOf(app.tasks)).toEqual(idsOf(tasks));
    expect(app).toMatchObject({ tasksHealthy: 1, deployments: [] });
  }
  for (const way of ways) await finished(way, open);
  expect(await appOf("door", "/slow")).toMatchObject({ tasksHealthy: 1 });
  const leaders = { agent: new URL(cluster.apiOf((await cluster.master()).name)).host, door };
  for (const [index, way] of ways.entries()) {
    expect(await call(way, "get_info")).toMatchObject({ name: "marathon", leader: leaders[way] });
    await finished(way, await call(way, "scale_app", { app_id: id, instances: index + 2 }));
    await scraped(way, id, "blue", (await appOf(way, id)).tasks);
  }
  cluster.start(master);
  await cluster.attached(master);
});

it("the list of tasks comes as plain text, as haproxy-marathon-bridge reads it", async () => {
  const answer = await fetch(`http://${door}/v2/apps/steady/tasks`, {
    headers: { accept: "text/plain" },
  });
  expect(answer.headers.get("content-type")).toMatch(/^text\/plain/);
  expect(await answer.text()).toMatch(/^steady\t\d+\t([\d.]+:\d+\t){3}\n$/);
});

it("the streams go on when the master freezes, although it closes no connection", async () => {
  await finished("agent", await call("agent", "scale_app", { app_id: "/steady", instances: 1 }));
  const master = await otherMaster();
  for (const way of ways) events[way].length = 0;
  cluster.signal(master, "SIGSTOP");
  for (const way of ways) await heard(way, "event_stream_attached");
  const scaled = await call<Deployed>("door", "scale_app", { app_id: "/slow", instances: 0 });
  for (const way of ways) await heard(way, "deployment_success", { id: scaled.deploymentId });
  expect(await call("agent", "list_tasks", { app_id: "/slow" })).toEqual([]);
});
