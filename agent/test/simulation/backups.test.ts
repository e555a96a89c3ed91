/** Which member a backup reads, and what its container is told. Real restic has a test of its own. */
import { jobSchema, type RunView, toJobSpec, type VolumeInput } from "../../src/contract/index";
import { volumeProblems } from "../../src/frameworks/volumes/problems";
import type { TaskSpec } from "../../src/model/task/task";
import { runVariables } from "../../src/model/volume/run-variables";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(120_000);

const backup = { repository: "/backups", password: "p", memMiB: 64 };
let cluster: VolumeCluster;
let runs = 0;

beforeEach(async () => {
  cluster = await new VolumeCluster("backups", 5).start();
});

async function deploy(volume: Partial<VolumeInput>): Promise<void> {
  await cluster.declare("data", { backup, ...volume });
  await cluster.world.put(mounting("db", ["data"], { instances: volume.members ?? 1 }));
  await cluster.settled();
}

/** Runs the job to its end. `exitCode` ends each of its containers before the simulation does. */
async function run(
  job: string,
  env = {},
  exitCode?: number,
): Promise<RunView & { task?: TaskSpec }> {
  const request = { args: [], env, key: `k${runs++}` };
  const { id } = await cluster.world.settled(cluster.jobs.startRun(job, request));
  let task: TaskSpec | undefined;
  await cluster.until("the run to end", () => {
    for (const machine of cluster.world.machines.values())
      for (const { spec } of machine.up ? machine.running() : []) {
        if (spec.env["COVEY_RUN"] !== id) continue;
        task = spec;
        if (exitCode !== undefined) machine.engine.exit(spec.id, { exitCode });
      }
    return cluster.jobs.job(job).lastEnded?.id === id;
  });
  return { ...(await cluster.world.settled(cluster.jobs.run(job, id))), ...(task && { task }) };
}

const nodeOf = (member: number): string => cluster.member("data", member).node ?? "";

function failCheck(member: number): void {
  const [task = ""] = cluster.member("data", member).tasks;
  const { execs } = cluster.world.machine(nodeOf(member)).engine;
  execs.set(`${task} current`, { exitCode: 1, output: "it lags" });
}

async function lose(node: string): Promise<void> {
  cluster.world.powerOff(node);
  await cluster.pass(30_000);
}

it("an old backup is a standing problem, although no run has failed", async () => {
  await deploy({ backup: { ...backup, schedule: "*/10 * * * *" } });
  await run("backup-data");
  await cluster.world.settled(cluster.jobs.pauseJob("backup-data"));
  const problems = () => cluster.volumes.volumes().flatMap(volumeProblems);
  const jump = (ms: number) => cluster.world.machines.forEach(({ time }) => time.jump(ms));
  jump(3_500_000);
  expect(problems()).toEqual([]);
  jump(200_000);
  expect(problems()).toMatchObject([{ cause: "backup-old" }]);
  await cluster.world.settled(cluster.jobs.resumeJob("backup-data"));
  await run("backup-data");
  expect(problems()).toEqual([]);
});

describe("a volume with members", () => {
  it("is backed up from another member when the node of member 0 is away", async () => {
    await deploy({ members: 3 });
    await lose(nodeOf(0));
    expect(await run("backup-data")).toMatchObject({
      state: "succeeded",
      attempts: [{ node: nodeOf(1) }],
      task: { env: { COVEY_SOURCE_MEMBER: "1", COVEY_SOURCE_NODE: nodeOf(1) } },
    });
  });

  it("is backed up only from a member that passes the check, and keeps to that one", async () => {
    await deploy({ members: 3, backup: { ...backup, check: ["current"] } });
    failCheck(0);
    failCheck(1);
    const first = await run("backup-data");
    expect([first.state, first.task?.volumes?.[0]?.member]).toEqual(["succeeded", 2]);
    expect((await run("backup-data")).attempts).toMatchObject([{ node: nodeOf(2) }]);
    failCheck(2);
    expect((await run("backup-data")).task).toBeUndefined();
    expect(cluster.volumes.volume("data").backupError).toMatch(/'check' ended.*it lags/);
  });

  it.each([
    { exitCode: 137, members: [0, 0, 0], does: "keeps to the member that can remove the lock" },
    { exitCode: 1, members: [0, 1, 2], does: "takes another member" },
  ])("$does after the exit code $exitCode", async ({ exitCode, members }) => {
    await deploy({ members: 3 });
    const { attempts } = await run("backup-data", {}, exitCode);
    expect(attempts.map(({ node }) => node)).toEqual(members.map(nodeOf));
  });

  it("fails its backup in time, with the cause, when no member is ready", async () => {
    await deploy({ members: 3 });
    await cluster.world.settled(cluster.world.services().deleteService("db"));
    await cluster.settled();
    expect((await run("backup-data")).state).toBe("failed");
    expect(cluster.volumes.volume("data").backupError).toMatch(
      /within 60 s.*no member of volume 'data'.*member 2 has no ready task/,
    );
  });
});

