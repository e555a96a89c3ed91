import { ExistingCluster, Image } from "@covey/constructs";
import { App, TerraformStack } from "cdktf";

const stage = process.env["STAGE"] ?? "";
const domain = process.env["DOMAIN"] ?? "";

const app = new App();
const cluster = new ExistingCluster(new TerraformStack(app, stage), "acme");
cluster.scope(stage).addService("web", {
  image: Image.build("./app", { args: { STAGE: stage } }),
  port: 80,
  domains: [domain],
});
app.synth();
