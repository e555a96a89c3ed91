import { WorkerBench, benchTask, portOf, runningBench } from "../../../test/benches/worker-bench";

/** Task `t1` ran on the first port and its process has ended, but the engine does not know yet. */
async function endedUnseen(): Promise<WorkerBench> {
  const bench = new WorkerBench({}, 2000);
  await bench.start();
  bench.launch(benchTask("t1", { ports: [portOf(0)] }));
  await bench.clock.advanceSettled(10);
  bench.containers.exitUnseen("t1", 7);
  return bench;
}

describe("a task whose process has ended before its engine says so", () => {
  it("is reported at once, and once", async () => {
    const bench = await endedUnseen();
    expect(bench.last("t1")).toMatchObject({ state: "TASK_FAILED", exitCode: 7 });
    bench.containers.exit("t1", { exitCode: 7 });
    await bench.clock.advanceSettled(60_000);
    expect(bench.states("t1")).toEqual(["TASK_RUNNING", "TASK_FAILED"]);
    expect(bench.containers.journal).toEqual(["create t1", "start t1", "retire t1"]);
  });

  it("does not delay tasks with other ports", async () => {
    const bench = await endedUnseen();
    bench.launch(benchTask("t2", { ports: [portOf(1)] }));
    await bench.clock.advanceSettled(10);
    expect(bench.last("t2").state).toBe("TASK_RUNNING");
  });

  it("delays its successor on the same port until the engine has released the port", async () => {
    const bench = await endedUnseen();
    bench.launch(benchTask("t2", { ports: [portOf(0)] }));
    await bench.clock.advanceSettled(200);
    expect(bench.containers.journal).not.toContain("create t2");
    bench.containers.exit("t1", { exitCode: 7 });
    await bench.clock.advanceSettled(10);
    expect(bench.last("t2").state).toBe("TASK_RUNNING");
  });

  it("ignores containers without a task", async () => {
    const bench = await runningBench("t1");
    bench.containers.exitUnseen("stranger", 1);
    await bench.clock.advanceSettled(10);
    expect(bench.states("t1")).toEqual(["TASK_RUNNING"]);
  });
});
