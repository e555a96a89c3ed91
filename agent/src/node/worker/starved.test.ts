import { benchTask, WorkerBench } from "../../../test/benches/worker-bench";
import { taskLabels } from "../../model/task/task-labels";

async function starved(labels: Record<string, string>): Promise<WorkerBench> {
  const bench = new WorkerBench();
  await bench.start();
  bench.launch(benchTask("t1", { labels, memLimitMiB: 1024 }));
  await bench.clock.advanceSettled(15_000);
  bench.containers.starve("t1");
  return bench;
}

const ofService = { [taskLabels.service]: "web" };
const reasons = (bench: WorkerBench) =>
  bench.statuses("t1").map(({ state, reason }) => [state, reason]);

it("an instance that runs on without a killed process says so for 10 minutes, and stays in DNS", async () => {
  const bench = await starved(ofService);
  await bench.clock.advanceSettled(590_000);
  expect(bench.last("t1").message).toContain("its limit of 1024 MiB of memory");
  expect(bench.catalog.passing("web")).toHaveLength(1);
  await bench.clock.advanceSettled(20_000);
  expect(reasons(bench).map(([, reason]) => reason)).toEqual([
    undefined,
    "container-oom",
    undefined,
  ]);
});

it("an instance that ends with the kill reports only its end", async () => {
  const bench = await starved(ofService);
  bench.containers.exit("t1", { exitCode: 137, oomKilled: true });
  await bench.clock.advanceSettled(700_000);
  expect(reasons(bench)).toEqual([
    ["TASK_RUNNING", undefined],
    ["TASK_FAILED", "container-oom"],
  ]);
});

it("the task of another framework gets no further status", async () => {
  const bench = await starved({});
  await bench.clock.advanceSettled(700_000);
  expect(reasons(bench)).toEqual([["TASK_RUNNING", undefined]]);
});
