/** The other sources of load on three hosts: processor use, a service's own report, a queue, and Storm's slots. */
import { Duration, Load, Size } from "@covey/constructs";
import type { Cluster } from "@covey/constructs";
import { ensureRabbitMQImage } from "../../../scripts/images/rabbitmq-image";
import { ensureStormImage } from "../../../scripts/images/storm-image";
import { ensureZooKeeperImage } from "../../../scripts/images/zookeeper-image";
import { demoImage } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { LabCluster, type Program } from "../lab-cluster";
import { expectDone } from "../terraform-project";
import { PoolWatch, patience } from "./pool-lab";
import { connectTo } from "./rabbitmq-clients";
import { TopologyJars } from "./storm-jars";
import { Ledger } from "./storm-ledger";

jest.setTimeout(900_000);

const place = new LabCluster({ memory: Size.gibibytes(8) });
const pool = new PoolWatch(place);
const [jars, ledger] = [new TopologyJars(), new Ledger()];
const images = { rabbit: "", storm: "", zookeeper: "" };
const downAfter = Duration.seconds(10);
const login = { username: "admin", password: "a password" };
const queue = "mail / früh";
const small = {
  size: Size.gibibytes(1),
  form: "directory",
  onDestroy: "delete",
  deleteAfter: Duration.seconds(0),
} as const;

const running = (script: string) => ({
  image: place.image(demoImage),
  command: ["sh", "-c", script],
  killGraceMs: 100,
});

async function deploy(program: Program): Promise<void> {
  place.write(program);
  expectDone(await place.project.start("apply", "-auto-approve").ended);
}

function plain(cluster: Cluster): void {
  const counter = cluster.addService("counter", {
    ...running("echo 0 >/tmp/load; exec busybox httpd -f -p 80 -h /tmp"),
    port: 80,
  });
  cluster.addService("follower", {
    ...running("exec busybox sleep 1d"),
    scale: { min: 0, max: 4, on: Load.from(counter, "/load", 10), downAfter },
  });
  cluster.addService("hot", {
    ...running("while :; do [ -e /tmp/busy ] || busybox sleep 1; done"),
    scale: { min: 1, max: 4, on: Load.cpu(0.6), downAfter },
  });
  const bus = cluster.addRabbitMQ("bus", {
    ...small,
    image: place.image(images.rabbit),
    members: 1,
    password: login.password,
  });
  cluster.addService("mail", {
    ...running("exec busybox sleep 1d"),
    yields: true,
    scale: { min: 0, max: 5, on: bus.backlog(queue, 10), downAfter },
  });
}

const storm =
  (topologies: readonly string[]): Program =>
  (cluster) => {
    const zookeeper = cluster.addZooKeeper("zk", {
      ...small,
      image: place.image(images.zookeeper),
      members: 1,
    });
    const made = cluster.addStorm("storm", {
      ...small,
      zookeeper,
      image: place.image(images.storm),
      nimbuses: 1,
      supervisors: { min: 0, max: 3, downAfter },
      memory: Size.mebibytes(2 * 384),
      workerMemory: Size.mebibytes(384),
      conf: {
        "topology.message.timeout.secs": 5,
        "topology.bolt.wait.progressive.level3.sleep.millis": 20,
        "topology.spout.wait.progressive.level3.sleep.millis": 20,
      },
    });
    for (const name of topologies)
      made.addTopology(name, {
        jar: jars.jar("first"),
        mainClass: "CountingTopology",
        args: [...ledger.address, name],
        workers: 2,
      });
  };

const problemOf = (name: string) =>
  waitFor(`a problem of '${name}'`, patience, async () =>
    (await pool.problems()).find((one) => one.name === name),
  );

beforeAll(async () => {
  const quiet = (): void => undefined;
  Object.assign(images, {
    rabbit: await ensureRabbitMQImage(quiet),
    storm: await ensureStormImage(quiet),
    zookeeper: await ensureZooKeeperImage(quiet),
  });
  await place.up(3, Object.values(images));
  await Promise.all([ledger, jars].map((one) => one.listen(place.lab.plan.machine)));
  await deploy(plain);
});
afterAll(async () => {
  ledger.stop();
  jars.stop();
  await place.down();
});

it(
  "follows a service's report from 0, and keeps its number while that is nonsense",
  pool.watched(async () => {
    const say = (text: string) =>
      place.covey("exec", "counter", "sh", "-c", `echo '${text}' >/tmp/load`);
    await say("25");
    await pool.has("follower", 3);
    await say("<html>");
    expect(await problemOf("follower")).toMatchObject({
      cause: "load-silent",
      message: expect.stringContaining("<html>") as string,
    });
    await pool.has("follower", 3);
    await say("0");
    await pool.has("follower", 0);
  }),
);

it(
  "follows the use of processors",
  pool.watched(async () => {
    const { id } = (await place.covey.json("tasks", "hot"))[0]!;
    await place.covey("exec", id, "sh", "-c", ": >/tmp/busy");
    expect((await pool.has("hot", 2)).scale?.reason).toContain("total CPU use of");
    await place.covey("exec", id, "busybox", "rm", "/tmp/busy");
    await pool.has("hot", 1);
  }),
);

it(
  "follows a queue's backlog down to 0, and keeps consumers that have not acknowledged",
  pool.watched(async () => {
    expect((await problemOf("mail")).message).toContain("no such queue");
    const { node } = (await place.covey.json("tasks", "bus"))[0]!;
    const connection = await connectTo(place.lab.host(node).address, login);
    try {
      const channel = await connection.createChannel();
      await channel.assertQueue(queue, { durable: true });
      for (let number = 0; number < 25; number++)
        channel.sendToQueue(queue, Buffer.from(`${number}`));
      await pool.has("mail", 3);
      await channel.consume(queue, () => undefined);
      for (let number = 0; number < 10; number++)
        channel.sendToQueue(queue, Buffer.from(`${number}`));
      expect(await pool.has("mail", 4)).toMatchObject({ scale: { load: 35 } });
      channel.ackAll();
      await pool.has("mail", 0);
    } finally {
      await connection.close();
    }
  }),
);

it(
  "starts Storm's supervisors for a topology's workers, and stops them after it",
  pool.watched(async () => {
    await deploy(storm(["count"]));
    expect(await pool.has("storm-supervisor", 2)).toMatchObject({ scale: { load: 2 } });
    await deploy(storm([]));
    await pool.has("storm-supervisor", 0);
  }),
);
