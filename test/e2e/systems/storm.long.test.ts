/**
 * Storm on five hosts: a topology counts numbered messages while the hosts of a supervisor and of the
 * leading nimbus die. Deploys submit, replace, take back and kill topologies.
 */
import { mkdtempSync, writeFileSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { Constraint, Duration, Size } from "@covey/constructs";
import type { Cluster, TopologyProps } from "@covey/constructs";
import type { TaskView } from "../../../agent/src/contract/views";
import { ensureStormImage } from "../../../scripts/images/storm-image";
import { ensureZooKeeperImage } from "../../../scripts/images/zookeeper-image";
import { repository } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { openToStrangers } from "../open-ports";
import { expectDone } from "../terraform-project";
import type { Outcome } from "../terraform-project";
import { TopologyJars } from "./storm-jars";
import { countingWord, Ledger } from "./storm-ledger";

jest.setTimeout(600_000);

const place = new LabCluster({ voters: 5, memory: Size.gibibytes(8), isStranger: true });
const { lab } = place;
const ledger = new Ledger();
const jars = new TopologyJars();
const images = { storm: "", zookeeper: "" };
const messages = 10_000;
const zookeeperPassword = 'a "secret" of ZooKeeper';
const greeting = 'it\'s "ü": #1, \\n';

/** The first host that dies has no member of ZooKeeper. The second has one, and workers too. */
const on = (hosts: string) => [Constraint.like("node", `h[${hosts}]`)];
const supervisorHost = "h4";

/** The program's present settings. Each test changes a part of them. */
const wanted = { nimbusMib: 640, topologies: new Map<string, Partial<TopologyProps>>() };

function program(cluster: Cluster): void {
  const small = {
    readOnlyRoot: true,
    size: Size.mebibytes(300),
    form: "directory",
    onDestroy: "delete",
    deleteAfter: Duration.seconds(0),
  } as const;
  const zookeeper = cluster.addZooKeeper("zk", {
    ...small,
    image: place.image(images.zookeeper),
    constraints: on("123"),
    password: zookeeperPassword,
  });
  const storm = cluster.addStorm("storm", {
    ...small,
    zookeeper,
    image: place.image(images.storm),
    nimbusConstraints: on("23"),
    nimbusMemory: Size.mebibytes(wanted.nimbusMib),
    supervisors: "everywhere",
    constraints: on("234"),
    memory: Size.mebibytes(5 * 384),
    workerMemory: Size.mebibytes(384),
    conf: {
      "topology.message.timeout.secs": 10,
      "topology.max.spout.pending": 200,
      // Idle executors would wake a thousand times a second.
      "topology.bolt.wait.progressive.level2.count": 0,
      "topology.bolt.wait.progressive.level3.sleep.millis": 20,
      "topology.spout.wait.progressive.level3.sleep.millis": 20,
    },
  });
  for (const [name, props] of wanted.topologies)
    storm.addTopology(name, {
      jar: jars.jar("first"),
      mainClass: "CountingTopology",
      args: [...ledger.address, name],
      ...props,
    });
}

function apply(topologies: Record<string, Partial<TopologyProps> | "removed">): Promise<Outcome> {
  for (const [name, props] of Object.entries(topologies))
    if (props === "removed") wanted.topologies.delete(name);
    else wanted.topologies.set(name, props);
  place.write(program);
  // The first deploy can outlast the deadline of `apply`.
  return place.project.start("apply", "-auto-approve").ended;
}

const patience = { deadlineMs: 180_000, everyMs: 1500 };

async function runningTasks(service: string): Promise<TaskView[]> {
  const tasks = await place.covey.json("tasks", service);
  return tasks.filter(({ state, node }) => state === "TASK_RUNNING" && lab.host(node).isUp);
}

async function inService(service: string, ...words: string[]): Promise<string> {
  const [task] = await runningTasks(service);
  return place.covey("exec", task?.id ?? service, ...words);
}

function overview(): Promise<string> {
  return waitFor("an answer of `topologies`", patience, () => inService("storm", "topologies"));
}

/** Waits until the topology is active with all its workers, and returns Storm's id for it. */
function running(name: string): Promise<string> {
  const workers = wanted.topologies.get(name)?.workers ?? 1;
  const line = new RegExp(`^${name}: ACTIVE, ${workers} of ${workers} workers, .* as (\\S+)$`, "m");
  return waitFor(`the topology '${name}'`, patience, async () => line.exec(await overview())?.[1]);
}

async function leaderHost(): Promise<string> {
  const address = /the nimbus (\S+) leads/.exec(await overview())?.[1];
  return lab.hosts.find((host) => host.address === address)?.name ?? "";
}

function readyNimbuses(others: readonly TaskView[] = []): Promise<TaskView[]> {
  return waitFor("two ready nimbuses", patience, async () => {
    const isNew = ({ id }: TaskView): boolean => !others.some((one) => one.id === id);
    const ready = (await runningTasks("storm")).filter((one) => one.healthy && isNew(one));
    return ready.length === 2 ? ready : undefined;
  });
}

async function problems(): Promise<string[]> {
  const all = await place.covey.json("problems");
  return all.map(({ name, message }) => `${name}: ${message}`);
}

function problem(pattern: RegExp): Promise<string> {
  return waitFor(`the problem ${pattern}`, patience, async () =>
    (await problems()).find((one) => pattern.test(one)),
  );
}

async function acknowledged(last: number): Promise<void> {
  ledger.release(last);
  await waitFor(`${last} acknowledgements`, patience, () => ledger.acknowledged.size === last);
}

/** Kills the host while a counter on it holds a message, and others queue up behind that. */
async function killAmid(name: string, last: number, what: string): Promise<void> {
  const host = lab.host(name);
  const held = ledger.held.length;
  ledger.stalled.add(host.address);
  ledger.release(last);
  await waitFor(`a message on ${name}`, patience, () => ledger.held.length > held);
  const killedMs = performance.now();
  await host.kill();
  ledger.stalled.clear();
  const lost = ledger.held.slice(held);
  await waitFor("the lost messages", patience, () => lost.every((one) => ledger.counted.has(one)));
  report(`${what} killed, its messages counted elsewhere`, killedMs);
  await acknowledged(last);
}

function report(what: string, sinceMs: number): void {
  const seconds = ((performance.now() - sinceMs) / 1000).toFixed(1);
  process.stderr.write(`storm: ${what} after ${seconds} s (load ${loadavg()[0]?.toFixed(1)})\n`);
}

/** Makes a case print its time, or save the services' logs if it fails. */
function watched(body: () => Promise<void>): () => Promise<void> {
  return async () => {
    const startedMs = performance.now();
    const name = expect.getState().currentTestName;
    try {
      await body();
      report(`done: ${name},`, startedMs);
    } catch (error) {
      // The run removes its temporary folder when it ends.
      const folder = mkdtempSync(join(repository, ".covey/storm-logs-"));
      for (const part of ["", "-supervisor", "-keeper", "-count", "-idle"]) {
        // A period brings the instances that have ended, too.
        const log = await place.covey("logs", `storm${part}`, "--since", "10m").catch(String);
        writeFileSync(join(folder, `storm${part}.log`), log);
      }
      process.stderr.write(`storm: failed: ${name}; logs are in ${folder}\n${String(error)}\n`);
      throw error;
    }
  };
}

beforeAll(async () => {
  images.storm = await ensureStormImage(() => undefined);
  images.zookeeper = await ensureZooKeeperImage(() => undefined);
  await place.up(5, Object.values(images));
  await Promise.all([ledger.listen(lab.plan.machine), jars.listen(lab.plan.machine)]);
});
afterAll(async () => {
  ledger.stop();
  jars.stop();
  await place.down();
});

it(
  "is deployed with two topologies, which run when the apply ends",
  watched(async () => {
    const count = { workers: 3, conf: { "counter.greeting": greeting } };
    expectDone(await apply({ [countingWord]: count, idle: {} }));
    const text = await inService("storm", "topologies");
    expect(text).toContain("3 supervisors, 4 of 12 slots used");
    expect(text).toContain("count: ACTIVE, 3 of 3 workers");
    expect(text).toContain("idle: ACTIVE, 1 of 1 workers");
    await acknowledged(2000);
    expectDone(await place.project.plan());
  }),
);

it(
  "shows its topologies by storm list, in the logs and in the metrics",
  watched(async () => {
    expect(await inService("storm", "storm", "list")).toMatch(/^count +ACTIVE +\d+ +3 /m);
    const [nimbuses, supervisors] = await Promise.all([
      place.covey("logs", "storm"),
      place.covey("logs", "storm-supervisor"),
    ]);
    expect(nimbuses).toMatch(/desired replication count 2 achieved for topology count-/);
    expect(supervisors).toContain("Starting supervisor with id");
    expect(supervisors).toMatch(/\[count-\S+ \d+\] CountingTopology: the counter is prepared/);
    expect(supervisors).toContain(`prepared with ${greeting}`);
    const commands = await Promise.all(lab.hosts.map((host) => host.shell("ps -eww -o args")));
    expect([nimbuses, supervisors, ...commands].join("\n")).not.toContain("of ZooKeeper");

    const [keeper] = await runningTasks("storm-keeper");
    const address = `${lab.host(keeper?.node ?? "").address}:${keeper?.ports[0]?.hostPort}`;
    const metrics = await lab.host("h1").shell(`curl --silent http://${address}/metrics`);
    expect(metrics).toContain('storm_topology_workers{topology="count"} 3');
    expect(metrics).toMatch(/^storm_topology_acked\{topology="count"\} [1-9]/m);
    expect(await problems()).toEqual([]);
  }),
);

it(
  "is closed to strangers",
  watched(async () => {
    expect(await openToStrangers(lab)).toEqual([]);
  }),
);

it(
  "lists an error and an inactive topology as standing problems",
  watched(async () => {
    ledger.error = "the disk is full";
    await acknowledged(2500);
    await inService("storm", "storm", "deactivate", "idle");
    await problem(/^storm-count: .*an error in 'counter': .*the disk is full/);
    await problem(/^storm-idle: .*'idle' is INACTIVE/);
    expect(await overview()).toMatch(/last error of counter, .*: the disk is full/);
    await inService("storm", "storm", "activate", "idle");
  }),
);

it(
  "loses no message when a supervisor's host dies, and then the leading nimbus'",
  watched(async () => {
    const before = await Promise.all([running("count"), running("idle")]);
    const leader = await leaderHost();
    await killAmid(supervisorHost, 6000, "a supervisor's host");
    await running("count");
    await killAmid(leader, messages, "the leader's host");

    const numbers = Array.from({ length: messages }, (_, index) => index + 1);
    expect([...ledger.counted.keys()].sort((a, b) => a - b)).toEqual(numbers);
    expect(ledger.acknowledgedEarly).toEqual([]);
    expect(await leaderHost()).not.toBe(leader);
    // The topologies' services have died with the hosts, too.
    expect(await Promise.all([running("count"), running("idle")])).toEqual(before);
  }),
);

it(
  "submits a killed topology again while one nimbus is down, which later copies it",
  watched(async () => {
    const before = await running("idle");
    try {
      await inService("storm", "storm", "kill", "idle", "-w", "0");
      await waitFor("a new topology", patience, async () => {
        const text = await overview();
        return text.includes("idle: ACTIVE") && !text.includes(before);
      });
    } finally {
      for (const { name, isUp } of lab.hosts) if (!isUp) await lab.boot(name);
    }
    const jar = `/data/blobs/*/data_${await running("idle")}-stormjar.jar/data`;
    for (const { id } of await readyNimbuses())
      expect(await place.covey("exec", id, "sh", "-c", `sha256sum ${jar}`)).toContain(
        jars.jar("first").sha256,
      );
  }),
);

it(
  "updates the leader last, and replaces topologies whose settings or jar change",
  watched(async () => {
    const before = await Promise.all([running("count"), running("idle")]);
    const [leader, nimbuses] = [await leaderHost(), await readyNimbuses()];
    wanted.nimbusMib = 704;
    expectDone(await apply({ count: { workers: 1 }, idle: { jar: jars.jar("second") } }));
    const text = await overview();
    expect(text).toContain("count: ACTIVE, 1 of 1 workers");
    expect(text).toContain("idle: ACTIVE, 1 of 1 workers");
    for (const id of before) expect(text).not.toContain(id);
    // The other nimbus has taken over at the end of the update.
    await readyNimbuses(nimbuses);
    expect(await leaderHost()).not.toBe(leader);
    expect((await problems()).filter((one) => one.includes("topology"))).toEqual([]);
    await acknowledged(messages + 100);
  }),
);

it(
  "keeps a topology whose new jar is bad, and brings back one whose workers crash",
  watched(async () => {
    const good = Object.fromEntries(wanted.topologies);
    const [count, idle] = await Promise.all([running("count"), running("idle")]);
    const { code, text } = await apply({
      count: { jar: jars.jar("classless") },
      idle: { args: [...ledger.address, "crash"] },
    });
    wanted.topologies = new Map(Object.entries(good));
    expect(text).toContain("Could not find or load main class CountingTopology");
    expect(text).toMatch(/reports an error in 'counter': \S+ the counter cannot start/);
    expect(code).toBe(1);
    expect(await running("count")).toBe(count);
    expect(await running("idle")).not.toBe(idle);
  }),
);

it(
  "kills a topology that is removed, and none that was submitted by hand",
  watched(async () => {
    const jar = ["jar", "/topology.jar", "CountingTopology", ...ledger.address, "hand"];
    await inService("storm-idle", "storm", ...jar);
    const count = await running("count");
    expectDone(await apply({ idle: "removed" }));
    expect(await overview()).not.toContain("idle");
    expect(await running("count")).toBe(count);
    await running("by-hand");
    expectDone(await place.project.plan());
  }),
);

it(
  "recovers when all nimbuses have lost the code",
  watched(async () => {
    const before = await running("count");
    const nimbuses = await readyNimbuses();
    // The nimbuses stand still first, so that neither copies the code back from the other.
    for (const command of ["kill -STOP $(ps -o pid= --ppid 1)", "rm -r /data/blobs"])
      for (const { id } of nimbuses) await place.covey("exec", id, "sh", "-c", command);
    for (const { id, node } of nimbuses)
      await lab.host(node).shell(`docker kill $(docker ps -q --filter label=covey.task=${id})`);
    await problem(/^storm-keeper: .*no nimbus leads/);
    await readyNimbuses(nimbuses);
    expect(await running("count")).not.toBe(before);
    expect(await overview()).not.toContain("by-hand");
    await acknowledged(messages + 200);
  }),
);

it(
  "leaves nothing behind",
  watched(async () => {
    expectDone(await place.project.destroy());
    for (const host of lab.hosts) {
      expect(await host.shell("find /var/lib/covey -mindepth 3")).toBe("");
      expect(await host.shell("docker ps --all --quiet")).toBe("");
    }
  }),
);
