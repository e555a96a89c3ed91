import { frameworkInfo } from "../../../test/benches/kernel-bench";
import { MasterBench } from "../../../test/benches/master-bench";
import { taskSpec, taskStatus } from "../../../test/samples/specs";
import type { Subscription } from "../../ports/control/frameworks";
import type { Master } from "../master";

const spec = taskSpec("t7", { framework: "f" });

/** Framework f has a thousand tasks on n2, which is unavailable. Only the first of them is known. */
async function cutOff(): Promise<{
  readonly bench: MasterBench;
  readonly master: Master;
  readonly scheduler: Subscription;
}> {
  const bench = new MasterBench("n1", "n2");
  const status = taskStatus("t7", "n2", "TASK_RUNNING", { uuid: "u1" });
  bench.agent("n2").tasks.set("t7", { spec, status });
  const master = bench.master("n1");
  master.start(1);
  bench.agent("n1").attach("10.0.0.1");
  await bench.clock.advanceSettled(100);
  const request = { frameworkId: "f", info: frameworkInfo(), suppressedRoles: ["*"] };
  const listener = { event: () => undefined, ended: () => undefined };
  const scheduler = await bench.settled(master.control.subscribe(request, listener));
  return { bench, master, scheduler };
}

const kill = (scheduler: Subscription, task: number): Promise<void> =>
  scheduler.kill({ kind: "kill", taskId: `t${task}`, node: "n2", reason: "done", graceMs: 9 });

const everyKill = (scheduler: Subscription): Promise<unknown> =>
  Promise.all(Array.from({ length: 1000 }, (_, task) => kill(scheduler, task)));

describe("kills by external frameworks", () => {
  it("are written together, and outlive the master", async () => {
    const { bench, master, scheduler } = await cutOff();
    const before = master.control.masterFigures().store.written;
    await bench.settled(everyKill(scheduler));
    expect(master.control.masterFigures().store.written - before).toBeLessThanOrEqual(4);
    expect(Object.values(bench.store.state.kills ?? {}).flat()).toHaveLength(1000);
    master.stop("killed");
    const next = bench.master("n1");
    next.start(2);
    bench.attachAll("n1");
    await bench.clock.advanceSettled(100);
    const orders = bench.agent("n2").heard.filter((one) => one.kind === "kill");
    expect(orders).toMatchObject([{ taskId: "t7", reason: "done", graceMs: 9, term: 2 }]);
    expect(bench.tasks()).toEqual([]);
    await bench.clock.advanceSettled(2000);
    expect(bench.store.state.kills).toEqual({});
  });

  it("are refused while the store is unavailable, and written when it is back", async () => {
    const { bench, scheduler } = await cutOff();
    bench.store.away = "Consul is down";
    await expect(bench.settled(kill(scheduler, 7))).rejects.toMatchObject({
      fault: "store-unavailable",
      message: expect.stringMatching(
        /ends the task now.* a new master .* Consul is down/,
      ) as string,
    });
    bench.store.away = undefined;
    await bench.clock.advanceSettled(10_000);
    expect(Object.values(bench.store.state.kills ?? {}).flat()).toMatchObject([{ taskId: "t7" }]);
  });

  it("are written again if the store is restored to an older state", async () => {
    const { bench, scheduler } = await cutOff();
    const old = bench.store.state;
    await bench.settled(kill(scheduler, 7));
    bench.store.away = "Consul is restored from a backup";
    await expect(bench.settled(kill(scheduler, 8))).rejects.toThrow("backup");
    bench.store.state = old;
    bench.store.away = undefined;
    await bench.clock.advanceSettled(10_000);
    const found = Object.values(bench.store.state.kills ?? {}).flat();
    expect(found.map(({ taskId }) => taskId).sort()).toEqual(["t7", "t8"]);
  });

  it("are refused if the term ends before they are stored", async () => {
    const { bench, master, scheduler } = await cutOff();
    const asked = kill(scheduler, 7);
    master.stop("deposed");
    await expect(bench.settled(asked)).rejects.toMatchObject({ fault: "deposed" });
    await expect(kill(scheduler, 7)).rejects.toMatchObject({ fault: "deposed" });
  });
});
