import type * as timers from "node:timers/promises";
import { CommandLine } from "../../../test/benches/command-line";
import { sampleAttempt, sampleJob, sampleRun } from "../../../test/samples/jobs";
import type { AttemptView, RunView } from "../../contract/index";
import { ControlError } from "../../ports/control";

// The pauses before the command asks again would take ten seconds. Its deadlines stay as they are.
jest.mock("node:timers/promises", () => {
  const real = jest.requireActual<typeof timers>("node:timers/promises");
  const setTimeout: typeof real.setTimeout = (ms = 0, ...more) =>
    real.setTimeout(ms <= 1000 ? ms / 10 : ms, ...more);
  return { ...real, setTimeout };
});

let line: CommandLine;

beforeAll(async () => {
  line = await CommandLine.at("127.79.2.3");
});
beforeEach(async () => {
  await line.start();
  line.fake.jobs.views = [sampleJob("ingest")];
});
afterEach(() => line.close());

const task = "ingest.r1.0.1";
const exited = (exitCode: number, more: Partial<AttemptView> = {}): AttemptView =>
  sampleAttempt(task, {
    state: exitCode === 0 ? "TASK_FINISHED" : "TASK_FAILED",
    exitCode,
    endedMs: 2000,
    ...more,
  });

/** Sets the master's answers about the run, one for each request. */
function tells(...looks: Partial<RunView>[]): void {
  const views = looks.map((look) => sampleRun("ingest", "r1", look));
  line.fake.jobs.looks.set("ingest/r1", views);
}

const says = (id: string, ...words: string[]): void => line.output.finish(id, ...words);

test("starts a run with arguments and variables, shows its output, and ends as it does", async () => {
  says(task, "one\n", "two ü");
  tells(
    { state: "waiting" },
    { attempts: [sampleAttempt(task)] },
    {
      state: "failed",
      message: "exited with 3",
      attempts: [exited(3)],
    },
  );
  line.typed = [];
  const words = ["--env", "DAY=1=2", "--env", "FULL=", "--", "--full", "x"];
  expect(await line.run("run", "ingest", ...words)).toEqual({
    code: 3,
    out: "one\ntwo ü",
    error: "\ncovey: run r1 of ingest failed: exited with 3\n",
  });
  expect(line.fake.jobs.calls).toContain(
    'start ingest {"args":["--full","x"],"env":{"DAY":"1=2","FULL":""}}',
  );
});

test("keeps stdout and stderr apart where they lead to different places", async () => {
  says(task, "words\n");
  tells({ state: "succeeded", attempts: [exited(0)] });
  const { code, out, error } = await line.run("run", "ingest");
  expect({ code, out, error }).toEqual({ code: 0, out: "words\n", error: "words\n" });
  expect(line.output.queries.map(({ stream }) => stream).sort()).toEqual(["stderr", "stdout"]);
});

test("marks the lines of several containers, and ends as the first that failed", async () => {
  line.typed = [];
  const parts = ["0", "1", "2"].map((part) => `ingest.r1.${part}.1`);
  for (const [part, id] of parts.entries()) says(id, `a${part}\nb`, `${part}`);
  const attempts = parts.map((id, index) =>
    exited(index * 2, { task: id, part: String(index), node: `n${index}` }),
  );
  tells({ state: "failed", attempts });
  const { code, out } = await line.run("run", "ingest");
  expect(code).toBe(2);
  expect(out.split("\n").sort()).toEqual(
    ["", "0 | a0", "0 | b0", "1 | a1", "1 | b1", "2 | a2", "2 | b2"].sort(),
  );
});

test("shows each attempt, and succeeds with the last", async () => {
  line.typed = [];
  const again = "ingest.r1.0.2";
  says(task, "no database\n");
  says(again, "done\n");
  tells(
    { attempts: [exited(1)], state: "waiting" },
    { attempts: [exited(1), exited(0, { task: again, number: 2 })], state: "succeeded" },
  );
  expect(await line.run("run", "ingest")).toEqual({
    code: 0,
    out: "no database\ndone\n",
    error: "",
  });
});

