/**
 * RabbitMQ on five hosts: while a client publishes, two leaders' hosts die, the cluster grows, shrinks
 * and is updated, and no confirmed message is lost.
 */
import { Resolver } from "node:dns/promises";
import { type Cluster, Duration, type RabbitMQProps, Size } from "@covey/constructs";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { ensureRabbitMQImage } from "../../../scripts/images/rabbitmq-image";
import { waitFor } from "../../../scripts/wait";
import { awaitEndOfFormer } from "../former-passwords";
import { LabCluster } from "../lab-cluster";
import { expectDone, type Outcome } from "../terraform-project";
import { connectTo, type Login, Publisher, receive, withChannel } from "./rabbitmq-clients";

jest.setTimeout(900_000);

interface Queue {
  readonly name: string;
  readonly type: string;
  readonly node: string;
  readonly leader: string;
  readonly members: readonly string[];
}

const place = new LabCluster({ voters: 5, memory: Size.gibibytes(3) });
const { lab } = place;
const monitor = { username: "metrics", password: "for Prometheus" };
const events = Array.from({ length: 100 }, (_, index) => `event ${index}`);
let admin = { username: "admin", password: 'it\'s "a" pass\\word: #ü $(HOME)' };
let images: { readonly broker: string; readonly balancer: string };
let publisher: Publisher;

function deploy(more: RabbitMQProps, others?: (cluster: Cluster) => void): Promise<Outcome> {
  place.write((cluster) => {
    const bus = cluster.addRabbitMQ("bus", { ...common(), ...more });
    const listeners = [{ port: 8080, service: bus.management }];
    cluster.addLoadBalancer("front", { image: place.image(images.balancer), listeners });
    others?.(cluster);
  });
  // Brokers start one after the other, which may outlast the deadline of `place.deploy`.
  return place.project.start("apply", "-auto-approve").ended;
}

function common(): RabbitMQProps {
  return {
    image: place.image(images.broker),
    password: admin.password,
    metricsPassword: monitor.password,
    size: Size.gibibytes(1),
    readOnlyRoot: true,
    form: "directory",
    replaceAfter: Duration.seconds(5),
    onDestroy: "delete",
    deleteAfter: Duration.seconds(0),
  };
}

const patience = { deadlineMs: 400_000, everyMs: 1000 };

function resolver(): Resolver {
  const made = new Resolver({ timeout: 1000, tries: 1 });
  made.setServers(lab.hosts.filter(({ isUp }) => isUp).map(({ address }) => address));
  return made;
}

const addressesOf = (service: string) => resolver().resolve4(`${service}.service.consul`);
const addressOf = async (service: string) => (await addressesOf(service))[0] ?? "";
const dial = async () => connectTo(await addressOf("bus"), admin);

/** `ADDRESS:PORT` of each instance, as Prometheus finds them. */
async function targetsOf(service: string): Promise<string[]> {
  const records = await resolver().resolveSrv(`${service}.service.consul`);
  return Promise.all(
    records.map(async ({ name, port }) => `${(await resolver().resolve4(name)).join()}:${port}`),
  );
}

function get(url: string, login?: Login): Promise<Response> {
  const basic = login && Buffer.from(`${login.username}:${login.password}`).toString("base64");
  const headers = basic === undefined ? {} : { authorization: `Basic ${basic}` };
  return fetch(`http://${url}`, { headers, signal: AbortSignal.timeout(20_000) });
}

function api<T>(path: string): Promise<T> {
  return waitFor(`an answer for ${path}`, patience, async () => {
    const [target] = await targetsOf("bus--management");
    const answer = await get(`${target}/api/${path}`, admin);
    return answer.ok ? answer.json() : undefined;
  }) as Promise<T>;
}

const memberOf = (node: string): number => Number(/--(\d+)\./.exec(node)?.[1]);
const brokerNames = async () => (await api<{ name: string }[]>("nodes")).map(({ name }) => name);

/** The cluster has exactly these members, all ready, and each queue has all its replicas on them. */
async function whole(members: number): Promise<void> {
  await waitFor(`${members} members with all replicas`, patience, async () => {
    expect(await addressesOf("bus")).toHaveLength(members);
    const names = await brokerNames();
    expect(names.map(memberOf).sort()).toEqual([...Array(members).keys()]);
    const replicated = (await api<Queue[]>("queues")).filter(({ type }) => type !== "classic");
    expect(replicated.map(({ name }) => name)).toEqual(
      expect.arrayContaining(["orders", "events"]),
    );
    for (const queue of replicated) {
      expect(names).toEqual(expect.arrayContaining([...queue.members]));
      expect(queue.members).toHaveLength(Math.min(members, 3));
    }
    return true;
  });
}

