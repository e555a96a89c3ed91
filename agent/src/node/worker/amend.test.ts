import { benchHealth, benchTask, WorkerBench } from "../../../test/benches/worker-bench";

const labels = (tags: string) => ({ service: "web", "covey.tags": tags });

test("new terms change a task's tags and the interval of its check, and its container stays", async () => {
  const bench = new WorkerBench();
  await bench.start();
  const spec = benchTask("a", { health: benchHealth, labels: labels("old") });
  bench.launch(spec);
  await bench.clock.advanceSettled(3000);
  expect(bench.catalog.passing("web")).toEqual(["10.0.0.1:31000"]);
  const { containerId } = bench.last("a");
  const amended = { ...spec, labels: labels("new"), killGraceMs: 9 };
  const health = { ...benchHealth, intervalMs: 10_000 };
  bench.worker.obey({ kind: "amend", term: 1, spec: { ...amended, health } });
  await bench.clock.advanceSettled(10);
  expect(bench.catalog.entry("covey-task-a")?.tags).toEqual(["new"]);
  expect(bench.catalog.journal.filter((line) => !line.startsWith("register"))).toEqual([
    "passing covey-task-a",
  ]);
  expect(bench.worker.records()).toMatchObject([
    { spec: { killGraceMs: 9 }, status: { state: "TASK_RUNNING", healthy: true, containerId } },
  ]);
  // The known health stays valid, and checks continue.
  bench.prober.set(31_000, "broken");
  await bench.clock.advanceSettled(60_000);
  expect(bench.last("a")).toMatchObject({ state: "TASK_FAILED", reason: "unhealthy" });
});

test("new terms for an unknown or ended task have no effect", async () => {
  const bench = new WorkerBench();
  await bench.start();
  bench.worker.obey({ kind: "amend", term: 1, spec: benchTask("a") });
  await bench.clock.advanceSettled(1000);
  expect(bench.heard).toEqual([]);
  expect(bench.worker.records()).toEqual([]);
});
