/**
 * Spark on five hosts behind a firewall. Under one application, a host is wrongly taken for dead,
 * then a worker's host dies, and then the leading master's.
 */
import { Constraint, Duration, Size } from "@covey/constructs";
import type { Cluster } from "@covey/constructs";
import { defaultPorts } from "../../../agent/src/contract/limits";
import type { CommandResult } from "../../../scripts/command";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { ensureSparkImage } from "../../../scripts/images/spark-image";
import { ensureZooKeeperImage } from "../../../scripts/images/zookeeper-image";
import { pauseAgentCommand } from "../../../scripts/lab/agents";
import { waitFor } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { openToStrangers } from "../open-ports";
import { expectDone } from "../terraform-project";
import { Gates } from "./spark-gates";
import {
  expectSums,
  frontPlacement,
  lightJava,
  mapTasks,
  report,
  sparkIn,
  squaresOn,
  patience,
} from "./spark-lab";

jest.setTimeout(900_000);

const place = new LabCluster({ voters: 5, memory: Size.gibibytes(8), isStranger: true });
const { lab } = place;
const gates = new Gates();
const webPassword = "open sesame";
const { runJob, runningTasks, masterPage, aliveWorkers } = sparkIn(place, webPassword);
const images = { spark: "", zookeeper: "", haproxy: "" };

/** This host has a worker and nothing else, so its death and the leader's cost ZooKeeper one member. */
const workerHost = "h4";
const notOnWorkerHost = [Constraint.unlike("node", workerHost)];

let leader = "";
/** The job whose driver is not on the leader's host. */
let job = "";
let running: Promise<CommandResult>;

function program(cluster: Cluster): void {
  const zookeeper = cluster.addZooKeeper("zk", {
    image: place.image(images.zookeeper),
    constraints: notOnWorkerHost,
    size: Size.mebibytes(300),
    form: "directory",
    onDestroy: "delete",
    deleteAfter: Duration.seconds(0),
  });
  const spark = cluster.addSpark("spark", {
    image: place.image(images.spark),
    workers: "everywhere",
    zookeeper,
    masterConstraints: notOnWorkerHost,
    masterReadOnlyRoot: true,
    replaceAfter: Duration.seconds(45),
    webPassword,
    conf: lightJava,
  });
  cluster.addLoadBalancer("front", {
    image: place.image(images.haproxy),
    ...frontPlacement,
    listeners: [{ port: 80, service: spark.webPage }],
  });
  for (const host of ["h1", "h5"]) cluster.addJob(`squares-${host}`, spark.submit(squaresOn(host)));
}

function leaderHost(): Promise<string> {
  return waitFor("a leader on a host that is up", patience, async () => {
    const { hostname } = new URL((await masterPage()).url);
    return lab.hosts.find(({ address, isUp }) => isUp && address === hostname)?.name;
  });
}

async function mastersLog(): Promise<string> {
  const own = (await runningTasks("spark")).filter(({ node }) => lab.host(node).isUp);
  return (await Promise.all(own.map(({ id }) => place.covey("logs", id)))).join("\n");
}

/** For each worker on a host that is up, the logs of its executors. */
async function executorLogs(): Promise<string[]> {
  const own = (await runningTasks("spark-worker")).filter(({ node }) => lab.host(node).isUp);
  const script = 'cat "$SPARK_HOME"/work-dir/*/*/stderr';
  return Promise.all(own.map(({ id }) => place.covey("exec", id, "sh", "-c", script)));
}

/** Spark goes on without a watch that it cannot load, and recovers two minutes later by itself. */
async function expectExecutorsDidNotWait(): Promise<void> {
  const log = (await executorLogs()).join("\n");
  expect(log.match(/.*(cannot be instantiated|has been quiet for).*/g)).toBeNull();
  expect(log).toContain("ending the connections to it");
}

