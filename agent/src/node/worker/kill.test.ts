import type { TaskSpec } from "../../model/task/task";
import {
  WorkerBench,
  benchHealth,
  benchTask,
  portOf,
  runningBench as running,
} from "../../../test/benches/worker-bench";

describe("kill", () => {
  it("removes the task from the catalog before TERM, and reports the reason", async () => {
    const bench = await running("t1");
    let shownAtTerm: unknown = "not stopped";
    bench.containers.afterChange = (entry) => {
      if (entry === "stop t1") shownAtTerm = bench.catalog.entry("covey-task-t1");
    };
    bench.kill("t1", "scaled down to 0");
    await bench.clock.advanceSettled(10);
    expect(shownAtTerm).toBeUndefined();
    expect(bench.states("t1")).toEqual(["TASK_RUNNING", "TASK_KILLING", "TASK_KILLED"]);
    expect(bench.last("t1")).toMatchObject({
      reason: "killed-by-framework",
      message: "scaled down to 0",
      exitCode: 143,
    });
    expect(bench.containers.all()).toEqual([]);
  });

  it.each(["node-drained", "framework-removed"])("by the master itself is %s", async (reason) => {
    const bench = await running("t1");
    bench.kill("t1", reason);
    await bench.clock.advanceSettled(10);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_KILLED", reason });
  });

  describe("of a task that others find in the catalog", () => {
    const drainMs = 1500;
    async function killed(
      more: Partial<TaskSpec>,
      beside?: Partial<TaskSpec>,
    ): Promise<WorkerBench> {
      const bench = new WorkerBench({}, 0, drainMs);
      await bench.start();
      bench.launch(benchTask("t1", more));
      if (beside) bench.launch(benchTask("t2", { ports: [portOf(1)], ...beside }));
      await bench.clock.advanceSettled(10);
      bench.kill("t1");
      await bench.clock.advanceSettled(drainMs - 10);
      return bench;
    }

    describe("beside others on its node", () => {
      async function established(...ids: string[]): Promise<WorkerBench> {
        const bench = new WorkerBench({}, 0, drainMs);
        await bench.start();
        ids.forEach((id, at) => bench.launch(benchTask(id, { ports: [portOf(at)] })));
        await bench.clock.advanceSettled(2 * drainMs);
        return bench;
      }
      const inDns = (bench: WorkerBench, id: string): boolean =>
        bench.catalog.entry(`covey-task-${id}`) !== undefined;

      it.each([
        ["without a check", {}, 0],
        ["with a check", { health: benchHealth }, 0],
        ["without a check", {}, 4000],
        ["with a check", { health: benchHealth }, 4000],
      ])(
        "shares DNS for 1.5 s with a successor %s, however late Consul is (%#)",
        async (_, next, lateMs) => {
          const bench = await established("t1");
          const setHealth = bench.catalog.setHealth.bind(bench.catalog);
          jest.spyOn(bench.catalog, "setHealth").mockImplementation(async (...told) => {
            await new Promise<void>((resolve) => bench.clock.after(lateMs, resolve));
            await setHealth(...told);
          });
          bench.launch(benchTask("t2", { ports: [portOf(1)], ...next }));
          await bench.clock.advanceSettled(300);
          bench.kill("t1");
          await bench.clock.advanceSettled(lateMs + drainMs - 320);
          expect(bench.catalog.journal).toContain("passing covey-task-t2");
          expect(inDns(bench, "t1")).toBe(true);
          await bench.clock.advanceSettled(40);
          expect(inDns(bench, "t1")).toBe(false);
        },
      );

      it("does not wait for another service", async () => {
        const bench = await established("t1");
        bench.launch(benchTask("t2", { ports: [portOf(1)], catalogName: "other" }));
        await bench.clock.advanceSettled(300);
        bench.kill("t1");
        await bench.clock.advanceSettled(10);
        expect(inDns(bench, "t1")).toBe(false);
      });

      it("waits only if it is the last instance that load balancers know", async () => {
        const bench = await established("t1", "t2");
        bench.launch(benchTask("t3", { ports: [portOf(2)] }));
        await bench.clock.advanceSettled(300);
        bench.kill("t1");
        bench.kill("t2");
        await bench.clock.advanceSettled(10);
        expect([inDns(bench, "t1"), inDns(bench, "t2")]).toEqual([false, true]);
      });
    });

    it("leaves it time to answer those who have found it already", async () => {
      const bench = await killed({});
      expect(bench.catalog.entry("covey-task-t1")).toBeUndefined();
      expect(bench.containers.journal).toEqual(["create t1", "start t1"]);
      await bench.clock.advanceSettled(20);
      expect(bench.last("t1").state).toBe("TASK_KILLED");
    });

    it.each([
      ["has no port to be found at", { ports: [] }],
      ["was not healthy yet", { health: { ...benchHealth, minSuccesses: 3 } }],
    ])("does not wait for requests if the task %s", async (_, more) => {
      expect((await killed(more)).last("t1").state).toBe("TASK_KILLED");
    });

    const sharing = { labels: { "covey.shared-ports": "80,443" } };
    it("does not wait for requests if another task on the node has taken over the ports", async () => {
      expect((await killed(sharing, sharing)).last("t1").state).toBe("TASK_KILLED");
    });

    it.each([
      ["nobody is beside it", undefined],
      [
        "the other serves another port",
        { catalogName: "other", labels: { "covey.shared-ports": "81" } },
      ],
      ["the other is not healthy yet", { ...sharing, health: { ...benchHealth, minSuccesses: 3 } }],
    ])("waits for requests if the task shares its ports, but %s", async (_, beside) => {
      const bench = await killed({ ...sharing, ports: [] }, beside);
      expect(bench.last("t1").state).toBe("TASK_KILLING");
      await bench.clock.advanceSettled(20);
      expect(bench.last("t1").state).toBe("TASK_KILLED");
    });

    it("waits for requests if the other task ends as well, as when the node is drained", async () => {
      const bench = new WorkerBench({}, 0, drainMs);
      await bench.start();
      bench.launch(benchTask("t1", sharing));
      bench.launch(benchTask("t2", { ...sharing, ports: [portOf(1)] }));
      await bench.clock.advanceSettled(10);
      bench.kill("t1");
      bench.kill("t2");
      await bench.clock.advanceSettled(drainMs - 10);
      expect(bench.last("t2").state).toBe("TASK_KILLING");
    });
  });

  it("waits no longer than a second for a catalog that does not answer", async () => {
    const bench = await running("t1");
    const deregister = jest
      .spyOn(bench.catalog, "deregister")
      .mockReturnValue(new Promise(() => undefined));
    bench.kill("t1");
    await bench.clock.advanceSettled(1010);
    expect(deregister).toHaveBeenCalledTimes(1);
    expect(bench.last("t1").state).toBe("TASK_KILLED");
  });

  it("gives a process that ignores TERM its grace period", async () => {
    const bench = await running("t1");
    bench.containers.stubborn.add("t1");
    bench.kill("t1");
    await bench.clock.advanceSettled(2990);
    expect(bench.last("t1").state).toBe("TASK_KILLING");
    await bench.clock.advanceSettled(20);
    expect(bench.last("t1")).toMatchObject({ state: "TASK_KILLED", exitCode: 137 });
  });

  it("does not wait for the task's image", async () => {
    const bench = new WorkerBench({ ensureImage: 60_000 });
    await bench.start();
    bench.launch(benchTask("t1"));
    await bench.clock.advanceSettled(10);
    bench.kill("t1");
    await bench.clock.advanceSettled(10);
    expect(bench.last("t1").state).toBe("TASK_KILLED");
    await bench.clock.advanceSettled(60_000);
    expect(bench.containers.journal).toEqual([]);
  });
});
