import { UNKNOWN } from "../../src/plugin";
import { decodeAccessKey, encodeAccessKey } from "../../src/resources/keys/access-key";
import { accessKey, clusterName, Driver } from "./driver";
import type { Model } from "./driver";
import { FakeCluster } from "./fake-cluster";

jest.setTimeout(30_000);

let cluster: FakeCluster;
let config: Model;
let terraform: Driver;

beforeEach(async () => {
  cluster = await FakeCluster.make();
  const key = accessKey([await cluster.listen()]);
  terraform = new Driver("covey_job", { accessKey: key });
  config = { name: "nightly", cluster: key, image: "etl:4" };
});
afterEach(() => cluster.close());

const nightly = { schedule: "0 2 * * *", time_zone: "Europe/Berlin", retries: 2 };

test("a job is put, settled, changed in place and deleted", async () => {
  const job = await terraform.apply({ ...config, ...nightly });
  expect(job).toMatchObject({
    error: "",
    state: {
      id: `${clusterName}/nightly`,
      overlap: "skip",
      keep: null,
      next_runs: ["2026-06-02T00:00:00Z", "2026-06-03T00:00:00Z", "2026-06-04T00:00:00Z"],
    },
  });
  expect(job).toMatchObject({
    warnings: [],
    state: { schedule_in_words: "at 02:00 every day (Europe/Berlin)" },
  });
  expect(cluster.jobs.get("nightly")).toMatchObject({
    name: "nightly",
    image: "etl:4",
    memMiB: 64,
    retries: 2,
    missed: "latest",
    schedule: "0 2 * * *",
    timeZone: "Europe/Berlin",
  });
  const read = await terraform.read(job);
  expect(read.state).toEqual(job.state);
  expect(await terraform.isSettled({ ...config, ...nightly }, read)).toBe(true);

  const other = await terraform.apply({ ...config, ...nightly, retries: 3 }, read);
  expect(other.state?.["next_runs"]).toEqual(job.state?.["next_runs"]);
  const later = await terraform.apply({ ...config, ...nightly, schedule: "0 3 * * *" }, other);
  expect(later).toMatchObject({ error: "", state: { retries: 2 } });
  expect(later.state?.["next_runs"]).toContain("2026-06-02T01:00:00Z");

  expect(await terraform.destroy(later)).toMatchObject({ error: "", warnings: [] });
  expect(cluster.jobs.size).toBe(0);
});

test("six cron fields are accepted, and a warning of their own says how they are read", async () => {
  const wanted = { ...config, schedule: "0 2 * * ? *" };
  const job = await terraform.apply(wanted);
  const warning = {
    summary: "The schedule of job 'nightly' begins with seconds",
    detail: expect.stringContaining("it runs at minute 2 of every hour (UTC)") as string,
  };
  expect(job).toMatchObject({ error: "", warnings: [warning] });
  expect((await terraform.read(job)).warnings).toEqual([]);
  // The state of 0.2.0 has no words.
  const state = { ...job.state, schedule_in_words: null };
  const upgraded = await terraform.read({ ...job, prior: { ...job.prior, state } });
  expect(upgraded).toMatchObject({ warnings: [warning], state: job.state });
  expect(await terraform.isSettled(wanted, upgraded)).toBe(true);
});

test("a schedule whose times have all passed gets a warning", async () => {
  const job = await terraform.apply({ ...config, schedule: "R2/2020-01-01T00:00:00Z/P1D" });
  expect(job.warnings).toMatchObject([
    { summary: "The schedule of job 'nightly' has no time left" },
  ]);
});

test.each<[string, Model]>([
  ["nothing but an image", {}],
  ["other jobs before it", { after: ["load", "check"] }],
  ["an empty list of jobs", { after: [] }],
  ["a repeat without a start", { schedule: "R//PT1H" }],
  ["defaults that are written out", { keep: { runs: 20, output_kib: 1024 }, retries: 0 }],
  ["an empty object", { keep: {} }],
  ["a smaller memory", { keep: { runs: 3 } }],
  ["notices", { notify: { url: "https://u:p@hooks.example:443/T0?k=1", late_after_ms: 60_000 } }],
  ["secrets", { secrets: { key: "x" }, registry_auth: { username: "u", password: "p" } }],
  [
    "files",
    {
      files: [
        { path: "/a", text: "" },
        { path: "/b", text: "YQ==", base64: true, mode: "755" },
      ],
    },
  ],
  ["a container on each node", { everywhere: true, parallel: 1 }],
])("a job with %s is read back as it was written", async (_what, more) => {
  const wanted = { ...config, ...more };
  const job = await terraform.apply(wanted);
  expect(job.error).toBe("");
  const read = await terraform.read(job);
  expect(read.state).toEqual(job.state);
  expect(await terraform.isSettled(wanted, read)).toBe(true);
});

test("changes by others are shown, and a deleted job leaves the state", async () => {
  const wanted = {
    ...config,
    schedule: "@daily",
    keep: { runs: 3 },
    notify: { url: "http://a/1" },
  };
  const job = await terraform.apply(wanted);
  const put = cluster.jobs.get("nightly");
  if (!put) throw new Error("there is no job");
  const { keep, ...rest } = put;
  cluster.jobs.set("nightly", { ...rest, schedule: "@hourly", notify: { url: "http://b/1" } });
  const drifted = await terraform.read(job);
  expect(drifted.state).toMatchObject({
    schedule: "@hourly",
    keep: null,
    notify: { url: "(another URL, at b)" },
  });
  expect(await terraform.isSettled(wanted, drifted)).toBe(false);
  const corrected = await terraform.apply(wanted, drifted);
  expect(cluster.jobs.get("nightly")).toEqual(put);
  expect(corrected.state).toEqual(job.state);

  cluster.jobs.clear();
  expect((await terraform.read(job)).state).toBeUndefined();
});

