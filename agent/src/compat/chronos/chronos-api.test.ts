import { JobsBench } from "../../../test/benches/jobs-bench";
import { jobsFramework } from "../../frameworks/jobs/jobs";
import type { ChronosDoor } from "../../ports/control/chronos-door";
import { createChronosApi } from "./chronos-api";
import { jobNameOf } from "./names";

const docker = { type: "DOCKER", image: "etl:4" };
const leader = "10.0.0.1:7440";

let bench: JobsBench;
let door: ChronosDoor;

beforeEach(async () => {
  bench = await JobsBench.with("n1", "n2");
  door = createChronosApi({ jobs: jobsFramework, clock: bench.clock });
});

/** `POST iso8601`, with its query. */
async function ask(request: string, body?: unknown): Promise<unknown> {
  const [method = "", url = ""] = request.split(" ");
  const [path = "", query] = url.split("?");
  const asked = { method, path: path.split("/"), query: new URLSearchParams(query), body };
  const answer = door.answer({ ...asked, leader, commandImage: undefined }, bench.control);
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
      memLimitMiB: 512,
      container: { cpuHardLimit: true },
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
    expect(await ask("PUT job/off")).toBeUndefined();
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
    expect(await found("any=rest")).toEqual(["other"]);
    expect(await found("limit=1&offset=1")).toHaveLength(1);
  });
});

it.each([
  [{ executor: "mine" }, "executor: own executors do not exist here"],
  [{ softError: true }, "softError: jobs that follow this one run only after a success"],
  [{ command: "https://files.example/run.sh" }, "command: Chronos would download this address"],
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
  await bench.settled(
    door.answer({ ...asked, leader, commandImage: "debian:12" }, bench.control),
    2000,
  );
  const { image, network, container } = bench.jobs.job("bare").spec;
  expect([image, network, container?.user]).toEqual(["debian:12", "host", "nobody"]);
  expect(await job("bare")).not.toHaveProperty("container");
});

const post = (name: string, more: object = {}): Promise<unknown> =>
  ask("POST iso8601", { name, command: "work", schedule: inAnHour(), container: docker, ...more });
const follow = (name: string, ...parents: string[]): Promise<unknown> =>
  ask("POST dependency", { name, parents, container: docker });

describe("two names that are one in Covey", () => {
  const pairs = [
    ["a_b", "a.b"],
    ["db_export", "db-export"],
    ["db-export", "db_export"],
    ["Report", "report"],
    ["1", "job-1"],
  ];

  const inCovey = pairs.filter(([first = "", second]) => jobNameOf(first) === second);

  it.each(pairs)("%s is not replaced by %s", async (first, second) => {
    await post(first);
    const before = await ask("GET jobs");
    await expect(post(second, { command: "other" })).rejects.toThrow(
      `in Covey, as '${first}' is: choose another`,
    );
    expect(await ask("GET jobs")).toEqual(before);
  });

  it.each(inCovey)("%s is also found by its name in Covey, %s", async (first, second) => {
    await post(first);
    expect(await job(second)).toMatchObject({ name: first });
    await follow("child", second);
    await post(first);
    for (const request of ["PUT job", "GET job/stat", "DELETE task/kill", "DELETE job"])
      await ask(`${request}/${second}`);
    expect(await ask("GET jobs")).toMatchObject([{ name: "child" }]);
  });

  const others = pairs.filter((pair) => !inCovey.includes(pair));

  it.each(others)("%s is not run, stopped or deleted as %s", async (first, second) => {
    await post(first);
    const before = await ask("GET jobs");
    for (const request of ["GET job", "PUT job", "DELETE job", "DELETE task/kill", "GET job/stat"])
      await expect(ask(`${request}/${second}`)).rejects.toMatchObject({ fault: "not-found" });
    await expect(follow("child", second)).rejects.toThrow(`parents: '${second}' is`);
    expect(await ask("GET jobs")).toEqual(before);
  });

  it.each(pairs)("a job that waits for %s does not get %s as its parent", async (first, second) => {
    await follow("child", first);
    expect(await job("child")).toMatchObject({ parents: [first] });
    await expect(post(second)).rejects.toThrow("choose another");
    await post(first);
  });

  it("are not both stored when they arrive at once", async () => {
    const results = await Promise.allSettled([post("a_b"), post("a.b")]);
    expect(results.map(({ status }) => status)).toEqual(["fulfilled", "rejected"]);
  });
});

describe("a name", () => {
  it("with a line break is refused", async () => {
    await expect(post("a\nb")).rejects.toThrow("name: must be one or more letters of ASCII");
  });

  it("forges no row, formula or edge in the graph, even from a label", async () => {
    await post("-2-3");
    const { provision: _files, notify: _notify, ...spec } = bench.jobs.job("job--2-3").spec;
    for (const [name, label] of Object.entries({ a: '=1,x" ]; 1 -> 1;\nnode,fake', b: "other" }))
      await bench.settled(
        bench.jobs.putJob({ ...spec, name, containerLabels: { "chronos.name": label } }),
        2000,
      );
    expect(
      String(await ask("GET graph/csv"))
        .split("\n")
        .sort(),
    ).toEqual(["", "node,'-2-3,fresh,idle", "node,a,fresh,idle", "node,b,fresh,idle"]);
    expect(await ask("GET graph/dot")).not.toContain("->");
  });
});

