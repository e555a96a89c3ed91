/**
 * In plain containers, an HDFS with one NameNode is renamed, and so are the YARN and the Spark on it.
 * Their next jobs run, and their histories have those from before.
 */
import { Size } from "@covey/constructs";
import { ensureHadoopImage } from "../../../scripts/images/hadoop-image";
import { ensureSparkImage } from "../../../scripts/images/spark-image";
import { waitToPass } from "../../../scripts/wait";
import { expectSums, lightJava, squaresOn } from "../systems/spark-lab";
import { Containers, patience } from "./containers";

jest.setTimeout(1_800_000);

const site = new Containers("10.207.88");
const images = { hadoop: "", spark: "" };
const first = { hdfs: "data", yarn: "yarn", spark: "spark" };
type Names = typeof first;

/** Nothing dies here, and a busy machine may take minutes to start a JVM. */
const patient = {
  "yarn.am.liveness-monitor.expiry-interval-ms": "600000",
  "yarn.nm.liveness-monitor.expiry-interval-ms": "600000",
  "mapreduce.task.timeout": "600000",
};
const lightJvms = ["--env=JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1"];

function declare(names: Names, output: string): void {
  const propsOf = (part: keyof Names) => (names === first ? {} : { renamedFrom: first[part] });
  site.declare((cluster) => {
    const storage = cluster.addHdfs(names.hdfs, {
      ...propsOf("hdfs"),
      image: images.hadoop,
      dataNodes: { members: 1 },
      settings: { "dfs.blocksize": "16m" },
    });
    const yarn = cluster.addYarn(names.yarn, { ...propsOf("yarn"), storage, settings: patient });
    const settings = { "mapreduce.job.maps": "1", "mapreduce.job.ubertask.enable": "true" };
    cluster.addJob("copy", yarn.submit({ mapper: "cat", input: "/input", output, settings }));
    const spark = cluster.addSpark(names.spark, {
      ...propsOf("spark"),
      image: images.spark,
      storage,
      workers: 1,
      memory: Size.gibibytes(2),
      conf: lightJava,
    });
    cluster.addJob("squares", spark.submit({ ...squaresOn("a"), cores: 1 }));
  });
}

async function startHdfs({ hdfs }: Names): Promise<string[][]> {
  const nameNodes = site.placeAll(`${hdfs}-namenode`, 1, 10);
  await site.start(nameNodes, lightJvms);
  const dataNodes = site.placeAll(`${hdfs}-datanode`, 1, 11);
  await site.start(dataNodes, lightJvms);
  return [dataNodes, nameNodes];
}

/** Runs one job, expects so many in the history afterwards, and stops YARN. */
async function copyOn({ yarn }: Names, jobs: number): Promise<void> {
  const tasks = [
    ...site.placeAll(yarn, 1, 20, "active"),
    ...site.placeAll(`${yarn}-nodemanager`, 1, 21),
  ];
  await site.start(tasks, lightJvms);
  const count = (path: string, list: string) =>
    site.shell(
      `${yarn}--0`,
      `curl --silent --fail "http://$HOST:${path}" | jq -j '${list} | length'`,
    );
  const history = () => count("19888/ws/v1/history/mapreduce/jobs", ".jobs.job");
  await waitToPass("the earlier jobs", patience, async () =>
    expect(await history()).toBe(`${jobs - 1}`),
  );
  site.place("copy--0", 22);
  await site.runJob("copy--0");
  await waitToPass("the new job", patience, async () => expect(await history()).toBe(`${jobs}`));
  await site.stop(tasks);
}

/** Runs one application, expects so many in the history afterwards, and stops Spark. */
async function sumOn({ spark }: Names, applications: number): Promise<void> {
  const tasks = [
    ...site.placeAll(spark, 1, 30, "leader"),
    ...site.placeAll(`${spark}-worker`, 1, 31),
    ...site.placeAll(`${spark}-history`, 1, 32),
  ];
  await site.start(tasks, lightJvms);
  const list = `. /program/common.sh; page "$HOST:$PORT_WEB/api/v1/applications?status=completed"`;
  const expectHistory = (length: number) =>
    waitToPass(`${length} applications`, patience, async () =>
      expect(JSON.parse(await site.shell(`${spark}-history--0`, list, "bash"))).toHaveLength(
        length,
      ),
    );
  await expectHistory(applications - 1);
  site.place("squares--0", 33);
  expectSums({ code: 0, stdout: await site.runJob("squares--0"), stderr: "" });
  await expectHistory(applications);
  await site.stop(tasks);
}

beforeAll(async () => {
  images.hadoop = await ensureHadoopImage(() => undefined);
  images.spark = await ensureSparkImage(() => undefined);
  await site.up();
});
afterAll(() => site.down());

it(
  "keeps the files and both histories",
  site.watched(async () => {
    declare(first, "/before");
    const tasks = await startHdfs(first);
    await site.shell("data-datanode--0", "echo kept | hdfs dfs -put - /input");
    await Promise.all([copyOn(first, 1), sumOn(first, 1)]);
    for (const some of tasks) await site.stop(some);

    const renamed = { hdfs: "lake", yarn: "batch", spark: "sql" };
    declare(renamed, "/after");
    await startHdfs(renamed);
    await Promise.all([copyOn(renamed, 2), sumOn(renamed, 2)]);
    const copies = await site.shell("lake-datanode--0", "hdfs dfs -cat '/{before,after}/part-*'");
    expect(copies.trim().split(/\s+/)).toEqual(["kept", "kept"]);
  }),
);
