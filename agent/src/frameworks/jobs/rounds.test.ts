import { JobsBench } from "../../../test/benches/jobs-bench";
import type { TaskState } from "../../model/task/task";

let bench: JobsBench;
beforeEach(async () => {
  bench = await JobsBench.with("n1", "n2");
  await bench.put({ name: "ingest", image: "etl", schedule: "@daily" });
  await bench.put({ name: "clean", image: "etl", after: ["ingest"] });
  await bench.put({ name: "report", image: "etl", after: ["ingest", "clean"] });
});

/** `JOB COVEY_RUN_TIME` of each container. */
function running(): string[] {
  return [...bench.agents.values()]
    .flatMap(({ tasks }) => [...tasks.values()])
    .map(({ spec: { env } }) => `${env["COVEY_JOB"] ?? ""} ${env["COVEY_RUN_TIME"] ?? ""}`)
    .sort();
}

function runningJobs(): string[] {
  return running().map((one) => one.replace(/ .*/, ""));
}

async function start(job: string): Promise<void> {
  await bench.settled(bench.jobs.startRun(job, { args: [], env: {} }));
  await bench.pass(100);
}

async function end(job: string, state?: TaskState): Promise<void> {
  await bench.end(bench.tasks().find((task) => task.startsWith(`${job}.`)) ?? job, state);
}

async function backfill(from: string): Promise<void> {
  await bench.settled(bench.jobs.backfill("ingest", { from, to: "2026-01-01T00:00:00Z" }));
  await bench.pass(100);
}

/** Ends all containers until none follows. Returns those of the report. */
async function reportsUntilQuiet(between?: () => Promise<void>): Promise<string[]> {
  const seen = new Set<string>();
  const reports: string[] = [];
  for (let [task] = bench.tasks(); task !== undefined; [task] = bench.tasks()) {
    const own = bench.tasks().find((one) => one.startsWith("report."));
    if (own && !seen.has(own)) reports.push(...running().filter((one) => one.startsWith("report")));
    if (own) seen.add(own);
    await bench.end(task);
    await between?.();
  }
  return reports;
}

const lastDays = [27, 28, 29, 30, 31].map((day) => `report 2025-12-${day}T00:00:00Z`);

describe("a backfill", () => {
  it("makes a round for each day, though the first job is far ahead of its followers", async () => {
    await backfill("2025-12-27T00:00:00Z");
    for (let day = 0; day < 5; day++) await end("ingest");
    expect(running()).toEqual(["clean 2025-12-27T00:00:00Z"]);
    expect(await reportsUntilQuiet()).toEqual(lastDays);
    const [report] = await bench.settled(bench.jobs.runs("report"));
    const [ingest] = await bench.settled(bench.jobs.runs("ingest"));
    expect(report?.round).toEqual({ job: "ingest", run: ingest?.id });
  });

  it("keeps its rounds when the master changes after each step", async () => {
    await backfill("2025-12-27T00:00:00Z");
    expect(await reportsUntilQuiet(() => bench.changeMaster())).toEqual(lastDays);
  });

  it("is not late, and neither are its followers", async () => {
    const notify = { url: "https://chat.example/hook", lateAfterMs: 60_000 };
    await bench.put({ name: "ingest", image: "etl", schedule: "@daily", notify });
    await bench.put({ name: "clean", image: "etl", after: ["ingest"], notify });
    await backfill("2025-12-31T00:00:00Z");
    await reportsUntilQuiet();
    expect(bench.notifier.sent).toEqual([]);
  });
});

describe("a run by hand in the middle", () => {
  it("does not count for the next round", async () => {
    await start("clean");
    await end("clean");
    await start("ingest");
    await end("ingest");
    expect(runningJobs()).toEqual(["clean"]);
    await end("clean");
    expect(runningJobs()).toEqual(["report"]);
  });

  it("begins a round for the jobs below it", async () => {
    await start("ingest");
    await reportsUntilQuiet();
    await start("clean");
    const [clean = ""] = running();
    expect(await reportsUntilQuiet()).toEqual([clean.replace("clean", "report")]);
  });

  it("starts no job whose other parent has failed, and says so", async () => {
    await start("ingest");
    await reportsUntilQuiet();
    await start("ingest");
    await end("ingest", "TASK_FAILED");
    await start("clean");
    await end("clean");
    expect(running()).toEqual([]);
    expect(bench.jobs.job("report").last).toMatchObject({ state: "skipped" });
    expect(bench.jobs.job("report").last?.message).toContain("job 'ingest'");
  });
});

