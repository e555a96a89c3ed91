/**
 * YARN on five hosts behind a firewall: Hadoop's examples and streaming jobs, locality switched on and
 * off, runs that fail or are stopped, and hosts that die in the middle of a job.
 */
import { loadavg } from "node:os";
import { join } from "node:path";
import { Constraint, Duration, File, Size } from "@covey/constructs";
import type { Cluster, Yarn, YarnProps } from "@covey/constructs";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import type { LabHost } from "../../../scripts/lab/lab-host";
import { waitFor } from "../../../scripts/wait";
import { openToStrangers } from "../open-ports";
import { expectDone } from "../terraform-project";
import { HadoopLab } from "./hadoop-lab";

jest.setTimeout(900_000);

const place = new HadoopLab({ attributes: (host) => ({ rack: host < "h3" ? "left" : "right" }) });
const { lab } = place;
const examples = "/opt/hadoop/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.4.2.jar";
const filesPerHost = 8;
const files = 5 * filesPerHost;
const rows = 200_000;

/** This host never dies. It has the only NameNode, the only ZooKeeper, and the jobs' clients. */
const safeHost = "h1";
const onSafeHost = [Constraint.cluster("node", safeHost)];

let haproxy = "";
let wanted: Partial<YarnProps> = {};

function program(cluster: Cluster): void {
  const storage = place.addHdfs(cluster, {
    nameNodes: { constraints: onSafeHost },
    dataNodes: { members: 5, cpus: 0.5 },
    replication: 2,
    rackAttribute: "rack",
  });
  const yarn = cluster.addYarn("yarn", {
    storage,
    zookeeper: place.addZooKeeper(cluster, { constraints: onSafeHost }),
    cpus: 1,
    memory: Size.gibibytes(2),
    taskMemory: Size.mebibytes(512),
    applicationMasterMemory: Size.mebibytes(768),
    masterMemory: Size.gibibytes(1),
    masterConstraints: [Constraint.unlike("node", safeHost)],
    masterReadOnlyRoot: true,
    ...wanted,
  });
  cluster.addLoadBalancer("front", {
    image: place.image(haproxy),
    instances: 1,
    constraints: onSafeHost,
    listeners: [{ port: 80, service: yarn.webPage, users: { admin: "sesame" } }],
  });
  addJobs(cluster, yarn);
}

function addJobs(cluster: Cluster, yarn: Yarn): void {
  const client = { constraints: onSafeHost };
  cluster.addJob("example", yarn.submit({ ...client, jar: examples }));
  cluster.addJob("from-hdfs", yarn.submit({ ...client, jar: "hdfs:///examples.jar" }));
  const streaming = (name: string, mapper: string, settings = {}) => ({
    ...client,
    files: Object.fromEntries(
      ["lengths.sh", "sum.awk", "fail.sh", "wait.sh"].map((file) => [
        file,
        File.from(join(__dirname, "yarn-tasks", file)),
      ]),
    ),
    mapper,
    settings: { "mapreduce.job.maps": "1", ...settings },
    input: "/words/h1-1",
    output: `/tmp/${name}`,
  });
  const jobs = {
    lengths: { ...streaming("lengths", "lengths.sh"), reducer: "awk -f sum.awk" },
    failing: streaming("failing", "fail.sh", { "mapreduce.map.maxattempts": "1" }),
    repeated: {
      ...streaming("repeated", "wait.sh /go-repeated"),
      retries: 1,
      retryDelay: Duration.seconds(1),
    },
    surviving: streaming("surviving", "wait.sh /go-surviving"),
    waiting: streaming("waiting", "wait.sh /never"),
  };
  for (const [name, job] of Object.entries(jobs)) cluster.addJob(name, yarn.submit(job));
}

async function deploy(change: Partial<YarnProps> = {}): Promise<void> {
  wanted = { ...wanted, ...change };
  expectDone(await place.deploy(program));
}

interface Run {
  readonly code: number;
  readonly output: string;
}