async function brokerTasks(): Promise<string[]> {
  const tasks = await place.covey.json("tasks", "bus");
  return tasks.filter(({ state }) => state === "TASK_RUNNING").map(({ id }) => id);
}

/** Empties the queue, which must hold every message that was confirmed. */
async function expectAllDelivered(): Promise<void> {
  await publisher.stop();
  const { messageCount } = await withChannel(dial, (channel) => channel.checkQueue("orders"));
  const delivered = new Set((await receive(dial, "orders", messageCount)).map(Number));
  expect(publisher.confirmed.filter((number) => !delivered.has(number))).toEqual([]);
  expect(await receive(dial, "events", events.length, { isStream: true })).toEqual(events);
  process.stderr.write(`rabbitmq: all ${publisher.confirmed.length} confirmed messages came\n`);
}

beforeAll(async () => {
  const quiet = (): void => undefined;
  images = { broker: await ensureRabbitMQImage(quiet), balancer: await ensureHaproxyImage(quiet) };
  await place.up(5, Object.values(images));
});
afterAll(async () => {
  // It is undefined if the first deploy has failed.
  await (publisher as Publisher | undefined)?.stop();
  await place.down();
});

it("is deployed by one line, also with a single member, and the second plan is empty", async () => {
  const single = { ...common(), members: 1, port: 5673, epmdPort: 4370 };
  expectDone(await deploy({}, (cluster) => cluster.addRabbitMQ("single", single)));
  expectDone(await place.project.plan());

  const dialSingle = async () => connectTo(await addressOf("single"), admin, single.port);
  await withChannel(dialSingle, async (channel) => {
    await channel.assertQueue("notes");
    channel.sendToQueue("notes", Buffer.from("hello"));
    await channel.waitForConfirms();
  });
  expect(await receive(dialSingle, "notes", 1)).toEqual(["hello"]);
  expectDone(await deploy({}));
});

it("replicates a queue that names no type, and a stream", async () => {
  await withChannel(dial, async (channel) => {
    await channel.assertQueue("orders");
    await channel.assertQueue("events", { arguments: { "x-queue-type": "stream" } });
    for (const event of events) channel.sendToQueue("events", Buffer.from(event));
    await channel.waitForConfirms();
  });
  await whole(3);
  expect(await api<Queue>("queues/%2F/orders")).toMatchObject({ type: "quorum" });
});

it("shows its web page through the load balancer, and each broker's metrics", async () => {
  const front = `${await addressOf("front")}:8080`;
  expect(await (await get(front)).text()).toContain("RabbitMQ Management");
  const overview = await get(`${front}/api/overview`, admin);
  expect(await overview.json()).toMatchObject({ cluster_name: "bus" });

  const targets = await targetsOf("bus--metrics");
  expect(targets).toHaveLength(3);
  for (const target of targets)
    expect(await (await get(`${target}/metrics`, monitor)).text()).toMatch(/^rabbitmq_queues \d/m);
});

it("lets nobody in without a password, and shows no password", async () => {
  const broker = await addressOf("bus");
  const guest = { username: "guest", password: "guest" };
  await expect(connectTo(broker, guest)).rejects.toThrow("ACCESS_REFUSED");
  await expect(connectTo(broker, { ...admin, password: "no" })).rejects.toThrow("ACCESS_REFUSED");
  await expect(connectTo(broker, monitor)).rejects.toThrow("ConnectionClose");
  const [metrics] = await targetsOf("bus--metrics");
  expect((await get(`${metrics}/metrics`)).status).toBe(401);
  expect((await get(`${await addressOf("front")}:8080/api/overview`)).status).toBe(401);

  const [task = ""] = await brokerTasks();
  const visible = await place.covey("exec", task, "sh", "-c", "ps -ww -eo args; env");
  expect(visible).toContain("beam.smp");
  expect(visible + (await place.covey("logs", task))).not.toContain(monitor.password);
  expect(await place.covey("exec", task, "rabbitmqctl", "-s", "list_users")).not.toContain("guest");
});

it("confirms messages after two leaders' hosts have died, and delivers every confirmed one", async () => {
  publisher = new Publisher(dial, "orders");
  for (const death of ["first", "second"]) {
    await publisher.confirmMore(2000);
    const { leader } = await api<Queue>("queues/%2F/orders");
    const address = await addressOf(`bus--${memberOf(leader)}`);
    const host = lab.host(lab.hosts.find((one) => one.address === address)?.name ?? address);
    const killedMs = performance.now();
    const since = (): string => `${((performance.now() - killedMs) / 1000).toFixed(1)} s`;
    await Promise.all([publisher.confirmMore(1000), host.kill()]);
    await publisher.confirmMore(1);
    const confirmedAfter = since();
    await publisher.confirmMore(2000);
    await waitFor("a successor", patience, async () => !(await brokerNames()).includes(leader));
    await whole(3);
    process.stderr.write(
      `rabbitmq: ${death} death, confirmations after ${confirmedAfter}, replaced after ${since()}\n`,
    );
  }
  expect(publisher.confirmed.length).toBeGreaterThanOrEqual(10_000);
  await expectAllDelivered();
});