test.each([
  [{ state: "skipped", message: "r0 still runs" }, "run r1 of ingest was skipped: r0 still runs"],
  [{ state: "failed", message: "timed out", attempts: [exited(0)] }, "run r1 of ingest failed: "],
  [{ state: "unknown", endedMs: 5, message: "n2 is gone" }, "run r1 of ingest is lost: n2 is gone"],
] as const)("exits with 1 where no container tells a code: %j", async (look, words) => {
  tells(look);
  expect(await line.run("run", "ingest")).toMatchObject({
    code: 1,
    error: expect.stringContaining(words) as string,
  });
});

test.each([
  ["the master", "recovering"],
  ["Consul's leader", "store-unavailable"],
] as const)("says nothing of a change of %s", async (_who, fault) => {
  line.typed = [];
  says(task, "done\n");
  tells({ state: "succeeded", attempts: [exited(0)] });
  const left = { start: 2, run: 2 };
  line.fake.jobs.onCall = (call) => {
    const [name = ""] = call.split(" ");
    if ((name === "start" || name === "run") && left[name]-- > 0)
      throw new ControlError(fault, "ask again in a moment");
  };
  expect(await line.run("run", "ingest")).toEqual({ code: 0, out: "done\n", error: "" });
});

test("repeats its start with the same key, so that one run starts", async () => {
  const { jobs } = line.fake;
  const startRun = jobs.startRun.bind(jobs);
  const keys: unknown[] = [];
  jobs.startRun = (job, request) => {
    if (keys.push(request.key) === 1) throw new ControlError("store-unavailable", "no leader");
    return startRun(job, request);
  };
  expect(await line.run("run", "ingest", "--detach")).toMatchObject({ code: 0 });
  expect(keys).toEqual([expect.any(String), keys[0]]);
});

test("--detach prints the id alone", async () => {
  expect(await line.run("run", "ingest", "--detach")).toEqual({ code: 0, out: "r1\n", error: "" });
});

test.each([
  [["ingset"], 1, "there is no job 'ingset'"],
  [["ingest", "--env", "DAY"], 2, "of the form NAME=VALUE"],
])("refuses %j", async (words, code, error) => {
  expect(await line.run("run", ...words)).toMatchObject({
    code,
    error: expect.stringContaining(error) as string,
  });
});

describe("Ctrl-C", () => {
  /** Presses it when this is shown. */
  const pressAt = (...words: string[]): void => {
    line.onShown = (text) => {
      if (words[0] === undefined || !text.includes(words[0])) return;
      words.shift();
      line.interrupt();
    };
  };
  const goesOn =
    "covey: run r1 of ingest goes on. 'covey logs -f ingest/r1' shows its output, 'covey stop ingest r1' stops it\n";

  beforeEach(() => {
    line.output.said.set(task, ["begins\n"]);
    tells({ attempts: [sampleAttempt(task)] });
  });

  test("without a terminal leaves the run, and says how to stop it", async () => {
    pressAt("begins");
    const { code, error } = await line.run("run", "ingest");
    expect(code).toBe(130);
    expect(error).toContain(goesOn);
    expect(line.fake.jobs.calls.join()).not.toContain("stop");
  });

  test("on a terminal asks, and leaves the run unless told otherwise", async () => {
    line.typed = ["\n"];
    pressAt("begins");
    const { code, error } = await line.run("run", "ingest");
    expect(code).toBe(130);
    expect(error).toBe(
      `\nStop run r1 of ingest? Otherwise it goes on without you. [y/N] ${goesOn}`,
    );
  });

  test("on a terminal stops the run where that is wanted, and shows its end", async () => {
    line.typed = ["y\n"];
    pressAt("begins");
    const { jobs } = line.fake;
    jobs.stopRun = (_, id) => {
      says(task, "begins\n", "cleaned up\n");
      tells({ state: "stopped", message: "by covey stop", attempts: [exited(143)] });
      return jobs.run("ingest", id);
    };
    const { code, error } = await line.run("run", "ingest");
    expect(code).toBe(143);
    expect(error).toContain("covey: run r1 of ingest was stopped: by covey stop\n");
  });

  test("again leaves at once", async () => {
    line.typed = ["never comes"];
    pressAt("begins", "[y/N]");
    const { code, error } = await line.run("run", "ingest");
    expect(code).toBe(130);
    expect(error).toContain(`[y/N] \n${goesOn}`);
  });
});
