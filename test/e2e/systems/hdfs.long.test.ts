/**
 * HDFS with two NameNodes on five hosts, behind a firewall and with a read-only root. One client
 * writes and reads while a DataNode's host dies, then the active NameNode's, while a NameNode and a
 * JournalNode start empty, and while all members are updated. Then a DataNode leaves and returns.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Constraint, Duration, type HdfsProps, Size } from "@covey/constructs";
import { run } from "../../../scripts/command";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { classPathFor } from "../../../scripts/program-checks/java-libraries";
import { fromDebian } from "../../../scripts/program-checks/tools";
import { inScratch } from "../../../scripts/setup-steps/debian-package";
import { waitFor } from "../../../scripts/wait";
import { openToStrangers } from "../open-ports";
import { expectDone } from "../terraform-project";
import { HadoopLab } from "./hadoop-lab";
import { HdfsProbes, report, patience } from "./hdfs-probes";

jest.setTimeout(1_000_000);

const rackOf = (host: string): string => (host < "h4" ? "left" : "right");
const place = new HadoopLab({ attributes: (host) => ({ rack: rackOf(host) }) });
const { lab } = place;
const probes = new HdfsProbes(place);
const kinds = ["journalnode", "namenode", "datanode"].map((kind) => `data-${kind}`);
/** The client and the load balancer run on this host, which never dies. */
const safe = "h1";
let haproxy: string;
let loadClass: string;
let deadHost: string;
let props: HdfsProps = {};
let hasLoad = true;

function write(form: "failover" | "small" = "failover"): void {
  place.write((cluster) => {
    const zookeeper = place.addZooKeeper(cluster, { members: 3 });
    const hdfs = place.addHdfs(cluster, {
      ...(form === "failover" && { zookeeper }),
      rackAttribute: "rack",
      deadAfter: Duration.seconds(40),
      ...props,
      dataNodes: { members: 5, ...props.dataNodes },
      nameNodes: { constraints: [Constraint.unlike("node", safe)], ...props.nameNodes },
    });
    const constraints = [Constraint.like("node", safe)];
    cluster.addLoadBalancer("front", {
      image: place.image(haproxy),
      constraints,
      listeners: [{ port: 8080, service: hdfs.webPage, users: { ops: "secret" } }],
    });
    // Both clients must fit beside the balancer, a ZooKeeper, and an updated JournalNode and DataNode.
    const client = { image: hdfs.image, cpus: 0.7, memory: Size.mebibytes(384), constraints };
    cluster.addService("load", {
      ...client,
      instances: hasLoad ? 1 : 0,
      env: hdfs.clientEnv(),
      files: { ...hdfs.clientFiles(), "/load.base64": loadClass },
      container: {
        entrypoint: [
          ...["bash", "-c"],
          'base64 -d /load.base64 >/tmp/HdfsLoad.class && exec java -Xmx128m -cp "/tmp:$(hadoop classpath)" HdfsLoad',
        ],
      },
    });
    cluster.addJob("sums", {
      ...client,
      env: hdfs.clientEnv(),
      files: hdfs.clientFiles({ uid: 4711 }),
      container: {
        user: "4711",
        entrypoint: [
          ...["bash", "-c"],
          "cd /tmp && hdfs dfs -get /load && hdfs dfs -put -f load/0 mine && cd load && sha256sum *",
        ],
      },
    });
  });
}

/** Deploys the last props with these changes. */
async function deploy(changes: HdfsProps = {}): Promise<void> {
  props = { ...props, ...changes };
  write();
  expectDone(await place.project.start("apply", "-auto-approve").ended);
}

async function loadLines(): Promise<string[]> {
  const log = await lab.host(safe).shell("docker logs $(docker ps -q -f name=covey-load) 2>&1");
  return log.split("\n");
}

