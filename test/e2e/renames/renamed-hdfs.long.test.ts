/**
 * In plain containers, ZooKeeper is renamed under an HDFS with two NameNodes, and then that HDFS. Its
 * newest files are only in the JournalNodes' log.
 */
import { Size } from "@covey/constructs";
import { ensureHadoopImage } from "../../../scripts/images/hadoop-image";
import { ensureZooKeeperImage } from "../../../scripts/images/zookeeper-image";
import { waitToPass } from "../../../scripts/wait";
import { Containers, patience } from "./containers";

jest.setTimeout(1_800_000);

const site = new Containers("10.207.85");
const images = { hadoop: "", zookeeper: "" };
const curl = "curl --silent --show-error --fail --location --max-time 30";

/** Each list has a system's name, and then its former one. */
function declare([zk = "", formerZk]: string[], [name = "", former]: string[]): void {
  site.declare((cluster) => {
    const ofZooKeeper = {
      image: images.zookeeper,
      members: 1,
      ...(formerZk && { renamedFrom: formerZk }),
    };
    cluster.addHdfs(name, {
      ...(former && { renamedFrom: former }),
      image: images.hadoop,
      zookeeper: cluster.addZooKeeper(zk, ofZooKeeper),
      nameNodes: { memory: Size.mebibytes(768) },
      dataNodes: { members: 1 },
      settings: { "dfs.blocksize": "16m" },
    });
  });
}

/** Returns the tasks in the order in which a deploy stops them. */
async function startHdfs(name: string): Promise<string[][]> {
  const journalNodes = site.placeAll(`${name}-journalnode`, 3, 20);
  await site.start(journalNodes);
  const nameNodes = site.placeAll(`${name}-namenode`, 2, 30);
  await site.start(nameNodes);
  const dataNodes = site.placeAll(`${name}-datanode`, 1, 40);
  await site.start(dataNodes);
  return [dataNodes, nameNodes, journalNodes];
}

/** Writes one more file, whose text is its name, and expects the earlier ones. */
async function expectWriteAndRead(name: string, files: readonly string[]): Promise<void> {
  const shell = (script: string) => site.shell(`${name}-datanode--0`, script);
  await waitToPass("one active NameNode", patience, async () => {
    const bean = "jmx?qry=Hadoop:service=NameNode,name=NameNodeStatus";
    const states = await shell(
      `${curl} 'http://h3[0-1]:9870/${bean}' | jq -r '.beans[0].State' | sort`,
    );
    expect(states).toBe("active\nstandby\n");
  });
  const last = files.at(-1);
  await shell(`echo ${last} | hdfs dfs -put - hdfs://${name}/${last}`);
  const texts = await shell(`hdfs dfs -cat /${files.join(" /")}`);
  expect(texts.trim().split("\n")).toEqual(files);
}

beforeAll(async () => {
  images.hadoop = await ensureHadoopImage(() => undefined);
  images.zookeeper = await ensureZooKeeperImage(() => undefined);
  await site.up();
});
afterAll(() => site.down());

it(
  "keeps its files through both renames",
  site.watched(async () => {
    declare(["zk"], ["data"]);
    await site.start(site.placeAll("zk", 1, 10, "empty"));
    const tasks = await startHdfs("data");
    await expectWriteAndRead("data", ["first"]);

    await site.stop(["zk--0"]);
    declare(["locks", "zk"], ["data"]);
    await site.start(site.placeAll("locks", 1, 10));
    // NameNode 0 has made the file system, so this is the order of an update: the active one is last.
    for (const member of [1, 0]) await site.restart(`data-namenode--${member}`);
    await expectWriteAndRead("data", ["first", "second"]);

    for (const some of tasks) await site.stop(some);
    declare(["locks", "zk"], ["lake", "data"]);
    await startHdfs("lake");
    await expectWriteAndRead("lake", ["first", "second", "third"]);
  }),
);
