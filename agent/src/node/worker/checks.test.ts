import type { TaskSpec } from "../../model/task/task";
import type { ExecOutcome } from "../../ports/containers";
import { nothingListens, tooLate } from "../../ports/prober";
import { WorkerBench, benchHealth, benchTask } from "../../../test/benches/worker-bench";

describe("readiness", () => {
  const readiness = {
    ...benchHealth,
    kind: "command",
    port: "",
    maxFailures: 1,
    graceMs: 0,
  } as const;
  const ready = { ...readiness, command: ["ready"] };

  async function launched(spec: Partial<TaskSpec>, answer: ExecOutcome): Promise<WorkerBench> {
    const bench = new WorkerBench();
    await bench.start();
    bench.containers.execs.set("t1 ready", answer);
    bench.launch(benchTask("t1", spec));
    await bench.clock.advanceSettled(200);
    return bench;
  }

  it("keeps a task that is not ready out of the catalog with the reason, and never kills it", async () => {
    const bench = await launched({ readiness: ready }, { exitCode: 1, output: "warming up" });
    await bench.clock.advanceSettled(60_000);
    expect(bench.last("t1")).toMatchObject({
      state: "TASK_RUNNING",
      healthy: false,
      message: "not ready: its command: ended with exit code 1: warming up",
    });
    expect(bench.catalog.passing("web")).toEqual([]);
    bench.containers.execs.set("t1 ready", { exitCode: 0, output: "" });
    await bench.clock.advanceSettled(1000);
    expect(bench.last("t1").healthy).toBe(true);
    expect(bench.catalog.passing("web")).toEqual(["10.0.0.1:31000"]);
  });

  it("and health are both needed, and the failing check is named", async () => {
    const checks = { health: benchHealth, readiness: { ...ready, minFailures: 1 } };
    const bench = await launched(checks, { exitCode: undefined, output: "" });
    expect(bench.last("t1")).toMatchObject({
      healthy: false,
      message: "not ready: its command: has not ended within 500 ms",
    });
    bench.containers.execs.set("t1 ready", { exitCode: 0, output: "" });
    await bench.clock.advanceSettled(1000);
    expect(bench.last("t1").healthy).toBe(true);
    bench.prober.set(31000, "connection refused");
    await bench.clock.advanceSettled(1000);
    expect(bench.last("t1")).toMatchObject({ healthy: false });
    expect(bench.last("t1").message).toMatch(/^HTTP .*connection refused/);
    expect(bench.catalog.passing("web")).toEqual([]);
  });

  it("returns only after the configured number of successes in a row", async () => {
    const twice = { ...benchHealth, minSuccesses: 2, minFailures: 1 };
    const bench = new WorkerBench();
    await bench.start();
    bench.launch(benchTask("t1", { health: twice }));
    await bench.clock.advanceSettled(500);
    expect(bench.last("t1").healthy).toBeUndefined();
    await bench.clock.advanceSettled(1000);
    expect(bench.last("t1").healthy).toBe(true);
    bench.prober.set(31000, "answered 500");
    await bench.clock.advanceSettled(1000);
    expect(bench.last("t1").healthy).toBe(false);
    bench.prober.set(31000, undefined);
    await bench.clock.advanceSettled(1000);
    expect(bench.last("t1").healthy).toBe(false);
    await bench.clock.advanceSettled(1000);
    expect(bench.last("t1").healthy).toBe(true);
  });
});

