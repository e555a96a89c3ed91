import { JobsBench } from "../../../test/benches/jobs-bench";

/** The job `nightly` has one run that has failed, of which the store knows nothing yet. */
async function justEnded() {
  const bench = await JobsBench.with("n1", "n2", "n3");
  await bench.put({ name: "nightly", image: "backup:1" });
  const { id } = await bench.settled(bench.jobs.startRun("nightly", { args: [], env: {} }), 1000);
  await bench.pass(500);
  let write = (): void => undefined;
  bench.store.recordsWaitFor = new Promise((resolve) => (write = resolve));
  await bench.end(bench.tasks()[0] ?? "", "TASK_FAILED");
  const ofJobs = [...bench.store.records.keys()].filter((key) => key.startsWith("jobs/"));
  expect(ofJobs).toEqual(["jobs/state/nightly"]);
  return { bench, id, write };
}

describe("a run whose end is still being written", () => {
  it("is found", async () => {
    const { bench, id } = await justEnded();
    expect(await bench.settled(bench.jobs.run("nightly", id))).toMatchObject({ state: "failed" });
  });

  it("is listed once, before and after the write", async () => {
    const { bench, id, write } = await justEnded();
    expect(await bench.runs("nightly")).toEqual([`${id} failed`]);
    write();
    await bench.pass(100);
    expect(await bench.runs("nightly")).toEqual([`${id} failed`]);
  });

  it("can be tried again", async () => {
    const { bench, id, write } = await justEnded();
    const retried = bench.jobs.retryRun("nightly", id);
    await bench.pass(100);
    write();
    expect(await bench.settled(retried, 1000)).toMatchObject({ id });
    await bench.pass(500);
    expect(await bench.runs("nightly")).toEqual([expect.stringMatching(/ (waiting|running)$/)]);
  });
});
