import { admittedNode, desired, KernelBench } from "../../../test/benches/kernel-bench";
import { nodeInfo, resources, taskSpec, taskStatus } from "../../../test/samples/specs";
import type { TaskSpec } from "../../model/task/task";
import { offerTimeoutMs } from "./offers";

const t1 = taskSpec("t1");
/** One node with t1 running on it. Earlier effects have been taken. */
function running(): KernelBench {
  const bench = new KernelBench(["n1"], { n1: "alive" }).attach("n1").launch(["7-1"], [t1]);
  bench.feed({
    kind: "status",
    node: "n1",
    status: taskStatus("t1", "n1", "TASK_RUNNING"),
    spec: t1,
  });
  bench.call({ kind: "suppress" }).take();
  return bench;
}

describe("offers", () => {
  it("become launches, whose resources are then in use", () => {
    const bench = new KernelBench().attach("n1");
    bench.take();
    expect(bench.launch(["7-1"], [t1]).take()).toEqual(["n1 < launch t1"]);
    expect(bench.kernel.usedOn("n1")).toMatchObject({ cpus: 1, memMiB: 100 });
    expect(bench.kernel.tasks()[0]?.status.state).toBe("TASK_STAGING");
    expect(bench.why()).toEqual(["n1 declined"]);
    expect(bench.call({ kind: "revive" }).take()).toEqual(["offers 7-2:n1:3"]);
  });

  it.each<[string, string[], TaskSpec[], string[]]>([
    ["an offer nobody made", ["9-9"], [t1], ["update t1 TASK_DROPPED invalid-offer"]],
    ["an offer named twice", ["7-1", "7-1"], [t1], ["update t1 TASK_DROPPED invalid-offer"]],
    ["no offer", [], [t1], ["update t1 TASK_DROPPED invalid-offer"]],
    ["offers of two nodes", ["7-1", "7-2"], [t1], ["update t1 TASK_DROPPED invalid-offer"]],
    [
      "more than the offer has, by the second task",
      ["7-1"],
      [taskSpec("a", { cpus: 3 }), taskSpec("b", { cpus: 2 })],
      ["n1 < launch a", "update b TASK_ERROR task-invalid"],
    ],
    [
      "a task id that is taken",
      ["7-1"],
      [t1, t1],
      ["n1 < launch t1", "update t1 TASK_ERROR task-invalid"],
    ],
    [
      "a task of another framework",
      ["7-1"],
      [taskSpec("x", { framework: "other" })],
      ["update x TASK_ERROR task-invalid"],
    ],
  ])("are checked when accepted: %s", (_what, offerIds, tasks, expected) => {
    const bench = new KernelBench(["n1", "n2"], { n1: "alive", n2: "alive" })
      .attach("n1")
      .attach("n2");
    bench.call({ kind: "suppress" }).take();
    expect(bench.launch(offerIds, tasks).take()).toEqual(expected);
  });

  it("return if they are not answered, and are made again a little later", () => {
    const bench = new KernelBench().attach("n1");
    bench.take();
    expect(bench.kernel.deadlineMs()).toBe(offerTimeoutMs);
    expect(bench.pass(offerTimeoutMs).take()).toEqual(["rescind 7-1"]);
    expect(bench.pass(5000).take()).toEqual(["offers 7-2:n1:4"]);
  });

  /** @mesos call DECLINE differs: a refusal lasts at least 0.1 s, also with `refuse_seconds` 0 */
  it("that were declined return when the filter ends, or at once if there is more", () => {
    const bench = new KernelBench().attach("n1").launch(["7-1"], [t1]);
    bench.take();
    const ended = taskStatus("t1", "n1", "TASK_FAILED", { uuid: "u" });
    bench.feed({ kind: "status", node: "n1", status: ended, spec: t1 });
    expect(bench.take()).toEqual(["update t1 TASK_FAILED", "offers 7-2:n1:4"]);
    bench.call({ kind: "decline", offerIds: ["7-2"], refuseMs: 0 });
    expect(bench.take()).toEqual([]);
    expect(bench.pass(100).take()).toEqual(["offers 7-3:n1:4"]);
  });

  it("stop when suppressed, and every revive is answered", () => {
    const bench = running();
    expect(bench.why()).toEqual(["n1 suppressed"]);
    bench.feed({ kind: "health", node: "n1", unhealthy: "Docker does not answer" });
    expect(bench.call({ kind: "revive" }).take()).toEqual(["offers"]);
    expect(bench.why()).toEqual(["n1 unhealthy"]);
    expect(bench.feed({ kind: "health", node: "n1", unhealthy: undefined }).take()).toEqual([
      "offers 7-2:n1:3",
    ]);
  });

  it("are not made of a node with fewer resources than its tasks use", () => {
    const bench = running().call({ kind: "revive" });
    bench.take();
    const small = nodeInfo("n1", { resources: resources({ cpus: 0.5 }) });
    const record = { spec: t1, status: taskStatus("t1", "n1", "TASK_RUNNING") };
    bench.feed({ kind: "attached", node: small, tasks: [record] });
    expect(bench.why()).toEqual(["n1 resources"]);
  });
});

