/** The services of Spark's masters, workers and history server. */
import { join } from "node:path";
import {
  atLeast,
  checked,
  Constraint,
  dependOn,
  Duration,
  given,
  Health,
  isLate,
  isRange,
  Load,
  MemberSet,
  Size,
} from "../../kit";
import type { BasicGround, Service, ServiceProps } from "../../kit";
import { superUser } from "../hadoop/installation";
import type { ZooKeeper } from "../zookeeper/zookeeper";
import type { Installation } from "./installation";
import { applicationFiles, programFolder } from "./installation";
import { daemonSettings, historySettings, masterSettings } from "./settings";
import type { Settings } from "./settings";
import { heapMibOf, leastHeapMib } from "./shares";
import type { Share } from "./shares";

const statePath = "/var/lib/spark";
/** A volume has no more members. */
const mastersMost = 32;
const workerHeapMib = 192;
/** A task has 32 ports at most, and the worker itself takes two. */
const executorPortsMost = 30;

/** Masters and workers compute little. With these options they start faster and stay smaller. */
const javaOptions = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"];

/** Longer than the checks' own wget waits. */
const timeoutMs = 8000;

/** A new master or worker may have to wait for a failover. */
const patient = { timeoutMs, graceMs: 360_000, maxFailures: 12 };

/** The verdict falls at the container's start. */
const problems = {
  "slow-recovery": Health.command(run("known-spark.sh"), { intervalMs: 30_000, minFailures: 1 }),
};

/** Where a leader keeps its list of workers and applications for the next leader. */
interface Recovery {
  readonly settings: Settings;
  readonly javaOptions: readonly string[];
  readonly secrets: Readonly<Record<string, string>>;
}

const inVolume: Recovery = {
  settings: { "spark.deploy.recoveryDirectory": `${statePath}/recovery` },
  javaOptions: [],
  secrets: {},
};

function inZooKeeper(name: string, zookeeper: ZooKeeper): Recovery {
  return {
    settings: {
      "spark.deploy.zookeeper.url": zookeeper.connectString,
      "spark.deploy.zookeeper.dir": `/spark/${name}`,
    },
    javaOptions: [zookeeper.javaOptions],
    secrets: zookeeper.clientSecrets(),
  };
}

/**
 * Masters are the members of a volume even with ZooKeeper, where they keep nothing in it: members
 * lie on different nodes, keep their usual ports, and are updated one after the other.
 */
export function addMasters(cluster: BasicGround, spark: Installation): Service {
  const { name, props, title } = spark;
  const { zookeeper, masterMemory = Size.mebibytes(768), replaceAfter = "1m" } = props;
  const heapMib = heapMibOf("master", masterMemory, `${title}: masterMemory`);
  const recovery = zookeeper ? inZooKeeper(name, zookeeper) : inVolume;
  const master = spark.container(["DeadHosts.java"], {
    ...daemonSettings,
    ...masterSettings,
    ...recovery.settings,
  });
  const members = {
    ...given(props, "renamedFrom", "createdAs", "startEmpty"),
    members: numberOfMasters(spark),
    constraints: props.masterConstraints ?? props.constraints ?? [],
    ...(props.masterReadOnlyRoot !== undefined && { readOnlyRoot: props.masterReadOnlyRoot }),
  };
  return new MemberSet(cluster, name, members, {
    ...master,
    kind: "spark",
    title: "Spark",
    disposable: true,
    // Event logs lie in a folder of HDFS.
    keepsFirstName: spark.eventLogs !== undefined,
    members: { default: 1, most: mastersMost },
    cpus: 0.25,
    memory: masterMemory,
    dataAt: statePath,
    volume: {
      size: Size.mebibytes(256),
      backup: false,
      form: "directory",
      replaceAfter,
      // It lists only running processes, which a destroy ends.
      onDestroy: "delete",
      deleteAfter: Duration.seconds(0),
    },
    program: join(programFolder, "master"),
    start: run("start.sh"),
    scratch: { "/tmp": Size.mebibytes(32) },
    after: zookeeper ? [zookeeper.service] : [],
    // The first is the port in DNS, where load balancers and Prometheus look.
    sharedPorts: [spark.webPort, spark.port],
    env: { ...master.env, ...javaEnv(heapMib, recovery.javaOptions) },
    secrets: { ...master.secrets, ...recovery.secrets },
    health: Health.command(run("health.sh"), { ...patient, intervalMs: 5000 }),
    dnsNames: { leader: Health.command(run("leads.sh"), { timeoutMs, intervalMs: 2000 }) },
    problems,
    mayStop: { command: run("may-stop.sh") },
    last: "leader",
    ...(isRange(props.workers) && { loadCommand: run("load.sh") }),
  }).service;
}

