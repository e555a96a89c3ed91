import { KernelBench } from "../../../test/benches/kernel-bench";
import { taskSpec } from "../../../test/samples/specs";
import { nextAttachMs, restartMs, streamlessMostMs, streamlessMs } from "./nodes";
import { recoveryMs } from "./recovery";
import { returnMs } from "./state";

const t1 = taskSpec("t1");
const running = { spec: t1, state: "TASK_RUNNING" } as const;

describe("an agent that the mesh sees but that has no stream to the master", () => {
  /** Everything is taken, t1 runs on n1, and n1's stream has just ended. */
  function detached(): KernelBench {
    const bench = new KernelBench(["n1"], { n1: "alive" }).call({ kind: "suppress" });
    bench.attach("n1", [running]).take();
    return bench.feed({ kind: "detached", node: "n1" });
  }

  /**
   * @mesos state TASK_UNREACHABLE also: after 6 s if the agent is alive but cannot reach the
   *   master, or up to 75 s while many agents reconnect
   */
  it("is lost after 6 s: frameworks are told once, and its catalog entries stay", () => {
    const bench = detached();
    expect(bench.kernel.deadlineMs()).toBe(streamlessMs);
    expect(bench.pass(streamlessMs - 1).take()).toEqual([]);
    expect(bench.pass(1).take()).toEqual(["update t1 TASK_UNREACHABLE node-lost", "failure n1"]);
    expect(bench.kernel.deadlineMs()).toBeUndefined();
    bench.call({ kind: "reconcile", tasks: [{ taskId: "x", node: "n1" }] });
    expect(bench.take()).toEqual(["update x TASK_UNREACHABLE reconciliation"]);
    expect(bench.member("n1", "dead").take()).toEqual(["sweep n1"]);
  });

  it("is back when it attaches again, and has the same time in the next outage", () => {
    const bench = detached().pass(streamlessMs);
    bench.take();
    expect(bench.attach("n1", [running]).take()).toEqual([
      "n1 < attached 7",
      "update t1 TASK_RUNNING",
    ]);
    bench.feed({ kind: "detached", node: "n1" }).pass(streamlessMs - 1);
    bench.attach("n1", [running]).pass(1000).take();
    bench.feed({ kind: "detached", node: "n1" });
    expect(bench.pass(streamlessMs - 1).take()).toEqual([]);
    expect(bench.pass(1).take()).toContain("failure n1");
  });

  it("has 30 s after it announced a restart, but only that once", () => {
    const bench = detached().feed({ kind: "member", node: "n1", status: "suspect", pausing: true });
    expect(
      bench
        .member("n1", "alive")
        .pass(restartMs - 1)
        .take(),
    ).toEqual([]);
    expect(bench.pass(1).take()).toContain("failure n1");
    const back = detached().feed({ kind: "member", node: "n1", status: "alive", pausing: true });
    back.attach("n1", [running]).feed({ kind: "detached", node: "n1" });
    expect(back.pass(streamlessMs).take()).toContain("failure n1");
  });

  it("may wait for its turn while others return, for 75 s at most", () => {
    const others = Array.from({ length: 31 }, (_, index) => `m${index}`);
    const isAlive = (name: string) => [name, "alive"] as const;
    const all = ["n1", ...others];
    const bench = new KernelBench(all, Object.fromEntries(all.map(isAlive)));
    bench.call({ kind: "suppress" }).attach("n1").take();
    const comeBack = (names: readonly string[]): void => {
      for (const name of names) bench.pass(nextAttachMs - 1).attach(name);
    };
    bench.feed({ kind: "detached", node: "n1" });
    comeBack(others.slice(0, 5));
    expect(bench.take()).not.toContain("failure n1");
    expect(bench.pass(nextAttachMs).take()).toContain("failure n1");

    bench.attach("n1").take();
    bench.feed({ kind: "detached", node: "n1" });
    const inTime = Math.floor(streamlessMostMs / nextAttachMs);
    comeBack(others.slice(5, 5 + inTime));
    expect(bench.take()).not.toContain("failure n1");
    comeBack(others.slice(5 + inTime));
    expect(bench.take()).toContain("failure n1");
  });
});

/**
 * @mesos event FAILURE also: a new master repeats it after ten minutes for nodes that are still
 *   lost
 */
test("frameworks are told of nodes that do not attach to a new master: soon if the mesh sees them, else after ten minutes", () => {
  const members = { n1: "alive", n2: "alive", n3: "dead" } as const;
  const bench = new KernelBench(["n1", "n2", "n3", "n4"], members).call({ kind: "suppress" });
  bench.attach("n1").take();
  expect(bench.pass(recoveryMs + streamlessMs - 1).take()).toEqual([]);
  expect(bench.pass(1).take()).toEqual(["failure n2"]);
  expect(bench.pass(returnMs - recoveryMs - streamlessMs).take()).toEqual([
    "failure n3",
    "failure n4",
  ]);
  expect(bench.pass(returnMs).take()).toEqual([]);
});
