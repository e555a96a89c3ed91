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

describe("a task whose process ends before the worker has seen it run", () => {
  const lookMs = 500;

  /** The process ends this long after the engine's answer to the start, or before that answer. */
  async function short(exitCode: number, after: number | "at once"): Promise<WorkerBench> {
    const bench = new WorkerBench({ look: lookMs }, 2000);
    await bench.start();
    const exit = (): void => bench.containers.exitUnseen("t1", exitCode);
    bench.containers.afterChange = (entry) => {
      if (entry !== "start t1") return;
      if (after === "at once") exit();
      else bench.clock.after(after, exit);
    };
    bench.launch(benchTask("t1", { ports: [portOf(0)] }));
    while (bench.containers.endedUnseen.size === 0) await bench.clock.advanceSettled(10);
    return bench;
  }

  const moments = ["at once", lookMs / 2] as const;

  it.each(moments)("has finished without another look, and once (%s)", async (after) => {
    const bench = await short(0, after);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_FINISHED", exitCode: 0 });
    await bench.clock.advanceSettled(3 * lookMs);
    bench.containers.exit("t1", { exitCode: 0 });
    await bench.clock.advanceSettled(60_000);
    expect(bench.states("t1")).toEqual(["TASK_FINISHED"]);
    expect(bench.containers.journal).toEqual(["create t1", "start t1", "retire t1"]);
  });

  it.each(moments)("keeps its port until the engine has released it (%s)", async (after) => {
    const bench = await short(0, after);
    bench.launch(benchTask("t2", { ports: [portOf(0)] }));
    await bench.clock.advanceSettled(3 * lookMs);
    expect(bench.containers.journal).not.toContain("create t2");
    bench.containers.exit("t1", { exitCode: 0 });
    await bench.clock.advanceSettled(3 * lookMs);
    expect(bench.last("t2").state).toBe("TASK_RUNNING");
  });

  it("releases its port if the engine reports the end before it answers the start", async () => {
    const bench = new WorkerBench({}, 60_000);
    await bench.start();
    const { containers, clock } = bench;
    const start = containers.start.bind(containers);
    jest.spyOn(containers, "start").mockImplementationOnce(async (id) => {
      await start(id);
      containers.exitUnseen("t1", 0);
      containers.exit("t1", { exitCode: 0 });
      await new Promise<void>((resolve) => clock.after(5, resolve));
    });
    for (const id of ["t1", "t2"]) {
      bench.launch(benchTask(id, { ports: [portOf(0)] }));
      await clock.advanceSettled(10);
    }
    expect([bench.states("t1"), bench.states("t2")]).toEqual([["TASK_FINISHED"], ["TASK_RUNNING"]]);
  });

  it.each(moments)("fails with the engine's reason (%s)", async (after) => {
    const bench = await short(137, after);
    bench.containers.exit("t1", { exitCode: 137, oomKilled: true });
    await bench.clock.advanceSettled(3 * lookMs);
    expect(bench.statuses("t1")).toMatchObject([{ reason: "container-oom", exitCode: 137 }]);
  });
});
