import { admittedNode, desired, KernelBench } from "../../../test/benches/kernel-bench";
import { runningMaster } from "../../../test/benches/master-bench";
import { nodeInfo, serviceSpec, taskSpec } from "../../../test/samples/specs";
import type { Master } from "../master";
import { declareGone, goneKept } from "./gone-nodes";

const t1 = taskSpec("t1");

/** n1 ran t1 when it was declared gone. n2 is attached. */
function world(): KernelBench {
  const bench = new KernelBench(["n1", "n2"], { n1: "alive", n2: "alive" }).attach("n2");
  bench.attach("n1", [{ spec: t1, state: "TASK_RUNNING" }]);
  bench.call({ kind: "suppress" }).feed({ kind: "forget", node: "n1" });
  bench.take();
  return bench;
}

describe("a node that was declared gone and returns", () => {
  it("has its tasks killed, without further word to frameworks", () => {
    const bench = world().attach("n1", [{ spec: t1, state: "TASK_RUNNING" }]);
    expect(bench.take()).toEqual(["n1 < kill t1 (node-gone)", "disconnect n1"]);
    bench.attach("n1", [{ spec: t1, state: "TASK_FINISHED" }]);
    expect(bench.take()).toEqual(["n1 < acknowledge t1", "disconnect n1"]);
    expect(bench.kernel.tasks()).toEqual([]);
    bench.call({ kind: "reconcile", tasks: [{ taskId: "t1", node: "n1" }] });
    expect(bench.take()).toEqual(["update t1 TASK_GONE_BY_OPERATOR reconciliation"]);
  });

  /**
   * @mesos state TASK_GONE_BY_OPERATOR also: RECONCILE says TASK_GONE if the node has come back
   *   since
   */
  it("is admitted as a new node when it returns without tasks and that is stored", () => {
    const bench = world().attach("n1").call({ kind: "revive" });
    expect(bench.take()).toEqual(["readmit n1", "disconnect n1", "offers"]);
    bench.feed({ kind: "readmitted", node: "n1" }).attach("n1");
    expect(bench.take()).toEqual(["admit n1", "n1 < attached 7", "offers 7-3:n1:4"]);
    bench.call({ kind: "reconcile", tasks: [{ taskId: "t1", node: "n1" }] });
    expect(bench.take()).toEqual(["update t1 TASK_GONE reconciliation"]);
  });

  it("is also refused by a new master that has read the store", () => {
    const members = { n1: "alive" } as const;
    const bench = new KernelBench([], members, ["services"], false);
    bench.feed(desired([], { gone: ["n1"] })).attach("n1", [{ spec: t1, state: "TASK_RUNNING" }]);
    expect(bench.take()).toEqual(["subscribed 7", "n1 < kill t1 (node-gone)", "disconnect n1"]);
  });

  it("is refused and keeps its tasks while only an old copy of the store says that it is gone", () => {
    const bench = new KernelBench([], { n1: "alive" }, ["services"], false);
    bench.feed(desired([], { gone: ["n1"], authoritative: false }));
    bench.attach("n1", [{ spec: t1, state: "TASK_RUNNING" }]);
    expect(bench.take()).toEqual(["subscribed 7", "disconnect n1"]);
  });

  it("is refused again if it attached before the store was read", () => {
    const bench = new KernelBench(["n1"], { n1: "alive" }, ["services"], false);
    bench.attach("n1", [{ spec: t1, state: "TASK_RUNNING" }]).take();
    bench.feed(desired([], { gone: ["n1"] }));
    expect(bench.take()).toEqual([
      "update t1 TASK_GONE_BY_OPERATOR node-lost",
      "failure n1",
      "disconnect n1",
      "sweep n1",
    ]);
  });

  it("stays if it was admitted in this term and the store is restored to an older state", () => {
    const bench = world().attach("n1").feed({ kind: "readmitted", node: "n1" }).attach("n1");
    bench.take();
    bench.feed(desired([admittedNode("n2")], { gone: ["n1"] }));
    expect(bench.take()).toEqual(["readmit n1"]);
    bench.attach("n1", [{ spec: t1, state: "TASK_RUNNING" }]);
    expect(bench.take()).toContain("update t1 TASK_RUNNING");
  });
});

