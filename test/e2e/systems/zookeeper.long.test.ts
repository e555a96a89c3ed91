/**
 * ZooKeeper on five hosts, with a read-only root: one client's session writes while the leader's host
 * dies, and while the ensemble is updated, loses its majority, grows and shrinks.
 */
import { Resolver } from "node:dns/promises";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { Duration, Size, type ZooKeeper, type ZooKeeperProps } from "@covey/constructs";
import type { TaskView } from "../../../agent/src/contract/views";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { ensureZooKeeperImage } from "../../../scripts/images/zookeeper-image";
import { waitFor } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { expectDone, type Outcome } from "../terraform-project";
import { Writer, ZooKeeperClient } from "./zookeeper-client";

jest.setTimeout(1_000_000);

const place = new LabCluster();
const { lab } = place;
const password = 'it\'s "a" pass\\word: ü';
const disposable = {
  size: Size.mebibytes(500),
  form: "directory",
  onDestroy: "delete",
  deleteAfter: Duration.seconds(0),
} as const;
const clients: ZooKeeperClient[] = [];
let image: string;
let haproxy: string;
let props: ZooKeeperProps = { members: 3, readOnlyRoot: true };
let zk: ZooKeeper;
let client: ZooKeeperClient;
let writer: Writer | undefined;
/** The line of `stat` with the session that owns the ephemeral node. */
let owner: string;

/** Deploys the last props with these changes. */
function deploy(changes: ZooKeeperProps = {}): Promise<Outcome> {
  props = { ...props, ...changes };
  place.write((cluster) => {
    zk = cluster.addZooKeeper("zk", {
      image: place.image(image),
      password,
      memory: Size.mebibytes(384),
      replaceAfter: Duration.seconds(5),
      ...disposable,
      ...props,
    });
    cluster.addLoadBalancer("front", {
      image: place.image(haproxy),
      listeners: [{ port: 8080, service: zk.webPage, users: { ops: "secret" } }],
    });
    cluster.addJob("look", {
      image: place.image(image),
      cpus: 1,
      memory: Size.mebibytes(256),
      env: zk.clientEnv(),
      secrets: zk.clientSecrets(),
      command: ["sh", "-c", 'zkCli.sh -server "$ZOOKEEPER_CONNECT" get /greeting'],
    });
  });
  // Five members that restart one by one can outlast the deadline of `apply`.
  return place.project.start("apply", "-auto-approve").ended;
}

const patience = { deadlineMs: 180_000, everyMs: 500 };

function resolver(): Resolver {
  const dns = new Resolver({ timeout: 1000, tries: 2 });
  dns.setServers(lab.hosts.filter(({ isUp }) => isUp).map(({ address }) => address));
  return dns;
}

async function addressOf(name: string): Promise<string> {
  const [address = ""] = await resolver().resolve4(`${name}.service.consul`);
  return address;
}

/** `clientEnv()` for a client that Terraform does not deploy. */
function plainEnv(connectString = zk.connectString): Record<string, string> {
  return { ...zk.clientEnv(), ZOOKEEPER_CONNECT: connectString };
}

function newClient(env = plainEnv(), secrets = zk.clientSecrets()): ZooKeeperClient {
  const nameServers = ["h4", "h5"].map((name) => lab.host(name).address);
  const made = new ZooKeeperClient({ image, nameServers, env, secrets });
  clients.push(made);
  return made;
}

/** Sends one of ZooKeeper's four-letter commands. */
function tell(address: string, command: string): Promise<string> {
  const socket = connect({ host: address, port: 2181, signal: AbortSignal.timeout(5000) });
  socket.write(command);
  return text(socket);
}

/** Waits until exactly these members vote, and one of them leads. Resolves to its address. */
function leaderAmong(members: number): Promise<string> {
  const numbers = Array.from({ length: members }, (_, number) => number);
  return waitFor(`${members} voters with one leader`, patience, async () => {
    const leaders: string[] = [];
    for (const number of numbers) {
      const address = await addressOf(`zk--${number}`);
      const voters = (await tell(address, "conf")).match(/(?<=^server\.\d=zk--)\d(?=.*:part)/gm);
      expect(voters?.map(Number).sort()).toEqual(numbers);
      if ((await tell(address, "srvr")).includes("Mode: leader")) leaders.push(address);
    }
    expect(leaders).toHaveLength(1);
    return leaders[0];
  });
}

/** The shell never opens a second session, so a further write shows that the first one lives. */
async function expectSessionLives(event: string): Promise<void> {
  if (!writer) throw new Error("nobody writes");
  const { confirmed } = writer;
  const before = confirmed.length;
  await waitFor("further writes", patience, () => confirmed.length > before + 5);
  expect(await client.ask("stat /alive", /^ephemeralOwner/)).toBe(owner);
  expect(await writer.missing()).toEqual([]);
  const pauseS = (writer.takeLongestPauseMs() / 1000).toFixed(1);
  process.stderr.write(`zookeeper: ${event}: longest pause ${pauseS} s, ${before} writes\n`);
}

