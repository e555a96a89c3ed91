import { JobsBench } from "../../../test/benches/jobs-bench";
import { nodeInfo } from "../../../test/samples/specs";
import type { OneOffView } from "../../contract/index";
import { backupJob, backupVariable } from "../../model/backup/backup";
import type { TaskSpec } from "../../model/task/task";

const hour = 3_600_000;
const migrate = {
  name: "migrate",
  image: "shop:1",
  command: ["./migrate"],
  env: { STAGE: "prod" },
  retries: 3,
};
const task = "migrate.one-off.k1";

let bench: JobsBench;
beforeEach(async () => {
  bench = await JobsBench.with("n1", "n2", "n3");
});

async function start(key = "k1", job = "migrate"): Promise<OneOffView> {
  const request = { command: ["rails", "console"], env: { A: "1" }, tty: true, stdin: true, key };
  const view = await bench.settled(bench.jobs.startOneOff(job, request));
  await bench.pass(1000);
  return view;
}

/** Asks as a client that waits does. */
async function waitSeconds(seconds: number, key = "k1"): Promise<OneOffView> {
  for (let passed = 0; passed < seconds; passed++) {
    bench.jobs.oneOff("migrate", key);
    await bench.pass(1000);
  }
  return bench.jobs.oneOff("migrate", key);
}

function launched(id: string): TaskSpec | undefined {
  return bench.agent(bench.nodesOf(id)[0] ?? "n1").tasks.get(id)?.spec;
}

const oneOffs = (): string[] => bench.tasks().filter((id) => id.includes(".one-off."));

describe("a one-off", () => {
  it("has the job's definition with another command, and none of its ports", async () => {
    await bench.put({ ...migrate, parallel: 3, ports: [{ name: "web", containerPort: 80 }] });
    await start();
    expect(bench.tasks()).toEqual([task]);
    expect(launched(task)).toMatchObject({
      image: "shop:1",
      command: ["rails", "console"],
      env: { STAGE: "prod", A: "1", COVEY_JOB: "migrate" },
      ports: [],
    });
    expect(bench.jobs.oneOff("migrate", "k1")).toMatchObject({ task, state: "running" });
  });

  it("starts once for a request that is repeated", async () => {
    await bench.put(migrate);
    await start();
    await start();
    expect(bench.tasks()).toEqual([task]);
  });

  it.each(["TASK_FINISHED", "TASK_FAILED"] as const)(
    "that ends as %s is no run: nothing follows it, repeats it or reports it",
    async (state) => {
      await bench.put(migrate);
      await bench.put({ name: "report", image: "shop:1", after: ["migrate"] });
      await start();
      await bench.end(task, state);
      await bench.pass(hour);
      expect(bench.tasks()).toEqual([]);
      expect([await bench.runs("migrate"), await bench.runs("report")]).toEqual([[], []]);
      expect(bench.jobs.job("migrate")).toMatchObject({ failures: 0, lastSuccessMs: undefined });
      expect([...bench.jobs.troubles()]).toEqual([]);
      expect(() => bench.jobs.oneOff("migrate", "k1")).toThrow(/knows no one-off 'k1'/);
    },
  );

  it.each(["skip", "queue", "replace"] as const)(
    "and the schedule of a job with the overlap %s do not wait for each other",
    async (overlap) => {
      await bench.put({ ...migrate, schedule: "0 * * * *", overlap, timeoutMs: 2 * hour });
      await start();
      await bench.pass(hour);
      await start("k2");
      expect(await bench.runs("migrate")).toEqual(["20260101T010000Z running"]);
      await bench.pass(3 * hour);
      expect(oneOffs().sort()).toEqual([task, "migrate.one-off.k2"]);
    },
  );

  it("outlives a change of its job and of the master, and ends when its job is deleted", async () => {
    await bench.put(migrate);
    await start();
    await bench.put({ ...migrate, image: "shop:2" });
    await bench.changeMaster();
    await bench.pass(hour);
    expect(launched(task)?.image).toBe("shop:1");
    expect(await bench.runs("migrate")).toEqual([]);
    await bench.settled(bench.jobs.deleteJob("migrate"));
    await bench.pass(2000);
    expect(bench.tasks()).toEqual([]);
  });

  it("says why no node takes it, and is given up after a minute", async () => {
    await bench.put({ ...migrate, memMiB: 1_000_000 });
    await start();
    const message = expect.stringMatching(/n1: .*memory/) as string;
    expect(await waitSeconds(50)).toMatchObject({ state: "waiting", message });
    expect(await waitSeconds(15)).toMatchObject({ state: "ended", message });
  });

  describe("on a full cluster", () => {
    const { memMiB } = nodeInfo("n1").resources;
    const filler = { name: "filler", image: "x:1", parallel: 3, memMiB };

    async function fill(more: object = {}): Promise<void> {
      await bench.put(migrate);
      await bench.put({ ...filler, ...more });
      await bench.settled(bench.jobs.startRun("filler", { args: [], env: {} }));
      await bench.pass(10_000);
      expect(bench.tasks()).toHaveLength(3);
    }

    it("takes its room from work that yields", async () => {
      await fill({ yields: true, mayRepeat: true });
      await start();
      expect(await waitSeconds(20)).toMatchObject({ state: "running" });
    });

    it.each([
      ["starts when room comes while its client waits", () => waitSeconds(40), [task]],
      ["never starts after its client has left", () => bench.pass(40_000), []],
    ])("%s", async (_case, wait, started) => {
      await fill();
      await start();
      await wait();
      await bench.end(bench.tasks()[0] ?? "");
      await bench.pass(6000);
      expect(oneOffs()).toEqual(started);
    });
  });

  it("is refused for the job that gets the cluster's backup", async () => {
    await bench.put({ name: backupJob, image: "restic:1", env: { [backupVariable]: "1" } });
    await expect(start("k1", backupJob)).rejects.toThrow(
      /keeps job 'covey-backup' for its own work/,
    );
  });

  it("is refused for a job that does not exist", async () => {
    await expect(start()).rejects.toThrow(/there is no job 'migrate': 'covey jobs' lists/);
  });
});
