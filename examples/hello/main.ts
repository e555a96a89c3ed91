import { Cluster, Host } from "@covey/constructs";
import { App, TerraformStack } from "cdktf";

const app = new App();
const cluster = new Cluster(new TerraformStack(app, "hello"), "hello", { voters: 3 });
// Three nodes on this machine. A server is Host.ssh("root@10.0.0.1").
cluster.addNodes("node", [Host.local(), Host.local(), Host.local()]);
const writePage = 'echo "hello from $COVEY_TASK_ID" | tee /www/index.html';
cluster.addService("web", {
  image: "covey-demo-web:1", // or your own Dockerfile: Image.build("./app")
  command: ["sh", "-c", `${writePage} && exec httpd -f -h /www`],
  instances: Number(process.env["WEB_INSTANCES"] ?? 3),
  port: 80,
});
app.synth();