async function runningTasks(): Promise<TaskView[]> {
  const tasks = await place.covey.json("tasks", "zk");
  return tasks.filter(({ state }) => state === "TASK_RUNNING");
}

async function runningIds(): Promise<string[]> {
  return (await runningTasks()).map(({ id }) => id);
}

/** The address of the member whose container is the youngest. The lab's hosts share one clock. */
async function lastStarted(): Promise<string | undefined> {
  const starts: { address: string; atMs: number }[] = [];
  for (const { node, address, containerId } of await runningTasks()) {
    const at = await lab
      .host(node)
      .shell(`docker inspect -f '{{.State.StartedAt}}' ${containerId}`);
    starts.push({ address, atMs: Date.parse(at.trim()) });
  }
  return starts.sort((a, b) => b.atMs - a.atMs)[0]?.address;
}

/** Each election raises the epoch, which is the upper half of a transaction's id. */
async function epochAt(address: string): Promise<number> {
  const [, zxid = ""] = /^Zxid: (0x\w+)$/m.exec(await tell(address, "srvr")) ?? [];
  return Number(BigInt(zxid) >> 32n);
}

beforeAll(async () => {
  image = await ensureZooKeeperImage(() => undefined);
  haproxy = await ensureHaproxyImage(() => undefined);
  await place.up(5, [image, haproxy]);
});
afterAll(async () => {
  const stopped = writer?.stop();
  await Promise.all([stopped, ...clients.map((one) => one.close())]);
  await place.down();
});

it("is deployed by one line, and the second plan is empty", async () => {
  expectDone(await deploy());
  expectDone(await place.project.plan());
  await leaderAmong(3);
  client = newClient();
  expect(await client.create("/greeting hello-from-outside")).toBe("Created /greeting");
  expect(await client.create("/load")).toBe("Created /load");
  expect(await client.create("-e /alive")).toBe("Created /alive");
  owner = await client.ask("stat /alive", /^ephemeralOwner/);
  expect(owner).toMatch(/^ephemeralOwner = 0x[1-9a-f]/);
  writer = new Writer(client, "/load");
});

it("serves a job that has clientEnv and clientSecrets", async () => {
  expect(await place.covey("run", "look")).toContain("hello-from-outside");
});

it("refuses a client without the password, and lets no client change the voters", async () => {
  const anonymous = newClient({ ZOOKEEPER_CONNECT: zk.connectString }, {});
  expect(await anonymous.ask("get /greeting", /^hello/)).toContain("failed to authenticate");
  const login = zk.clientSecrets()["zookeeper-jaas.conf"]?.replace("pass\\\\word", "guess") ?? "";
  const guessing = newClient(plainEnv(), { "zookeeper-jaas.conf": login });
  expect(await guessing.ask("get /greeting", /^hello/)).toMatch(/^KeeperErrorCode/);
  await Promise.all([anonymous.close(), guessing.close()]);
  expect(await client.ask("reconfig -remove 3", /^Committed/)).toMatch(/^Insufficient permission/);
});

it("shows its web page through the load balancer", async () => {
  const url = `http://${await addressOf("front")}:8080/commands/leader`;
  expect((await fetch(url)).status).toBe(401);
  const answer = await fetch(url, { headers: { authorization: `Basic ${btoa("ops:secret")}` } });
  expect(await answer.json()).toMatchObject({ error: null, command: "leader" });
});

it("has metrics for Prometheus at each member", async () => {
  const dns = resolver();
  const pages: string[] = [];
  for (const { name, port } of await dns.resolveSrv(zk.metrics)) {
    const [address] = await dns.resolve4(name);
    pages.push(await (await fetch(`http://${address}:${port}/metrics`)).text());
  }
  const lines = pages.flatMap((page) => page.trimEnd().split("\n"));
  const valuesOf = (metric: string) =>
    lines.filter((line) => line.startsWith(`${metric} `)).map((line) => Number(line.split(" ")[1]));
  expect(lines.filter((line) => !/^zk_\w+ -?[\d.]+(E-?\d+)?$/.test(line))).toEqual([]);
  expect(valuesOf("zk_up")).toEqual([1, 1, 1]);
  expect(valuesOf("zk_server_leader").sort()).toEqual([0, 0, 1]);
  expect(valuesOf("zk_synced_followers")).toEqual([2]);
  expect(valuesOf("zk_ephemerals_count")).toEqual([1, 1, 1]);
});