async function runJob(job: string, ...args: string[]): Promise<Run> {
  const words = ["run", job, ...(args.length === 0 ? [] : ["--", ...args])];
  const { code, stdout, stderr } = await place.covey.with({ deadlineMs: 850_000 }).tries(...words);
  return { code, output: stdout + stderr };
}

/** The output of a run that has succeeded. */
async function outputOf(running: Promise<Run>): Promise<string> {
  const run = await running;
  if (run.code !== 0) throw new Error(`the run ended with ${run.code}:\n${run.output}`);
  return run.output;
}

function counter(output: string, name: string): string {
  return new RegExp(`\\t${name}=(\\d+)`).exec(output)?.[1] ?? "0";
}

const patience = { deadlineMs: 300_000, everyMs: 1000 };

/** Asks the active ResourceManager through the load balancer. */
function ask<T>(path: string): Promise<T> {
  return waitFor(`an answer to ${path}`, patience, async () => {
    const answer = await fetch(`http://${lab.host(safeHost).address}/ws/v1/cluster/${path}`, {
      headers: { authorization: `Basic ${btoa("admin:sesame")}`, accept: "application/json" },
      redirect: "error",
      signal: AbortSignal.timeout(10_000),
    });
    return answer.ok ? answer.json() : undefined;
  }) as Promise<T>;
}

interface Application {
  readonly id: string;
  readonly state: string;
  readonly progress: number;
  readonly runningContainers: number;
  readonly applicationTags: string;
  readonly amHostHttpAddress?: string;
  readonly timeouts: { readonly timeout: readonly { remainingTimeInSeconds: number }[] };
}

/** The applications of a job's runs, the oldest first. */
async function applicationsOf(job: string): Promise<Application[]> {
  const { apps } = await ask<{ apps: { app?: Application[] } | null }>("apps");
  const own = (apps?.app ?? []).filter((one) => one.applicationTags.includes(`${job}/`));
  return own.sort((a, b) => a.id.localeCompare(b.id));
}

function applicationOf(job: string, isAwaited: (one: Application) => boolean) {
  return waitFor(`an application of '${job}'`, patience, async () =>
    (await applicationsOf(job)).find(isAwaited),
  );
}

const hasTask = ({ state, runningContainers }: Application): boolean =>
  state === "RUNNING" && runningContainers > 1;

interface NodeManager {
  readonly nodeHostName: string;
  readonly nodeHTTPAddress: string;
  readonly rack: string;
  readonly numContainers: number;
  readonly totalResource: { readonly memory: number };
}

async function nodeManagers(): Promise<NodeManager[]> {
  const { nodes } = await ask<{ nodes: { node?: NodeManager[] } | null }>("nodes?states=RUNNING");
  return nodes?.node ?? [];
}

/** YARN calls a node by its reverse name, such as `h2.node.dc1.consul`, or else by its address. */
function hostOf(hostAndPort = ""): string {
  const [host = ""] = hostAndPort.split(":");
  const isIt = ({ name, address }: LabHost) => host === address || host.split(".")[0] === name;
  return lab.hosts.find(isIt)?.name ?? host;
}

function oneOnEachHost(): Promise<NodeManager[]> {
  return waitFor("one NodeManager on each host", patience, async () => {
    const all = await nodeManagers();
    const hosts = all.map((one) => hostOf(one.nodeHostName)).sort();
    return hosts.join() === "h1,h2,h3,h4,h5" ? all : undefined;
  });
}

async function activeHost(): Promise<string> {
  const answer = await place.shellIn("data-namenode", "getent hosts yarn--active.service.consul");
  return hostOf(answer.split(" ")[0]);
}

async function taskIds(service: string): Promise<string[]> {
  return (await place.running(service)).map(({ id }) => id).sort();
}

function problem(text: string): Promise<string> {
  return waitFor(`the problem '${text}'`, patience, async () => {
    const { stdout } = await place.covey.tries("problems", "--json");
    return stdout.includes(text) ? stdout : undefined;
  });
}

function report(what: string): void {
  process.stderr.write(`yarn: ${what} (load ${loadavg()[0]?.toFixed(1)})\n`);
}

