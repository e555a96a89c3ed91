/**
 * Spark on five DataNodes with replication 2, behind a firewall: applications from HDFS, tasks that
 * go to their blocks, and the history server.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Cluster, SparkApplication } from "@covey/constructs";
import { run } from "../../../scripts/command";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { ensureSparkImage } from "../../../scripts/images/spark-image";
import { classPathFor } from "../../../scripts/program-checks/java-libraries";
import { fromDebian } from "../../../scripts/program-checks/tools";
import { waitFor } from "../../../scripts/wait";
import { openToStrangers } from "../open-ports";
import { expectDone } from "../terraform-project";
import { HadoopLab } from "./hadoop-lab";
import { frontPlacement, lightJava, sparkIn, patience } from "./spark-lab";

jest.setTimeout(900_000);

const place = new HadoopLab();
const { lab } = place;
const webPassword = "open sesame";
const { runJob, get, front } = sparkIn(place, webPassword);
const images = { spark: "", haproxy: "" };
const historyPort = 81;

/** Each line has eight bytes, so these lines fill 100 blocks of 1 MiB. */
const blocks = 100;
const lines = (blocks * 1024 * 1024) / 8;

function program(cluster: Cluster): void {
  const storage = place.addHdfs(cluster, { dataNodes: { members: 5 }, replication: 2 });
  const spark = cluster.addSpark("spark", {
    image: place.image(images.spark),
    storage,
    webPassword,
    conf: lightJava,
  });
  cluster.addLoadBalancer("front", {
    image: place.image(images.haproxy),
    ...frontPlacement,
    listeners: [{ port: historyPort, service: spark.historyPage }],
  });
  const addJob = (name: string, application: SparkApplication): void => {
    const conf = {
      "spark.app.name": name,
      "spark.eventLog.compress": "false",
      ...application.conf,
    };
    const driver = { cpus: 0.5 };
    cluster.addJob(name, spark.submit({ ...driver, ...application, conf }));
  };
  const count = { application: "hdfs:///apps/lines.jar", mainClass: "SparkLines" };
  addJob("near", { ...count, args: ["/numbers", "near"] });
  addJob("blind", { ...count, args: ["/numbers", "blind"] });
  addJob("sum", {
    application: "hdfs://data/apps/sum.py",
    args: ["/few", "/tmp/few.parquet"],
    cores: 1,
    env: { HADOOP_USER_NAME: "ada" },
  });
}

