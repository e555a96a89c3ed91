/**
 * In plain containers, nimbuses start without the code of a topology that ZooKeeper lists. They
 * remove it, although Storm may crash on it.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { ensureStormImage } from "../../../scripts/images/storm-image";
import { ensureZooKeeperImage } from "../../../scripts/images/zookeeper-image";
import { waitFor, waitToPass } from "../../../scripts/wait";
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

/** Each starts when the one before it answers. */
async function startAnew(count: number): Promise<void> {
  await site.stop(tasks);
  tasks = site.placeAll("storm", count, 20, "leader");
  for (const task of tasks) {
    await site.start([task], [`--volume=${jar}:/topology.jar:ro`, "--restart=on-failure"]);
    await waitToPass(task, patience, () =>
      site.shell(task, ": >/dev/tcp/$HOST/$NIMBUS_PORT", "bash"),
    );
  }
}

/** The nimbuses stand still first, so that they copy nothing back. */
async function loseCode(some: readonly string[]): Promise<void> {
  for (const script of ["kill -STOP $(pidof java)", "rm -r /data/blobs"])
    for (const task of some) await site.shell(task, script);
}

/** Does the part of the health check, which restarts a nimbus that has left the election. */
async function keepElectable(task: string): Promise<void> {
  const answer = await fetch(
    `http://${site.addressOf(20 + tasks.indexOf(task))}:31000/is_electable`,
  );
  if (!answer.ok) await site.shell(task, "kill $(pidof java)");
}

/** A nimbus that is alone must lead without a restart. */
function overview(): Promise<string> {
  return waitFor("a leader", patience, async () => {
    for (const task of tasks.slice(1)) await keepElectable(task);
    return site.shell("storm--0", "topologies");
  });
}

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
    await startAnew(count);
    await overview();
    await site.shell("storm--0", "storm jar /topology.jar CountingTopology 127.0.0.1 1 hand");
    await loseCode(tasks.slice(1));
    await startAnew(count);
    expect(await overview()).toContain("by-hand");

    await loseCode(tasks);
    await startAnew(count);
    expect(await overview()).not.toContain("by-hand");
  })(),
);
