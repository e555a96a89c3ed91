import { WorkerBench, benchHealth, benchTask } from "../../../test/benches/worker-bench";

describe("a restarted agent", () => {
  it("adopts running tasks without starting anything again or disturbing the catalog", async () => {
    const bench = new WorkerBench();
    await bench.start();
    bench.launch(benchTask("t1", { health: benchHealth }));
    await bench.clock.advanceSettled(200);
    const entriesBefore = [...bench.catalog.journal];
    await bench.restart();
    expect(bench.worker.records()).toMatchObject([
      { spec: { id: "t1" }, status: { state: "TASK_RUNNING", healthy: true } },
    ]);
    await bench.clock.advanceSettled(60_000);
    expect(bench.containers.journal).toEqual(["create t1", "start t1"]);
    expect(bench.catalog.journal).toEqual(entriesBefore);
    expect(bench.catalog.passing("web")).toEqual(["10.0.0.1:31000"]);
  });

  it("keeps the catalog entries of found containers before it has looked at each", async () => {
    const bench = new WorkerBench({ look: 300 });
    await bench.start();
    bench.launch(benchTask("t1", { health: benchHealth }));
    await bench.clock.advanceSettled(2000);
    expect(bench.catalog.passing("web")).toEqual(["10.0.0.1:31000"]);
    const entriesBefore = [...bench.catalog.journal];
    await bench.restart();
    await bench.clock.advanceSettled(60_000);
    expect(bench.catalog.journal).toEqual(entriesBefore);
  });

  it("reports tasks that ended while it was down", async () => {
    const bench = new WorkerBench();
    await bench.start();
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(10);
    await bench.worker.stop();
    bench.containers.exit("t1", { exitCode: 7 });
    await bench.restart();
    await bench.clock.advanceSettled(10);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_FAILED", exitCode: 7 });
    expect(bench.containers.all()).toEqual([]);
    expect(bench.catalog.entry("covey-task-t1")).toBeUndefined();
  });

  it("removes the catalog entries of missing tasks, and no others", async () => {
    const bench = new WorkerBench();
    const entry = {
      service: "web",
      address: "10.0.0.1",
      port: 1,
      tags: [],
      meta: {},
      check: { kind: "ttl", ttlMs: 30_000 },
    } as const;
    await bench.catalog.register({ ...entry, id: "covey-task-old" });
    await bench.catalog.register({ ...entry, id: "covey-agent" });
    await bench.start();
    await bench.clock.advanceSettled(10);
    expect(bench.catalog.entry("covey-task-old")).toBeUndefined();
    expect(bench.catalog.entry("covey-agent")).toBeDefined();
  });

  const life = ["create t1", "start t1", "stop t1", "retire t1"];

  /**
   * Launches a task and kills it. `crash` decides when the agent dies. Resolves with the calls to
   * the engine.
   */
  async function livedThrough(
    crash: (bench: WorkerBench, now: () => void) => void,
  ): Promise<readonly string[]> {
    const bench = new WorkerBench();
    await bench.start();
    let restarted: Promise<void> | undefined;
    crash(bench, () => {
      restarted ??= bench.restart();
    });
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(20);
    expect(bench.states("t1")).toContain("TASK_RUNNING");
    bench.kill("t1");
    await bench.clock.advanceSettled(20);
    await bench.clock.advanceSettled(10_000);
    await restarted;
    expect(restarted).toBeDefined();
    expect(["TASK_KILLED", "TASK_FAILED"]).toContain(bench.last("t1").state);
    assertNothingLeft(bench);
    return bench.containers.journal;
  }

  function assertNothingLeft(bench: WorkerBench): void {
    expect(bench.containers.all()).toEqual([]);
    expect(bench.worker.records()).toEqual([]);
    expect(bench.catalog.passing("web")).toEqual([]);
  }

  it.each(life)(
    "killed right after '%s': no duplicate, no orphan, the end is told",
    async (change) => {
      const asked = await livedThrough((bench, now) => {
        bench.containers.afterChange = (entry) => {
          if (entry === change) now();
        };
      });
      expect(asked).toEqual(life);
    },
  );

  it.each(["TASK_RUNNING", "TASK_KILLING", "TASK_KILLED"])(
    "killed right after it reported %s, which nobody acknowledged: the end is told",
    async (state) => {
      const asked = await livedThrough((bench, now) => {
        bench.worker.onMessage((message) => {
          if (message.kind !== "status" || message.status.state !== state) return;
          now();
          // The container does not record the kill. The master repeats it to the restarted agent.
          if (state === "TASK_KILLING") bench.clock.after(15, () => bench.kill("t1"));
        });
      });
      expect(asked).toEqual(life);
    },
  );

  it("does not start a task whose end was reported right before the crash", async () => {
    const bench = new WorkerBench();
    await bench.start();
    bench.containers.afterChange = (entry) => {
      if (entry === "create t1") bench.kill("t1");
    };
    let restarted: Promise<void> | undefined;
    bench.worker.onMessage((message) => {
      if (message.kind === "status" && message.status.state === "TASK_KILLED")
        restarted ??= bench.restart();
    });
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(10_000);
    await restarted;
    expect(restarted).toBeDefined();
    expect(bench.containers.journal).toEqual(["create t1", "remove t1"]);
    expect(bench.worker.records()).toEqual([]);
  });

  it("reports nothing of a task that was forgotten right before the crash", async () => {
    const bench = new WorkerBench();
    await bench.start();
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(20);
    bench.kill("t1");
    for (let ms = 0; ms < 1000 && bench.worker.records().length > 0; ms++)
      await bench.clock.advanceSettled(1);
    const told = bench.statuses("t1").length;
    await bench.restart();
    await bench.clock.advanceSettled(60_000);
    expect(bench.statuses("t1")).toHaveLength(told);
    expect(bench.containers.journal).toEqual(life);
    assertNothingLeft(bench);
  });

  it("reports the end of a task whose unstarted container was removed right before the crash, and creates nothing", async () => {
    const bench = new WorkerBench();
    await bench.start();
    let restarted: Promise<void> | undefined;
    bench.containers.takenPorts.add(31000);
    bench.containers.afterChange = (entry) => {
      if (entry === "remove t1") restarted ??= bench.restart();
    };
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(10_000);
    await restarted;
    expect(restarted).toBeDefined();
    expect(bench.containers.journal).toEqual(["create t1", "remove t1"]);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_FAILED", reason: "port-taken" });
    assertNothingLeft(bench);
  });

  it("forgets a task whose image was being pulled during the crash, and can launch it again", async () => {
    const bench = new WorkerBench();
    await bench.start();
    let restarted: Promise<void> | undefined;
    bench.containers.afterChange = (entry) => {
      if (entry === "ensure-image web:1") restarted ??= bench.restart();
    };
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(20);
    await restarted;
    expect(bench.worker.records()).toEqual([]);
    expect(bench.containers.all()).toEqual([]);
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(20);
    expect(bench.containers.journal).toEqual(["create t1", "start t1"]);
  });

  it("repeats an unacknowledged end, and keeps the container until it is acknowledged", async () => {
    const bench = new WorkerBench();
    bench.acknowledging = false;
    await bench.start();
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(10);
    bench.containers.exit("t1", { exitCode: 0 });
    await bench.clock.advanceSettled(10);
    for (let round = 0; round < 3; round++) {
      await bench.restart();
      expect(bench.worker.records()).toMatchObject([{ status: { state: "TASK_FINISHED" } }]);
      expect(bench.containers.all()).toHaveLength(1);
    }
    bench.acknowledge(bench.last("t1"));
    await bench.clock.advanceSettled(10);
    expect(bench.containers.all()).toEqual([]);
  });
});
