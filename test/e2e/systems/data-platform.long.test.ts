/** examples/data-platform on five hosts, as its page says: deploy, order, archive, report, plan, destroy. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "../../../scripts/command";
import { coveyCli } from "../../../scripts/covey";
import { ensureExampleShopImage } from "../../../scripts/images/example-shop-image";
import { ensureHadoopImage } from "../../../scripts/images/hadoop-image";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { ensureRabbitMQImage } from "../../../scripts/images/rabbitmq-image";
import { ensureSparkImage } from "../../../scripts/images/spark-image";
import { ensurePostgresImage } from "../../../scripts/images/postgres-image";
import { ensureZooKeeperImage } from "../../../scripts/images/zookeeper-image";
import { Lab } from "../../../scripts/lab/lab";
import { stateFile } from "../../../scripts/lab/lab-state";
import { repository } from "../../../scripts/paths";
import { projectEnvironment } from "../../../scripts/project-environment";
import { waitFor } from "../../../scripts/wait";
import { openToStrangers } from "../open-ports";

const deadlineMs = 1_200_000;
jest.setTimeout(deadlineMs + 60_000);

/** Terraform's state goes here, so that the example's folder stays as it is. */
const folder = mkdtempSync(join(tmpdir(), "covey-lab-"));
const lab = new Lab(join(folder, "lab"));
const orders = [
  { item: "tea", cents: 450 },
  { item: "tea", cents: 380 },
  { item: 'o\'clock "cake"', cents: 1200 },
];

function inProject(program: string, ...words: string[]): Promise<string> {
  const env = { ...projectEnvironment(), LAB_STATE: stateFile(lab.folder) };
  return run(program, words, { cwd: folder, env, deadlineMs });
}

const covey = coveyCli(() => ({
  cwd: folder,
  env: { LAB_STATE: stateFile(lab.folder) },
  deadlineMs,
}));
const ordersUrl = (): string => `http://${lab.host("h1").address}/orders`;

function post(order: unknown): Promise<Response> {
  return fetch(ordersUrl(), { method: "POST", body: JSON.stringify(order) });
}

function storedOrders(least: number): Promise<typeof orders> {
  return waitFor({ what: `${least} orders`, deadlineMs: 120_000, everyMs: 500 }, async () => {
    const found = (await (await fetch(ordersUrl())).json()) as typeof orders;
    return found.length >= least ? found : undefined;
  });
}

/** Runs a statement in the shop's database, as the shop does. */
async function execute(statement: string): Promise<void> {
  const tasks = await covey.json("tasks", "shop");
  const id = tasks.find(({ state }) => state === "TASK_RUNNING")?.id ?? "";
  const program = "import sys, shop\nwith shop.transaction() as sql: sql.execute(sys.argv[1])";
  await covey("exec", id, "python3", "-c", program, statement);
}

beforeAll(async () => {
  const images: string[] = [];
  for (const ensure of [
    ensurePostgresImage,
    ensureRabbitMQImage,
    ensureZooKeeperImage,
    ensureHadoopImage,
    ensureSparkImage,
    ensureHaproxyImage,
    ensureExampleShopImage,
  ])
    images.push(await ensure(() => undefined));
  await lab.up({ hosts: 5, diskMib: 8192 });
  for (const image of images) await lab.push(image);
  const app = `tsx ${join(repository, "examples/data-platform/main.ts")}`;
  const project = { language: "typescript", app, projectId: "test", sendCrashReports: "false" };
  writeFileSync(join(folder, "cdktf.json"), JSON.stringify(project));
});
afterAll(async () => {
  await lab.down();
  rmSync(folder, { recursive: true, force: true });
});

it("is deployed by one command", async () => {
  // cdktf prints Terraform's errors to standard output.
  await inProject("sh", "-c", "cdktf deploy --auto-approve --no-color 2>&1");
  const services = await covey.json("services");
  const running = services.filter(({ phase }) => phase === "running").map(({ spec }) => spec.name);
  expect(running).toEqual(
    expect.arrayContaining(["db", "bus", "zk", "data-datanode", "spark-worker", "shop", "front"]),
  );
  expect(await openToStrangers(lab)).toEqual(lab.hosts.map(({ name }) => `${name}:80`));
});

it("takes orders through the load balancer and the queue into the database", async () => {
  // The hourly run would take the orders that the next test counts.
  await covey("jobs", "pause", "archive");
  for (const order of orders) expect((await post(order)).status).toBe(202);
  expect((await post({ item: "tea", cents: "many" })).status).toBe(400);
  const stored = await storedOrders(orders.length);
  expect(stored).toHaveLength(orders.length);
  expect(stored.map(({ item, cents }) => ({ item, cents }))).toEqual(
    expect.arrayContaining(orders),
  );
});

it("archives each order in HDFS, and again if a run died before its commit", async () => {
  expect(await covey("run", "archive")).toContain("archived 3 orders");
  expect(await covey("run", "archive")).toContain("archived 0 orders");
  await execute("update orders set is_archived = false where cents = 450");
  expect((await post({ item: "tea", cents: 70 })).status).toBe(202);
  await storedOrders(orders.length + 1);
  expect(await covey("run", "archive")).toContain("archived 2 orders");
});

it("reports the revenue from HDFS alone, and counts each order once", async () => {
  await execute("delete from orders");
  const output = await covey("run", "report");
  expect(output).toContain("revenue of tea: 900 cents");
  expect(output).toContain('revenue of o\'clock "cake": 1200 cents');
});

it("has an empty second plan", async () => {
  await covey("jobs", "resume", "archive");
  expect(await inProject("cdktf", "diff")).toContain("No changes.");
});

it("leaves nothing behind", async () => {
  await inProject("cdktf", "destroy", "--auto-approve");
  for (const host of lab.hosts) {
    expect(await host.shell("find /var/lib/covey -mindepth 1")).toBe("");
    expect(await host.shell("docker ps --all --quiet; docker volume ls --quiet")).toBe("");
    expect(await host.shell("nft list tables")).not.toContain("covey");
  }
});