test.each<[string, Model, RegExp]>([
  ["schedule", { schedule: "0 25 * * *" }, /^Must be a schedule .*: schedule .*25.*hour/],
  ["schedule", { schedule: "0 0 30 2 *" }, /never comes/],
  ["time_zone", { schedule: "@daily", time_zone: "Europe/Berln" }, /IANA.*'Europe\/Berlin'/],
  ["time_zone", { schedule: UNKNOWN, time_zone: "Mars/Olympus" }, /IANA/],
  ["time_zone", { time_zone: "UTC" }, /belong to a schedule/],
  ["after", { schedule: "@daily", after: ["load"] }, /combined with schedule.*'@daily'/],
  ["after", { after: ["load", "load"] }, /'load' is there twice/],
  ["after", { after: ["nightly"] }, /wait for itself/],
  ["parallel", { everywhere: true, parallel: 2 }, /combined with everywhere/],
  ["retries", { retries: -1 }, /0 to 100/],
])("a wrong %s is refused before anything is sent: %j", async (name, more, message) => {
  const found = await terraform.validate({ ...config, ...more });
  expect(found).toEqual([expect.objectContaining({ path: name })]);
  expect(found[0]?.detail).toMatch(message);
});

test("jobs that wait for each other are refused in the plan", async () => {
  const after = (name: string, ...parents: string[]) =>
    terraform.plan({ ...config, name, after: parents });
  expect((await after("a", "b")).diagnostics).toEqual([]);
  expect((await after("b", "c", "d")).diagnostics).toEqual([]);
  expect((await after("d", "a")).diagnostics).toEqual([
    expect.objectContaining({
      path: "after",
      detail: expect.stringContaining("d after a after b after d") as string,
    }),
  ]);
  expect((await after("a")).diagnostics).toEqual([]);
  expect((await after("d", "a")).diagnostics).toEqual([]);
});

test("a job of that name that is not in the state is not taken over, but can be imported", async () => {
  const job = await terraform.apply({ ...config, ...nightly });
  const { error } = await terraform.apply(config);
  expect(error).toMatch(/^\[name\] Job 'nightly' exists already: .*terraform import/);
  const imported = await terraform.import("nightly");
  expect(imported.state).toEqual(job.state);
  expect(await terraform.isSettled({ ...config, ...nightly }, imported)).toBe(true);
});

test("a delete waits until the job's last container has ended", async () => {
  const job = await terraform.apply(config);
  const task = { id: "nightly.20260601T000000Z.0.1", framework: "jobs", node: "n1" };
  const others = [
    { ...task, id: "nightly-2.20260601T000000Z.0.1", state: "TASK_RUNNING" },
    { ...task, id: "nightly.1", framework: "services", state: "TASK_RUNNING" },
  ];
  const killing = [{ ...task, state: "TASK_KILLING" }, ...others];
  cluster.tasks = [killing, killing, others];
  expect(await terraform.destroy(job)).toMatchObject({ error: "", warnings: [] });
  expect(cluster.tasks).toHaveLength(1);

  const again = await terraform.apply({ ...config, timeouts: { delete: "1s" } });
  cluster.tasks = [killing];
  const { error, warnings, state } = await terraform.destroy(again);
  expect({ error, state }).toEqual({ error: "", state: undefined });
  expect(warnings[0]?.detail).toContain("nightly.20260601T000000Z.0.1 on n1");
});

test("a job whose answer is lost stays in the state", async () => {
  cluster.problems = [
    { status: 404, code: "not-found", detail: "none" },
    { status: 500, code: "internal", detail: "the answer was lost" },
  ];
  const { error, state } = await terraform.apply(config);
  expect(error).toContain("Job 'nightly' could not be saved: The answer was lost");
  expect(state).toMatchObject({ id: `${clusterName}/nightly` });
});

test("with run_on_deploy, each change runs the job, and a failed run is repeated", async () => {
  expect(await terraform.apply({ ...config, name: "other" })).toMatchObject({ error: "" });
  const wanted = { ...config, run_on_deploy: true };
  const job = await terraform.apply(wanted);
  expect(job).toMatchObject({ error: "", state: { run_on_deploy: true } });
  expect(await terraform.isSettled(wanted, await terraform.read(job))).toBe(true);

  const broken = { ...wanted, image: "broken" };
  const failed = await terraform.apply(broken, job);
  expect(failed.error).toMatch(/did not succeed.*exited with 3.*no such table/s);
  expect(await terraform.isSettled(broken, await terraform.read(failed))).toBe(false);
  await terraform.apply(broken, failed);
  expect(cluster.fakeJobs.runs).toEqual(["etl:4", "broken", "broken"]);
});

test("with run_on_deploy, a new access key of the same cluster does not run the job", async () => {
  const wanted = { ...config, run_on_deploy: true, env: { A: "b" } };
  const job = await terraform.read(await terraform.apply(wanted));
  const key = encodeAccessKey({ ...decodeAccessKey(String(config["cluster"])), seed: "first" });
  expect(await terraform.apply({ ...wanted, cluster: key }, job)).toMatchObject({ error: "" });
  expect(cluster.fakeJobs.runs).toEqual(["etl:4"]);
});
