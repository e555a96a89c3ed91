import { CommandLine } from "../../../test/benches/command-line";
import { sampleJob, sampleRun } from "../../../test/samples/jobs";

let line: CommandLine;

beforeAll(async () => {
  line = await CommandLine.at("127.79.2.86");
});
beforeEach(async () => {
  await line.start();
  line.fake.jobs.views = [sampleJob("migrate")];
});
afterEach(() => line.close());

const task = "migrate.one-off.k1";

describe("covey run with -i or -t", () => {
  it.each([
    ["-it", ["typed"], { tty: true, stdin: true }],
    ["-it", undefined, { tty: false, stdin: true }],
    ["-i", ["typed"], { tty: false, stdin: true }],
    ["-t", ["typed"], { tty: true, stdin: false }],
  ])("%s asks for a one-off, and says why it has not started", async (flags, typed, streams) => {
    line.typed = typed;
    line.fake.jobs.oneOffs.push(
      { task, node: undefined, state: "waiting", message: "" },
      { task, node: "n1", state: "ended", message: "there is no image 'shop:1'" },
    );
    const { code, error } = await line.run(
      "run",
      flags,
      "migrate",
      "--env",
      "A=1",
      "--",
      "ls",
      "-l",
    );
    const request = { command: ["ls", "-l"], env: { A: "1" }, ...streams };
    expect(line.fake.jobs.calls[0]).toBe(`one-off migrate ${JSON.stringify(request)}`);
    expect(error).toContain(`task ${task} has not started: there is no image 'shop:1'`);
    expect(error.includes("gets no terminal")).toBe(typed === undefined);
    expect(code).toBe(1);
  });

  it("never runs the job's own command", async () => {
    const { code, error } = await line.run("run", "-it", "migrate");
    expect(error).toContain("as in 'covey run -it migrate -- sh'");
    expect([code, line.fake.jobs.calls]).toEqual([2, []]);
  });

  it.each([
    ["web", ["one-off web", "service one-off web"]],
    ["migrate", ["one-off migrate"]],
  ])("takes the service %s unless a job has its name", async (name, calls) => {
    const { jobs } = line.fake;
    jobs.services.push("web", "migrate");
    jobs.oneOffs.push({ task, node: "n1", state: "ended", message: "it has no image" });
    const { error } = await line.run("run", "-i", name, "--", "sh");
    expect(jobs.calls.flatMap((call) => /.*one-off \w+/.exec(call) ?? [])).toEqual(calls);
    expect(error).toContain("it has no image");
  });

  it("says if nothing has the name", async () => {
    const { code, error } = await line.run("run", "-i", "nobody", "--", "sh");
    expect([code, error]).toEqual([1, expect.stringContaining("no job or service 'nobody'")]);
  });
});

it.each([
  [["rails", "console"], true],
  [["--full"], false],
])("covey run JOB -- %j points to -it if that looks like a command", async (args, points) => {
  line.fake.jobs.looks.set("migrate/r1", [sampleRun("migrate", "r1", { state: "succeeded" })]);
  const { error } = await line.run("run", "migrate", "--", ...args);
  expect(line.fake.jobs.calls[0]).toBe(`start migrate ${JSON.stringify({ args, env: {} })}`);
  expect(error.includes("'covey run -it migrate -- COMMAND'")).toBe(points);
});