describe("health", () => {
  async function probed(
    answer: string | undefined,
    more: Partial<TaskSpec> = {},
  ): Promise<WorkerBench> {
    const bench = new WorkerBench();
    await bench.start();
    bench.prober.set(31000, answer);
    bench.launch(benchTask("t1", { health: benchHealth, ...more }));
    await bench.clock.advanceSettled(50);
    return bench;
  }

  it("is reported within 100 ms of the first success, and only then passes in the catalog", async () => {
    const bench = await probed("connection refused");
    expect(bench.last("t1").healthy).toBeUndefined();
    expect(bench.catalog.passing("web")).toEqual([]);
    bench.prober.set(31000, undefined);
    await bench.clock.advanceSettled(100);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_RUNNING", healthy: true });
    expect(bench.catalog.passing("web")).toEqual(["10.0.0.1:31000"]);
  });

  it("by TCP counts only if the container still runs, as Docker's proxy accepts connections for it", async () => {
    const bench = await probed(nothingListens, { health: { ...benchHealth, kind: "tcp" } });
    // The engine's event is late.
    Object.assign(bench.containers.ofTask("t1") ?? {}, { state: "exited", exitCode: 9 });
    bench.prober.set(31000, undefined);
    await bench.clock.advanceSettled(1000);
    expect(bench.statuses("t1").filter(({ healthy }) => healthy)).toEqual([]);
  });

  it("ignores failures within the grace period, and later kills the task after maxFailures in a row", async () => {
    const bench = await probed("connection refused");
    await bench.clock.advanceSettled(4900);
    expect(bench.states("t1")).toEqual(["TASK_RUNNING"]);
    await bench.clock.advanceSettled(2500);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_FAILED", reason: "unhealthy" });
    expect(bench.last("t1").message).toMatch(/3 failed checks.*HTTP \/.*connection refused/);
    expect(bench.containers.all()).toEqual([]);
  });

  it("a late answer kills no task while the node is overloaded, unless that lasts; a wrong one does", async () => {
    const bench = new WorkerBench();
    await bench.start();
    bench.launch(benchTask("t1", { health: benchHealth }));
    await bench.clock.advanceSettled(1000);
    bench.prober.isOverloaded = true;
    bench.prober.set(31000, tooLate("no answer", 500));
    await bench.clock.advanceSettled(60_000);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_RUNNING", healthy: false });
    expect(bench.catalog.passing("web")).toEqual([]);
    bench.prober.set(31000, undefined);
    await bench.clock.advanceSettled(1000);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_RUNNING", healthy: true });
    bench.prober.set(31000, tooLate("no answer", 500));
    await bench.clock.advanceSettled(130_000);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_FAILED", reason: "unhealthy" });
  });

  it("excuses no answer that only reads like a late one", async () => {
    const bench = await probed(undefined, { health: benchHealth });
    bench.prober.isOverloaded = true;
    bench.prober.set(31000, "the database gave no answer within 500 ms");
    await bench.clock.advanceSettled(60_000);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_FAILED", reason: "unhealthy" });
  });

  it("survives a short stall: only three failures in a row take the task out of DNS", async () => {
    const health = { ...benchHealth, maxFailures: 10 };
    const bench = await probed(undefined, { health });
    bench.prober.set(31000, tooLate("no answer", 500));
    await bench.clock.advanceSettled(2000);
    bench.prober.set(31000, undefined);
    await bench.clock.advanceSettled(1000);
    bench.prober.set(31000, "answered 500");
    await bench.clock.advanceSettled(2000);
    expect(bench.statuses("t1").map(({ healthy }) => healthy)).toEqual([undefined, true]);
    expect(bench.catalog.passing("web")).toEqual(["10.0.0.1:31000"]);
    await bench.clock.advanceSettled(1000);
    expect(bench.last("t1").healthy).toBe(false);
    expect(bench.catalog.passing("web")).toEqual([]);
    bench.prober.set(31000, undefined);
    await bench.clock.advanceSettled(1000);
    expect(bench.last("t1").healthy).toBe(true);
    expect(bench.catalog.passing("web")).toEqual(["10.0.0.1:31000"]);
  });

  it("applies to all entries of the task's ports", async () => {
    const http = { name: "http", containerPort: 80, hostPort: 31000, protocol: "tcp" } as const;
    const ports = [http, { ...http, name: "admin", hostPort: 31001 }];
    const bench = await probed(undefined, { ports });
    expect(bench.catalog.passing("web")).toEqual(["10.0.0.1:31000"]);
    expect(bench.catalog.passing("web--admin")).toEqual(["10.0.0.1:31001"]);
    bench.prober.set(31000, "connection refused");
    await bench.clock.advanceSettled(1000);
    expect(bench.catalog.passing("web--admin")).toEqual([]);
    bench.prober.set(31000, undefined);
    await bench.restart();
    await bench.clock.advanceSettled(1000);
    expect(bench.catalog.passing("web--admin")).toEqual(["10.0.0.1:31001"]);
    bench.kill("t1");
    await bench.clock.advanceSettled(1000);
    expect(await bench.catalog.listOwn()).toEqual([]);
  });

  it("is checked together with that of other tasks, never late", async () => {
    const bench = new WorkerBench();
    await bench.start();
    const askedAtMs: Record<string, number[]> = {};
    for (const [index, id] of ["t1", "t2", "t3"].entries()) {
      const asked = (askedAtMs[id] = [] as number[]);
      const hostPort = 31000 + index;
      bench.prober.set(hostPort, () => void asked.push(bench.clock.nowMs()));
      const ports = [{ name: "http", containerPort: 80, hostPort, protocol: "tcp" } as const];
      bench.launch(benchTask(id, { ports, health: { ...benchHealth, intervalMs: 10_000 } }));
      await bench.clock.advanceSettled(130);
    }
    await bench.clock.advanceSettled(30_000);
    const together = [10_000, 20_000, 30_000];
    expect(Object.values(askedAtMs).map((times) => times.slice(1))).toEqual([
      together,
      together,
      together,
    ]);
  });

  it("takes the task out of DNS after the configured number of failures", async () => {
    const bench = await probed(undefined, { health: { ...benchHealth, minFailures: 1 } });
    bench.prober.set(31000, "answered 500");
    await bench.clock.advanceSettled(1000);
    expect(bench.last("t1").healthy).toBe(false);
    expect(bench.catalog.passing("web")).toEqual([]);
  });

  it("takes the task out of DNS at once if nothing listens on the port", async () => {
    const bench = await probed(undefined);
    bench.prober.set(31000, "connection refused");
    await bench.clock.advanceSettled(1000);
    expect(bench.last("t1").healthy).toBe(false);
    expect(bench.catalog.passing("web")).toEqual([]);
  });

  it("keeps the task in DNS when the agent restarts during a stall", async () => {
    const bench = await probed(undefined, { health: { ...benchHealth, graceMs: 0 } });
    bench.prober.set(31000, tooLate("no answer", 500));
    await bench.restart();
    await bench.clock.advanceSettled(1000);
    expect(bench.catalog.passing("web")).toEqual(["10.0.0.1:31000"]);
  });
});

