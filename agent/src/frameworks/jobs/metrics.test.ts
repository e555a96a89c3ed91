import { JobsBench } from "../../../test/benches/jobs-bench";
import { jobMetrics } from "./metrics";

const minute = 60_000;
const nightly = { name: "nightly", image: "backup:1", schedule: "0 2 * * *" };

let bench: JobsBench;
beforeEach(async () => {
  bench = await JobsBench.with("n1", "n2");
});

/** The job's figures by their names without `covey_job_`; times count from the present. */
function figures(job: string): Record<string, number> {
  const nowS = bench.clock.wallMs() / 1000;
  const own = [...jobMetrics.samples(bench.jobs)].filter(({ labels }) => labels["job"] === job);
  return Object.fromEntries(
    own.map(({ name, value }) => [
      name.replace("covey_job_", ""),
      Math.round(name.includes("timestamp") ? value - nowS : value),
    ]),
  );
}

it("tells since when the job has not succeeded, also before its first success", async () => {
  await bench.put({ ...nightly, schedule: "0 * * * *" });
  const beganS = bench.clock.wallMs() / 1000;
  await bench.pass(60 * minute);
  const [task = ""] = bench.tasks();
  expect(figures("nightly")).toMatchObject({ failures: 0, runs_open: 1, lateness_seconds: 0 });
  await bench.end(task, "TASK_FAILED");
  const sinceS = bench.clock.wallMs() / 1000 - beganS;
  const { last_success_timestamp_seconds: last = 0, ...others } = figures("nightly");
  expect(others).toMatchObject({ failures: 1, runs_open: 0 });
  expect(Math.abs(last + sinceS)).toBeLessThan(2);
  await bench.pass(60 * minute);
  await bench.end(bench.tasks()[0] ?? "");
  await bench.pass(5 * minute);
  expect(figures("nightly")).toMatchObject({
    failures: 0,
    runs_open: 0,
    last_success_timestamp_seconds: -300,
  });
});

it("tells how late a run is that finds no node, and nothing of the future of a paused job", async () => {
  await bench.put({ ...nightly, schedule: "0 * * * *", memMiB: 1_000_000 });
  await bench.pass(90 * minute);
  const { lateness_seconds: late = 0, next_run_timestamp_seconds: next = 0 } = figures("nightly");
  expect([Math.round(late / 60), Math.round(next / 60)]).toEqual([30, 30]);
  await bench.settled(bench.jobs.pauseJob("nightly"), 1000);
  expect(figures("nightly")).not.toHaveProperty("next_run_timestamp_seconds");
});

it("tells nothing where a new master does not know the runs yet", async () => {
  await bench.put(nightly);
  bench.store.withoutRecords = "forbidden";
  await bench.changeMaster();
  expect(figures("nightly")).toEqual({});
});
