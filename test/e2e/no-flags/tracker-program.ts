import { Cluster, Image } from "@covey/constructs";
import { App, TerraformStack } from "cdktf";
import { domains, hosts, https, repository } from "./lab";

const app = new App();
const cluster = new Cluster(new TerraformStack(app, "shop"), "shop", {
  voters: 3,
  backup: repository,
});
cluster.addNodes("node", hosts);
cluster.addLoadBalancer("front", { https });

const uses = { DATABASE_URL: cluster.addPostgres("db").addDatabase("redmine") };
const redmine = { image: Image.build("./redmine"), uses };
const files = cluster.addVolume("files", { size: "1GiB", access: "shared" });
cluster.addService("redmine", {
  ...redmine,
  port: 3000,
  instances: 2,
  domains: [domains.redmine],
  volumes: [files.at("/var/lib/redmine/default/files")],
  beforeUpdate: cluster.addJob("migrate", { ...redmine, command: ["bin/rake", "db:migrate"] }),
});

cluster.addService("gitea", {
  image: Image.build("./gitea"),
  port: 3000,
  domains: [domains.gitea],
  volumes: [cluster.addVolume("repositories", { size: "1GiB" }).at("/data")],
});
app.synth();
