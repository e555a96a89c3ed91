import { ExistingCluster, Image, type ServiceProps } from "@covey/constructs";
import { App, TerraformStack } from "cdktf";

const app = new App();
const stack = new TerraformStack(app, "pr-data");
const preview = new ExistingCluster(stack, "acme", { seed: "0123456789abcdef" }).scope("pr-data");
const own = { isolated: true, backup: false, onDestroy: "delete" } as const;
const uses = {
  DATABASE_URL: preview.addPostgres("db", { ...own, size: "1GiB" }).addDatabase("shop"),
  REDIS_URL: preview.addValkey("queue", own),
};
const image = Image.build("./app");
const shop = { image, uses, secretEnv: { SECRET_KEY: preview.secretFor("django") } };
const beforeUpdate = preview.addJob("migrate", { ...shop, command: ["./manage.py", "migrate"] });
preview.addService("worker", { ...shop, command: ["python3", "work.py"], beforeUpdate });

const wishes: Record<string, Partial<ServiceProps>> = {
  link: { links: { db: "/db--primary" } },
  path: { container: { volumes: [{ source: "/", target: "/node" }] } },
  host: { network: "host" },
  room: { cpus: 1.9 },
};
const wish = wishes[process.env["WISH"] ?? ""];
if (wish) preview.addService("thief", { image, command: ["sleep", "1000"], ...wish });
app.synth();