const secondsSince = (ms: number): string => `${((performance.now() - ms) / 1000).toFixed(0)} s`;

/** Reports a case's end at once, and saves the containers' logs if it has failed. */
function logged(body: () => Promise<void>): () => Promise<void> {
  return async () => {
    const name = expect.getState().currentTestName ?? "";
    const startedMs = performance.now();
    try {
      await body();
      report(`${name}: ${secondsSince(startedMs)}`);
    } catch (error) {
      report(`${name}: ${String(error)}`);
      await place.saveLogs(name);
      throw error;
    }
  };
}

/** Counts the words of all files, and returns the job's output. */
async function countWords(output: string, ...options: string[]): Promise<string> {
  const text = await outputOf(runJob("example", "wordcount", ...options, "/words", output));
  expect(text).toContain("map 100% reduce 100%");
  const ofHosts = lab.hosts.map(({ name }) => `${name}\t${filesPerHost}\n`).join("");
  expect(await place.dfs(`-cat '${output}/part-*'`)).toBe(
    `be\t${2 * files}\n${ofHosts}not\t${files}\nor\t${files}\nto\t${2 * files}\n`,
  );
  return text;
}

/** Hadoop's counter needs the blocks' hosts, so this compares the tasks' logs with HDFS' own list. */
async function tasksBesideTheirFile(output: string): Promise<boolean[]> {
  const blocks = await place.shellIn("data-namenode", "hdfs fsck /words -files -blocks -locations");
  const holds = (host: string, file: string): boolean =>
    new RegExp(`^${file} .*\\n.*\\[${lab.host(host).address}:`, "m").test(blocks);
  const id = /application_\d+_\d+/.exec(output)?.[0] ?? "";
  const logs = `yarn logs -applicationId ${id} -log_files syslog | grep -E '^Container: |Processing split: '`;
  return waitFor("the logs of all map tasks", patience, async () => {
    const text = await place.shellIn("yarn", logs);
    const tasks = [...text.matchAll(/^Container: \S+ on (\S+)_\d+\n.*(\/words\/[\w-]+):/gm)];
    if (tasks.length < files) return undefined;
    return tasks.map(([, node, file = ""]) => holds(hostOf(node), file));
  });
}

beforeAll(async () => {
  haproxy = await ensureHaproxyImage(() => undefined);
  await place.start([haproxy]);
});
afterAll(() => place.down());

it(
  "is deployed with a NodeManager beside each DataNode, in its rack",
  logged(async () => {
    await deploy();
    expectDone(await place.project.plan());
    const racks = (await oneOnEachHost()).map((one) => `${hostOf(one.nodeHostName)}${one.rack}`);
    expect(racks.sort()).toEqual(["h1/left", "h2/left", "h3/right", "h4/right", "h5/right"]);
    // A file's first copy stays on the writer's node, so every node writes a part.
    await place.dfs("-mkdir /words");
    const dataNodes = await place.running("data-datanode");
    const write = `cd "$(mktemp -d)"; for n in $(seq ${filesPerHost}); do echo "to be or not to be $COVEY_NODE" >"$COVEY_NODE-$n"; done; hdfs dfs -put ./* /words`;
    await Promise.all(dataNodes.map(({ id }) => place.covey("exec", id, "bash", "-c", write)));
  }),
);

it(
  "runs wordcount with 95 % of its map tasks beside their data",
  logged(async () => {
    const output = await countWords("/tmp/locality-on");
    const local = Number(counter(output, "Data-local map tasks"));
    const launched = Number(counter(output, "Launched map tasks"));
    report(`locality on: ${local} of ${launched} map tasks ran on a node with their block`);
    expect(launched).toBeGreaterThanOrEqual(files);
    expect(local / launched).toBeGreaterThanOrEqual(0.95);
  }),
);