describe("a node that is drained for good", () => {
  const running = [{ spec: t1, state: "TASK_RUNNING" }] as const;
  const byMs = 1e12 + 5000;

  /** n1 runs t1 and is draining. */
  function drained(): KernelBench {
    const bench = new KernelBench(["n1"], { n1: "alive" }).attach("n1", [...running]);
    bench.feed({ kind: "drain", node: "n1", byMs, gone: "when-empty" });
    bench.take();
    return bench;
  }

  function emptied(): KernelBench {
    const bench = drained().attach("n1", [{ spec: t1, state: "TASK_FINISHED" }]);
    bench.take();
    return bench.call({ kind: "acknowledge", taskId: "t1", uuid: "u1" });
  }

  it("is gone when its last task has ended and its framework has acknowledged that", () => {
    const bench = drained().attach("n1", [{ spec: t1, state: "TASK_FINISHED" }]);
    expect(bench.take()).toEqual(["n1 < attached 7", "update t1 TASK_FINISHED"]);
    bench.call({ kind: "acknowledge", taskId: "t1", uuid: "u1" });
    expect(bench.take()).toEqual([
      "n1 < acknowledge t1",
      "rescind-inverse 7-2",
      "failure n1",
      "admit n1",
    ]);
    bench.call({ kind: "reconcile", tasks: [{ taskId: "t1", node: "n1" }] });
    expect(bench.take()).toEqual(["update t1 TASK_GONE_BY_OPERATOR reconciliation"]);
  });

  it("stays gone when its agent returns or it is drained again, until the drain is cancelled", () => {
    const bench = emptied().attach("n1").feed({ kind: "drain", node: "n1", byMs });
    expect([bench.kernel.isGone("n1"), bench.why()]).toEqual([true, ["n1 draining"]]);
    bench.take();
    bench.feed({ kind: "undrain", node: "n1" });
    expect(bench.take()).toEqual(["admit n1", "offers 7-3:n1:4"]);
    expect(bench.kernel.isGone("n1")).toBe(false);
  });

  it("is not gone while its agent is unavailable, because tasks may still run there", () => {
    const bench = drained().feed({ kind: "detached", node: "n1" }).member("n1", "dead");
    bench.pass(60_000);
    expect(bench.kernel.isGone("n1")).toBe(false);
    bench.member("n1", "alive").attach("n1");
    expect(bench.kernel.isGone("n1")).toBe(true);
  });

  it("is stored again if the store had refused it", () => {
    const bench = emptied();
    bench.take();
    const draining = { ...admittedNode("n1"), draining: true, drainedByMs: byMs };
    bench.feed(desired([{ ...draining, gone: "when-empty" }]));
    expect(bench.take()).toEqual(["admit n1"]);
    expect(bench.kernel.isGone("n1")).toBe(true);
  });

  it("is not gone because of an old copy of the store, which may not know that the drain was cancelled", () => {
    const draining = { ...admittedNode("n1"), draining: true, drainedByMs: byMs };
    const bench = new KernelBench([], { n1: "alive" }, ["services"], false);
    bench.feed(desired([{ ...draining, gone: "when-empty" }], { authoritative: false }));
    bench.attach("n1");
    expect(bench.kernel.isGone("n1")).toBe(false);
    bench.feed(desired([admittedNode("n1")]));
    expect([bench.kernel.isGone("n1"), bench.why()]).toEqual([false, []]);
  });

  it("is gone under the next master too, whether it was empty before or later", async () => {
    const { bench, master } = await runningMaster(serviceSpec("web", { instances: 3 }));
    bench.agent("n3").deaf = true;
    await bench.settled(master.control.drain("n3", 60_000, "gone"));
    await bench.settled(master.control.drain("n2", 60_000, "gone"));
    await bench.clock.advanceSettled(10_000);
    expect(goneOf(master)).toEqual(["n2"]);
    master.stop("killed");
    bench.agent("n3").deaf = false;
    bench.links.isolate("n2", true);
    const next = bench.master("n1");
    next.start(2);
    bench.attachAll("n1");
    await bench.clock.advanceSettled(60_000);
    expect(goneOf(next)).toEqual(["n2", "n3"]);
    await bench.settled(next.control.undrain("n3"));
    expect(goneOf(next)).toEqual(["n2"]);
    expect(bench.store.state.nodes["n3"]).not.toHaveProperty("gone", "now");
  });
});

function goneOf(master: Master): string[] {
  return master.control.nodes().flatMap(({ name, gone }) => (gone ? [name] : []));
}

describe("a gone node in the store", () => {
  it("survives a change of master, also while Consul is unavailable, until its agent comes without tasks", async () => {
    const { bench, master } = await runningMaster(serviceSpec("web", { instances: 3 }));
    const [lost] = bench.agent("n3").tasks.keys();
    bench.links.isolate("n3", true);
    await bench.settled(master.control.forget("n3"));
    expect(bench.store.state).toMatchObject({ gone: { n3: { name: "n3" } } });
    bench.copy = bench.store.state;
    bench.store.away = "no leader";
    master.stop("killed");
    bench.links.isolate("n3", false);
    const next = bench.master("n2");
    next.start(2);
    bench.attachAll("n2");
    await bench.clock.advanceSettled(11_000);
    expect(next.control.tasks().map(({ id }) => id)).not.toContain(lost);
    expect(next.control.nodes()[2]).toMatchObject({ name: "n3", attached: false });

    bench.store.away = undefined;
    await bench.clock.advanceSettled(10_000);
    bench.agent("n3").attach(nodeInfo("n2").address);
    await bench.clock.advanceSettled(10);
    expect([...bench.agent("n3").tasks.keys()]).toEqual([]);
    bench.agent("n3").attach(nodeInfo("n2").address);
    await bench.clock.advanceSettled(10);
    expect(Object.keys(bench.store.state.nodes)).toEqual(["n1", "n2", "n3"]);
    expect(bench.store.state.gone).toEqual({});
    bench.agent("n3").attach(nodeInfo("n2").address);
    await bench.clock.advanceSettled(10);
    expect(next.control.nodes()[2]).toMatchObject({ name: "n3", attached: true });
  });

  it("keeps its catalog entries once its agent was admitted again", async () => {
    const { bench, master } = await runningMaster(serviceSpec("web", { instances: 3 }));
    await bench.settled(master.control.forget("n3"));
    for (let dial = 1; dial <= 3; dial++) {
      bench.agent("n3").attach(nodeInfo("n1").address);
      await bench.clock.advanceSettled(10);
    }
    expect(master.control.nodes()[2]).toMatchObject({ name: "n3", attached: true });
    expect(bench.swept).toContain("n3");
    bench.swept.length = 0;
    await bench.clock.advanceSettled(180_000);
    expect(bench.swept).toEqual([]);
  });

  it("makes room for later ones: only the most recent are kept", () => {
    const names = Array.from({ length: goneKept }, (_, index) => `n${index}`);
    const gone = Object.fromEntries(names.map((name, atMs) => [name, { name, atMs }]));
    expect(declareGone(gone, "late", 5000)).toEqual([
      { kind: "put-gone", node: { name: "late", atMs: 5000 } },
      { kind: "delete-gone", name: "n0" },
    ]);
    expect(declareGone(gone, "n7", 5000)).toHaveLength(1);
  });
});
