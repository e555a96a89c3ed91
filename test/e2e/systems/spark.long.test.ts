/**
 * Spark on five hosts: alone and with ZooKeeper, updated under a job, and with the hosts of a worker
 * and of the leading master killed in the middle of one.
 */
import { Resolver } from "node:dns/promises";
import { join } from "node:path";
import { Constraint, Duration, File, Size } from "@covey/constructs";
import type { Cluster, Spark, SparkProps } from "@covey/constructs";
import type { TaskView } from "../../../agent/src/contract/views";
import { attempt } from "../../../scripts/command";
import type { CommandResult } from "../../../scripts/command";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { ensureSparkImage } from "../../../scripts/images/spark-image";
import { ensureZooKeeperImage } from "../../../scripts/images/zookeeper-image";
import { projectEnvironment } from "../../../scripts/project-environment";
import { waitFor } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { expectDone } from "../terraform-project";
import { Gates } from "./spark-gates";
import type { Gate } from "./spark-gates";

jest.setTimeout(900_000);

const place = new LabCluster({ voters: 5, memory: Size.gibibytes(8) });
const { lab } = place;
const gates = new Gates();
const images = { spark: "", zookeeper: "", haproxy: "" };
const count = 200_000;
const mapTasks = 10;

/** This host has a worker and nothing else, so its death and the leader's cost ZooKeeper one member. */
const workerHost = "h4";
const notOnWorkerHost = [Constraint.unlike("node", workerHost)];

/** The program's present settings. Each test changes a part of them. */
const wanted = {
  spark: { workers: 1, webPassword: 'it\'s "a" pass:word ü' } as SparkProps,
  hasZooKeeper: false,
  driverHost: "h5",
};

function program(cluster: Cluster): void {
  const zookeeper = wanted.hasZooKeeper && {
    zookeeper: cluster.addZooKeeper("zk", {
      image: place.image(images.zookeeper),
      constraints: notOnWorkerHost,
      readOnlyRoot: true,
      size: Size.mebibytes(300),
      form: "directory",
      onDestroy: "delete",
      deleteAfter: Duration.seconds(0),
    }),
  };
  const spark = cluster.addSpark("spark", {
    image: place.image(images.spark),
    masterConstraints: notOnWorkerHost,
    masterReadOnlyRoot: true,
    replaceAfter: Duration.seconds(5),
    ...zookeeper,
    ...wanted.spark,
  });
  cluster.addLoadBalancer("front", {
    image: place.image(images.haproxy),
    instances: 2,
    constraints: notOnWorkerHost,
    listeners: [{ port: 80, service: spark.webPage }],
  });
  addJobs(cluster, spark);
}

function addJobs(cluster: Cluster, spark: Spark): void {
  const squares = {
    application: "/opt/jobs/squares.py",
    args: [`${count}`],
    files: { "/opt/jobs/squares.py": File.from(join(__dirname, "spark-squares.py")) },
    constraints: [Constraint.cluster("node", wanted.driverHost)],
    // Two drivers must fit beside all else that their host may have.
    cpus: 0.5,
    container: { cpuHardLimit: false },
  };
  cluster.addJob("squares", spark.submit(squares));
  cluster.addJob("late", spark.submit(squares));
  cluster.addJob(
    "pi",
    spark.submit({
      application: "local:///opt/spark/examples/src/main/python/pi.py",
      cores: 1,
    }),
  );
  const withoutSecret = { "spark.authenticate": "false", "spark.network.crypto.enabled": "false" };
  cluster.addJob("stranger", spark.submit({ ...squares, conf: withoutSecret }));
}

async function deploy(change: SparkProps = {}): Promise<void> {
  wanted.spark = { ...wanted.spark, ...change };
  place.write(program);
  // An update with a failover can outlast the deadline of `apply`.
  expectDone(await place.project.start("apply", "-auto-approve").ended);
}

function runJob(...words: string[]): Promise<CommandResult> {
  const options = { cwd: place.project.dir, env: projectEnvironment(), deadlineMs: 850_000 };
  return attempt("covey", ["run", ...words], options);
}

