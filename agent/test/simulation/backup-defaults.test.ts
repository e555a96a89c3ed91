/** Covey takes a first backup unasked, finds room on a full node, and does not pause the leader. */
import { volumeProblems } from "../../src/frameworks/volumes/problems";
import { nodeCpus, nodeMemMiB } from "./cluster-options";
import { replicated } from "./replicated-system";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(120_000);

const backup = {
  repository: "s3:example.org/b",
  password: "p",
  memMiB: 64,
  schedule: "0 0 29 2 *",
};
let cluster: VolumeCluster;

beforeEach(async () => {
  cluster = await new VolumeCluster("backup defaults", 3).start();
});

async function run(job: string) {
  const { id } = await cluster.world.settled(cluster.jobs.startRun(job, { args: [], env: {} }));
  await cluster.until("the run to end", () => cluster.jobs.job(job).lastEnded?.id === id);
  return cluster.world.settled(cluster.jobs.run(job, id));
}

const runs = () => cluster.world.settled(cluster.jobs.runs("backup-data"));

it("takes the first backup ten minutes after the first task, and only one", async () => {
  await cluster.declare("data", { backup });
  await cluster.world.put(mounting("db", ["data"]));
  await cluster.pass(500_000);
  expect(await runs()).toEqual([]);
  await cluster.pass(1_500_000);
  expect(await runs()).toMatchObject([{ state: "succeeded" }]);
});

it("has no problem while no task has used the volume, and backs it up afterwards", async () => {
  await cluster.declare("data", { backup: { ...backup, schedule: "*/10 * * * *" } });
  await cluster.pass(2_400_000);
  expect(cluster.volumes.volumes().flatMap(volumeProblems)).toEqual([]);
  expect(cluster.jobs.job("backup-data")).toMatchObject({ failures: 0 });
  expect(cluster.jobs.job("backup-data").problem).toBeUndefined();
  await cluster.world.put(mounting("db", ["data"]));
  await cluster.until("a backup", () => cluster.volumes.volume("data").lastBackupMs !== undefined);
});

it.each([
  { cpus: 0.1, memMiB: nodeMemMiB },
  { cpus: nodeCpus, memMiB: 16 },
  { cpus: nodeCpus, memMiB: nodeMemMiB },
])("backs up and restores beside a task that takes %j", async (takes) => {
  await cluster.declare("data", { backup: { ...backup, repository: "/backups" } });
  await cluster.world.put(mounting("db", ["data"], takes));
  await cluster.settled();
  const { node } = cluster.member("data");
  expect(await run("backup-data")).toMatchObject({ state: "succeeded", attempts: [{ node }] });
  await cluster.act("data", { action: "restore-backup", id: "latest" });
  await cluster.until("the restore", () => cluster.member("data").oldCopies.length > 0);
  await cluster.settled();
  expect(cluster.member("data")).toMatchObject({ node, state: "claimed" });
});

it.each([0, 1])("does not pause member %i while it leads", async (leader) => {
  await cluster.declare("data", { members: 3, backup, form: "directory" });
  await cluster.world.put(replicated(3));
  await cluster.settled();
  for (const number of [0, 1, 2]) {
    const { node = "", tasks } = cluster.member("data", number);
    const exitCode = number === leader ? 0 : 1;
    cluster.world.machine(node).engine.execs.set(`${tasks[0]} leads`, { exitCode, output: "" });
  }
  await cluster.pass(60_000);
  const { state, attempts } = await run("backup-data");
  expect([state, attempts.map(({ node }) => node)]).toEqual([
    "succeeded",
    [cluster.member("data", 1 - leader).node],
  ]);
});