/** Waits until the client has done each of its three things again, and reports its longest pauses. */
async function expectLoadGoesOn(event: string, sinceMs: number): Promise<void> {
  const nowMs = Date.now();
  for (const verb of ["closed", "read", "flushed"]) {
    const times = await waitFor(`the client to print '${verb}' again`, patience, async () => {
      const lines = await loadLines();
      if (lines.some((line) => line.startsWith("FAILED"))) return [];
      const all = lines.filter((line) => line.startsWith(`${verb} `));
      const timesMs = all.map((line) => Number(line.split(" ").at(-1)));
      return timesMs.filter((atMs) => atMs > nowMs).length > 3 ? timesMs : undefined;
    });
    const pauses = times.map((atMs, at) => (atMs < sinceMs ? 0 : atMs - (times[at - 1] ?? atMs)));
    report(`${event}: longest pause of '${verb}'`, Math.max(0, ...pauses));
  }
  expect((await loadLines()).filter((line) => line.startsWith("FAILED"))).toEqual([]);
}

/** A new client under a uid that the image does not know reads every file that was closed. */
async function expectAllFiles(): Promise<void> {
  const closed = (await loadLines()).filter((line) => line.startsWith("closed "));
  const found = new Set((await place.covey("run", "sums")).match(/\w{64} +\d+/g));
  const wanted = closed.map((line) => line.split(" ")).map(([, name, sum]) => `${sum}  ${name}`);
  expect(wanted.length).toBeGreaterThan(3);
  expect(wanted.filter((line) => !found.has(line))).toEqual([]);
}

async function runningIds(): Promise<string[]> {
  const tasks = await Promise.all(kinds.map((name) => place.running(name)));
  return tasks.flat().map(({ id }) => id);
}

async function readyMembers(service: string, count: number, without = ""): Promise<void> {
  await waitFor(`${count} ready members of ${service}`, patience, async () => {
    const ready = (await place.running(service)).filter((one) => one.healthy && one.id !== without);
    return ready.length === count;
  });
}

beforeAll(async () => {
  const source = join(__dirname, "HdfsLoad.java");
  const options = ["--release", "8", "-cp", await classPathFor([source])];
  await inScratch("hdfs-load", async (folder) => {
    await run(await fromDebian("javac", "default-jdk-headless"), [
      ...options,
      "-d",
      folder,
      source,
    ]);
    loadClass = readFileSync(join(folder, "HdfsLoad.class"), "base64");
  });
  haproxy = await ensureHaproxyImage(() => undefined);
  await place.start([haproxy]);
});
afterAll(() => place.down());

it(
  "is deployed by one line, and a client writes at once",
  probes.watched(async () => {
    const sinceMs = Date.now();
    await deploy();
    report("the first deploy", Date.now() - sinceMs);
    await expectLoadGoesOn("no event", sinceMs);
    expectDone(await place.project.plan());
  }),
);

it(
  "knows each DataNode's rack",
  probes.watched(async () => {
    const racks = (await probes.dataNodes()).map(({ xferaddr, location }) => [xferaddr, location]);
    expect(Object.fromEntries(racks)).toEqual(
      Object.fromEntries(lab.hosts.map((one) => [`${one.address}:9866`, `/${rackOf(one.name)}`])),
    );
  }),
);

it(
  "shows its web page behind a login, and has metrics at each member",
  probes.watched(async () => {
    const url = `http://${lab.host(safe).address}:8080/dfshealth.html`;
    expect((await fetch(url)).status).toBe(401);
    const answer = await fetch(url, { headers: { authorization: `Basic ${btoa("ops:secret")}` } });
    expect(await answer.text()).toContain("Namenode information");
    const pages = ["namenode--active:9870", "journalnode:8480", "datanode:9864"].map(
      (one) => `http://data-${one.replace(":", ".service.consul:")}/prom`,
    );
    const names = await probes.shell(`curl -sf ${pages.join(" ")} | grep -o '^[a-z_]*' | sort -u`);
    expect(names.split("\n")).toEqual(
      expect.arrayContaining([
        "fs_namesystem_missing_blocks",
        "fs_namesystem_num_live_data_nodes",
        "fs_namesystem_capacity_remaining",
        "fs_namesystem_last_checkpoint_time",
        "journal_node_current_lag_txns",
      ]),
    );
  }),
);

it(
  "is closed to strangers",
  probes.watched(async () => {
    expect(await openToStrangers(lab)).toEqual([`${safe}:8080`]);
  }),
);

it(
  "refuses in the plan to become the small form",
  probes.watched(async () => {
    write("small");
    const { code, text } = await place.project.plan();
    write();
    expect(text.replace(/\s+/g, " ")).toContain("HDFS 'data' runs with two NameNodes");
    expect(code).toBe(1);
  }),
);

