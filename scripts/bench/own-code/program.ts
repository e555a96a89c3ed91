/** The project of `bench own-code`: an app on three hosts behind a load balancer. */
import { Cluster, Health, Host, Image, Size } from "@covey/constructs";
import { App, TerraformStack } from "cdktf";
import { Lab } from "../../lab/lab";

const { LAB_FOLDER: labFolder, APP_IMAGE: pushed, FRONT_IMAGE: frontImage = "" } = process.env;
const { hosts, keyFile: privateKeyFile } = new Lab(labFolder).state;

const app = new App();
const cluster = new Cluster(new TerraformStack(app, "own-code"), "lab", { voters: 3, mesh: "lan" });
cluster.addNodes(
  "node",
  hosts.map(({ address, hostKey }) => Host.ssh(`root@${address}`, { privateKeyFile, hostKey })),
  { resources: { cpus: 2, memory: Size.mebibytes(1024) } },
);
const web = cluster.addService("web", {
  image: pushed ?? Image.build("./app", { name: "own-code" }),
  instances: 3,
  port: 80,
  health: Health.http("/"),
  command: [
    "sh",
    "-c",
    'echo "$(cat /version) $COVEY_NODE" >/www/index.html && exec httpd -f -h /www',
  ],
});
cluster.addLoadBalancer("front", {
  image: frontImage,
  instances: 3,
  listeners: [{ port: 80, service: web }],
});
app.synth();