it(
  "runs far fewer map tasks beside their data if the job names no hosts",
  logged(async () => {
    const output = await countWords("/tmp/locality-off", "-Dmapreduce.job.max.split.locations=0");
    const tasks = await tasksBesideTheirFile(output);
    const local = tasks.filter(Boolean).length;
    report(`locality off: ${local} of ${tasks.length} map tasks ran on a node with their block`);
    // Two of five nodes have each block, so chance gives 40 %.
    expect(local / tasks.length).toBeGreaterThan(0.1);
    expect(local / tasks.length).toBeLessThan(0.75);
  }),
);

it(
  "updates only the ResourceManagers to switch the wait for locality off",
  logged(async () => {
    const [masters, workers] = [await taskIds("yarn"), await taskIds("yarn-nodemanager")];
    await deploy({ localityWait: Duration.seconds(0) });
    expect((await taskIds("yarn")).filter((id) => masters.includes(id))).toEqual([]);
    expect(await taskIds("yarn-nodemanager")).toEqual(workers);
    await oneOnEachHost();
  }),
);

it(
  "sorts rightly although the active ResourceManager's host dies",
  logged(async () => {
    await place.dfs(`-put ${examples} /examples.jar`);
    const generated = await outputOf(
      runJob("from-hdfs", "teragen", "-Dmapreduce.job.maps=5", `${rows}`, "/tmp/unsorted"),
    );
    const options = [
      "-Dmapreduce.input.fileinputformat.split.maxsize=1400000",
      "-Dmapreduce.job.reduces=2",
      "-Dmapreduce.terasort.use.terascheduler=false",
      "-Dmapreduce.terasort.output.replication=2",
    ];
    const host = await activeHost();
    const sorting = runJob("example", "terasort", ...options, "/tmp/unsorted", "/tmp/sorted");
    await applicationOf("example", (one) => hasTask(one) && one.progress > 15);
    const killedMs = performance.now();
    await lab.host(host).kill();
    try {
      await ask("metrics");
      report(`the standby is active ${secondsSince(killedMs)} after the host's death`);
      const sorted = await outputOf(sorting);
      report(`terasort has ended ${secondsSince(killedMs)} after the host's death`);
      expect(counter(sorted, "Reduce output records")).toBe(`${rows}`);
      await outputOf(runJob("example", "teravalidate", "/tmp/sorted", "/tmp/verdict"));
      const checksum = BigInt(counter(generated, "CHECKSUM")).toString(16);
      expect(await place.dfs("-cat '/tmp/verdict/part-*'")).toBe(`checksum\t${checksum}\n`);
    } finally {
      await lab.boot(host);
    }
    await oneOnEachHost();
  }),
);

it(
  "runs a streaming job, whose logs a user can read afterwards",
  logged(async () => {
    const output = await outputOf(runJob("lengths"));
    expect(counter(output, "Reduce input records")).toBe("7");
    const lines = (await place.dfs("-cat '/tmp/lengths/part-*'")).trim().split("\n");
    expect(lines.sort()).toEqual(["2\t6", "3\t1"]);
    const { id } = await applicationOf("lengths", ({ state }) => state === "FINISHED");
    await waitFor("the reducer's log", patience, async () => {
      const logs = await place.shellIn("yarn", `yarn logs -applicationId ${id} -log_files syslog`);
      return logs.includes("sum.awk");
    });
    const metrics = await place.shellIn("yarn", 'curl -sf "http://$YARN_ACTIVE:8088/prom"');
    expect(metrics).toMatch(/^cluster_metrics_num_active_n_ms\{.*\} 5$/m);
  }),
);

it(
  "fails a run with its task's log, and one whose tasks fit on no node",
  logged(async () => {
    const tooLarge = ["wordcount", "-Dmapreduce.map.memory.mb=9000", "/words/h1-1", "/tmp/large"];
    const [failed, large] = await Promise.all([runJob("failing"), runJob("example", ...tooLarge)]);
    expect(failed.output).toContain("the mapper gives up after 1 lines");
    expect(failed.code).toBe(1);
    expect(large.output).toContain("MAP capability is more than the supported max");
    expect(large.code).toBe(1);
  }),
);