async function linesJar(): Promise<Buffer> {
  const source = join(__dirname, "SparkLines.java");
  const folder = mkdtempSync(join(tmpdir(), "covey-spark-jar-"));
  try {
    const options = ["--release", "17", "-cp", await classPathFor([source]), "-d", folder];
    await run(await fromDebian("javac", "default-jdk-headless"), [...options, source]);
    const jar = await fromDebian("jar", "default-jdk-headless");
    await run(jar, ["--create", "--file", "lines.jar", "SparkLines.class"], { cwd: folder });
    return readFileSync(join(folder, "lines.jar"));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function expectJobDone(name: string): Promise<string> {
  const { code, stdout, stderr } = await runJob(name);
  expect(code === 0 ? "done" : stdout + stderr).toBe("done");
  return stdout;
}

function fromHistory(path: string, password = webPassword): Promise<Response> {
  return get(`${front()}:${historyPort}${path}`, password);
}

function idInHistory(name: string): Promise<string> {
  return waitFor(`'${name}' on the history server`, patience, async () => {
    const answer = await fromHistory("/api/v1/applications?status=completed");
    const all = (await answer.json()) as { id: string; name: string }[];
    return all.find((one) => one.name === name)?.id;
  });
}

async function eventLogOf(name: string): Promise<string> {
  return place.dfs(`-cat '/spark-events/spark/*${await idInHistory(name)}/events_*'`);
}

interface SparkEvent {
  readonly Event: string;
  readonly "Stage ID"?: number;
  readonly "Task Info"?: {
    readonly Index: number;
    readonly Locality: string;
    readonly Host: string;
  };
}

/**
 * Runs a job of SparkLines. Returns the shares of its input tasks that ran on a host of their block,
 * and that Spark calls NODE_LOCAL.
 */
async function localSharesOf(name: string): Promise<{ onBlock: number; nodeLocal: number }> {
  const printed = [...(await expectJobDone(name)).matchAll(/^block \d+ on (.+)$/gm)];
  const hostsOfBlocks = printed.map(([, hosts = ""]) => hosts.split(" "));
  expect(hostsOfBlocks.map(({ length }) => length)).toEqual(Array(blocks).fill(2));
  expect(await place.dfs(`-cat /user/app/${name}/part-00000`)).toBe(`lines: ${lines}\n`);
  const events = (await eventLogOf(name))
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as SparkEvent);
  const tasks = events
    .filter((one) => one.Event === "SparkListenerTaskEnd" && one["Stage ID"] === 0)
    .flatMap((one) => one["Task Info"] ?? []);
  expect(tasks).toHaveLength(blocks);
  const nodeLocal = tasks.filter(({ Locality }) => Locality === "NODE_LOCAL").length;
  const onBlock = tasks.filter(({ Index, Host }) => hostsOfBlocks[Index]?.includes(Host)).length;
  process.stderr.write(
    `spark-hdfs: of ${blocks} input tasks of '${name}', ${onBlock} ran on a host of their block, and ${nodeLocal} are NODE_LOCAL\n`,
  );
  return { onBlock: onBlock / blocks, nodeLocal: nodeLocal / blocks };
}

beforeAll(async () => {
  images.spark = await ensureSparkImage(() => undefined);
  images.haproxy = await ensureHaproxyImage(() => undefined);
  await place.start(Object.values(images));
  expectDone(await place.deploy(program));

  const put = (bytes: Buffer, name: string) =>
    `echo ${bytes.toString("base64")} | base64 -d >/tmp/put/apps/${name}`;
  const upload = [
    "mkdir -p /tmp/put/apps /tmp/put/numbers",
    put(await linesJar(), "lines.jar"),
    put(readFileSync(join(__dirname, "spark-sum.py")), "sum.py"),
    "seq 1000 >/tmp/put/few",
    "hdfs dfs -put /tmp/put/* /",
  ];
  await place.shellIn("data-namenode", upload.join("\n"));
  // A DataNode keeps one copy of all that is written on its node, so each writes a fifth.
  const write = `head -n ${lines / 5} < <(yes 1234567) | hdfs dfs -D dfs.blocksize=1m -put - /numbers/$HOST`;
  const dataNodes = await place.running("data-datanode");
  await Promise.all(dataNodes.map(({ id }) => place.covey("exec", id, "bash", "-c", write)));
});
afterAll(() => place.down());

it("has a worker on the node of each DataNode", async () => {
  const nodesOf = async (service: string) =>
    (await place.running(service)).map(({ node }) => node).sort();
  expect(await nodesOf("spark-worker")).toEqual(lab.hosts.map(({ name }) => name));
  expect(await nodesOf("data-datanode")).toEqual(await nodesOf("spark-worker"));
});

it("runs a jar from HDFS, and at least 95 % of its input tasks on their block's node", async () => {
  const { onBlock, nodeLocal } = await localSharesOf("near");
  expect(nodeLocal).toBeGreaterThanOrEqual(0.95);
  expect(onBlock).toBe(nodeLocal);
});

it("reads far less from its own node if it does not know where the blocks are", async () => {
  // Two of five hosts have a block, so chance gives 40 %.
  expect((await localSharesOf("blind")).onBlock).toBeLessThan(0.7);
});

it("runs a Python file from HDFS, whose executors write as the job's user", async () => {
  expect(await expectJobDone("sum")).toContain("sum: 500500");
  const owners = await place.dfs("-stat %u '/tmp/few.parquet/part-*'");
  expect(new Set(owners.trim().split("\n"))).toEqual(new Set(["ada"]));
});

it("shows the application of any user on the history server, only with the password", async () => {
  const page = `/history/${await idInHistory("sum")}/jobs/`;
  expect(await (await fromHistory(page)).text()).toContain("Completed Jobs");
  for (const path of ["/", page, "/api/v1/applications"])
    expect((await fromHistory(path, "wrong")).status).toBe(401);
});

it("keeps its credentials out of the event log, which HDFS shows to every node", async () => {
  const secret = await place.shellIn("spark-history", "cat /run/secrets/spark-secret");
  const log = await eventLogOf("sum");
  expect(log).toContain("spark.authenticate.secret");
  expect(log).not.toContain(secret);
  expect(log).not.toContain(webPassword);
});

it("opens only the listener to strangers, and has an empty second plan", async () => {
  expect(await openToStrangers(lab)).toEqual([`h1:${historyPort}`, `h5:${historyPort}`]);
  expectDone(await place.project.plan());
});