it("keeps a session and its ephemeral node when the leader's host dies, and replaces the member", async () => {
  const address = await leaderAmong(3);
  const { name } = lab.hosts.find((one) => one.address === address) ?? { name: "" };
  await lab.host(name).kill();
  await leaderAmong(3);
  await expectSessionLives(`the leader's host ${name} died`);
  await waitFor("three ready members on living hosts", patience, async () => {
    const ready = await resolver().resolve4("zk.service.consul");
    return ready.length === 3 && !ready.includes(address);
  });
  await lab.boot(name);
  await waitFor("an empty plan", patience, async () => (await place.project.plan()).code === 0);
});

it("takes other settings, one member at a time and the leader last, with one election", async () => {
  const before = await runningIds();
  const leader = await leaderAmong(3);
  expect(await resolver().resolve4("zk--leader.service.consul")).toEqual([leader]);
  const epoch = await epochAt(leader);
  const update = { isDone: false };
  const deployed = deploy({ settings: { maxClientCnxns: "123" } }).finally(() => {
    update.isDone = true;
  });
  let fewest = 3;
  await waitFor("the update", patience, async () => {
    fewest = Math.min(fewest, (await resolver().resolve4("zk.service.consul")).length);
    return update.isDone || undefined;
  });
  expectDone(await deployed);
  expect(fewest).toBe(2);
  expect((await runningIds()).filter((id) => before.includes(id))).toEqual([]);
  expect(await tell(await leaderAmong(3), "conf")).toContain("maxClientCnxns=123");
  expect(await lastStarted()).toBe(leader);
  expect(await epochAt(await leaderAmong(3))).toBe(epoch + 1);
  await expectSessionLives("an update");
});

it("loses only one member to versions that cannot start, however many are deployed", async () => {
  const before = await runningIds();
  const { settings = {} } = props;
  for (const tickTime of ["soon", "later"]) {
    expect((await deploy({ settings: { tickTime } })).code).not.toBe(0);
    expect((await runningIds()).filter((id) => before.includes(id))).toHaveLength(2);
  }
  expectDone(await deploy({ settings }));
  await leaderAmong(3);
  await expectSessionLives("two bad versions");
});

it("serves again after two of three members were killed at once", async () => {
  const two = (await runningTasks()).slice(0, 2);
  const killed = two.map(({ id }) => id);
  await Promise.all(two.map((one) => lab.host(one.node).shell(`docker kill ${one.containerId}`)));
  await waitFor("two new members", patience, async () => {
    const running = await runningIds();
    return running.filter((id) => !killed.includes(id)).length === 3;
  });
  await leaderAmong(3);
  await expectSessionLives("two members killed");
});

it("grows to five members", async () => {
  expectDone(await deploy({ members: 5 }));
  await leaderAmong(5);
  await expectSessionLives("growing to five");
});

it("shrinks to one member, which has all data", async () => {
  expectDone(await deploy({ members: 1 }));
  await leaderAmong(1);
  expect(await runningTasks()).toHaveLength(1);
  await expectSessionLives("shrinking to one");
});

it("grows again with members that have old data, and each gets the new data", async () => {
  expectDone(await deploy({ members: 3 }));
  await leaderAmong(3);
  await expectSessionLives("growing to three");
  await writer?.stop();
  const children = await client.ask("stat /load", /^numChildren/);
  for (const member of [1, 2]) {
    const only = plainEnv(`zk--${member}.service.consul:2181`);
    expect(await newClient(only).ask("stat /load", /^numChildren/)).toBe(children);
  }
});

it("is deployed anew with one member and a generated password", async () => {
  await Promise.all(clients.splice(0).map((one) => one.close()));
  expectDone(
    await place.deploy((cluster) => {
      const single = cluster.addZooKeeper("single", {
        members: 1,
        startEmpty: true,
        port: 2182,
        quorumPort: 2889,
        electionPort: 3889,
        image: place.image(image),
        ...disposable,
      });
      cluster.addJob("look", {
        image: place.image(image),
        cpus: 1,
        memory: Size.mebibytes(256),
        env: single.clientEnv(),
        secrets: single.clientSecrets(),
        command: ["sh", "-c", 'zkCli.sh -server "$ZOOKEEPER_CONNECT" ls / 2>&1'],
      });
    }),
  );
  expect(await place.covey("run", "look")).toContain("[zookeeper]");
  expectDone(await place.project.plan());
});

it("leaves nothing behind", async () => {
  expectDone(await place.project.destroy());
  for (const host of lab.hosts) {
    expect(await host.shell("ls /var/lib/covey")).toBe("");
    expect(await host.shell("docker ps --all --quiet; docker volume ls --quiet")).toBe("");
  }
});
