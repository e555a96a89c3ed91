/** The program that `cdktf` runs, in a project with `settings.json` and the folder `app`. */
import { readFileSync } from "node:fs";
import { Cluster, Duration, ExistingCluster, Host, Image, Size } from "@covey/constructs";
import { App, TerraformStack } from "cdktf";
import { type Settings, shopPort, type Staging, stagingSetting } from "./shop";

const settings = JSON.parse(readFileSync("settings.json", "utf8")) as Settings;
const { stage, shop, addresses, images } = settings;
const app = new App();
const stack = new TerraformStack(app, stage);

const args = { POSTGRES: images.client };
const env = { STAGE: stage, SETTING: stage === "staging" ? stagingSetting : shop.setting };
const migration = { command: ["sh", "/app/migrate.sh"], cpus: 0.5, timeout: Duration.hours(1) };
const server = { port: 80, cpus: 0.5 };

function addProduction(): void {
  const cluster = new Cluster(stack, "lab", {
    voters: 3,
    backup: false,
    firewall: { allow: [settings.witness] },
    network: { isolation: "enforce" },
  });
  const servers = Object.entries(shop.servers).map(
    ([number, host]) => [number, Host.ssh(`root@${addresses[host]}`)] as const,
  );
  const resources = { cpus: 8, memory: Size.gibibytes(2) };
  cluster.addNodes("node", Object.fromEntries(servers), { resources });
  const database = cluster
    .addPostgres("db", {
      image: images.postgres,
      memory: Size.mebibytes(384),
      size: Size.mebibytes(900),
      form: "directory",
    })
    .addDatabase("shop");
  const release = {
    image: Image.build("./app", { args }),
    env,
    links: { db: database },
    secretEnv: { DATABASE_URL: database.urlAt("db") },
  };
  const migrate = cluster.addJob("migrate", {
    ...release,
    ...migration,
    env: { ...env, TABLE: shop.job.table },
    memoryLimit: Size.mebibytes(shop.job.memoryMib),
  });
  const service = { ...release, ...server, beforeUpdate: migrate };
  const web = cluster.addService("web", { ...service, instances: shop.instances });
  cluster.addService("worker", { ...service, command: ["sh", "/app/serve.sh", "worker"] });
  cluster.addLoadBalancer("front", {
    image: images.haproxy,
    ...(shop.isEverywhere ? { everywhere: true } : { instances: servers.length }),
    listeners: [shopPort, shop.adminPort].map((port) => ({ port, service: web })),
  });
}

function addStaging({ suffix, imageName: name }: Staging): void {
  const cluster = new ExistingCluster(stack, "lab");
  const release = { image: Image.build("./app", { args, ...(name && { name }) }), env };
  const migrate = cluster.addJob(`migrate${suffix}`, { ...release, ...migration });
  cluster.addService(`web${suffix}`, { ...release, ...server, beforeUpdate: migrate });
}

if (stage === "staging" && shop.staging) addStaging(shop.staging);
else addProduction();
app.synth();
