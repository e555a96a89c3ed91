import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Cluster, File, Health, Host, Schedule } from "@covey/constructs";
import { App, TerraformStack } from "cdktf";

/** `npm run lab -- up` writes down its hosts, their key, and the registry that they pull from. */
const labFile = process.env["LAB_STATE"] ?? join(__dirname, "../../.covey/lab/lab.json");
const lab = JSON.parse(readFileSync(labFile, "utf8")) as {
  keyFile: string;
  registry: string;
  hosts: { address: string; hostKey: string }[];
};
const image = (name: string): string => `${lab.registry}/${name}`;

const app = new App();
const cluster = new Cluster(new TerraformStack(app, "data-platform"), "platform", {
  voters: 5,
  backup: false,
});
const hosts = lab.hosts.map(({ address, hostKey }) =>
  Host.ssh(`root@${address}`, { privateKeyFile: lab.keyFile, hostKey }),
);
cluster.addNodes("node", hosts, { resources: { cpus: 8, memory: "10GiB" } });

// In production, keep the default: a destroy leaves the data on the nodes.
const disposable = { onDestroy: "delete", deleteAfter: "0s" } as const;
const size = "600MiB";

// Each has three members. Without `image`, each runs a public image.
const db = cluster.addPostgres("db", { image: image("covey-postgres:3"), size, ...disposable });
const bus = cluster.addRabbitMQ("bus", { image: image("covey-rabbitmq:2"), size, ...disposable });
const zookeeper = cluster.addZooKeeper("zk", {
  image: image("covey-zookeeper:1"),
  size,
  ...disposable,
});
const hdfs = cluster.addHdfs("data", {
  image: image("covey-hadoop:1"),
  zookeeper,
  nameNodes: { size, memory: "1GiB" },
  journalNodes: { size },
  dataNodes: { size },
  ...disposable,
});
const spark = cluster.addSpark("spark", {
  image: image("covey-spark:1"),
  zookeeper,
  storage: hdfs,
});

const shop = cluster.addService("shop", {
  image: image("covey-example-shop:1"),
  instances: 2,
  cpus: 0.5,
  port: 8000,
  env: { ...db.clientEnv(), ...bus.clientEnv() },
  secrets: { ...db.clientSecrets(), ...bus.clientSecrets() },
  readiness: Health.http("/ready", { timeout: "5s" }),
});
cluster.addLoadBalancer("front", {
  image: image("covey-haproxy:2"),
  instances: hosts.length,
  listeners: [{ port: 80, service: shop }],
});

const orders = "/user/app/orders";
cluster.addJob("archive", {
  image: image("covey-example-shop:1"),
  command: ["python3", "/archive.py", `http://${hdfs.webPage}:9870/webhdfs/v1${orders}`],
  files: { "/archive.py": File.from(join(__dirname, "archive.py")) },
  env: { ...db.clientEnv(), ...hdfs.clientEnv() },
  secrets: db.clientSecrets(),
  schedule: Schedule.cron("45 * * * *", "Asia/Shanghai"),
  retries: 2,
});
cluster.addJob(
  "report",
  spark.submit({
    application: "/opt/jobs/report.py",
    args: [`${hdfs.uri}${orders}`],
    files: { "/opt/jobs/report.py": File.from(join(__dirname, "report.py")) },
    schedule: Schedule.cron("0 3 * * *", "Asia/Shanghai"),
    retries: 2,
  }),
);

app.synth();