it("grows to five members, and restarts none", async () => {
  for (const host of lab.hosts) if (!host.isUp) await lab.boot(host.name);
  await waitFor("an empty plan", patience, async () => (await place.project.plan()).code === 0);
  publisher = new Publisher(dial, "orders");
  const before = await brokerTasks();
  expectDone(await deploy({ members: 5 }));
  await whole(5);
  expect(await brokerTasks()).toEqual(expect.arrayContaining(before));
});

it("refuses to shrink while a member that would leave has the only copy of a queue", async () => {
  const dialLast = async () => connectTo(await addressOf("bus--4"), admin);
  const here = { "x-queue-type": "classic", "x-queue-leader-locator": "client-local" };
  await withChannel(dialLast, (channel) => channel.assertQueue("old", { arguments: here }));
  const refused = await deploy({ members: 3 });
  expect(refused.code).toBe(1);
  expect(refused.text).toContain("member 4 cannot leave");
  await whole(5);
  await withChannel(dial, (channel) => channel.deleteQueue("old"));
});

it("shrinks to three members, also with a queue whose majority is on those that leave", async () => {
  const dialLast = async () => connectTo(await addressOf("bus--4"), admin);
  const here = { "x-queue-leader-locator": "client-local" };
  await withChannel(dialLast, async (channel) => {
    await channel.assertQueue("late", { arguments: here });
    channel.sendToQueue("late", Buffer.from("kept"));
    await channel.waitForConfirms();
  });
  // RabbitMQ puts new replicas on the members that have the fewest.
  const { members } = await api<Queue>("queues/%2F/late");
  expect(members.map(memberOf)).toEqual(expect.arrayContaining([3, 4]));
  expectDone(await deploy({ members: 3 }));
  await whole(3);
  expect(await receive(dial, "late", 1)).toEqual(["kept"]);
});

it("shrinks to one member, and grows to three again", async () => {
  expectDone(await deploy({ members: 1 }));
  await whole(1);
  await publisher.confirmMore(100);
  expectDone(await deploy({ members: 3 }));
  await whole(3);
});

it("takes other settings and another password, one member at a time, first the one that no majority needs", async () => {
  const [before, names] = [await brokerTasks(), await brokerNames()];
  // A queue with one replica cannot survive the restart, so it must not hold up the update.
  const lone = { "x-quorum-initial-group-size": 1 };
  await withChannel(dial, (channel) => channel.assertQueue("lone", { arguments: lone }));
  // Covey would begin with member 2, which this makes indispensable.
  const replica = `{'%2F_orders', '${names.find((name) => memberOf(name) === 0)}'}`;
  const stop = `ok = ra:stop_server(quorum_queues, ${replica}).`;
  await place.covey("exec", before[0] ?? "", "rabbitmqctl", "eval", stop);
  const needed = [await addressOf("bus--1"), await addressOf("bus--2")];
  const old = admin;
  admin = { ...admin, password: "another" };
  const seen: string[][] = [];
  const watch = setInterval(() => {
    addressesOf("bus").then(
      (addresses) => seen.push(addresses.sort()),
      () => undefined,
    );
  }, 500);
  const applied = await deploy({ settings: { channel_max: 77 }, plugins: ["rabbitmq_shovel"] });
  clearInterval(watch);
  expectDone(applied);
  expect(Math.min(...seen.map(({ length }) => length))).toBe(2);
  expect(seen.find(({ length }) => length === 2)).toEqual(needed.sort());
  expect((await brokerTasks()).filter((id) => before.includes(id))).toEqual([]);
  await whole(3);
  expect((await brokerNames()).sort()).toEqual(names.sort());

  const [task = ""] = await brokerTasks();
  const environment = await place.covey("exec", task, "rabbitmqctl", "environment");
  expect(environment).toContain("{channel_max,77}");
  expect(environment).toContain("rabbitmq_shovel");
  // No service has the former password, so the members restart once more without it.
  await awaitEndOfFormer(place.covey);
  await expect(connectTo(await addressOf("bus"), old)).rejects.toThrow("ACCESS_REFUSED");
});

it("has lost no confirmed message in all these changes", async () => {
  await publisher.confirmMore(100);
  await expectAllDelivered();
});

it("leaves nothing behind", async () => {
  expectDone(await place.project.destroy());
  for (const host of lab.hosts) {
    expect(await host.shell("ls /var/lib/covey")).toBe("");
    expect(await host.shell("docker ps --all --quiet; docker volume ls --quiet")).toBe("");
  }
});
