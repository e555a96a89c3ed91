/**
 * In plain containers, slow nimbuses start without the code of a topology that ZooKeeper lists. They
 * remove it, and one of them leads.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { ensureStormImage } from "../../../scripts/images/storm-image";
import { ensureZooKeeperImage } from "../../../scripts/images/zookeeper-image";
import { waitFor } from "../../../scripts/wait";
import { Containers, patience } from "../renames/containers";
import { TopologyJars } from "./storm-jars";

jest.setTimeout(1_800_000);

const site = new Containers("10.207.93");
const jars = new TopologyJars();
const images = { storm: "", zookeeper: "" };
const jar = join(site.folder, "topology.jar");
let tasks: string[] = [];

function declare(nimbuses: number): void {
  site.declare((cluster) => {
    const zookeeper = cluster.addZooKeeper("zk", { image: images.zookeeper, members: 1 });
    cluster.addStorm("storm", { image: images.storm, zookeeper, nimbuses, supervisors: 1 });
  });
}

const overview = () => waitFor("a leader", patience, () => site.shell("storm--0", "topologies"));

beforeAll(async () => {
  images.storm = await ensureStormImage(() => undefined);
  images.zookeeper = await ensureZooKeeperImage(() => undefined);
  await Promise.all([site.up(), jars.listen("127.0.0.1")]);
  writeFileSync(jar, Buffer.from(await (await fetch(jars.jar("first").url)).arrayBuffer()));
  declare(1);
  await site.start(site.placeAll("zk", 1, 10, "empty"));
});
afterAll(async () => {
  jars.stop();
  await site.down();
});

it.each([1, 2])("%i nimbuses remove a topology only when none has its code", (count) =>
  site.watched(async () => {
    declare(count);
    const startAnew = async (...more: string[]): Promise<void> => {
      await site.stop(tasks);
      tasks = site.placeAll("storm", count, 20, "leader");
      await site.start(tasks, [
        `--volume=${jar}:/topology.jar:ro`,
        "--restart=on-failure",
        ...more,
      ]);
    };
    const loseCode = (some: string[]) =>
      Promise.all(
        // The nimbus stands still, so that it copies nothing back.
        some.map((task) => site.shell(task, "kill -STOP $(pidof java); rm -r /data/blobs")),
      );

    await startAnew();
    await overview();
    await site.shell("storm--0", "storm jar /topology.jar CountingTopology 127.0.0.1 1 hand");
    await loseCode(tasks.slice(1));
    await startAnew();
    expect(await overview()).toContain("by-hand");

    await loseCode(tasks);
    // A slow nimbus leads for longer before it refuses, and a timer of Storm then ends it.
    await startAnew("--cpus=0.3");
    expect(await overview()).not.toContain("by-hand");
  })(),
);