/** Expects the sums of spark-squares.py, computed here without Spark. */
function expectSums({ code, stdout, stderr }: CommandResult, exitCode = 0): void {
  const sums = Array.from({ length: 10 }, () => 0n);
  for (let number = 1; number <= count; number++)
    sums[number % 10] = (sums[number % 10] ?? 0n) + BigInt(number) ** 2n;
  expect(stdout + stderr).toContain(`sums: ["${sums.join('", "')}"]`);
  expect(code).toBe(exitCode);
}

/** Spark gives up on a dead executor only after its network timeout of two minutes. */
function eventually<T>(what: string, look: () => Promise<T | undefined>): Promise<T> {
  return waitFor({ what, deadlineMs: 420_000, everyMs: 1000 }, look);
}

function reached(gate: Gate, nodes = 1): Promise<true> {
  return eventually(`tasks of ${nodes} nodes at the gate '${gate}'`, () =>
    Promise.resolve(new Set(gates.arrivals(gate)).size >= nodes || undefined),
  );
}

function resolver(): Resolver {
  const dns = new Resolver({ timeout: 500, tries: 1 });
  dns.setServers(lab.hosts.filter(({ isUp }) => isUp).map(({ address }) => address));
  return dns;
}

async function hostsOf(service: string): Promise<string[]> {
  const addresses = await resolver().resolve4(`${service}.service.consul`);
  return lab.hosts.filter((one) => addresses.includes(one.address)).map(({ name }) => name);
}

function leaderHost(): Promise<string> {
  return eventually("a leader on a host that is up", async () =>
    (await hostsOf("spark--leader")).find((name) => lab.host(name).isUp),
  );
}

async function runningTasks(service: string): Promise<TaskView[]> {
  const tasks = JSON.parse(await place.covey("tasks", service, "--json")) as TaskView[];
  return tasks.filter(({ state }) => state === "TASK_RUNNING");
}

function get(url: string, password = wanted.spark.webPassword): Promise<Response> {
  const authorization = `Basic ${Buffer.from(`spark:${password}`).toString("base64")}`;
  return fetch(url, { headers: { authorization }, signal: AbortSignal.timeout(20_000) });
}

async function front(): Promise<string> {
  const name = (await hostsOf("front")).find((one) => lab.host(one).isUp);
  return `http://${lab.host(name ?? "").address}`;
}

interface MasterPage {
  readonly workers: readonly { id: string; host: string; state: string }[];
  readonly activeapps: readonly { id: string; name: string }[];
  readonly completedapps: readonly { name: string }[];
}

/** The leader's page, through the load balancer. */
function masterPage(): Promise<MasterPage> {
  return eventually("the leader's page", async () => {
    const answer = await get(`${await front()}/json/`);
    return answer.ok ? ((await answer.json()) as MasterPage) : undefined;
  });
}

function aliveWorkers(number: number): Promise<MasterPage["workers"]> {
  return eventually(`${number} workers that the leader knows`, async () => {
    const alive = (await masterPage()).workers.filter(({ state }) => state === "ALIVE");
    return alive.length === number ? alive : undefined;
  });
}

async function expectEmptyPlan(): Promise<void> {
  expectDone(await place.project.plan());
}

function report(what: string, sinceMs: number): void {
  process.stderr.write(
    `spark: ${what} after ${((performance.now() - sinceMs) / 1000).toFixed(1)} s\n`,
  );
}

beforeAll(async () => {
  images.spark = await ensureSparkImage(() => undefined);
  images.zookeeper = await ensureZooKeeperImage(() => undefined);
  images.haproxy = await ensureHaproxyImage(() => undefined);
  await place.up(5, Object.values(images));
  await gates.listen(lab.plan.machine);
});
afterAll(async () => {
  gates.stop();
  await place.down();
});

