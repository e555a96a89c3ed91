import { JobsBench } from "../../../test/benches/jobs-bench";
import { nodeInfo } from "../../../test/samples/specs";

const minute = 60_000;
const hour = 60 * minute;
const nightly = { name: "nightly", image: "backup:1", schedule: "0 2 * * *" };

let bench: JobsBench;
beforeEach(async () => {
  bench = await JobsBench.with("n1", "n2", "n3");
});

describe("a job with a schedule", () => {
  it("runs at its time, once, and is remembered when it has ended", async () => {
    await bench.put(nightly);
    await bench.pass(2 * hour - 10_000);
    expect(bench.tasks()).toEqual([]);
    await bench.pass(10_000);
    expect(bench.tasks()).toEqual(["nightly.20260101T020000Z.0.1"]);
    expect(await bench.runs("nightly")).toEqual(["20260101T020000Z running"]);
    await bench.end("nightly.20260101T020000Z.0.1");
    await bench.pass(hour);
    expect(bench.tasks()).toEqual([]);
    expect(await bench.runs("nightly")).toEqual(["20260101T020000Z succeeded"]);
    await bench.pass(24 * hour);
    expect(bench.tasks()).toEqual(["nightly.20260102T020000Z.0.1"]);
  });

  it("knows when a run began whose container ended at once", async () => {
    for (const agent of bench.agents.values()) agent.hasty = true;
    await bench.put(nightly);
    await bench.pass(2 * hour + minute);
    const { last } = bench.jobs.job("nightly");
    expect(last?.state).toBe("succeeded");
    const [attempt] = last?.attempts ?? [];
    expect(attempt?.endedMs).toBeDefined();
    expect([last?.startedMs, attempt?.startedMs]).toEqual([attempt?.endedMs, attempt?.endedMs]);
  });

  it("leaves out a time while the run before still runs, and says so", async () => {
    await bench.put({ ...nightly, schedule: "0 * * * *" });
    await bench.pass(2 * hour);
    expect(await bench.runs("nightly")).toEqual([
      "20260101T010000Z running",
      "20260101T020000Z skipped",
    ]);
  });

  it("makes later runs wait, if it is to queue them", async () => {
    await bench.put({ ...nightly, schedule: "0 * * * *", overlap: "queue" });
    await bench.pass(3 * hour);
    expect(bench.tasks()).toEqual(["nightly.20260101T010000Z.0.1"]);
    await bench.end("nightly.20260101T010000Z.0.1");
    await bench.pass(1000);
    expect(bench.tasks()).toEqual(["nightly.20260101T020000Z.0.1"]);
  });

  it("stops the run before, if it is to replace it, and only then starts", async () => {
    await bench.put({ ...nightly, schedule: "0 * * * *", overlap: "replace" });
    await bench.pass(hour);
    bench.agent("n1").deaf = bench.agent("n2").deaf = bench.agent("n3").deaf = true;
    await bench.pass(hour);
    expect(bench.tasks()).toEqual(["nightly.20260101T010000Z.0.1"]);
    await bench.end("nightly.20260101T010000Z.0.1", "TASK_KILLED");
    await bench.pass(1000);
    expect(bench.tasks()).toEqual(["nightly.20260101T020000Z.0.1"]);
    expect(await bench.runs("nightly")).toEqual([
      "20260101T020000Z running",
      "20260101T010000Z stopped",
    ]);
  });

  it("runs once for all times that passed without a master, and the others are recorded", async () => {
    await bench.put({ ...nightly, schedule: "0 * * * *" });
    await bench.changeMaster(5 * hour);
    expect(bench.tasks()).toEqual(["nightly.20260101T050000Z.0.1"]);
    expect(await bench.runs("nightly")).toEqual([
      "20260101T050000Z running",
      "20260101T010000Z skipped",
    ]);
  });

  it("runs for each missed time, one after the other, if it is to run for all", async () => {
    await bench.put({ ...nightly, schedule: "0 * * * *", missed: "all" });
    await bench.changeMaster(2 * hour);
    expect(bench.tasks()).toEqual(["nightly.20260101T010000Z.0.1"]);
    await bench.end("nightly.20260101T010000Z.0.1");
    await bench.pass(1000);
    expect(bench.tasks()).toEqual(["nightly.20260101T020000Z.0.1"]);
  });
});

