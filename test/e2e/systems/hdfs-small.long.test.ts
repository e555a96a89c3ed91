/**
 * The small form of HDFS: its first deploy is cut short, it reports its troubles, its NameNode loses its
 * disk and is restored, and it gets a second NameNode.
 */
import { Duration, type HdfsProps } from "@covey/constructs";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { waitFor } from "../../../scripts/wait";
import type { Outcome } from "../terraform-project";
import { expectDone } from "../terraform-project";
import { HadoopLab } from "./hadoop-lab";
import { HdfsProbes, patience } from "./hdfs-probes";

jest.setTimeout(900_000);

const place = new HadoopLab({ voters: 1 });
const probes = new HdfsProbes(place);
const common: HdfsProps = {
  dataNodes: { members: 2 },
  deadAfter: Duration.seconds(40),
  onDestroy: "keep",
};
let restic: string;

function write(form: "small" | "failover" | "none"): void {
  place.write((cluster) => {
    if (form === "small")
      place.addHdfs(cluster, { ...common, backup: place.repository(restic, "h5") });
    if (form === "failover")
      place.addHdfs(cluster, { ...common, zookeeper: place.addZooKeeper(cluster) });
  });
}

function deploy(form: Parameters<typeof write>[0]): Promise<Outcome> {
  write(form);
  return place.project.start("apply", "-auto-approve").ended;
}

async function killNameNode(): Promise<void> {
  const [task] = await place.running("data-namenode");
  await place.lab.host(task?.node ?? "").shell(`docker kill ${task?.containerId ?? ""}`);
}

async function expectFilesAndWrites(): Promise<void> {
  const script = "hdfs dfs -cat /first /second && hdfs dfs -put -f /etc/passwd /tmp";
  expect((await probes.shell(script)).split(/\s+/).filter(Boolean)).toEqual(["one", "two"]);
}

beforeAll(async () => {
  restic = await ensureResticImage(() => undefined);
  await place.start([restic]);
  expectDone(await deploy("none"));
});
afterAll(() => place.down());

it(
  "finishes a first deploy whose NameNode was killed while it formatted",
  probes.watched(async () => {
    const deployed = deploy("small");
    await waitFor("the NameNode to format", patience, async () => {
      const state = await place.shellIn("data-namenode", "cat /data/state");
      return state.includes("formatting") || state.includes("alone");
    });
    await killNameNode();
    expectDone(await deployed);
    expectDone(await place.project.plan());
    expect(await place.covey("status")).toMatch(/^NEEDS +node h\d is needed by data-namenode/m);
    await probes.shell("echo one | hdfs dfs -put - /first");
  }),
);

it(
  "merges its log into a new image",
  probes.watched(async () => {
    const script = "bash /program/side.sh checkpoint && ls /data/name/current";
    expect(await place.shellIn("data-namenode", script)).toMatch(/fsimage_0*[1-9]/);
    await probes.shell("echo two | hdfs dfs -put - /second");
    await place.covey("run", "backup-data-namenode");
  }),
);

it(
  "reports blocks with too few copies, and the safe mode",
  probes.watched(async () => {
    await probes.shell("hdfs dfs -setrep 3 /first");
    expect(await probes.problem("blocks", "too few copies")).toMatchObject({ severity: "warning" });
    // The NameNode counts copies every 3 s, and not at all in safe mode.
    await probes.shell("hdfs dfsadmin -safemode enter");
    expect(await probes.problem("writes", "is in safe mode")).toMatchObject({ severity: "error" });
    await probes.shell("hdfs dfsadmin -safemode leave && hdfs dfs -setrep 2 /first");
  }),
);

it(
  "does not format a lost disk, and is restored from its backup",
  probes.watched(async () => {
    await place.shellIn("data-namenode", "rm -r /data/state /data/name");
    await killNameNode();
    const { message } = await probes.problem("writes", "does not format");
    expect(message).toContain("covey volumes restore data-namenode --backup latest");
    await place.covey("volumes", "restore", "data-namenode", "--backup", "latest");
    await waitFor("the files", patience, () => expectFilesAndWrites().then(() => true));
  }),
);

it(
  "refuses a ZooKeeper while it runs, and takes one on its kept volumes",
  probes.watched(async () => {
    const refused = await deploy("failover");
    expect(refused.text.replace(/\s+/g, " ")).toContain("HDFS 'data' runs with one NameNode");
    expect(refused.text).not.toContain("Creating...");
    expectDone(await deploy("none"));
    expectDone(await deploy("failover"));
    expect(await place.running("data-namenode")).toHaveLength(2);
    await expectFilesAndWrites();
  }),
);
