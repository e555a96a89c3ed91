/** examples/data-platform on five hosts, as its page says: deploy, order, report, plan, destroy. */
import { Resolver } from "node:dns/promises";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "../../../scripts/command";
import { ensureExampleShopImage } from "../../../scripts/images/example-shop-image";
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

async function ordersUrl(): Promise<string> {
  const resolver = new Resolver();
  resolver.setServers([lab.host("h1").address]);
  const [address] = await resolver.resolve4("front.service.consul");
  return `http://${address}/orders`;
}

beforeAll(async () => {
  const images: string[] = [];
  for (const ensure of [
    ensurePostgresImage,
    ensureRabbitMQImage,
    ensureZooKeeperImage,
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
  const services = JSON.parse(await inProject("covey", "services", "--json")) as {
    spec: { name: string };
    phase: string;
  }[];
  const running = services.filter(({ phase }) => phase === "running").map(({ spec }) => spec.name);
  expect(running).toEqual(
    expect.arrayContaining(["db", "bus", "zk", "spark", "spark-worker", "shop", "front"]),
  );
});

it("takes orders through the load balancer and the queue into the database", async () => {
  const url = await ordersUrl();
  const post = (order: unknown) => fetch(url, { method: "POST", body: JSON.stringify(order) });
  for (const order of orders) expect((await post(order)).status).toBe(202);
  expect((await post({ item: "tea", cents: "many" })).status).toBe(400);
  const stored = await waitFor(
    { what: "all orders", deadlineMs: 120_000, everyMs: 500 },
    async () => {
      const found = (await (await fetch(url)).json()) as typeof orders;
      return found.length >= orders.length ? found : undefined;
    },
  );
  expect(stored).toHaveLength(orders.length);
  expect(stored.map(({ item, cents }) => ({ item, cents }))).toEqual(
    expect.arrayContaining(orders),
  );
});

it("reports the revenue by its nightly job on Spark", async () => {
  const output = await inProject("covey", "run", "report");
  expect(output).toContain("revenue of tea: 830 cents");
  expect(output).toContain('revenue of o\'clock "cake": 1200 cents');
});

it("has an empty second plan", async () => {
  expect(await inProject("cdktf", "diff")).toContain("No changes.");
});

it("leaves nothing behind", async () => {
  await inProject("cdktf", "destroy", "--auto-approve");
  for (const host of lab.hosts) {
    expect(await host.shell("find /var/lib/covey -mindepth 1")).toBe("");
    expect(await host.shell("docker ps --all --quiet; docker volume ls --quiet")).toBe("");
  }
});