beforeAll(async () => {
  images.spark = await ensureSparkImage(() => undefined);
  images.zookeeper = await ensureZooKeeperImage(() => undefined);
  images.haproxy = await ensureHaproxyImage(() => undefined);
  await place.up(5, Object.values(images));
  await gates.listen(lab.plan.machine);
  place.write(program);
  expectDone(await place.project.start("apply", "-auto-approve").ended);

  leader = await leaderHost();
  job = leader === "h5" ? "squares-h1" : "squares-h5";
  gates.reset("squaring", "first-shuffle", "second-shuffle");
  running = runJob(job, "--", gates.url);
  await gates.reached("squaring", 5);
  gates.open("squaring");
  await gates.reached("first-shuffle", 5);
});
afterAll(async () => {
  gates.stop();
  await place.down();
});

it("opens no port of a master, worker, driver or executor to strangers", async () => {
  expect(await openToStrangers(lab)).toEqual(["h1:80", "h5:80"]);
});

it("keeps the worker of a host that leaves DNS while it lives", async () => {
  const before = await aliveWorkers(5);
  const host = lab.host(workerHost);
  const agent = (
    await host.shell(`ss --no-header --listening --tcp --processes 'sport = :${defaultPorts.api}'`)
  ).match(/pid=(\d+)/)?.[1];
  await host.shell(pauseAgentCommand(String(agent)));
  try {
    await waitFor("the leader to ask the host's kernel", patience, async () =>
      (await mastersLog()).includes(`${host.address} has left Covey's DNS, but`),
    );
  } finally {
    await host.shell(`kill -CONT ${agent}`);
  }
  await waitFor(
    "the host's return",
    patience,
    async () => (await runningTasks("spark-worker")).length === 5,
  );
  expect((await aliveWorkers(5)).map(({ id }) => id).sort()).toEqual(
    before.map(({ id }) => id).sort(),
  );
  expect(gates.arrivals("squaring")).toHaveLength(mapTasks);
  expect(gates.arrivals("first-shuffle")).toHaveLength(5);
});

it("computes the part of a worker again whose host dies", async () => {
  const killedMs = performance.now();
  await lab.host(workerHost).kill();
  gates.open("first-shuffle");
  await aliveWorkers(4);
  report("a worker's host killed, the leader knows it", killedMs);
  await gates.reached("second-shuffle", 4);
  report("a worker's host killed, its part computed again", killedMs);
  expect(gates.arrivals("squaring").length).toBeGreaterThan(mapTasks);
  expect(await mastersLog()).toContain("removing its workers");
  await expectExecutorsDidNotWait();
});

it("ends the application rightly when the leader's host dies, with a worker", async () => {
  leader = await leaderHost();
  const killedMs = performance.now();
  await lab.host(leader).kill();
  gates.open("second-shuffle");
  const ended = running.finally(() => {
    report("the leader's host killed, the application has ended", killedMs);
  });
  await leaderHost();
  report("the leader's host killed, another master leads", killedMs);
  const result = await ended;
  expectSums(result);
  const { activeapps, completedapps } = await masterPage();
  expect([...activeapps, ...completedapps].map(({ name }) => name)).toEqual([job]);
  // Neither ZooKeeper's session nor Spark's timeouts have decided.
  const output = result.stdout + result.stderr;
  expect(output).toContain("dropping its executors");
  expect(output.match(/.*(Cannot receive any reply|Exception in thread).*/g)).toBeNull();
  const log = await mastersLog();
  expect(log).toContain("The master that was first in line is gone");
  expect(log).toContain("recovering without it");
  await expectExecutorsDidNotWait();
});

it("runs the next application, and replaces the lost master on another host", async () => {
  expectSums(await runJob(job));
  await waitFor("three masters on hosts that are up", patience, async () => {
    const masters = await runningTasks("spark");
    return masters.filter(({ node, healthy }) => healthy && lab.host(node).isUp).length === 3;
  });
  await aliveWorkers(3);
});

it("gets the workers of hosts that return", async () => {
  for (const { name, isUp } of lab.hosts) if (!isUp) await lab.boot(name);
  await aliveWorkers(5);
  await waitFor("an empty plan", patience, async () => {
    expectDone(await place.project.plan());
    return true;
  });
});