describe("a change of master", () => {
  it("neither repeats nor forgets a run", async () => {
    await bench.put(nightly);
    await bench.pass(2 * hour);
    await bench.changeMaster();
    await bench.pass(minute);
    expect(bench.tasks()).toEqual(["nightly.20260101T020000Z.0.1"]);
    await bench.end("nightly.20260101T020000Z.0.1");
    await bench.changeMaster();
    await bench.pass(hour);
    expect(bench.tasks()).toEqual([]);
    expect(await bench.runs("nightly")).toEqual(["20260101T020000Z succeeded"]);
  });

  it.each([0, 1, 2, 3, 4, 5, 6, 8, 10, 15, 20])(
    "%d ms after a run is due leads to one container",
    async (afterMs) => {
      await bench.put(nightly);
      await bench.pass(2 * hour - bench.clock.nowMs() + afterMs);
      await bench.changeMaster();
      await bench.pass(minute);
      expect(bench.tasks()).toHaveLength(1);
      expect(await bench.runs("nightly")).toEqual(["20260101T020000Z running"]);
    },
  );
});

it("a job that is stored while the master's lease lapses is answered with the job", async () => {
  // The write takes a millisecond.
  bench.clock.after(0.7, () => (bench.mayAct = false));
  bench.clock.after(100, () => {
    bench.mayAct = true;
    bench.agent("n1").attach(nodeInfo("n1").address);
  });
  await bench.put(nightly);
  expect([...bench.jobs.jobs()]).toHaveLength(1);
});

describe("a run everywhere that waits for an earlier one", () => {
  it("has all of its containers after a change of master", async () => {
    await bench.put({ ...nightly, schedule: "0 * * * *", everywhere: true, overlap: "queue" });
    await bench.pass(2 * hour + 5 * minute);
    await bench.changeMaster();
    for (const task of bench.tasks()) await bench.end(task);
    await bench.pass(1000);
    const run = "nightly.20260101T020000Z";
    expect(bench.tasks()).toEqual([`${run}.n1.1`, `${run}.n2.1`, `${run}.n3.1`]);
  });
});

describe.each([
  ["a new schedule", () => bench.put({ ...nightly, everywhere: true, schedule: "0 3 * * *" })],
  ["a pause", () => bench.settled(bench.jobs.pauseJob("nightly"))],
])("%s, when a run is due everywhere after a change of master,", (_, change) => {
  const on = (...nodes: string[]) => nodes.map((node) => `nightly.20260101T020000Z.${node}.1`);
  let late: ReturnType<JobsBench["agent"]>;

  beforeEach(async () => {
    await bench.put({ ...nightly, everywhere: true });
    await bench.pass(2 * hour - 2000);
    late = bench.agent("n3");
    bench.agents.delete("n3");
    await bench.changeMaster(3000);
  });

  it("waits while agents return", async () => {
    await expect(change()).rejects.toThrow("agents are still reporting their tasks");
    await bench.pass(10_000);
    await change();
    expect(bench.tasks()).toEqual(on("n1", "n2"));
  });

  it.each([50, 150, 250, 350, 450, 550])(
    "keeps the run %i ms after the last agent has returned",
    async (ms) => {
      bench.agents.set("n3", late);
      late.attach(nodeInfo("n2").address);
      await bench.pass(ms);
      await change();
      await bench.pass(1000);
      expect(bench.tasks()).toEqual(on("n1", "n2", "n3"));
    },
  );
});

describe("a clock that is set right", () => {
  const often = { ...nightly, schedule: "0 * * * *", overlap: "allow", missed: "all" } as const;
  const setClock = async (ms: number): Promise<void> => {
    bench.clock.setWallMs(bench.clock.wallMs() + ms);
    await bench.pass(6000);
  };

  it("after it was ahead leads to no second run, and later times have their runs", async () => {
    await bench.put(often);
    await setClock(20 * hour);
    const early = bench.tasks();
    expect(early).toHaveLength(20);
    for (const task of early) await bench.end(task);
    await setClock(-20 * hour);
    await bench.pass(20 * hour);
    expect(bench.tasks()).toEqual([]);
    await bench.pass(hour);
    expect(bench.tasks()).toEqual(["nightly.20260101T210000Z.0.1"]);
  });

  it("runs the job for times that seemed missed", async () => {
    await bench.put({ ...often, missed: "latest" });
    await setClock(3 * hour);
    expect(bench.tasks()).toEqual(["nightly.20260101T030000Z.0.1"]);
    await setClock(-3 * hour);
    await bench.pass(3 * hour);
    expect(bench.tasks()).toEqual([
      "nightly.20260101T010000Z.0.1",
      "nightly.20260101T020000Z.0.1",
      "nightly.20260101T030000Z.0.1",
    ]);
  });

  it("does not hold up a job that was defined while it was ahead", async () => {
    await setClock(48 * hour);
    await bench.put(often);
    await setClock(-48 * hour);
    await bench.pass(hour);
    expect(bench.tasks()).toEqual(["nightly.20260101T010000Z.0.1"]);
  });
});

