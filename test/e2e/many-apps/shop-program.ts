import { Cluster, Image } from "@covey/constructs";
import { App, TerraformStack } from "cdktf";
import { hosts, https } from "./servers";

const app = new App();
const cluster = new Cluster(new TerraformStack(app, "acme"), "acme", { voters: 3, backup: false });
cluster.addNodes("node", hosts);
cluster.addLoadBalancer("front", { https });
const db = cluster.addPostgres("db", { members: 1 });

for (const name of ["prod", "staging"]) {
  const stage = cluster.scope(name);
  const queue = stage.addValkey("queue", { members: 1 });
  const uses = { DATABASE_URL: db.addDatabase(name), REDIS_URL: queue };
  const secretEnv = { SECRET_KEY: stage.secretFor("django") };
  const shop = { image: Image.build("./app"), uses, secretEnv };
  const migrate = stage.addJob("migrate", { ...shop, command: ["./manage.py", "migrate"] });
  const web = { port: 8000, instances: 2 };
  const domains = [`${name}.example.test`];
  stage.addService("web", { ...shop, ...web, domains, beforeUpdate: migrate });
  stage.addService("worker", { ...shop, command: ["python3", "work.py"], beforeUpdate: migrate });
}
app.synth();
