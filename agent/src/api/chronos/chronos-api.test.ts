import { JobsBench } from "../../../test/benches/jobs-bench";
import { jobsFramework } from "../../frameworks/jobs/jobs";
import type { ChronosDoor } from "../../ports/control/chronos-door";
import { createChronosApi } from "./chronos-api";

const docker = { type: "DOCKER", image: "etl:4" };

let bench: JobsBench;
let door: ChronosDoor;

beforeEach(async () => {
  bench = await JobsBench.with("n1", "n2");
  door = createChronosApi({ jobs: jobsFramework, wallMs: () => bench.clock.wallMs() });
});

/** `POST iso8601`, with its query. */
async function ask(request: string, body?: unknown): Promise<unknown> {
  const [method = "", url = ""] = request.split(" ");
  const [path = "", query] = url.split("?");
  const asked = { method, path: path.split("/"), query: new URLSearchParams(query), body };
  const answer = door.answer({ ...asked, commandImage: undefined }, bench.control);
  return bench.settled(answer, 2000);
}

const job = (name: string): Promise<unknown> => ask(`GET job/${name}`);
const iso = (ms: number): string => new Date(ms).toISOString();
const inAnHour = (): string => `R/${iso(bench.clock.wallMs() + 3_600_000)}/PT1H`;

describe("a job of Chronos", () => {
  it("is given back as it was sent, with Chronos' defaults", async () => {
    const sent = {
      name: "SAMPLE_JOB1",
      command: "echo 'FOO' >> /tmp/JOB1_OUT",
      owner: "bob@example.com",
      schedule: inAnHour(),
      epsilon: "PT15M",
      cpus: "0.5",
      mem: "512",
      async: false,
      description: "says foo",
      ownerName: "Bob",
      arguments: [],
      uris: [],
      retries: 3,
      environmentVariables: [{ name: "JVMOPTS", value: "-Xmx1000m" }],
      constraints: [
        ["rack", "EQUALS", "rack-1"],
        ["hostname", "UNLIKE", "n9"],
      ],
      container: {
        ...docker,
        network: "BRIDGE",
        volumes: [{ containerPath: "/var/log/", hostPath: "/logs/", mode: "RW" }],
      },
    };
    expect(await ask("POST iso8601", sent)).toBeUndefined();
    const { async: _async, epsilon: _epsilon, ...kept } = sent;
    expect(await job("SAMPLE_JOB1")).toMatchObject({
      ...kept,
      cpus: 0.5,
      mem: 512,
      disk: 256,
      shell: true,
      disabled: false,
      concurrent: false,
      successCount: 0,
      errorCount: 0,
      lastSuccess: "",
      lastError: "",
      scheduleTimeZone: "",
      epsilon: "PT900S",
      maxCompletionTime: 0,
      executor: "",
    });
    expect(await ask("GET jobs")).toEqual([await job("SAMPLE_JOB1")]);
    expect(bench.jobs.job("sample-job1").spec).toMatchObject({
      command: ["echo 'FOO' >> /tmp/JOB1_OUT"],
      constraints: [
        { attribute: "rack", operator: "CLUSTER", value: "rack-1" },
        { attribute: "node", operator: "UNLIKE", value: "n9" },
      ],
    });
  });

  it("that was read can be sent again, and stays the same", async () => {
    const fetch = [{ uri: "https://files.example/run.sh", executable: true }];
    await ask("POST iso8601", {
      name: "a",
      schedule: inAnHour(),
      container: docker,
      fetch,
      runAsUser: "app",
    });
    const before = await job("a");
    await ask("POST iso8601", before);
    expect(await job("a")).toEqual(before);
  });

  it("without a schedule, or with one that begins now, runs at once and once", async () => {
    await ask("POST iso8601", { name: "now", command: "true", container: docker });
    const recent = `R1/${iso(bench.clock.wallMs() - 5000)}/PT1M`;
    const again = { name: "recent", command: "true", container: docker, schedule: recent };
    await ask("POST iso8601", again);
    await ask("POST iso8601", again);
    for (const name of ["now", "recent"])
      expect(await bench.runs(name)).toEqual([expect.stringMatching(/running$/)]);
    await bench.pass(7_200_000);
    for (const name of ["now", "recent"]) expect(await bench.runs(name)).toHaveLength(1);
  });

  it("keeps the hands of the clock in its time zone", async () => {
    const schedule = "R/2100-07-01T02:00:00Z/P1D";
    const zoned = { name: "zoned", schedule, scheduleTimeZone: "Europe/Berlin", container: docker };
    await ask("POST iso8601", zoned);
    expect(await job("zoned")).toMatchObject({ schedule, scheduleTimeZone: "Europe/Berlin" });
    expect(bench.jobs.job("zoned").nextMs[0]).toBe(Date.parse("2100-07-01T00:00:00Z"));
  });

  it("that is disabled never runs, until it is enabled", async () => {
    const disabled = { name: "off", command: "true", container: docker, disabled: true };
    await ask("POST iso8601", disabled);
    await bench.pass(60_000);
    expect(await bench.runs("off")).toEqual([]);
    expect(await job("off")).toMatchObject({ disabled: true });
    await ask("PUT iso8601", { ...disabled, disabled: false });
    expect(await bench.runs("off")).toHaveLength(1);
  });
});

