/** In plain containers, a renamed Storm goes on with its topology, and does not submit it again. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { RenameProps } from "@covey/constructs";
import { ensureStormImage } from "../../../scripts/images/storm-image";
import { ensureZooKeeperImage } from "../../../scripts/images/zookeeper-image";
import { waitToPass } from "../../../scripts/wait";
import { TopologyJars } from "../systems/storm-jars";
import { countingWord, Ledger } from "../systems/storm-ledger";
import { Containers, patience } from "./containers";

jest.setTimeout(1_800_000);

const site = new Containers("10.207.87");
const ledger = new Ledger();
const jars = new TopologyJars();
const images = { storm: "", zookeeper: "" };
let jar: string;

function declare(name: string, props: RenameProps = {}): void {
  site.declare((cluster) => {
    const storm = cluster.addStorm(name, {
      ...props,
      image: images.storm,
      zookeeper: cluster.addZooKeeper("zk", { image: images.zookeeper, members: 1 }),
      nimbuses: 1,
      supervisors: 1,
      // Idle executors would wake a thousand times a second.
      conf: {
        "topology.bolt.wait.progressive.level2.count": 0,
        "topology.bolt.wait.progressive.level3.sleep.millis": 50,
        "topology.spout.wait.progressive.level3.sleep.millis": 50,
      },
    });
    const args = [...ledger.address, countingWord];
    storm.addTopology(countingWord, { jar: "/topology.jar", mainClass: "CountingTopology", args });
  });
}

/** Starts all parts, has the messages up to `last` counted, stops them, and returns the topology's id. */
async function countOn(name: string, last: number): Promise<string | undefined> {
  const nimbuses = site.placeAll(name, 1, 20, "leader");
  await site.start(nimbuses);
  await waitToPass("the nimbus", patience, () => site.shell(`${name}--0`, "topologies"));
  const others = ["supervisor", "keeper", countingWord].flatMap((part, index) =>
    site.placeAll(`${name}-${part}`, 1, 30 + index),
  );
  await site.start(others, [`--volume=${jar}:/topology.jar:ro`]);
  await waitToPass("the topology", patience, () =>
    site.shell(`${name}-${countingWord}--0`, 'test -e "$STORM_CONF_DIR/ready"'),
  );
  ledger.release(last);
  await waitToPass(`${last} messages`, patience, () => {
    expect(ledger.acknowledged.size).toBe(last);
    return Promise.resolve();
  });
  const overview = await site.shell(`${name}--0`, "topologies");
  for (const some of [others, nimbuses]) await site.stop(some);
  return / ago as (\S+)/.exec(overview)?.[1];
}

beforeAll(async () => {
  images.storm = await ensureStormImage(() => undefined);
  images.zookeeper = await ensureZooKeeperImage(() => undefined);
  await site.up();
  await Promise.all([ledger.listen(site.addressOf(1)), jars.listen("127.0.0.1")]);
  jar = join(site.folder, "topology.jar");
  writeFileSync(jar, Buffer.from(await (await fetch(jars.jar("first").url)).arrayBuffer()));
});
afterAll(async () => {
  ledger.stop();
  jars.stop();
  await site.down();
});

it(
  "keeps its topology",
  site.watched(async () => {
    declare("storm");
    await site.start(site.placeAll("zk", 1, 10, "empty"));
    const id = await countOn("storm", 100);
    declare("flow", { renamedFrom: "storm" });
    expect(await countOn("flow", 200)).toBe(id ?? "an id");
  }),
);
