/** A health check with `replaceAfterMs` leaves the task's end to the scheduler. */
import { benchHealth, benchTask, WorkerBench } from "../../../test/benches/worker-bench";
import type { TaskSpec } from "../../model/task/task";

const health = { ...benchHealth, graceMs: 300_000, replaceAfterMs: 120_000, maxFailures: 100 };
const failing = { state: "TASK_RUNNING", healthy: false, reason: undefined };
const due = { ...failing, reason: "unhealthy" };

async function launched(fault?: string, more: Partial<TaskSpec> = {}): Promise<WorkerBench> {
  const bench = new WorkerBench();
  await bench.start();
  bench.prober.set(31_000, fault);
  bench.launch(benchTask("t1", { health, ...more }));
  await bench.clock.advanceSettled(1000);
  return bench;
}

it("asks once for its replacement after a long failure, and takes that back", async () => {
  const bench = await launched();
  bench.prober.set(31_000, "answered 500");
  await bench.clock.advanceSettled(119_000);
  expect(bench.last("t1")).toMatchObject(failing);
  await bench.clock.advanceSettled(600_000);
  expect(bench.statuses("t1").slice(-2)).toMatchObject([failing, due]);
  bench.prober.set(31_000, undefined);
  await bench.clock.advanceSettled(1000);
  expect(bench.last("t1")).toMatchObject({ healthy: true, reason: undefined });
});

it("says during the grace why it waits, and asks for nothing until the grace is over", async () => {
  const bench = await launched("connection refused");
  await bench.clock.advanceSettled(295_000);
  expect(bench.last("t1")).toMatchObject(failing);
  expect(bench.last("t1").message).toContain("connection refused");
  await bench.clock.advanceSettled(10_000);
  expect(bench.last("t1")).toMatchObject(due);
});

it("is not replaced for its readiness once its health has returned", async () => {
  const readiness = { ...benchHealth, kind: "command", port: "", command: ["ready"] } as const;
  const bench = await launched("answered 500", { readiness });
  bench.containers.execs.set("t1 ready", { exitCode: 1, output: "" });
  await bench.clock.advanceSettled(310_000);
  expect(bench.last("t1")).toMatchObject(due);
  bench.prober.set(31_000, undefined);
  await bench.clock.advanceSettled(600_000);
  expect(bench.last("t1")).toMatchObject(failing);
});

it("leaves DNS at once within its grace, also after its agent has restarted", async () => {
  const bench = await launched();
  await bench.clock.advanceSettled(20_000);
  bench.prober.set(31_000, "answered 500");
  await bench.restart();
  await bench.clock.advanceSettled(3000);
  expect(bench.catalog.passing("web")).toEqual([]);
  expect(bench.last("t1")).toMatchObject(failing);
});

it("new terms do not begin the grace of a task that has passed its check anew", async () => {
  const counted = { ...benchHealth, graceMs: 300_000 };
  const bench = await launched(undefined, { health: counted });
  bench.prober.set(31_000, "answered 500");
  bench.worker.obey({ kind: "amend", term: 1, spec: benchTask("t1", { health: counted }) });
  await bench.clock.advanceSettled(5000);
  expect(bench.last("t1")).toMatchObject({ state: "TASK_FAILED", reason: "unhealthy" });
});
