/** A user's program with every kind of resource. `Shop` copies it into a project as main.ts. */
import { readFileSync } from "node:fs";
import {
  Cluster,
  Duration,
  File,
  Health,
  Host,
  Image,
  Schedule,
  secretVariable,
  Size,
} from "@covey/constructs";
import type { Repository } from "@covey/constructs";
import { App, TerraformOutput, TerraformStack } from "cdktf";

export interface ShopSettings {
  readonly hosts: readonly Record<"name" | "address" | "hostKey", string>[];
  readonly privateKeyFile: string;
  readonly images: Record<"postgres" | "haproxy", string>;
  readonly repository: Omit<Repository, "password">;
  /** The program has changes that no deploy has seen. */
  readonly isAhead?: boolean;
}

const { hosts, privateKeyFile, images, repository, isAhead } = JSON.parse(
  readFileSync("settings.json", "utf8"),
) as ShopSettings;

const app = new App();
const stack = new TerraformStack(app, "shop");
const backup = {
  ...repository,
  password: secretVariable(stack, "backup_password"),
  every: Schedule.cron("0 0 29 2 *"),
  memory: Size.mebibytes(256),
};
const cluster = new Cluster(stack, "lab", {
  voters: hosts.length,
  notify: "http://127.0.0.1:9/a-secret-path",
  backup,
});
for (const { name, address, hostKey } of hosts)
  cluster.addNode(name, Host.ssh(`root@${address}`, { privateKeyFile, hostKey }), {
    resources: { cpus: 4, memory: Size.gibibytes(3) },
  });

const db = cluster.addPostgres("db", {
  image: images.postgres,
  size: Size.mebibytes(900),
  memory: Size.mebibytes(512),
  form: "directory",
  members: Math.min(2, hosts.length),
  backup,
});
cluster.addJob("sql", {
  image: images.postgres,
  command: ["sh", "-c", 'PGPASSWORD=$(cat /run/secrets/postgres-password) psql -Atc "$1"', "sql"],
  env: db.clientEnv(),
  secrets: db.clientSecrets(),
});

const image = Image.build("./recovered");
cluster.addJob("migrate", { image, command: ["true"], runOnDeploy: true });
cluster.addJob("tick", {
  image,
  command: ["true"],
  schedule: Schedule.every(Duration.minutes(1)),
  missed: "all",
});
cluster.addRole("batch", { weight: isAhead ? 3 : 2 });
const scheduler = cluster.addFramework("scheduler", { roles: ["batch"] });
const web = cluster.addService("web", {
  image,
  port: 80,
  health: Health.http("/"),
  links: { db },
  files: { "/etc/shop.conf": File.text("open = yes\n") },
  secrets: { token: scheduler.token, key: isAhead ? "the next key" : "a key" },
});
cluster.addLoadBalancer("front", {
  image: images.haproxy,
  instances: hosts.length,
  listeners: [
    { port: 8080, service: web },
    { port: 8081, service: web, users: { ann: "her password" } },
  ],
});
if (isAhead)
  cluster.addJob("later", {
    image: Image.build("./recovered", { name: "later" }),
    runOnDeploy: true,
    schedule: Schedule.daily("03:00"),
  });
new TerraformOutput(stack, "image", { value: cluster.imageOf(image) });
app.synth();