describe("a run that fails", () => {
  it("is tried again as often as the job says, with pauses", async () => {
    await bench.put({ ...nightly, retries: 1, retryDelayMs: 5000 });
    await bench.pass(2 * hour);
    await bench.end("nightly.20260101T020000Z.0.1", "TASK_FAILED", "exit code 1");
    await bench.pass(4000);
    expect(bench.tasks()).toEqual([]);
    await bench.pass(2000);
    await bench.end("nightly.20260101T020000Z.0.2", "TASK_FAILED", "exit code 1");
    await bench.pass(hour);
    expect(bench.tasks()).toEqual([]);
    expect(bench.jobs.job("nightly")).toMatchObject({
      failures: 1,
      problem: "run 20260101T020000Z failed: exit code 1",
    });
  });

  it("goes on from there when somebody asks for it, and its followers go on", async () => {
    await bench.put(nightly);
    await bench.put({ name: "report", image: "report:1", after: ["nightly"] });
    await bench.pass(2 * hour);
    await bench.end("nightly.20260101T020000Z.0.1", "TASK_FAILED");
    await bench.settled(bench.jobs.retryRun("nightly", "20260101T020000Z"));
    await bench.pass(1000);
    await bench.end("nightly.20260101T020000Z.0.2");
    await bench.pass(1000);
    expect(bench.tasks()).toEqual([expect.stringMatching(/^report\./)]);
    expect(await bench.runs("nightly")).toEqual(["20260101T020000Z succeeded"]);
  });
});

describe("a request that is made again", () => {
  it("names the run that it has begun, though that and others have ended", async () => {
    await bench.put({ ...nightly, schedule: undefined });
    const start = async (key: string): Promise<string> => {
      const { id } = await bench.settled(
        bench.jobs.startRun("nightly", { args: [], env: {}, key }),
      );
      return id;
    };
    const first = await start("one");
    await bench.end(`nightly.${first}.0.1`);
    const second = await start("two");
    await bench.end(`nightly.${second}.0.1`);
    expect(await start("one")).toBe(first);
    expect(await start("two")).toBe(second);
    await bench.pass(minute);
    expect(bench.tasks()).toEqual([]);
  });

  it("tries a failed run only once more", async () => {
    await bench.put(nightly);
    await bench.pass(2 * hour);
    await bench.end("nightly.20260101T020000Z.0.1", "TASK_FAILED");
    const again = [1, 2].map(() => bench.jobs.retryRun("nightly", "20260101T020000Z"));
    const [one, other] = await bench.settled(Promise.allSettled(again));
    expect([one?.status, other?.status]).toEqual(["fulfilled", "rejected"]);
    await bench.pass(minute);
    expect(bench.tasks()).toEqual(["nightly.20260101T020000Z.0.2"]);
  });

  it("makes up for no time whose run is under way", async () => {
    await bench.put({ ...nightly, schedule: "0 * * * *", overlap: "queue" });
    await bench.pass(3 * hour);
    const range = { from: "2026-01-01T00:00:00Z", to: "2026-01-01T04:00:00Z" };
    const { runs } = await bench.settled(bench.jobs.backfill("nightly", range));
    expect(runs).toEqual([expect.stringMatching(/^20260101T000000Z-/)]);
    expect((await bench.settled(bench.jobs.backfill("nightly", range))).runs).toEqual([]);
  });
});

describe("a lost node", () => {
  const hourly = { ...nightly, schedule: "0 * * * *" };

  it("holds up the job until it is back, because nobody knows whether the run has ended", async () => {
    await bench.put(hourly);
    await bench.pass(hour);
    const [node = ""] = bench.nodesOf("nightly.20260101T010000Z.0.1");
    await bench.lose(node);
    await bench.pass(hour);
    expect(bench.tasks()).toEqual(["nightly.20260101T010000Z.0.1"]);
    expect(bench.jobs.whyJob("nightly").summary).toMatch(
      `nobody knows whether run 20260101T010000Z still runs on ${node}, which is lost`,
    );
    await bench.changeMaster();
    await bench.find(node);
    await bench.end("nightly.20260101T010000Z.0.1");
    await bench.pass(hour);
    expect(await bench.runs("nightly")).toEqual([
      "20260101T030000Z running",
      "20260101T010000Z succeeded",
      "20260101T020000Z skipped",
    ]);
  });

  it("does not hold up a job that may repeat: it starts anew elsewhere, and the old one ends", async () => {
    await bench.put({ ...hourly, mayRepeat: true });
    await bench.pass(hour);
    const [node = ""] = bench.nodesOf("nightly.20260101T010000Z.0.1");
    await bench.lose(node);
    expect(bench.tasks()).toEqual(["nightly.20260101T010000Z.0.1", "nightly.20260101T010000Z.0.2"]);
    await bench.find(node);
    expect(bench.tasks()).toEqual(["nightly.20260101T010000Z.0.2"]);
  });

  it("that is declared gone ends the run with an unknown result", async () => {
    await bench.put(hourly);
    await bench.pass(hour);
    const [node = ""] = bench.nodesOf("nightly.20260101T010000Z.0.1");
    await bench.lose(node);
    await bench.settled(bench.control.forget(node));
    await bench.pass(minute);
    expect(await bench.runs("nightly")).toEqual(["20260101T010000Z unknown"]);
  });
});