describe("a dependent job", () => {
  beforeEach(async () => {
    await ask("POST iso8601", { name: "Import_A", schedule: inAnHour(), container: docker });
    await ask("POST dependency", { name: "report", parents: ["Import_A"], container: docker });
  });

  it("names its parents as they were sent, in its definition and in the graph", async () => {
    expect(await job("report")).toMatchObject({ parents: ["Import_A"] });
    expect(await job("report")).not.toHaveProperty("schedule");
    expect(await ask("GET graph/csv")).toBe(
      "node,Import_A,fresh,idle\nnode,report,fresh,idle\nlink,Import_A,report\n",
    );
    expect(await ask("GET graph/dot")).toBe(
      'digraph G {\n  1 [ label="Import_A" ];\n  2 [ label="report" ];\n  1 -> 2;\n}\n',
    );
    expect(await ask("GET jobs/summary")).toMatchObject({
      jobs: [{ name: "Import_A", status: "fresh", state: "idle" }, { parents: ["Import_A"] }],
    });
  });

  it("takes the schedule of its parent when that is deleted", async () => {
    const { schedule } = (await job("Import_A")) as { schedule: string };
    await ask("DELETE job/Import_A");
    expect(await job("report")).toMatchObject({ schedule });
    await expect(job("Import_A")).rejects.toMatchObject({ fault: "not-found" });
  });
});

describe("a request", () => {
  beforeEach(() =>
    ask("POST iso8601", { name: "Work", command: "work", schedule: inAnHour(), container: docker }),
  );

  it("runs a job with arguments, and ends its tasks", async () => {
    await ask("PUT job/Work?arguments=--date%202026");
    const [task = ""] = bench.tasks();
    const [node = ""] = bench.nodesOf(task);
    const spec = bench.agents.get(node)?.tasks.get(task)?.spec;
    expect(spec?.command).toEqual(["work", "--date 2026"]);
    expect(await ask("GET jobs/summary")).toMatchObject({ jobs: [{ state: "1 running" }] });
    await ask("DELETE task/kill/Work");
    await bench.pass(1000);
    expect(bench.tasks()).toEqual([]);
  });

  it("learns how long runs took", async () => {
    await ask("PUT job/Work");
    await bench.pass(90_000);
    await bench.end(bench.tasks()[0] ?? "");
    expect(await ask("GET job/stat/Work")).toMatchObject({
      histogram: { median: expect.any(Number) as number, count: 1 },
      taskStatHistory: [{ jobName: "Work", duration: "0s", status: "TASK_FINISHED" }],
    });
    expect(await ask("GET stats/99thPercentile")).toMatchObject([{ jobNameLabel: "Work" }]);
    expect(await job("Work")).toMatchObject({ successCount: 1, lastError: "" });
  });

  it("finds jobs by parts of their names and commands", async () => {
    await ask("POST iso8601", {
      name: "other",
      command: "rest",
      schedule: inAnHour(),
      container: docker,
    });
    const found = async (query: string): Promise<string[]> =>
      ((await ask(`GET jobs/search?${query}`)) as { name: string }[]).map(({ name }) => name);
    expect(await found("name=WOR")).toEqual(["Work"]);
    expect(await found("command=res")).toEqual(["other"]);
    expect(await found("name=nothing&any=work")).toEqual(["Work"]);
    expect(await found("limit=1&offset=1")).toHaveLength(1);
  });
});

it.each([
  [{ executor: "mine" }, "executor: own executors do not exist here"],
  [{ softError: true }, "softError: jobs that follow this one run only after a success"],
  [{ cpus: "much" }, "cpus: must be a number"],
  [{ schedule: "0 2 * * *" }, "schedule is '0 2 * * *', but must be an ISO 8601 repeat"],
  [{ scheduleTimeZone: "Europe/Belin" }, "scheduleTimeZone is 'Europe/Belin', which is no IANA"],
  [{ container: undefined }, "every task runs in a Docker container"],
  [
    { container: { ...docker, parameters: [{ key: "gpus", value: "1" }] } },
    "docker.parameters: 'gpus' is",
  ],
  [
    { uris: ["file:///root/.dockercfg"] },
    "command.uris: value 'file:///root/.dockercfg' cannot be",
  ],
  [{ constraints: [["rack", "UNIQUE"]] }, "constraints: 'rack UNIQUE' must have the form"],
])("a job with %j is refused, with the reason", async (fields, reason) => {
  const body = { name: "a", schedule: inAnHour(), container: docker, ...fields };
  await expect(ask("POST iso8601", body)).rejects.toMatchObject({
    fault: "invalid",
    message: expect.stringContaining(reason) as string,
  });
});

it("a job without a container runs in the caller's image for commands", async () => {
  const body = { name: "bare", command: "df", schedule: inAnHour(), runAsUser: "nobody" };
  const asked = { method: "POST", path: ["iso8601"], query: new URLSearchParams(), body };
  await bench.settled(door.answer({ ...asked, commandImage: "debian:12" }, bench.control), 2000);
  const { image, network, container } = bench.jobs.job("bare").spec;
  expect([image, network, container?.user]).toEqual(["debian:12", "host", "nobody"]);
  expect(await job("bare")).not.toHaveProperty("container");
});

it("two names that are one in Covey are not mixed up", async () => {
  await ask("POST iso8601", { name: "a_b", schedule: inAnHour(), container: docker });
  const other = { name: "a.b", schedule: inAnHour(), container: docker };
  await expect(ask("POST iso8601", other)).rejects.toThrow(
    "name: 'a.b' is 'a-b' in Covey, as 'a_b' is: choose another",
  );
  await expect(job("a.b")).rejects.toMatchObject({ fault: "not-found" });
});
