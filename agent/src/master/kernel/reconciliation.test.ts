import { KernelBench } from "../../../test/benches/kernel-bench";
import { taskSpec } from "../../../test/samples/specs";

const t1 = taskSpec("t1");

/** n1 is attached and runs t1, n2 has yet to return, n3 is dead, n4 was forgotten. */
function world(): KernelBench {
  const members = { n1: "alive", n2: "alive", n3: "dead", n4: "dead" } as const;
  const bench = new KernelBench(["n1", "n2", "n3", "n4"], members);
  bench.attach("n1", [{ spec: t1, state: "TASK_RUNNING" }]);
  bench.feed({ kind: "forget", node: "n4" });
  bench.take();
  return bench;
}

// Mesos' six cases, in the same order as there.
it.each([
  [
    /** @mesos call RECONCILE also: has Mesos' [six cases](frameworks.md#reconciliation) */
    "is known, with its latest state",
    { taskId: "t1", node: "n1" },
    ["update t1 TASK_RUNNING reconciliation"],
  ],
  ["may be with an agent that is still away, with silence", { taskId: "x", node: "n2" }, []],
  ["may be with any agent that is still away, with silence", { taskId: "x", node: undefined }, []],
  [
    "its agent does not have, as gone",
    { taskId: "x", node: "n1" },
    ["update x TASK_GONE reconciliation"],
  ],
  [
    "was on a node that is lost, as unreachable",
    { taskId: "x", node: "n3" },
    ["update x TASK_UNREACHABLE reconciliation"],
  ],
  [
    "was on a node that was forgotten, as gone by the operator",
    { taskId: "x", node: "n4" },
    ["update x TASK_GONE_BY_OPERATOR reconciliation"],
  ],
  [
    "was on a node that nobody knows, as unknown",
    { taskId: "x", node: "n9" },
    ["update x TASK_UNKNOWN reconciliation"],
  ],
])("reconciliation answers for a task that %s", (_name, task, expected) => {
  expect(
    world()
      .call({ kind: "reconcile", tasks: [task] })
      .take(),
  ).toEqual(expected);
});

test("reconciliation without names answers for all tasks that have not ended", () => {
  const bench = world();
  bench.attach("n2", [
    { spec: taskSpec("t2"), state: "TASK_RUNNING" },
    { spec: taskSpec("t3"), state: "TASK_FINISHED" },
  ]);
  bench.take();
  expect(bench.call({ kind: "reconcile", tasks: [] }).take()).toEqual([
    "update t1 TASK_RUNNING reconciliation",
    "update t2 TASK_RUNNING reconciliation",
  ]);
});

/** @mesos state TASK_STAGING works: only as an answer to RECONCILE */
test("a task that its agent has not reported yet is staging", () => {
  const bench = new KernelBench().attach("n1");
  bench.take();
  expect(bench.launch(["7-1"], [t1]).take()).toEqual(["n1 < launch t1"]);
  bench.call({ kind: "reconcile", tasks: [] });
  expect(bench.take()).toEqual(["update t1 TASK_STAGING reconciliation"]);
});

test("an unknown task is reported as such once all agents have returned", () => {
  const bench = world().attach("n2");
  bench.take();
  bench.call({ kind: "reconcile", tasks: [{ taskId: "x", node: undefined }] });
  expect(bench.take()).toEqual(["update x TASK_UNKNOWN reconciliation"]);
});

describe("a new master after recovery, while one node that the mesh sees is still missing", () => {
  const late = (): KernelBench => {
    const bench = world().pass(10_000);
    expect(bench.kernel.recovering).toBe(false);
    bench.take();
    return bench;
  };
  const asked = { kind: "reconcile", tasks: [{ taskId: "x", node: undefined }] } as const;

  it("does not report a task without a node as unknown, because the late agent may have it", () => {
    expect(late().call(asked).take()).toEqual([]);
    expect(late().call({ kind: "kill", taskId: "x", reason: "wanted" }).take()).toEqual([]);
  });

  it("reports the task as unknown after the agent has attached without it", () => {
    const bench = late().attach("n2").feed({ kind: "detached", node: "n2" });
    bench.take();
    expect(bench.call(asked).take()).toEqual(["update x TASK_UNKNOWN reconciliation"]);
  });

  /**
   * @mesos call RECONCILE also: no answer while an agent has not connected to a new master yet, for
   *   at most 10 minutes
   */
  it("reports the task as unknown after ten minutes, and the node as lost", () => {
    const bench = late().pass(590_000);
    bench.take();
    expect(bench.call(asked).take()).toEqual(["update x TASK_UNKNOWN reconciliation"]);
    bench.call({ kind: "reconcile", tasks: [{ taskId: "x", node: "n2" }] });
    expect(bench.take()).toEqual(["update x TASK_UNREACHABLE reconciliation"]);
  });
});

test("a node that the mesh does not know yet may return at the beginning of a term, and is lost afterwards", () => {
  const bench = new KernelBench(["n1"], {});
  bench.take();
  const asked = (node?: string) => ({ kind: "reconcile", tasks: [{ taskId: "x", node }] }) as const;
  expect(bench.call(asked()).call(asked("n1")).take()).toEqual([]);
  bench.pass(10_000).take();
  expect(bench.call(asked()).call(asked("n1")).take()).toEqual([
    "update x TASK_UNKNOWN reconciliation",
    "update x TASK_UNREACHABLE reconciliation",
  ]);
});

// Operations have the same cases in Mesos, and always get an answer.
test.each([
  ["an agent that is still away", "n2", "recovering"],
  ["an agent that is there", "n1", "unknown"],
  ["a node that is lost", "n3", "unreachable"],
  ["a node that was forgotten", "n4", "gone-by-operator"],
  ["a node that nobody knows", "n9", "unknown"],
  ["nobody knows where", undefined, "unknown"],
])("an unknown operation on %s: %s is %s", (_name, node, expected) => {
  const call = { kind: "reconcile-operations", operations: [{ id: "o", node }] } as const;
  expect(world().call(call).take()[0]).toContain(
    `operation o ${expected} this master has no record`,
  );
});