describe("a new master", () => {
  it("offers nothing in a new cluster before all nodes that the mesh sees have attached", () => {
    const bench = new KernelBench([], { n1: "alive", n2: "alive" });
    bench.call({ kind: "revive" }).attach("n1");
    expect(bench.take().filter((line) => line.startsWith("offers"))).toEqual([]);
    bench.attach("n2");
    expect(bench.take().at(-1)).toMatch(/^offers .*n1.*n2/);
  });
});

describe("a lost node", () => {
  /**
   * @mesos state TASK_UNREACHABLE differs: as soon as the mesh considers the node dead
   * @mesos state TASK_RUNNING also: may follow TASK_UNREACHABLE, or the TASK_LOST
   *   sent in its place, because a task keeps running when its node comes back
   */
  it("makes its tasks unreachable, its offers rescinded and its catalog entries swept, until it returns", () => {
    const bench = running().call({ kind: "revive" });
    bench.take();
    bench.feed({ kind: "detached", node: "n1" });
    expect(bench.take()).toEqual(["rescind 7-2"]);
    expect(bench.member("n1", "dead").take()).toEqual([
      "update t1 TASK_UNREACHABLE node-lost",
      "failure n1",
      "sweep n1",
    ]);
    expect(bench.kernel.tasks()[0]?.status.state).toBe("TASK_UNREACHABLE");
    bench.member("n1", "alive").take();
    bench.attach("n1", [{ spec: t1, state: "TASK_RUNNING" }]);
    expect(bench.take()).toEqual(["n1 < attached 7", "update t1 TASK_RUNNING", "offers 7-3:n1:3"]);
  });

  it("keeps its tasks but is not offered if only the mesh says that it is dead", () => {
    const bench = running().member("n1", "dead");
    expect(bench.take()).toEqual([]);
    expect(bench.why()).toEqual(["n1 unreachable"]);
    expect(bench.member("n1", "alive").take()).toEqual([]);
  });

  it("is lost when its stream ends too, and back when it attaches", () => {
    const bench = running().member("n1", "dead").feed({ kind: "detached", node: "n1" });
    expect(bench.take()).toEqual([
      "update t1 TASK_UNREACHABLE node-lost",
      "failure n1",
      "sweep n1",
    ]);
    bench.attach("n1", [{ spec: t1, state: "TASK_RUNNING" }]);
    expect(bench.take()).toEqual(["n1 < attached 7", "update t1 TASK_RUNNING"]);
  });

  it("keeps its tasks but is not offered if the mesh says that it left while its stream lives", () => {
    const bench = running().member("n1", "left");
    expect(bench.take()).toEqual([]);
    expect(bench.why()).toEqual(["n1 left"]);
    expect(bench.member("n1", "alive").take()).toEqual([]);
    expect(bench.kernel.tasks()[0]?.status.state).toBe("TASK_RUNNING");
  });

  it.each([
    /**
     * @mesos state TASK_LOST also: also sent to frameworks with PARTITION_AWARE when a node has
     *   left
     */
    ["its stream first", ["detached", "left"]],
    ["the mesh first", ["left", "detached"]],
  ] as const)("that has left, as %s shows: its tasks are lost for good", (_which, signs) => {
    const bench = running();
    for (const sign of signs)
      if (sign === "left") bench.member("n1", "left");
      else bench.feed({ kind: "detached", node: "n1" });
    expect(bench.take()).toEqual(["update t1 TASK_LOST node-lost", "sweep n1", "failure n1"]);
    expect(bench.kernel.tasks()).toEqual([]);
  });

  it("of which only the stream broke keeps its tasks for a while", () => {
    const bench = running().feed({ kind: "detached", node: "n1" });
    expect(bench.take()).toEqual([]);
    expect(bench.why()).toEqual(["n1 detached"]);
    expect(bench.kernel.tasks()[0]?.status.state).toBe("TASK_RUNNING");
  });

  it("that comes back without a task (its launch never arrived) has lost it", () => {
    const bench = running().feed({ kind: "detached", node: "n1" }).attach("n1");
    expect(bench.take()).toEqual(["n1 < attached 7", "update t1 TASK_GONE node-lost"]);
  });

  it("that is forgotten: its tasks are gone", () => {
    const bench = running().feed({ kind: "forget", node: "n1" });
    expect(bench.take()).toEqual([
      "update t1 TASK_GONE_BY_OPERATOR node-lost",
      "failure n1",
      "disconnect n1",
      "sweep n1",
    ]);
    expect(bench.kernel.nodes().size).toBe(0);
  });
});