describe("without ZooKeeper", () => {
  let stranger: Promise<CommandResult>;

  it("is deployed with one master and one worker, and runs Spark's own example", async () => {
    await deploy();
    await expectEmptyPlan();
    // It takes a minute to give up, so a later test waits for it.
    stranger = runJob("stranger");
    const { code, stdout } = await runJob("pi");
    expect(stdout).toMatch(/Pi is roughly 3\.1/);
    expect(code).toBe(0);
  });

  describe("while an application runs", () => {
    let running: Promise<CommandResult>;

    beforeAll(async () => {
      gates.reset("squaring");
      running = runJob("squares", "--env", "EXIT_CODE=7", "--", gates.url);
      await reached("squaring");
    });

    it("shows the pages of master, worker and application through one listener", async () => {
      const { workers, activeapps } = await masterPage();
      const pages = {
        "/": "Spark Master at spark://",
        [`/proxy/${workers[0]?.id}/`]: "Spark Worker at",
        [`/proxy/${activeapps[0]?.id}/jobs/`]: "Active Jobs",
      };
      for (const [path, text] of Object.entries(pages))
        expect(await (await get((await front()) + path)).text()).toContain(text);
    });

    it("serves metrics at the addresses that DNS gives to Prometheus", async () => {
      const metrics = {
        spark: 'metrics_master_aliveWorkers_Value{type="gauges"} 1',
        "spark-worker": 'metrics_worker_coresUsed_Value{type="gauges"} 1',
      };
      for (const [service, line] of Object.entries(metrics)) {
        const [record] = await resolver().resolveSrv(`${service}.service.consul`);
        const [address] = await resolver().resolve4(record?.name ?? "");
        const answer = await get(`http://${address}:${record?.port}/metrics/prometheus/`);
        expect(await answer.text()).toContain(line);
      }
      const [application] = (await masterPage()).activeapps;
      const path = `/proxy/${application?.id}/metrics/executors/prometheus/`;
      expect(await (await get((await front()) + path)).text()).toContain("executor_activeTasks");
    });

    it("answers HTTP on no port without the password", async () => {
      const statuses: number[] = [];
      for (const host of lab.hosts) {
        const listening = await host.shell(
          "ss --no-header --listening --tcp --numeric --processes",
        );
        const ofJava = listening.split("\n").filter((line) => line.includes('"java"'));
        const ports = ofJava.map((line) => /:(\d+) /.exec(line)?.[1]);
        for (const port of ports) {
          const answer = await get(`http://${host.address}:${port}/`, "wrong").catch(() => {
            // Spark's own protocol, or a port on the loopback address.
          });
          if (answer) statuses.push(answer.status);
        }
      }
      // The stranger's driver has a page, too, until it gives up.
      expect(statuses.length).toBeGreaterThanOrEqual(3);
      expect(new Set(statuses)).toEqual(new Set([401]));
      expect((await fetch(await front())).status).toBe(401);
    });

    it("has its credentials in no command line and no log", async () => {
      const [worker] = await runningTasks("spark-worker");
      const secret = await place.covey(
        "exec",
        worker?.id ?? "",
        "cat",
        "/run/secrets/spark-secret",
      );
      expect(secret).toMatch(/^[0-9a-f]{64}$/);
      const commands = await Promise.all(lab.hosts.map((host) => host.shell("ps -eww -o args")));
      const logs = ["spark", "spark-worker", "squares"].map((name) => place.covey("logs", name));
      const seen = [...commands, ...(await Promise.all(logs))].join("\n");
      expect(seen).toContain("CoarseGrainedExecutorBackend");
      expect(seen).not.toContain(secret);
      expect(seen).not.toContain(wanted.spark.webPassword);
    });

    it("refuses an application without the secret", async () => {
      const { code, stdout, stderr } = await stranger;
      expect(stdout + stderr).toContain("All masters are unresponsive");
      expect(code).not.toBe(0);
      const { activeapps, completedapps } = await masterPage();
      expect([...activeapps, ...completedapps].map(({ name }) => name)).toEqual([
        "squares",
        "PythonPi",
      ]);
    });

    it("keeps the application when the master restarts, and passes on its exit code", async () => {
      const [before] = await runningTasks("spark");
      await place.covey("restart", "spark");
      await eventually("the new master to know the application", async () => {
        const [master] = await runningTasks("spark");
        const isNew = master?.healthy && master.id !== before?.id;
        return (isNew && (await masterPage()).activeapps.length === 1) || undefined;
      });
      gates.open("squaring");
      expectSums(await running, 7);
    });
  });
});