describe("a schedule", () => {
  const ago = (ms: number): string => iso(bench.clock.wallMs() - ms);
  const finish = async (ms: number): Promise<void> => {
    for (let passed = 0; passed < ms; passed += 60_000) {
      for (const task of bench.tasks()) await bench.end(task);
      await bench.pass(60_000);
    }
  };

  it.each([
    ["R1", 180_000, 1],
    ["R3", 90_000, 3],
    ["R3", 40 * 86_400_000 + 90_000, 3],
    ["R", 40 * 86_400_000 + 90_000, 5],
  ])("%s from %d ms ago runs at once, and %d times in all", async (repeats, ms, runs) => {
    const schedule = `${repeats}/${ago(ms)}/PT5M`;
    await post("late", { schedule });
    expect(await bench.runs("late")).toHaveLength(1);
    await finish(600_000);
    // A deploy posts the same job again.
    await post("late", { schedule });
    await finish(600_000);
    expect(await bench.runs("late")).toHaveLength(runs);
  });

  it("counts down and moves its start, and the job is disabled after its last run", async () => {
    const startMs = Math.floor(bench.clock.wallMs() / 1000) * 1000;
    const from = (left: number, minutes: number): string =>
      `R${left}/${iso(startMs + minutes * 60_000).replace(".000", "")}/PT5M`;
    await post("twice", { schedule: "R2//PT5M" });
    expect(await job("twice")).toMatchObject({ schedule: from(1, 5), disabled: false });
    await finish(420_000);
    expect(await job("twice")).toMatchObject({ schedule: from(0, 10), disabled: true });
  });

  it("with a period of zero runs", async () => {
    await post("once", { schedule: "R1//PT0S" });
    await finish(120_000);
    expect(await bench.runs("once")).toHaveLength(1);
  });

  it.each([
    ["PST", "2100-07-01T09:00:00Z"],
    ["CST", "2100-07-01T07:00:00Z"],
    ["JST", "2100-06-30T17:00:00Z"],
    ["GMT+8", "2100-06-30T18:00:00Z"],
    ["GMT-08:00", "2100-07-01T10:00:00Z"],
    ["GMT+0530", "2100-06-30T20:30:00Z"],
  ])("in the zone %s has Java's meaning", async (scheduleTimeZone, first) => {
    await post("zoned", { schedule: "R/2100-07-01T02:00:00Z/P1D", scheduleTimeZone });
    expect(bench.jobs.job("zoned").nextMs[0]).toBe(Date.parse(first));
  });
});

it.each([
  {
    shell: false,
    command: "/bin/echo",
    arguments: ["echo", "a"],
    container: { ...docker, type: "MESOS" },
  },
  { shell: false, command: "", arguments: ["--all"] },
  { shell: true, command: "work", arguments: ["unused"] },
  { schedule: "R0/2030-01-01T00:00:00Z/PT1H", disabled: false },
  { schedule: "R/2100-01-01T00:00:00-08:00/PT1H", scheduleTimeZone: "PST" },
  { schedule: "R2/2001-01-01T00:00:00Z/PT1H", disabled: true },
  { gpus: 1 },
])("a job with %j comes back as it was posted", async (fields) => {
  await post("a", fields);
  expect(await job("a")).toMatchObject(fields);
});

it("a job gets its GPUs", async () => {
  await post("a", { gpus: "2" });
  expect(bench.jobs.job("a").spec.gpus).toBe(2);
});

it("a job's parameters reach its container, and are given back only as parameters", async () => {
  const parameters = [
    { key: "env", value: "A=1" },
    { key: "label", value: "team=etl" },
    { key: "volume", value: "/srv:/data" },
  ];
  const sent = { name: "a", command: "df", schedule: inAnHour() };
  await ask("POST iso8601", { ...sent, container: { ...docker, parameters } });
  const shown = await job("a");
  expect(shown).toMatchObject({ environmentVariables: [], container: { parameters, volumes: [] } });
  await ask("POST iso8601", shown);
  expect(bench.jobs.job("a").spec).toMatchObject({
    env: { A: "1" },
    containerLabels: { team: "etl" },
    container: { volumes: [{ source: "/srv", target: "/data" }] },
  });
  const owner = [{ key: "label", value: "chronos.owner=eve" }];
  await expect(
    ask("POST iso8601", { ...sent, container: { ...docker, parameters: owner } }),
  ).rejects.toThrow("reserved");
});

it("monitors get the leader, and metrics by Chronos' names", async () => {
  expect(await ask("GET leader")).toEqual({ leader });
  await ask("POST iso8601", { name: "Big_One", command: "df", cpus: 999, container: docker });
  expect(await ask("GET metrics")).toMatchObject({
    gauges: { "org.apache.mesos.chronos.scheduler.jobs.TaskManager.queueSize": { value: 1 } },
    counters: {
      "jobs.run.success.Big_One": { count: 0 },
      "jobs.run.failure.Big_One": { count: 0 },
    },
    histograms: { "jobs.run.time.Big_One": { count: 0, mean: 0, p99: 0 } },
  });
});

describe("without a store", () => {
  const sent = {
    name: "a",
    command: "df",
    container: docker,
    schedule: "R/2100-01-01T00:00:00Z/P1D",
  };
  const changes = [["POST iso8601", sent], ["PUT job/a"], ["DELETE job/a"]] as const;

  beforeEach(async () => {
    await ask("POST iso8601", { ...sent, command: "du" });
    bench.store.away = "no leader";
  });

  it("a posted job is to be repeated, but not a deletion that has begun", async () => {
    await expect(ask("POST iso8601", sent)).rejects.toMatchObject({ fault: "recovering" });
    await expect(ask("DELETE job/a")).rejects.toMatchObject({ fault: "store-unavailable" });
  });

  it("every change is to be repeated while a new master has not read it", async () => {
    await bench.changeMaster();
    await bench.pass(5000);
    for (const [line, body] of changes)
      await expect(ask(line, body)).rejects.toMatchObject({ fault: "recovering" });
    bench.store.away = undefined;
    await bench.pass(60_000);
    for (const [line, body] of changes) expect(await ask(line, body)).toBeUndefined();
  });
});