describe("tasks", () => {
  it("are killed by their agent, told again when it was unavailable", () => {
    const bench = running().feed({ kind: "detached", node: "n1" });
    const kill = { kind: "kill", taskId: "t1", reason: "scale", graceMs: 5 } as const;
    expect(bench.call(kill).take()).toEqual([]);
    bench.attach("n1", [{ spec: t1, state: "TASK_RUNNING" }]);
    expect(bench.take()).toEqual([
      "n1 < attached 7",
      "update t1 TASK_RUNNING",
      "n1 < kill t1 (scale, in 5 ms)",
    ]);
  });

  it("that nobody knows: their framework hears so when it asks for their death", () => {
    const bench = running().call({ kind: "kill", taskId: "nope", reason: "scale" });
    expect(bench.take()).toEqual(["update nope TASK_UNKNOWN reconciliation"]);
  });

  it("that have ended free their resources at once, and are dropped when acknowledged", () => {
    const bench = running();
    const status = taskStatus("t1", "n1", "TASK_FAILED", { uuid: "u9" });
    bench.feed({ kind: "status", node: "n1", status, spec: t1 }).take();
    expect(bench.kernel.usedOn("n1")?.cpus).toBe(0);
    bench.call({ kind: "acknowledge", taskId: "t1", uuid: "u9" });
    expect(bench.take()).toEqual(["n1 < acknowledge t1"]);
    expect(bench.kernel.tasks()).toEqual([]);
  });

  it("that have ended stay so, whatever an old message says", () => {
    const bench = running();
    const status = taskStatus("t1", "n1", "TASK_FAILED", { uuid: "u9" });
    bench.feed({ kind: "status", node: "n1", status, spec: t1 }).take();
    const late = taskStatus("t1", "n1", "TASK_RUNNING", { uuid: "u8" });
    expect(bench.feed({ kind: "status", node: "n1", status: late, spec: t1 }).take()).toEqual([]);
  });

  it("are believed only from the node they run on", () => {
    const bench = running().attach("n2");
    bench.take();
    const status = taskStatus("t1", "n2", "TASK_FAILED");
    bench.feed({ kind: "status", node: "n2", status, spec: t1 });
    expect(bench.take()).toEqual([
      "note node 'n2' reported task 't1', which runs on 'n1': ignored",
    ]);
  });

  it("of a framework that is not here are kept and counted", () => {
    const other = taskSpec("o1", { framework: "other", cpus: 2 });
    const bench = new KernelBench().attach("n1", [{ spec: other, state: "TASK_RUNNING" }]);
    expect(bench.take()).toContain("offers 7-1:n1:2");
    expect(bench.kernel.tasks().map((task) => task.spec.id)).toEqual(["o1"]);
  });
});

