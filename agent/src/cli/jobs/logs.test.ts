import { CommandLine } from "../../../test/benches/command-line";
import { sampleAttempt, sampleJob, sampleRun } from "../../../test/samples/jobs";
import { serviceSpec } from "../../../test/samples/specs";
import { sampleService, sampleTask } from "../../../test/samples/views";
import { ControlError } from "../../ports/control";

let line: CommandLine;

beforeAll(async () => {
  line = await CommandLine.at("127.79.2.4");
});
beforeEach(async () => {
  await line.start();
  const last = sampleRun("ingest", "r1", {
    state: "failed",
    endedMs: 3000,
    attempts: [1, 2].map((number) =>
      sampleAttempt(`ingest.r1.0.${number}`, {
        number,
        state: "TASK_FAILED",
        endedMs: 1000 * number,
        exitCode: 1,
        message: "exited with 1",
      }),
    ),
  });
  line.fake.jobs.views = [{ ...sampleJob("ingest"), last }, sampleJob("import")];
  line.fake.jobs.looks.set("ingest/r1", [last]);
  line.output.said.set("ingest.r1.0.1", ["no database\n"]);
  line.output.finish("ingest.r1.0.2", "still none\n");
  line.fake.taskViews = [];
  // The fake explains every service, also those that it does not have.
  const { fake } = line;
  const why = fake.why.bind(fake);
  fake.why = (name) => {
    if (fake.serviceViews.length > 0) return why(name);
    throw new ControlError("not-found", `there is no service '${name}'`);
  };
});
afterEach(() => line.close());

describe("covey logs", () => {
  test.each(["ingest", "ingest/r1"])("of %s: all attempts of the run", async (name) => {
    const { code, out } = await line.run("logs", name);
    expect({ code, out }).toEqual({ code: 0, out: "no database\nstill none\n" });
  });

  test("shows a job to those who may not see services", async () => {
    line.fake.service = () => {
      throw new ControlError("forbidden", "you may not see services");
    };
    const { code, out } = await line.run("logs", "ingest");
    expect({ code, out }).toEqual({ code: 0, out: "no database\nstill none\n" });
  });

  test("follows a run through its attempts to its end", async () => {
    line.output.finish("ingest.r1.0.1", "no database\n");
    const { code, out } = await line.run("logs", "-f", "--stderr", "--tail", "9", "ingest/r1");
    expect([code, out.split("\n").sort()]).toEqual([0, ["", "no database", "still none"]]);
    const query = { follow: true, tail: 9, sinceMs: undefined, stream: "stderr" };
    expect(line.output.queries.slice(-2)).toEqual([query, query]);
  });

  test("shows what there is of a run, and then says what is missing", async () => {
    line.output.said.delete("ingest.r1.0.1");
    const { code, out, error } = await line.run("logs", "ingest");
    expect([code, out]).toEqual([1, "still none\n"]);
    expect(error).toContain("'ingest.r1.0.1'");
  });

  test("gives the message of an attempt that never had a container, and succeeds", async () => {
    const never = { state: "TASK_FAILED", message: "no rsync" } as const;
    const attempts = [sampleAttempt("ingest.r2.0.1", never), sampleAttempt("ingest.r1.0.2")];
    line.fake.jobs.looks.set("ingest/r2", [sampleRun("ingest", "r2", { attempts })]);
    const { code, out, error } = await line.run("logs", "ingest/r2");
    expect([code, out]).toEqual([0, "still none\n"]);
    expect(error).toContain("attempt 1 has no output: no rsync");
  });

  test("prefers the service of the same name", async () => {
    line.fake.serviceViews = [sampleService(serviceSpec("ingest"))];
    line.fake.taskViews = [sampleTask("ingest.4", "ingest")];
    line.output.said.set("ingest.4", ["serving\n"]);
    expect((await line.run("logs", "ingest")).out).toBe("serving\n");
  });

  test.each([
    ["ingest/r9", 2, "there is no run 'r9' of job 'ingest': 'covey runs ingest' lists them"],
    ["import", 2, "job 'import' has not run yet: 'covey run import' runs it"],
    ["imprt", 1, "there is no task 'imprt'"],
  ])("of %s says what is missing", async (name, code, words) => {
    const seen = await line.run("logs", name);
    expect([seen.code, seen.error]).toEqual([code, expect.stringContaining(words)]);
  });
});

describe("covey why", () => {
  const ofJob = [
    "ingest: it waits for room",
    "",
    "TASK           NODE  STATE   HOW",
    "ingest.r1.0.1  n1    failed  exited with 1",
    "ingest.r1.0.2  n1    failed  exited with 1",
    "",
    "last output of ingest.r1.0.2:",
    "  still none",
    "",
  ].join("\n");

  test("explains a job by its newest run", async () => {
    expect((await line.run("why", "ingest")).out).toBe(ofJob);
    expect(JSON.parse((await line.run("why", "ingest", "--json")).out)).toMatchObject({
      job: "ingest",
    });
  });

  test("explains a service and the job of the same name", async () => {
    line.fake.serviceViews = [sampleService(serviceSpec("ingest"))];
    const { out } = await line.run("why", "ingest");
    expect(out).toMatch(/^ingest: 2 of 3 instances run/);
    expect(out).toContain(`\njob ${ofJob}`);
  });

  test("explains a service to those who may not see jobs", async () => {
    line.fake.serviceViews = [sampleService(serviceSpec("ingest"))];
    line.fake.jobs.onCall = () => {
      throw new ControlError("forbidden", "you may not see jobs");
    };
    const { code, out } = await line.run("why", "ingest");
    expect([code, out]).toEqual([0, expect.stringMatching(/^ingest: 2 of 3 instances run/)]);
    expect(out).not.toContain("\njob ");
  });

  test("of neither says that there is no such service", async () => {
    const { code, error } = await line.run("why", "ingset");
    expect([code, error]).toEqual([1, expect.stringContaining("there is no service 'ingset'")]);
  });
});