describe("a check by command", () => {
  const byCommand = {
    ...benchHealth,
    kind: "command",
    port: "",
    command: ["fit"],
    minFailures: 1,
  } as const;

  async function healthy(): Promise<WorkerBench> {
    const bench = new WorkerBench();
    await bench.start();
    bench.launch(benchTask("t1", { health: byCommand }));
    await bench.clock.advanceSettled(200);
    expect(bench.last("t1").healthy).toBe(true);
    return bench;
  }

  it.each(["down", "hanging"] as const)(
    "that the engine cannot be asked for (%s) says nothing of the task",
    async (fault) => {
      const bench = await healthy();
      const heard = bench.statuses("t1").length;
      bench.containers.fault = fault;
      await bench.clock.advanceSettled(120_000);
      expect(bench.catalog.passing("web")).toEqual(["10.0.0.1:31000"]);
      bench.containers.restart();
      await bench.clock.advanceSettled(60_000);
      expect(bench.statuses("t1")).toHaveLength(heard);
      expect(bench.containers.journal).toEqual(["create t1", "start t1"]);
    },
  );

  it("continues counting when the engine answers again", async () => {
    const bench = await healthy();
    bench.containers.execs.set("t1 fit", { exitCode: 1, output: "worn out" });
    await bench.clock.advanceSettled(2000);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_RUNNING", healthy: false });
    bench.containers.fault = "down";
    await bench.clock.advanceSettled(10_000);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_RUNNING", healthy: false });
    bench.containers.restart();
    await bench.clock.advanceSettled(1000);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_FAILED", reason: "unhealthy" });
    expect(bench.last("t1").message).toMatch(/^3 failed checks in a row.*worn out/);
  });
});