describe("jobs that follow others", () => {
  const run = async (name: string): Promise<void> => {
    const { id } = await bench.settled(bench.jobs.startRun(name, { args: [], env: {} }));
    await bench.pass(100);
    await bench.end(`${name}.${id}.0.1`);
    await bench.pass(100);
  };

  it("run once when all of them have succeeded since the last time", async () => {
    await bench.put({ name: "a", image: "a" });
    await bench.put({ name: "b", image: "b" });
    await bench.put({ name: "c", image: "c", after: ["a", "b"] });
    await run("a");
    await run("a");
    expect(bench.tasks()).toEqual([]);
    await run("b");
    const [task = ""] = bench.tasks();
    expect(task).toMatch(/^c\./);
    await bench.end(task);
    await bench.changeMaster();
    await run("a");
    expect(bench.tasks()).toEqual([]);
    await run("b");
    expect(bench.tasks()).toHaveLength(1);
  });

  it("remember a success through a pause, in their first round and in later ones", async () => {
    for (const name of ["a", "b"]) await bench.put({ name, image: name });
    await bench.put({ name: "c", image: "c", after: ["a", "b"] });
    for (const round of [1, 2]) {
      await run("a");
      await bench.settled(bench.jobs.pauseJob("c"));
      await bench.settled(bench.jobs.resumeJob("c"));
      await run("b");
      expect([round, bench.tasks().length]).toEqual([round, 1]);
      await bench.end(bench.tasks()[0] ?? "");
    }
  });

  it("cannot wait for themselves", async () => {
    await bench.put({ name: "a", image: "a" });
    await bench.put({ name: "b", image: "b", after: ["a"] });
    await expect(bench.put({ name: "a", image: "a", after: ["b"] })).rejects.toThrow(
      "job 'a' would wait for itself (a after b after a): take one of them out of 'after'",
    );
  });
});

describe("a job that is deleted", () => {
  it("stops its runs and leaves no record", async () => {
    await bench.put(nightly);
    await bench.pass(2 * hour);
    await bench.settled(bench.jobs.deleteJob("nightly"));
    await bench.pass(minute);
    expect(bench.tasks()).toEqual([]);
    expect([...bench.store.records.keys()].filter((key) => key.startsWith("jobs/"))).toEqual([]);
  });
});

describe("somebody to notify", () => {
  const notify = { url: "https://chat.example/hook/secret", lateAfterMs: minute };

  it("is told once of a failure, of a late run, and when the job succeeds again", async () => {
    await bench.put({ ...nightly, schedule: "0 * * * *", notify });
    await bench.pass(hour);
    await bench.pass(2 * minute);
    bench.notifier.refuses = true;
    await bench.end("nightly.20260101T010000Z.0.1", "TASK_FAILED", "exit code 1");
    await bench.changeMaster();
    bench.notifier.refuses = false;
    await bench.pass(hour - 2 * minute);
    await bench.end("nightly.20260101T020000Z.0.1");
    await bench.pass(minute);
    const told = { job: "nightly", run: "20260101T010000Z" };
    expect(bench.notifier.sent.map(({ body }) => body)).toMatchObject([
      {
        ...told,
        event: "late",
        message: expect.any(String) as string,
        at: expect.any(String) as string,
      },
      { ...told, event: "failed", message: "exit code 1", at: expect.any(String) as string },
      expect.objectContaining({ event: "recovered", run: "20260101T020000Z" }),
    ]);
    expect(JSON.stringify([...bench.jobs.jobs()])).not.toContain("secret");
  });
});

it("runs at a distance that begins when the job is created", async () => {
  await bench.pass(minute - bench.clock.nowMs());
  await bench.put({ ...nightly, schedule: "R//PT1H" });
  await bench.pass(minute);
  expect(bench.tasks()).toEqual(["nightly.20260101T000101Z.0.1"]);
  await bench.end("nightly.20260101T000101Z.0.1");
  await bench.pass(hour);
  expect(bench.tasks()).toEqual(["nightly.20260101T010101Z.0.1"]);
});
