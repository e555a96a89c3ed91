/**
 * In plain containers, three members of ZooKeeper and of RabbitMQ open their data under another name,
 * and then replace a lost member.
 */
import { renameSync } from "node:fs";
import { join } from "node:path";
import { ensureRabbitMQImage } from "../../../scripts/images/rabbitmq-image";
import { ensureZooKeeperImage } from "../../../scripts/images/zookeeper-image";
import { connectTo, receive, withChannel } from "../systems/rabbitmq-clients";
import { Containers } from "./containers";

jest.setTimeout(1_800_000);

let site: Containers;

beforeEach(() => (site = new Containers("10.207.84")).up());
afterEach(() => site.down());

it("ZooKeeper keeps its nodes, also when the prop is removed later", async () => {
  const image = await ensureZooKeeperImage(() => undefined);
  const declare = (name: string, props = {}) =>
    site.declare((cluster) => cluster.addZooKeeper(name, { image, ...props }));
  const zkCli = (task: string, command: string) =>
    site.shell(task, `zkCli.sh -server "$HOST" ${command} 2>&1`);

  await site.watched(async () => {
    declare("zk");
    const first = site.placeAll("zk", 3, 10, "empty");
    await site.start(first);
    await zkCli("zk--0", "create /kept written-before");
    await site.stop(first);

    declare("locks", { renamedFrom: "zk" });
    await site.start(site.placeAll("locks", 2, 10));
    // The third member has missed an earlier rename, as a surplus one does.
    declare("locks", { renamedFrom: "between" });
    renameSync(join(site.folder, "zk@12"), join(site.folder, "locks@12"));
    site.place("locks--2", 12);
    await site.start(["locks--2"]);
    await site.stop(["locks--2"]);
    site.place("locks--2", 13);
    await site.start(["locks--2"]);
    expect(await zkCli("locks--2", "get /kept")).toContain("written-before");
    await zkCli("locks--2", "create /later written-after");

    declare("locks");
    await site.restart("locks--0");
    expect(await zkCli("locks--0", "get /later")).toContain("written-after");
  })();
});

it("RabbitMQ keeps the messages of a quorum queue and of a stream", async () => {
  const image = await ensureRabbitMQImage(() => undefined);
  const login = { username: "admin", password: "secret" };
  const startAll = async (name: string, props = {}): Promise<string[]> => {
    site.declare((cluster) =>
      cluster.addRabbitMQ(name, { image, password: login.password, ...props }),
    );
    const tasks = [...site.placeAll(`${name}-coordinator`, 1, 29), ...site.placeAll(name, 3, 20)];
    await site.start(tasks);
    return tasks;
  };
  const dial = (host: number) => () => connectTo(site.addressOf(host), login);
  const publish = (host: number, text: string) =>
    withChannel(dial(host), async (channel) => {
      for (const type of ["quorum", "stream"]) {
        await channel.assertQueue(type, { arguments: { "x-queue-type": type } });
        channel.sendToQueue(type, Buffer.from(text), { persistent: true });
      }
      await channel.waitForConfirms();
    });

  await site.watched(async () => {
    const first = await startAll("bus");
    await publish(20, "before");
    await site.stop(first);

    await startAll("mq", { renamedFrom: "bus" });
    await publish(21, "after");
    await site.stop(["mq--2"]);
    site.place("mq--2", 23);
    await site.start(["mq--2"]);
    expect(await receive(dial(23), "quorum", 2)).toEqual(["before", "after"]);
    expect(await receive(dial(23), "stream", 2, { isStream: true })).toEqual(["before", "after"]);
    const status = await site.shell("mq--2", "rabbitmqctl cluster_status --formatter=json");
    expect((JSON.parse(status) as { running_nodes: string[] }).running_nodes).toHaveLength(3);
  })();
});