function numberOfMasters({ title, props }: Installation): number {
  const masters = atLeast(title, "masters", props.masters ?? (props.zookeeper ? 3 : 1), 1);
  return checked(
    masters,
    () => masters === 1 || props.zookeeper !== undefined,
    () =>
      new Error(
        `${title}: masters is ${masters}, but without ZooKeeper each of them would lead; set zookeeper to the result of addZooKeeper, or leave masters out`,
      ),
  );
}

export function addWorkers(cluster: BasicGround, spark: Installation, masters: Service): Service {
  const { name, props, offer } = spark;
  const { decommissionWithin = Duration.minutes(1) } = props;
  const files = ["worker.sh", "worker-health.sh", "executor/bin/java", ...applicationFiles];
  const worker = spark.withStorage(spark.container(files, daemonSettings));
  const service = cluster.addService(`${name}-worker`, {
    ...worker,
    system: { kind: "Spark", name, ...given(props, "renamedFrom") },
    ...(props.storage && { near: props.storage.dataNodes.volume }),
    ...given(props, "constraints"),
    ...numberOfWorkers(spark),
    ...spark.workerSize,
    container: { entrypoint: run("worker.sh") },
    ports: [{ name: "web", port: 0 }, { name: "rpc", port: 0 }, ...executorPorts(offer)],
    env: {
      ...worker.env,
      ...javaEnv(workerHeapMib),
      // Executors beyond the worker's ports ask for port 0.
      COVEY_CHOSEN_PORTS: "ephemeral",
      SPARK_WORKER_CORES: `${offer.cores}`,
      SPARK_WORKER_MEMORY: `${offer.heapMib}m`,
    },
    // Masters that get or lose their ZooKeeper forget all workers, so new ones must register.
    revision: props.zookeeper ? "with-zookeeper" : "without-zookeeper",
    health: Health.command(run("worker-health.sh"), { ...patient, intervalMs: 10_000 }),
    problems,
    killGraceMs: decommissionWithin.toMilliseconds(),
    update: { atOnce: 1 },
    // A move would end the worker's executors.
    rebalance: false,
  });
  // Nodes pull a large image, and an update takes one worker at a time. An apply that makes no
  // progress fails much sooner.
  service.resource.putTimeouts({ create: "15m", update: "2h" });
  dependOn(service.resource, masters);
  return service;
}

/** A port for each executor that a worker can have at a time. */
function executorPorts({ cores, heapMib }: Share) {
  const length = Math.min(
    isLate(cores) ? Infinity : cores,
    isLate(heapMib) ? Infinity : Math.floor(heapMib / leastHeapMib),
    executorPortsMost,
  );
  return Array.from({ length }, (_, index) => ({ name: `executor-${index}`, port: 0 }));
}

function numberOfWorkers({ name, title, props }: Installation): Partial<ServiceProps> {
  const { workers = props.storage?.dataNodes.members ?? 2 } = props;
  if (workers === "everywhere") return { everywhere: true };
  if (isRange(workers))
    return {
      scale: { downAfter: Duration.seconds(30), ...workers, on: Load.from(name, "/workers") },
      yields: true,
      // When a worker leaves, drivers forget the shuffle output of all workers on its host.
      constraints: [...(props.constraints ?? []), Constraint.unique("node")],
    };
  if (typeof workers !== "number")
    throw new Error(
      `${title}: workers is '${String(workers)}', must be a number, { min, max } or "everywhere"`,
    );
  return { instances: atLeast(title, "workers", workers, 0) };
}

/** It keeps nothing but what it reads from the folder `eventLogs`, so it may start on any node. */
export function addHistory(cluster: BasicGround, spark: Installation, eventLogs: string): Service {
  const { name, props, title } = spark;
  const { historyMemory: memory = Size.gibibytes(1) } = props;
  const heapMib = heapMibOf("history server", memory, `${title}: historyMemory`);
  const own = spark.container(["history.sh", "history-health.sh"], historySettings(eventLogs));
  // Only its owner may read an event log, and applications run as any user.
  const history = spark.withStorage(own, superUser);
  const service = cluster.addService(`${name}-history`, {
    ...history,
    system: { kind: "Spark", name, ...given(props, "renamedFrom") },
    cpus: 0.25,
    memory,
    constraints: props.masterConstraints ?? props.constraints ?? [],
    container: { entrypoint: run("history.sh") },
    ports: [{ name: "web", port: 0 }],
    env: { ...history.env, ...javaEnv(heapMib), SPARK_EVENT_LOGS: eventLogs },
    health: Health.command(run("history-health.sh"), { ...patient, intervalMs: 10_000 }),
  });
  service.resource.putTimeouts({ create: "15m" });
  return service;
}

function run(file: string): string[] {
  return ["bash", `/program/${file}`];
}

function javaEnv(heapMib: number, more: readonly string[] = []): Record<string, string> {
  return {
    SPARK_DAEMON_MEMORY: `${heapMib}m`,
    SPARK_DAEMON_JAVA_OPTS: [...javaOptions, ...more].join(" "),
  };
}