describe("runs by hand of two branches", () => {
  /** How many containers the job that follows both has had. */
  const sinkRuns = async (): Promise<number> =>
    (await bench.runs("sink")).filter((one) => !one.endsWith("skipped")).length;

  async function byHand(...jobs: string[]): Promise<void> {
    for (const job of jobs) await start(job);
    for (const job of jobs) await end(job);
  }

  beforeEach(async () => {
    await bench.put({ name: "root", image: "etl" });
    await bench.put({ name: "left", image: "etl", after: ["root"] });
    await bench.put({ name: "right", image: "etl", after: ["root"] });
    await bench.put({ name: "sink", image: "etl", after: ["left", "right"] });
    await start("root");
    await reportsUntilQuiet();
  });

  it.each([
    { steps: [["left"], ["right"]] },
    { steps: [["left"], ["left"], ["right"]] },
    { steps: [["left", "right"]] },
  ])("start their follower once, after both: $steps", async ({ steps }) => {
    for (const jobs of [...steps, ...steps]) {
      expect(runningJobs()).toEqual([]);
      await bench.changeMaster();
      await byHand(...jobs);
      if (jobs === steps.at(-1)) await end("sink");
    }
    expect([runningJobs(), await sinkRuns()]).toEqual([[], 3]);
  });

  it("say which branch is missing", async () => {
    await byHand("left");
    expect(bench.jobs.job("sink").last?.message).toContain("when you run 'right' too");
  });

  it("start it once if both end while it is busy", async () => {
    await start("sink");
    await byHand("left", "right");
    await reportsUntilQuiet();
    await byHand("left");
    expect([runningJobs(), await sinkRuns()]).toEqual([[], 3]);
  });

  it("do not count across a whole round", async () => {
    await byHand("left");
    await start("root");
    await reportsUntilQuiet();
    await byHand("right");
    expect([runningJobs(), await sinkRuns()]).toEqual([[], 2]);
  });

  it("make up for the branch that failed in a round", async () => {
    await byHand("root");
    await end("left");
    await end("right", "TASK_FAILED");
    await byHand("right");
    expect(runningJobs()).toEqual(["sink"]);
  });
});

describe("a round with a failed step", () => {
  beforeEach(async () => {
    await backfill("2025-12-30T00:00:00Z");
    await end("ingest");
    await end("clean", "TASK_FAILED");
  });

  it("lends no success to the next round, and goes on when the step is retried", async () => {
    const failed = bench.jobs.job("clean").last?.id ?? "";
    expect(bench.jobs.whyJob("report").summary).toMatch(/20251230T.* 'ingest' waits for clean$/);
    expect(await reportsUntilQuiet()).toEqual(["report 2025-12-31T00:00:00Z"]);
    await bench.settled(bench.jobs.retryRun("clean", failed));
    await bench.pass(100);
    expect(await reportsUntilQuiet()).toEqual(["report 2025-12-30T00:00:00Z"]);
  });
});

it("a job that is changed in the middle of a round still runs for it", async () => {
  await backfill("2025-12-31T00:00:00Z");
  await end("ingest");
  await bench.put({ name: "report", image: "etl:2", after: ["ingest", "clean"] });
  expect(await reportsUntilQuiet()).toEqual(["report 2025-12-31T00:00:00Z"]);
});

it("a paused job runs for the last round of its pause, and lists the others", async () => {
  await bench.settled(bench.jobs.pauseJob("report"));
  await backfill("2025-12-30T00:00:00Z");
  expect(await reportsUntilQuiet()).toEqual([]);
  await bench.settled(bench.jobs.resumeJob("report"));
  await bench.pass(100);
  expect((await bench.runs("report")).map((one) => one.replace(/T.* /, " "))).toEqual([
    "20251231 running",
    "20251230 skipped",
  ]);
});

describe("records of 0.2.0", () => {
  /** Takes out of the stored records what 0.2.0 does not write, and lets a new master read them. */
  async function upgrade(): Promise<void> {
    const added = new Set(["round", "rounds", "earlier", "dueMs", "skips", "skipped", "failure"]);
    const { records } = bench.store;
    for (const [key, text] of records) {
      if (!key.startsWith("jobs/")) continue;
      const old: unknown = JSON.parse(text, (name, value: unknown) => {
        if (added.has(name)) return undefined;
        // A follower of 0.2.0 stands for the time at which it began.
        const isFollower = JSON.stringify(value).includes('"cause":"after"') && /^\d+$/.test(name);
        return isFollower ? Object.assign({}, value, { nominalMs: bench.clock.wallMs() }) : value;
      });
      records.set(key, JSON.stringify(old));
    }
    bench.beforeMigration = () => Promise.resolve();
    await bench.changeMaster();
  }

  it("let the round that is under way go on", async () => {
    await backfill("2025-12-31T00:00:00Z");
    await end("ingest");
    await upgrade();
    expect(runningJobs()).toEqual(["clean"]);
    expect(await reportsUntilQuiet()).toEqual(["report 2025-12-31T00:00:00Z"]);
  });

  it("repeat no round that is over", async () => {
    await backfill("2025-12-31T00:00:00Z");
    await reportsUntilQuiet();
    await upgrade();
    expect(running()).toEqual([]);
    await start("ingest");
    await end("ingest");
    expect(runningJobs()).toEqual(["clean"]);
  });
});