it(
  "goes on when a DataNode's host dies, and makes three copies again",
  probes.watched(async () => {
    const taken = [safe, ...(await place.running("data-namenode")).map(({ node }) => node)];
    const { name } = lab.hosts.findLast((one) => !taken.includes(one.name)) ?? { name: "" };
    const sinceMs = Date.now();
    await lab.host(name).kill();
    try {
      await expectLoadGoesOn("a DataNode's host died", sinceMs);
      await probes.allCopiesOn(4);
      report("three copies again", Date.now() - sinceMs);
    } finally {
      await lab.boot(name);
    }
    await readyMembers("data-datanode", 5);
    await readyMembers("data-journalnode", 3);
    await readyMembers("zk", 3);
  }),
);

it(
  "goes on when the active NameNode's host dies, and has every file",
  probes.watched(async () => {
    deadHost = await probes.activeHost();
    const sinceMs = Date.now();
    await lab.host(deadHost).kill();
    await expectLoadGoesOn("the active NameNode's host died", sinceMs);
    expect(await probes.activeHost()).not.toBe(deadHost);
    await expectAllFiles();
  }),
);

it(
  "restarts its NameNode while the other's host is dead",
  probes.watched(async () => {
    const [{ id } = { id: "" }] = await place.running("data-namenode");
    const sinceMs = Date.now();
    await place.covey("kill", id);
    await readyMembers("data-namenode", 1, id);
    await expectLoadGoesOn("the only NameNode restarted", sinceMs);
  }),
);

it(
  "fills an empty NameNode on another host, and an empty JournalNode",
  probes.watched(async () => {
    const sinceMs = Date.now();
    const member = (await probes.hostOf("data-namenode--at-0")) === deadHost ? "0" : "1";
    try {
      await place.covey("volumes", "replace", "data-namenode", "--member", member);
      await readyMembers("data-namenode", 2);
    } finally {
      await lab.boot(deadHost);
    }
    await readyMembers("data-journalnode", 3);
    const host = await probes.hostOf("data-journalnode--at-0");
    const before = (await place.running("data-journalnode")).find(({ node }) => node === host);
    await place.covey("volumes", "replace", "data-journalnode", "--member", "0");
    await readyMembers("data-journalnode", 3, before?.id);
    await expectLoadGoesOn("two members started empty", sinceMs);
  }),
);

it(
  "updates all members, with one failover and without a failed read or write",
  probes.watched(async () => {
    await readyMembers("data-datanode", 5);
    const [before, active] = [await runningIds(), await probes.activeHost()];
    const sinceMs = Date.now();
    const more = { cpus: 0.75 };
    await deploy({ journalNodes: more, nameNodes: more, dataNodes: more });
    report("the update", Date.now() - sinceMs);
    expect((await runningIds()).filter((id) => before.includes(id))).toEqual([]);
    expect(await probes.activeHost()).not.toBe(active);
    await expectLoadGoesOn("an update", sinceMs);
    await expectAllFiles();
    await probes.allCopiesOn(5);
  }),
);

it(
  "lets a DataNode leave when its blocks are elsewhere, and takes it back",
  probes.watched(async () => {
    // A file that stays open would keep its DataNodes.
    hasLoad = false;
    await deploy();
    const { address } = lab.host(await probes.hostOf("data-datanode--at-4"));
    const leaving = (await probes.dataNodes()).find((one) => one.xferaddr === `${address}:9866`);
    expect(leaving?.numBlocks).toBeGreaterThan(0);
    await deploy({ dataNodes: { ...props.dataNodes, members: 4 } });
    expect(await place.running("data-datanode")).toHaveLength(4);
    // These figures leave out the copies of a decommissioned DataNode.
    expect(await probes.bean("FSNamesystemState")).toMatchObject({
      NumInServiceLiveDataNodes: 4,
      LowRedundancyBlocks: 0,
    });
    await deploy({ dataNodes: { ...props.dataNodes, members: 5 } });
    await probes.allCopiesOn(5);
  }),
);

it(
  "leaves nothing behind",
  probes.watched(async () => {
    expectDone(await place.project.start("destroy", "-auto-approve").ended);
    await probes.expectNothingLeft();
  }),
);