it("of an unknown kind neither ends nor hides a container that a newer agent started", async () => {
  const bench = new WorkerBench();
  await bench.start();
  const kind = "telepathy" as "tcp";
  bench.launch(benchTask("t1", { health: { ...benchHealth, kind } }));
  bench.prober.set(31000, "connection refused");
  await bench.clock.advanceSettled(60_000);
  expect(bench.last("t1")).toMatchObject({ state: "TASK_RUNNING", healthy: true });
  expect(bench.catalog.passing("web")).toEqual(["10.0.0.1:31000"]);
});

describe("a check with a delay", () => {
  it("does not run before the delay is over", async () => {
    const health = { ...benchHealth, delayMs: 5000 };
    const bench = new WorkerBench();
    await bench.start();
    bench.launch(benchTask("t1", { health }));
    await bench.clock.advanceSettled(4000);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_RUNNING", healthy: undefined });
    await bench.clock.advanceSettled(1500);
    expect(bench.last("t1").healthy).toBe(true);
  });
});

describe("a task whose port is closed", () => {
  async function healthy(maxFailures: number, latencyMs = {}): Promise<WorkerBench> {
    const bench = new WorkerBench(latencyMs);
    await bench.start();
    bench.launch(benchTask("t1", { health: { ...benchHealth, maxFailures } }));
    await bench.clock.advanceSettled(20_000);
    expect(bench.last("t1").healthy).toBe(true);
    bench.prober.set(31000, nothingListens);
    return bench;
  }

  it.each([
    [1, 3000],
    [3, 3000],
    [3, 300_000],
  ])("survives a restart of Docker, with maxFailures %i, of %i ms", async (maxFailures, downMs) => {
    const bench = await healthy(maxFailures);
    bench.containers.fault = "down";
    await bench.clock.advanceSettled(downMs);
    expect(bench.catalog.passing("web")).toEqual([]);
    bench.containers.fault = undefined;
    bench.prober.set(31000, undefined);
    await bench.clock.advanceSettled(60_000);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_RUNNING", healthy: true });
  });

  it("survives if Docker opens the port just before it answers", async () => {
    const bench = await healthy(3);
    jest.spyOn(bench.containers, "ping").mockImplementation(() => {
      if (bench.last("t1").healthy === false) bench.prober.set(31000, undefined);
      return Promise.resolve(undefined);
    });
    await bench.clock.advanceSettled(60_000);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_RUNNING", healthy: true });
  });

  it("ends if the port stays closed after Docker is back", async () => {
    const bench = await healthy(3);
    bench.containers.fault = "down";
    await bench.clock.advanceSettled(10_000);
    bench.containers.fault = undefined;
    await bench.clock.advanceSettled(60_000);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_FAILED", reason: "unhealthy" });
  });

  it("ends for lack of memory if Docker says so only after the checks have run out", async () => {
    const bench = await healthy(3, { stop: 5000 });
    await bench.clock.advanceSettled(4000);
    expect(bench.last("t1").state).toBe("TASK_KILLING");
    bench.containers.exit("t1", { exitCode: 137, oomKilled: true });
    await bench.clock.advanceSettled(10_000);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_FAILED", reason: "container-oom" });
  });
});