describe("with ZooKeeper", () => {
  it("grows to three masters and two workers", async () => {
    wanted.hasZooKeeper = true;
    await deploy({ workers: 2 });
    await aliveWorkers(2);
    expect(await hostsOf("spark")).toHaveLength(3);
    expect(await hostsOf("spark--leader")).toHaveLength(1);
    await expectEmptyPlan();
  });

  it("replaces all masters and workers under an application, which computes nothing twice", async () => {
    gates.reset("between");
    const running = runJob("squares", "--", gates.url);
    await reached("between");
    const services = ["spark", "spark-worker"];
    const tasks = async () => (await Promise.all(services.map(runningTasks))).flat();
    const before = (await tasks()).map(({ id }) => id);
    const startedMs = performance.now();
    await deploy({ conf: { "spark.deploy.retainedApplications": "50" } });
    report("update done", startedMs);
    expect((await tasks()).filter(({ id }) => before.includes(id))).toEqual([]);
    gates.open("between");
    expectSums(await running);
    expect(gates.arrivals("squaring")).toHaveLength(mapTasks);
  });

  it("grows to a worker on every node, without a restart of the others", async () => {
    const before = await aliveWorkers(2);
    const leader = await leaderHost();
    wanted.driverHost = leader === "h5" ? "h1" : "h5";
    await deploy({ workers: "everywhere" });
    const after = await aliveWorkers(5);
    expect(after.map(({ id }) => id)).toEqual(expect.arrayContaining(before.map(({ id }) => id)));
  });

  it("ends a job rightly whose worker's host dies, and then the leader's; and the next job", async () => {
    gates.reset("squaring", "first-shuffle", "second-shuffle");
    const first = runJob("squares", "--", gates.url);
    await reached("squaring", 5);
    gates.open("squaring");
    await reached("first-shuffle", 5);

    let killedMs = performance.now();
    await lab.host(workerHost).kill();
    gates.open("first-shuffle");
    await reached("second-shuffle", 4);
    report("a worker's host killed, its part computed again", killedMs);
    expect(gates.arrivals("squaring").length).toBeGreaterThan(mapTasks);

    const oldLeader = await leaderHost();
    killedMs = performance.now();
    await lab.host(oldLeader).kill();
    const second = runJob("late");
    await leaderHost();
    report("the leader's host killed, another master leads", killedMs);
    expect((await masterPage()).activeapps.map(({ name }) => name)).toContain("squares");
    gates.open("second-shuffle");
    expectSums(await first);
    expectSums(await second);
    report("the leader's host killed, both jobs done", killedMs);
  });

  it("replaces the lost master on another host", async () => {
    const hosts = await eventually("three masters on hosts that are up", async () => {
      const up = (await hostsOf("spark")).filter((name) => lab.host(name).isUp);
      return up.length === 3 ? up : undefined;
    });
    const tasks = await runningTasks("spark");
    expect(tasks.map(({ node }) => node).sort()).toEqual(hosts);
    await aliveWorkers(3);
  });

  it("gets the workers of hosts that return", async () => {
    for (const { name, isUp } of lab.hosts) if (!isUp) await lab.boot(name);
    await aliveWorkers(5);
    await eventually("an empty plan", async () => {
      await expectEmptyPlan();
      return true;
    });
  });

  it("shrinks to one master and one worker", async () => {
    await deploy({ masters: 1, workers: 1 });
    // A surplus master does not stop while another one recovers.
    await eventually("one master", async () => (await hostsOf("spark")).length === 1 || undefined);
    await aliveWorkers(1);
    expectSums(await runJob("squares"));
  });
});

it("leaves nothing behind", async () => {
  expectDone(await place.project.destroy());
  for (const host of lab.hosts) {
    expect(await host.shell("find /var/lib/covey -mindepth 3")).toBe("");
    expect(await host.shell("docker ps --all --quiet")).toBe("");
  }
});
