import {
  WorkerBench,
  benchTask,
  portOf,
  runningBench as running,
} from "../../../test/benches/worker-bench";
import { sleep } from "../../ports/clock";

describe("a container that dies", () => {
  it("is reported from the engine's event, without asking the engine first", async () => {
    const bench = new WorkerBench({ look: 150 });
    await bench.start();
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(1000);
    bench.containers.exit("t1", { exitCode: 137 });
    await bench.clock.advanceSettled(10);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_FAILED", exitCode: 137 });
    expect(bench.catalog.passing("web")).toEqual([]);
  });

  it("is removed some time after its end was acknowledged, so that its successor starts first", async () => {
    const bench = new WorkerBench({}, 2000);
    await bench.start();
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(10);
    bench.containers.exit("t1", { exitCode: 1 });
    await bench.clock.advanceSettled(1900);
    expect(bench.containers.all()).toHaveLength(1);
    await bench.clock.advanceSettled(200);
    expect(bench.containers.all()).toEqual([]);
  });
});

describe("launch", () => {
  it("looks at the container before and after each step, and not again for the start's event", async () => {
    const bench = new WorkerBench();
    await bench.start();
    // Docker sends the event before it answers.
    const start = bench.containers.start.bind(bench.containers);
    bench.containers.start = (id) => start(id).then(() => sleep(bench.clock, 10));
    const look = jest.spyOn(bench.containers, "look");
    bench.launch(benchTask("t1", { ports: [] }));
    await bench.clock.advanceSettled(1000);
    expect(bench.states("t1")).toEqual(["TASK_RUNNING"]);
    expect(look).toHaveBeenCalledTimes(3);
  });

  it("creates and starts one container, reports it and shows it in the catalog", async () => {
    const bench = await running("t1");
    expect(bench.containers.journal).toEqual(["create t1", "start t1"]);
    expect(bench.states("t1")).toEqual(["TASK_RUNNING"]);
    expect(bench.catalog.passing("web")).toEqual(["10.0.0.1:31000"]);
    expect(bench.catalog.entry("covey-task-t1")?.meta).toMatchObject({
      "covey-node": "n1",
      "covey-task": "t1",
      service: "web",
    });
    expect(bench.worker.records()).toMatchObject([
      { spec: { id: "t1" }, status: { state: "TASK_RUNNING", containerId: "container-1" } },
    ]);
  });

  it("of the same task twice starts it once", async () => {
    const bench = await running("t1");
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(10);
    expect(bench.containers.journal).toEqual(["create t1", "start t1"]);
  });

  it("of a task that only a newer agent understands is refused with the reason", async () => {
    const bench = await running("t1");
    const launch = { kind: "launch", term: 1, spec: benchTask("t2") } as const;
    bench.worker.obey({ ...launch, unreadable: "network must be one of bridge, host" });
    await bench.clock.advanceSettled(10);
    expect(bench.last("t2")).toMatchObject({
      state: "TASK_DROPPED",
      message: expect.stringMatching(/node n1 is too old.*upgrade the agent \(network/) as string,
    });
    expect(bench.containers.journal).toEqual(["create t1", "start t1"]);
  });

  it("of a task that has already ended here is refused", async () => {
    const bench = await running("t1");
    bench.containers.exit("t1", { exitCode: 0 });
    await bench.clock.advanceSettled(10);
    expect(bench.containers.all()).toEqual([]);
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(1000);
    expect(bench.containers.all()).toEqual([]);
  });

  it("runs at most four engine operations at once", async () => {
    const bench = new WorkerBench({ create: 100 });
    await bench.start();
    for (let index = 0; index < 8; index++)
      bench.launch(benchTask(`t${index}`, { ports: [portOf(index)] }));
    await bench.clock.advanceSettled(150);
    expect(bench.containers.all()).toHaveLength(4);
    await bench.clock.advanceSettled(100);
    expect(bench.containers.all()).toHaveLength(8);
  });

  it("starts the containers that exist before it creates more", async () => {
    const bench = new WorkerBench({ create: 100, start: 100 });
    await bench.start();
    for (let index = 0; index < 40; index++)
      bench.launch(benchTask(`t${index}`, { ports: [portOf(index)] }));
    await bench.clock.advanceSettled(350);
    expect(bench.states("t0")).toEqual(["TASK_RUNNING"]);
    await bench.clock.advanceSettled(2000);
    expect(bench.states("t39")).toEqual(["TASK_RUNNING"]);
  });

  it("does not wait for the images of other tasks", async () => {
    const bench = new WorkerBench();
    await bench.start();
    const arrives = bench.containers.kept.hold("slow:1");
    const waiting = Array.from({ length: 40 }, (_, index) => `w${index}`);
    for (const [index, id] of waiting.entries())
      bench.launch(benchTask(id, { image: "slow:1", ports: [portOf(index)] }));
    await bench.clock.advanceSettled(1000);
    bench.launch(benchTask("t1", { ports: [portOf(99)] }));
    await bench.clock.advanceSettled(10);
    expect(bench.last("t1").state).toBe("TASK_RUNNING");
    bench.kill("w39");
    await bench.clock.advanceSettled(10);
    expect(bench.states("w39")).toEqual(["TASK_KILLED"]);
    arrives();
    await bench.clock.advanceSettled(100);
    expect(bench.containers.all()).toHaveLength(40);
  });

  it("fails with the image's name if the image does not exist", async () => {
    const bench = new WorkerBench();
    bench.containers.missingImages.add("web:1");
    await bench.start();
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(10);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_FAILED", reason: "image-not-found" });
    expect(bench.last("t1").message).toContain("web:1");
    expect(bench.worker.records()).toEqual([]);
  });

  it("reports the progress of its image, until the task must end", async () => {
    const bench = new WorkerBench();
    await bench.start();
    bench.containers.pullProgress = ["pulling web:1", "pulling web:1: 1 of 2 layers"];
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(10);
    const said = bench
      .statuses("t1")
      .map(({ state, message, uuid }) => [state, message, uuid !== ""]);
    expect(said).toEqual([
      ["TASK_STAGING", "pulling web:1", false],
      ["TASK_STAGING", "pulling web:1: 1 of 2 layers", false],
      ["TASK_RUNNING", "running", true],
    ]);
    bench.launch(benchTask("t2"));
    bench.worker.obey({ kind: "kill", term: 1, taskId: "t2", reason: "no more" });
    await bench.clock.advanceSettled(10);
    expect(bench.states("t2")).toEqual(["TASK_KILLED"]);
  });

  /**
   * @mesos call KILL also: the `kill_policy` of the first KILL counts, and a later one does not
   *   shorten it
   */
  it("uses the grace period of its first kill, or else its own", async () => {
    const bench = new WorkerBench();
    await bench.start();
    for (const id of ["t1", "t2"]) {
      bench.containers.stubborn.add(id);
      bench.launch(benchTask(id, { killGraceMs: 3000, ports: [] }));
    }
    await bench.clock.advanceSettled(10);
    const kill = { kind: "kill", term: 1, reason: "no more" } as const;
    bench.worker.obey({ ...kill, taskId: "t1", graceMs: 100 });
    bench.worker.obey({ ...kill, taskId: "t2" });
    bench.worker.obey({ ...kill, taskId: "t2", graceMs: 1 });
    await bench.clock.advanceSettled(200);
    expect([bench.last("t1").state, bench.last("t2").state]).toEqual([
      "TASK_KILLED",
      "TASK_KILLING",
    ]);
    await bench.clock.advanceSettled(3000);
    expect(bench.last("t2").state).toBe("TASK_KILLED");
  });

  it("fails with the port's number if the port is taken, and leaves no container", async () => {
    const bench = new WorkerBench();
    bench.containers.takenPorts.add(31000);
    await bench.start();
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(10);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_FAILED", reason: "port-taken" });
    expect(bench.containers.all()).toEqual([]);
  });
});

describe("the end of a container", () => {
  it("shows at once in status and catalog", async () => {
    const bench = await running("t1");
    bench.containers.exit("t1", { exitCode: 137 });
    await bench.clock.advanceSettled(1);
    expect(bench.last("t1")).toMatchObject({
      state: "TASK_FAILED",
      reason: "container-exited",
      exitCode: 137,
    });
    expect(bench.catalog.entry("covey-task-t1")).toBeUndefined();
  });

  it("is noticed after the event stream broke", async () => {
    const bench = await running("t1");
    bench.containers.fault = "down";
    bench.containers.exit("t1", { exitCode: 0 });
    bench.containers.fault = undefined;
    bench.containers.breakEvents();
    await bench.clock.advanceSettled(1);
    expect(bench.last("t1").state).toBe("TASK_FINISHED");
  });

  it("causes no further look while the listing shows the container running", async () => {
    const bench = await running("t1");
    const look = jest.spyOn(bench.containers, "look");
    const list = jest.spyOn(bench.containers, "list");
    await bench.clock.advanceSettled(60_000);
    expect(list).toHaveBeenCalled();
    expect(look).not.toHaveBeenCalledWith("t1");
  });

  it("is reported if someone else removed the container", async () => {
    const bench = await running("t1");
    bench.containers.vanish("t1");
    await bench.clock.advanceSettled(1);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_FAILED", reason: "container-exited" });
    expect(bench.last("t1").message).toContain("removed, but not by Covey");
  });
});

describe("statuses", () => {
  it("are repeated with growing pauses until acknowledged, and the container stays until then", async () => {
    const bench = new WorkerBench();
    bench.acknowledging = false;
    await bench.start();
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(10);
    bench.containers.exit("t1", { exitCode: 0 });
    await bench.clock.advanceSettled(10);
    await bench.clock.advanceSettled(7000);
    expect(bench.states("t1").filter((state) => state === "TASK_FINISHED")).toHaveLength(4);
    await bench.clock.advanceSettled(60_000);
    expect(bench.states("t1").filter((state) => state === "TASK_FINISHED")).toHaveLength(7);
    expect(bench.containers.all()).toHaveLength(1);
    bench.acknowledge(bench.last("t1"));
    await bench.clock.advanceSettled(10);
    expect(bench.containers.all()).toEqual([]);
    expect(bench.worker.records()).toEqual([]);
  });

  it("are all repeated at once to a new master", async () => {
    const bench = new WorkerBench();
    bench.acknowledging = false;
    await bench.start();
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(10);
    bench.worker.obey({ kind: "attached", term: 2 });
    expect(bench.statuses("t1").map(({ uuid }) => uuid)).toEqual([
      bench.last("t1").uuid,
      bench.last("t1").uuid,
    ]);
  });
});

describe("terms", () => {
  it("let the agent refuse commands of a deposed master", async () => {
    const bench = await running("t1");
    bench.worker.obey({ kind: "attached", term: 5 });
    bench.worker.obey({ kind: "launch", term: 4, spec: benchTask("t2") });
    bench.worker.obey({ kind: "kill", term: 4, taskId: "t1", reason: "old" });
    await bench.clock.advanceSettled(10);
    expect(bench.containers.journal).toEqual(["create t1", "start t1"]);
  });
});

describe("an engine that fails", () => {
  it.each(["down", "hanging"] as const)(
    "%s: the node is unhealthy within 30 s, says why, keeps its tasks, and comes back by itself",
    async (fault) => {
      const bench = await running("t1");
      bench.containers.fault = fault;
      await bench.clock.advanceSettled(30_000);
      expect(bench.worker.unhealthy).toMatch(/Docker/);
      expect(bench.heard.at(-1)).toMatchObject({ kind: "health" });
      expect(bench.states("t1")).toEqual(["TASK_RUNNING"]);
      bench.containers.fault = undefined;
      await bench.clock.advanceSettled(12_000);
      expect(bench.worker.unhealthy).toBeUndefined();
      expect(bench.heard.at(-1)).toEqual({ kind: "health", unhealthy: undefined });
      expect(bench.states("t1")).toEqual(["TASK_RUNNING"]);
    },
  );

  it("makes an idle node unhealthy within 30 s if it answers only pings", async () => {
    const bench = await running();
    const calls = ["list", "look", "create", "start"] as const;
    for (const call of calls) bench.containers.hangingCalls.add(call);
    await bench.clock.advanceSettled(30_000);
    expect(bench.worker.unhealthy).toMatch(/answers pings and nothing else/);
    bench.containers.hangingCalls.clear();
    await bench.clock.advanceSettled(40_000);
    expect(bench.worker.unhealthy).toBeUndefined();
  });

  it("makes the node unhealthy while it creates no containers, even if it does everything else", async () => {
    const bench = await running("t1");
    bench.containers.hangingCalls.add("create");
    bench.launch(benchTask("t2", { ports: [portOf(1)] }));
    await bench.clock.advanceSettled(65_000);
    expect(bench.last("t2")).toMatchObject({ state: "TASK_FAILED", reason: "docker-unavailable" });
    const heard = bench.heard.length;
    await bench.clock.advanceSettled(600_000);
    expect(bench.worker.unhealthy).toMatch(/create/);
    expect(bench.heard).toHaveLength(heard);
    bench.containers.hangingCalls.clear();
    await bench.clock.advanceSettled(70_000);
    expect(bench.worker.unhealthy).toBeUndefined();
    expect(bench.containers.all().map(({ spec }) => spec.id)).toEqual(["t1"]);
    expect(bench.containers.journal).not.toContain("start t2");
  });

  it("delays a launch for 30 s, which then fails so that another node can run the task", async () => {
    const bench = await running();
    bench.containers.fault = "down";
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(29_000);
    expect(bench.statuses("t1")).toEqual([]);
    await bench.clock.advanceSettled(3000);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_FAILED", reason: "docker-unavailable" });
    bench.containers.fault = undefined;
    await bench.clock.advanceSettled(60_000);
    expect(bench.containers.journal).toEqual([]);
    expect(bench.worker.records()).toEqual([]);
  });

  it("may be down when the agent starts: running tasks are adopted later", async () => {
    const bench = await running("t1");
    bench.containers.fault = "down";
    await bench.restart();
    expect(bench.worker.adopted).toBe(false);
    expect(bench.worker.unhealthy).toMatch(/dockerd/);
    expect(bench.catalog.entry("covey-task-t1")).toBeDefined();
    bench.containers.fault = undefined;
    await bench.clock.advanceSettled(6000);
    expect(bench.worker.adopted).toBe(true);
    expect(bench.worker.records()).toMatchObject([{ status: { state: "TASK_RUNNING" } }]);
  });
});

describe("a node that leaves", () => {
  it("kills all tasks, removes their containers and catalog entries, and accepts no more", async () => {
    const bench = await running("t1", "t2");
    bench.acknowledging = false;
    const left = bench.worker.stopTasks();
    await bench.clock.advanceSettled(100);
    await left;
    expect(bench.containers.all()).toEqual([]);
    expect(bench.catalog.passing("web")).toEqual([]);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_KILLED", reason: "node-drained" });
    bench.launch(benchTask("t3"));
    await bench.clock.advanceSettled(100);
    expect(bench.last("t3").state).toBe("TASK_DROPPED");
    expect(bench.containers.all()).toEqual([]);
  });
});
