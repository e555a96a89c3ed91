/**
 * Follows docs/guides/stages.md on one node, so that every system must share it: prefixes move into a
 * scope, a second stage joins, and a preview with a late name comes and goes from another stack.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Cluster, defaultPort, ExistingCluster, Image, type Scope } from "@covey/constructs";
import { secretVariable, Size, textVariable } from "@covey/constructs";
import { App, TerraformStack, Testing } from "cdktf";
import { describeWith } from "../../agent/test/needs";
import { ensurePostgresImage } from "../../scripts/images/postgres-image";
import { ensureRabbitMQImage } from "../../scripts/images/rabbitmq-image";
import { ensureValkeyImage } from "../../scripts/images/valkey-image";
import { ensureZooKeeperImage } from "../../scripts/images/zookeeper-image";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { demoImage } from "../../scripts/paths";
import { LabCluster } from "./lab-cluster";
import { expectDone, TerraformProject } from "./terraform-project";

jest.setTimeout(900_000);

type Place = Pick<Scope, "addService" | "addPostgres">;

const site = new LabCluster({ voters: 1, cpus: 8, memory: Size.gibibytes(8), diskMib: 16_384 });
const preview = new TerraformProject();
const covey = site.covey.with({ flags: ["--wait", "90", "--timeout", "30"] });
const images = { postgres: "", rabbitmq: "", valkey: "", zookeeper: "" };
const small = { members: 1, size: Size.mebibytes(600), form: "directory" } as const;

/** Its `web` greets in its log, and has psql and its database's URL. */
function addShop(place: Place, prefix = "", more: { readonly port?: number } = {}): void {
  const image = site.image(images.postgres);
  const db = place.addPostgres(`${prefix}db`, { ...small, image, onDestroy: "delete", ...more });
  place.addService(`${prefix}web`, {
    image,
    container: { entrypoint: ["sh", "-c", 'echo "I am $COVEY_SERVICE"; exec sleep infinity'] },
    uses: { DATABASE_URL: db.addDatabase("shop") },
  });
}

function addStages(cluster: Cluster): void {
  addShop(cluster.scope("prod"));
  addShop(cluster.scope("staging"), "", { port: 5432 });
  cluster.addService("staging-tools", { image: site.image(demoImage) });
}

function writePreview(more: { readonly port?: number } = {}): void {
  const folder = join(preview.dir, "app");
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "Dockerfile"), `FROM ${demoImage}\nENV PREVIEW=1\n`);
  const stack = new TerraformStack(new App({ outdir: join(preview.dir, "out") }), "preview");
  const lab = new ExistingCluster(stack, "lab", {
    seed: secretVariable(stack, "seed"),
    backup: false,
  });
  const scope = lab.scope(`pr-${textVariable(stack, "branch")}`);
  addShop(scope, "", more);
  const image = site.image(images.valkey);
  scope.addValkey("queue", { ...small, image, onDestroy: "delete" });
  scope.addService("app", { image: Image.build(folder), memory: Size.mebibytes(64) });
  const { resource, variable } = JSON.parse(Testing.synth(stack)) as Record<string, object>;
  preview.write({ ...resource }, { variable });
}

const sql = async (service: string, text: string): Promise<string> =>
  (await site.covey("exec", service, "sh", "-c", 'psql -qAtc "$0" "$DATABASE_URL"', text)).trim();
const taskIds = async (): Promise<string[]> =>
  (await covey.json("tasks")).map(({ id }) => id).sort();
const namesIn = async (list: "services" | "volumes", scope: string): Promise<string[]> =>
  (await covey.json(list, "--scope", scope)).map(({ spec }) => spec.name).sort();
const portOf = (scopeName: string): number => defaultPort({ scopeName }, `${scopeName}-db`, 5432);

