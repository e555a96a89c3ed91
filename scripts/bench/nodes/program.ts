/** The project of `bench nodes`: many nodes on this machine, and a checked web service. */
import { join } from "node:path";
import { Cluster, Health, Host, Size } from "@covey/constructs";
import { App, TerraformStack } from "cdktf";
import { demoImage } from "../../paths";
import type { Wanted } from "./many-nodes";

const { name, folder, runtime, nodes, instances } = JSON.parse(
  process.env["WANTED"] ?? "",
) as Wanted;

const app = new App();
const cluster = new Cluster(new TerraformStack(app, name), name, { voters: 3, mesh: "lan" });
for (let number = 1; number <= nodes; number++)
  cluster.addNode(`n${number}`, Host.local({ address: `10.206.${number}.1` }), {
    dataDir: join(folder, `n${number}`),
    runtime,
  });
if (instances > 0)
  cluster.addService("web", {
    image: demoImage,
    instances,
    cpus: 0.1,
    memory: Size.mebibytes(32),
    port: 80,
    health: Health.http("/"),
    command: ["sh", "-c", "echo hello >/www/index.html && exec httpd -f -p 80 -h /www"],
  });
app.synth();