describe("volumes with one repository", () => {
  const names = ["data", "more", "other"];

  /** Backs all up at once, and returns how many containers ran side by side at most. */
  async function backUpAll(): Promise<number> {
    for (const name of names)
      await cluster.world.settled(
        cluster.jobs.startRun(`backup-${name}`, { args: [], env: {}, key: `k${runs++}` }),
      );
    let most = 0;
    await cluster.until("all runs to end", () => {
      const all = [...cluster.world.machines.values()].flatMap((machine) => machine.running());
      most = Math.max(most, all.filter(({ spec }) => spec.env["COVEY_RUN"]).length);
      return names.every((name) => cluster.jobs.job(`backup-${name}`).open === 0);
    });
    for (const name of names)
      expect(cluster.jobs.job(`backup-${name}`).lastEnded?.state).toBe("succeeded");
    return most;
  }

  it("take turns for their first backups, so that only one run creates it", async () => {
    for (const name of names) {
      await cluster.declare(name, { backup });
      await cluster.world.put(mounting(name, [name]));
    }
    await cluster.settled();
    expect(await backUpAll()).toBe(1);
    expect(await backUpAll()).toBeGreaterThan(1);
  });
});

describe("a lone volume", () => {
  it("is backed up without a task; without its node the backup fails, but the list works", async () => {
    await deploy({});
    await cluster.world.settled(cluster.world.services().deleteService("db"));
    await cluster.settled();
    expect((await run("backup-data")).state).toBe("succeeded");
    await lose(nodeOf(0));
    expect((await run("backup-data")).message).toContain(`node ${nodeOf(0)}, which is unavailable`);
    const listed = await run("restore-data", { [runVariables.list]: "1" }, 0);
    expect([listed.state, listed.task?.volumes]).toEqual(["succeeded", undefined]);
  });

  it("has its folder listed on the node that is asked, and says what a missing one needs", async () => {
    await deploy({});
    for (const node of ["n1", "n2", "n3"]) {
      const env = { [runVariables.list]: "1", [runVariables.listOn]: node };
      expect(await run("restore-data", env, 70)).toMatchObject({
        attempts: [{ node }],
        message: expect.stringContaining("copy the folder from its former node") as unknown,
      });
    }
  });

  it("expects earlier backups only in the repository that got them", async () => {
    const hadBackup = async () => (await run("backup-data")).task?.env["COVEY_HAD_BACKUP"];
    await deploy({});
    expect([await hadBackup(), await hadBackup()]).toEqual(["", "1"]);
    await cluster.declare("data", { backup: { ...backup, keep: 3 } });
    expect(await hadBackup()).toBe("1");
    await cluster.declare("data", { backup: { ...backup, repository: "/other" } });
    expect([await hadBackup(), await hadBackup()]).toEqual(["", "1"]);
    await run("backup-data", {}, 71);
    expect(cluster.volumes.volume("data").backupError).toContain("earlier backups is gone");
  });

  it("runs the present script with its identity, although 0.2.0 stored its job", async () => {
    await deploy({});
    const stored = jobSchema.parse({
      name: "backup-data",
      image: "restic/restic:0.18.0",
      env: { VOLUME: "data", KEEP: "28", COVEY_VOLUME: "data" },
      container: { entrypoint: ["sh", "-c", "the script of 0.2.0"] },
      volumes: [{ volume: "data", target: "/data", snapshot: true }],
    });
    await cluster.world.settled(cluster.jobs.putJob(toJobSpec(stored, () => "digest")));
    expect((await run("backup-data")).task).toMatchObject({
      env: { COVEY_DATA: cluster.volumes.volume("data").uid },
      container: {
        entrypoint: ["sh", "-c"],
        hostname: expect.stringMatching(/^covey-\w+$/) as string,
      },
      command: [expect.stringContaining("data-$COVEY_DATA")],
    });
  });
});