describeWith("a lab", missingForLab, "stages on one node", () => {
  beforeAll(async () => {
    images.postgres = await ensurePostgresImage(() => undefined);
    images.rabbitmq = await ensureRabbitMQImage(() => undefined);
    images.valkey = await ensureValkeyImage(() => undefined);
    images.zookeeper = await ensureZooKeeperImage(() => undefined);
    await site.up(1, [demoImage, ...Object.values(images)]);
    site.project.deadlineMs = preview.deadlineMs = 800_000;
  });

  afterAll(async () => {
    preview.remove();
    await site.down();
  });

  it("things with a prefix move into a scope, and keep their containers and data", async () => {
    expectDone(await site.deploy((cluster) => addShop(cluster, "staging-")));
    await sql("staging-web", "create table kept as select 'staging' as stage");
    const before = await taskIds();
    const { code, text } = await site.deploy((cluster) => addShop(cluster.scope("staging")));
    expect([code, text]).toEqual([1, expect.stringContaining(`5432 to ${portOf("staging")}`)]);
    expectDone(
      await site.deploy((cluster) => addShop(cluster.scope("staging"), "", { port: 5432 })),
    );
    expect(await taskIds()).toEqual(before);
    expect(await sql("staging-web", "select stage from kept")).toBe("staging");
    expect(await namesIn("volumes", "staging")).toEqual(["staging-db"]);
  });

  it("a second stage has a database of its own, and the commands tell the two apart", async () => {
    expectDone(await site.deploy(addStages));
    expect(await sql("prod-web", "select inet_server_port(), to_regclass('kept')")).toBe(
      `${portOf("prod")}|`,
    );
    const own = ["staging-db", "staging-db-database-shop", "staging-web"];
    expect(await namesIn("services", "staging")).toEqual(own);
    const log = await covey("logs", "--scope", "staging");
    expect(log).toMatch(/^web \w+ h1 \| I am staging-web$/m);
    expect(log).toMatch(/^db \S+ h1 \| /m);
    expect(log).not.toContain("prod-web");
    expect((await covey("logs", "--scope", "prod", "web")).trim()).toBe("I am prod-web");
  });

  it("a preview is refused a port of another stack, deploys with its own, and leaves", async () => {
    await covey("principals", "set", "ci", "--may", "operate=/");
    Object.assign(preview.environment, {
      COVEY_ACCESS_KEY: await covey("principals", "key", "ci"),
      TF_VAR_branch: "Fix/Login_2",
      TF_VAR_seed: "0123456789abcdef0123456789abcdef",
    });
    writePreview({ port: portOf("prod") });
    await preview.use();
    expect((await preview.plan()).text).toContain("'pr-fix-login-2-db' and 'prod-db' both need");
    writePreview();
    expectDone(await preview.apply());
    expectDone(await preview.plan());
    expect(await sql("pr-fix-login-2-web", "select inet_server_port()")).toBe(
      `${portOf("pr-fix-login-2")}`,
    );
    expect(await covey("images")).toContain("pr-fix-login-2-app");
    expectDone(await preview.destroy());
    expect(await namesIn("services", "pr-fix-login-2")).toEqual([]);
    // A deleted volume can be brought back for an hour.
    const volumes = await covey.json("volumes", "--scope", "pr-fix-login-2");
    expect(volumes.map(({ declared }) => declared)).toEqual([false, false]);
  });

  it("both stages get a Valkey, a RabbitMQ and a ZooKeeper without a port in the program", async () => {
    const deployed = await site.deploy((cluster) => {
      addStages(cluster);
      for (const stage of [cluster.scope("prod"), cluster.scope("staging")]) {
        stage.addValkey("cache", { ...small, image: site.image(images.valkey) });
        stage.addRabbitMQ("queue", { ...small, image: site.image(images.rabbitmq) });
        stage.addZooKeeper("locks", { ...small, image: site.image(images.zookeeper) });
      }
    });
    expectDone(deployed);
    const systems = (await covey.json("services")).filter(({ spec }) => spec.sharedPorts);
    expect(systems.map(({ healthy }) => healthy)).toEqual(Array(8).fill(1));
  });
});
