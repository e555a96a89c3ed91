import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Cluster, File, Host } from "@covey/constructs";
import { App, TerraformStack } from "cdktf";
import { Nats } from "./nats";

/** `npm run lab -- up` writes down its hosts, their key, and the registry that they pull from. */
const labFile = process.env["LAB_STATE"] ?? join(__dirname, "../../.covey/lab/lab.json");
const lab = JSON.parse(readFileSync(labFile, "utf8")) as {
  keyFile: string;
  registry: string;
  hosts: { address: string; hostKey: string }[];
};
const image = `${lab.registry}/covey-nats:1`;

const app = new App();
const cluster = new Cluster(new TerraformStack(app, "own-system"), "own", {
  voters: 3,
  backup: false,
});
const hosts = lab.hosts.map(({ address, hostKey }) =>
  Host.ssh(`root@${address}`, { privateKeyFile: lab.keyFile, hostKey }),
);
cluster.addNodes("node", hosts, { resources: { cpus: 2, memory: "1GiB" } });

// In production, leave out all but `size`: the official image runs, and a destroy keeps the data.
const bus = new Nats(cluster, "bus", {
  image,
  size: "200MiB",
  onDestroy: "delete",
  deleteAfter: "0s",
});

cluster.addJob("ping", {
  image,
  uses: { NATS_URL: bus },
  files: { "/ping.sh": File.program(join(__dirname, "ping.sh")) },
  command: ["sh", "/ping.sh"],
});

app.synth();
