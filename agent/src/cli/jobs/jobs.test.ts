import { CommandLine } from "../../../test/benches/command-line";
import { sampleAttempt, sampleJob, sampleRun } from "../../../test/samples/jobs";
import { ControlError } from "../../ports/control";

const hourMs = 3_600_000;
let line: CommandLine;

beforeAll(async () => {
  line = await CommandLine.at("127.79.2.2");
});
beforeEach(() => line.start());
afterEach(() => line.close());

const ended = sampleRun("ingest", "r7", { state: "succeeded", endedMs: Date.now() - 5.5 * hourMs });

describe("covey jobs", () => {
  beforeEach(() => {
    const schedule = { schedule: "0 2 * * *", timeZone: "Europe/Berlin" };
    const nextMs = [Math.floor(Date.now() / 1000) * 1000 + 3.5 * hourMs];
    line.fake.jobs.views = [
      { ...sampleJob("ingest", schedule), nextMs, lastEnded: ended, open: 1 },
      { ...sampleJob("report", { after: ["ingest", "clean"] }), problem: "failed 3 times" },
      { ...sampleJob("clean", { schedule: "@daily" }), paused: true },
      sampleJob("import"),
    ];
  });

  test("shows when each runs and ran", async () => {
    expect((await line.run("jobs")).out).toBe(
      [
        "NAME    SCHEDULE                 NEXT    LAST               OPEN  PROBLEM",
        "ingest  0 2 * * * Europe/Berlin  in 3 h  succeeded 5 h ago  1     -",
        "report  after ingest, clean      -       -                  0     failed 3 times",
        "clean   @daily                   paused  -                  0     -",
        "import  on request               -       -                  0     -",
        "",
      ].join("\n"),
    );
  });

  test("--wide adds the time on the clocks of the job's zone", async () => {
    const { out } = await line.run("jobs", "--wide");
    const [, at = ""] = /in 3 h +(\S+[+]0[12]:00) /.exec(out) ?? [];
    expect(Date.parse(at)).toBe(line.fake.jobs.views[0]?.nextMs[0]);
  });

  test("--json is the API's answer", async () => {
    const { out } = await line.run("jobs", "--json");
    expect(JSON.parse(out)).toMatchObject([{ spec: { name: "ingest" }, open: 1 }, {}, {}, {}]);
  });

  test("pause and resume", async () => {
    expect((await line.run("jobs", "pause", "ingest")).out).toContain("ingest is paused until");
    expect((await line.run("jobs", "resume", "ingest")).out).toMatch(/next run: in 3 h\n$/);
    expect((await line.run("jobs", "resume", "report")).out).toMatch(/not by a schedule\n$/);
    expect(await line.run("jobs", "pause", "ingset")).toMatchObject({
      code: 1,
      error: expect.stringContaining("there is no job 'ingset'") as string,
    });
  });
});

test("covey runs: the newest first, with where and how long", async () => {
  const { jobs } = line.fake;
  const startedMs = Date.now() - 3.5 * hourMs;
  // The second attempt is a retry, half an hour after the first.
  const attempts = [
    sampleAttempt("t.n1", { node: "n1", startedMs, endedMs: startedMs + 100_000 }),
    sampleAttempt("t.n2", { node: "n2", startedMs: startedMs + 1_800_000, endedMs: undefined }),
  ];
  jobs.views = [sampleJob("ingest")];
  jobs.looks.set("ingest/r8", [
    sampleRun("ingest", "r8", { state: "waiting", cause: "request", message: "waits for r7" }),
  ]);
  jobs.looks.set("ingest/r7", [
    sampleRun("ingest", "r7", {
      state: "failed",
      message: "exited with 3",
      attempts,
      startedMs,
      endedMs: startedMs + 1_825_000,
    }),
  ]);
  expect((await line.run("runs", "ingest")).out).toBe(
    [
      "RUN  CAUSE     STATE    STARTED  TOOK       NODE    MESSAGE",
      "r8   request   waiting  -        -          -       waits for r7",
      "r7   schedule  failed   3 h ago  2 min 5 s  n1, n2  exited with 3",
      "",
    ].join("\n"),
  );
});

describe("covey backfill", () => {
  const range = async (...options: string[]): Promise<string | undefined> => {
    const { code, error } = await line.run("backfill", "ingest", ...options);
    expect([code, error]).toEqual([0, ""]);
    return line.fake.jobs.calls.at(-1);
  };

  beforeEach(() => {
    line.fake.jobs.views = [sampleJob("ingest", { schedule: "@daily", timeZone: "Asia/Tokyo" })];
  });

  test("takes times in the job's zone, or with an offset", async () => {
    expect(await range("--from", "2026-01-01", "--to", "2026-01-03T02:00Z")).toBe(
      "backfill ingest 2025-12-31T15:00:00Z 2026-01-03T02:00:00Z",
    );
  });

  test("ends now unless it is told otherwise", async () => {
    const call = await range("--from", "2026-01-01 02:00");
    const [, , from, to = ""] = call?.split(" ") ?? [];
    expect(from).toBe("2025-12-31T17:00:00Z");
    expect(Math.abs(Date.parse(to) - Date.now())).toBeLessThan(60_000);
  });

  test.each([
    [["--from", "yesterday"], /--from is "yesterday", but must be a time such as 30m, /],
    [
      ["--from", "2026-01-01", "--to", "2026-02-30"],
      /--to is "2026-02-30", but the calendar has no day/,
    ],
    [[], /--from/],
  ])("refuses %j", async (options, words) => {
    const { code, error } = await line.run("backfill", "ingest", ...options);
    expect([code, error]).toEqual([2, expect.stringMatching(words)]);
    expect(line.fake.jobs.calls.filter((call) => call.startsWith("backfill"))).toEqual([]);
  });
});

test("covey retry and covey stop name the run", async () => {
  const { jobs } = line.fake;
  jobs.looks.set("ingest/r7", [sampleRun("ingest", "r7")]);
  expect((await line.run("retry", "ingest", "r7")).out).toMatch(/^r7 runs again; .*ingest\/r7/);
  expect((await line.run("stop", "ingest", "r7")).out).toBe("r7 is being stopped\n");
  expect(jobs.calls).toEqual(["retry ingest/r7", "stop ingest/r7"]);
  expect(await line.run("stop", "ingest", "r9")).toMatchObject({
    code: 1,
    error: expect.stringContaining("job 'ingest' has no run 'r9'") as string,
  });
});

test("a command waits for a new master that is still reading its store", async () => {
  line.fake.jobs.views = [sampleJob("nightly")];
  let refusals = 1;
  line.fake.jobs.onCall = () => {
    if (refusals-- > 0) throw new ControlError("recovering", "it is still reading the store");
  };
  expect(await line.run("jobs", "pause", "nightly")).toMatchObject({ code: 0, error: "" });
  expect(refusals).toBeLessThan(0);
});