describe("draining", () => {
  /**
   * @mesos event INVERSE_OFFERS also: tasks that are left at the deadline are killed with
   *   REASON_AGENT_DRAINING
   */
  it("tells frameworks, offers nothing, and kills what is left at the deadline", () => {
    const bench = running().feed({ kind: "drain", node: "n1", byMs: 1e12 + 2000 });
    expect(bench.take()).toEqual(["inverse-offers 7-2:n1"]);
    expect(bench.call({ kind: "revive" }).take()).toEqual(["offers"]);
    expect(bench.why()).toEqual(["n1 draining"]);
    expect(bench.kernel.deadlineMs()).toBe(2000);
    expect(bench.pass(2000).take()).toEqual(["n1 < kill t1 (node-drained)"]);
    expect(bench.feed({ kind: "undrain", node: "n1" }).take()).toEqual([
      "rescind-inverse 7-2",
      "offers 7-3:n1:3",
    ]);
  });

  it.each([
    ["by the deadline it was given", 62_000, 62_000],
    ["for half a minute where none is known", undefined, 30_000],
  ])("continues under a new master that reads it in the store, %s", (_how, leftMs, asked) => {
    const left = leftMs === undefined ? {} : { drainedByMs: 1e12 + leftMs };
    const drained = { ...admittedNode("n1"), draining: true, ...left };
    const bench = new KernelBench([], { n1: "alive" }, ["services"], false);
    bench.feed(desired([drained])).attach("n1", [{ spec: t1, state: "TASK_RUNNING" }]);
    expect(bench.take()).toContain("inverse-offers 7-1:n1");
    expect(bench.pass(asked - 1).take()).toEqual([]);
    expect(bench.pass(1).take()).toEqual(["n1 < kill t1 (node-drained)"]);
  });

  const shutDown = { ...admittedNode("n1"), draining: true, drainedByMs: 1e12, untilRestartOf: 5 };
  const attached = (bench: KernelBench, startedAtMs: number): KernelBench =>
    bench.feed({ kind: "attached", node: nodeInfo("n1", { startedAtMs }), tasks: [] });

  it("for a shutdown ends when a new agent process attaches, not when the same one returns", () => {
    const bench = new KernelBench([], { n1: "alive" }, ["services"], false).feed(
      desired([shutDown]),
    );
    expect(attached(bench, 5).why()).toEqual(["n1 draining"]);
    bench.take();
    expect(attached(bench, 6).take()).toContain("admit n1");
    expect(bench.why()).toEqual([]);
    expect(bench.kernel.nodes().get("n1")?.admitted).toMatchObject({ draining: false });
  });

  it("for a shutdown also ends if the agent attached before the store was read", () => {
    const bench = new KernelBench([], { n1: "alive" }, ["services"], false);
    attached(bench, 6).take();
    expect(bench.feed(desired([shutDown])).take()).toContain("admit n1");
    expect(bench.why()).toEqual([]);
  });

  it("kills the tasks of an agent that returns after the deadline", () => {
    const drained = { ...admittedNode("n1"), draining: true, drainedByMs: 1e12 - 1 };
    const bench = new KernelBench([], { n1: "alive" }, ["services"], false).feed(
      desired([drained]),
    );
    bench.attach("n1", [{ spec: t1, state: "TASK_RUNNING" }]);
    expect(bench.take()).toContain("n1 < kill t1 (node-drained)");
  });
});