it(
  "kills the application of a lost client before the run is repeated",
  logged(async () => {
    const running = runJob("repeated");
    const hasLease = (one: Application) =>
      (one.timeouts.timeout[0]?.remainingTimeInSeconds ?? 0) > 0;
    const first = await applicationOf("repeated", (one) => hasTask(one) && hasLease(one));
    expect(await openToStrangers(lab)).toEqual([`${safeHost}:80`]);
    await lab.host(safeHost).shell("docker kill $(docker ps --quiet --filter name=repeated)");
    await applicationOf("repeated", ({ id }) => id !== first.id);
    expect((await applicationsOf("repeated"))[0]?.state).toBe("KILLED");

    // The NodeManager that runs its task is stopped, and serves it to its end.
    const second = await applicationOf("repeated", hasTask);
    const isBusy = (one: NodeManager) =>
      one.numContainers > (one.nodeHTTPAddress === second.amHostHttpAddress ? 1 : 0);
    const host = hostOf((await nodeManagers()).find(isBusy)?.nodeHostName);
    const task = (await place.running("yarn-nodemanager")).find(({ node }) => node === host);
    const stopped = place.covey("kill", task?.id ?? "");
    await waitFor("a NodeManager without room", patience, async () =>
      (await nodeManagers()).find(({ totalResource }) => totalResource.memory === 0),
    );
    await place.dfs("-touchz /go-repeated");
    expect(counter(await outputOf(running), "Launched map tasks")).toBe("1");
    await stopped;
    await oneOnEachHost();
  }),
);

it(
  "finishes a job whose application master's host dies",
  logged(async () => {
    const running = runJob("surviving");
    const { amHostHttpAddress } = await applicationOf("surviving", hasTask);
    const host = hostOf(amHostHttpAddress);
    const killedMs = performance.now();
    // The safe host loses only its NodeManager, which falls silent in the same way for YARN.
    if (host === safeHost)
      await lab.host(host).shell("docker kill $(docker ps --quiet --filter name=nodemanager)");
    else await lab.host(host).kill();
    try {
      // The host may have had Covey's master, whose successor lists no tasks for some seconds.
      await waitFor("the task's release", patience, () =>
        place.shellIn("data-namenode", "hdfs dfs -touchz /go-surviving"),
      );
      await outputOf(running);
      report(`the job has ended ${secondsSince(killedMs)} after its master's death on ${host}`);
      expect(await place.dfs("-cat '/tmp/surviving/part-*'")).toContain("to be or not to be h1");
    } finally {
      if (host !== safeHost) await lab.boot(host);
    }
    await oneOnEachHost();
  }),
);

it(
  "reports a full disk, and an application that finds no room until it is stopped",
  logged(async () => {
    await deploy({ nodeManagers: 1 });
    const inNodeManager = (script: string) => place.shellIn("yarn-nodemanager", script);
    await waitFor("one NodeManager", patience, async () => (await nodeManagers()).length === 1);
    await inNodeManager(
      "fallocate --length $(($(df --output=avail -k /var/tmp | tail -n 1) - 900000))KiB /var/tmp/filler",
    );
    expect(await problem("takes no containers")).toContain("usable space is below");
    const running = runJob("waiting");
    const { id } = await applicationOf("waiting", () => true);
    expect(await problem("applications wait for containers")).toContain(id);
    const [run] = await place.covey.json("runs", "waiting");
    await place.covey("stop", "waiting", run?.id ?? "");
    expect((await running).output).toContain(`${id} waits for its application master`);
    await applicationOf("waiting", ({ state }) => state === "KILLED");
    await inNodeManager("rm /var/tmp/filler");
    await waitFor("room again", patience, async () => (await nodeManagers()).length === 1);
  }),
);

it(
  "leaves nothing behind",
  logged(async () => {
    expectDone(await place.project.destroy());
    for (const host of lab.hosts) {
      expect(await host.shell("find /var/lib/covey -mindepth 3")).toBe("");
      expect(await host.shell("docker ps --all --quiet")).toBe("");
    }
  }),
);
