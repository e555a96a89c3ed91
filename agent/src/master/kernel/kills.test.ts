import {
  admittedNode,
  desired,
  frameworkInfo,
  KernelBench,
} from "../../../test/benches/kernel-bench";
import { taskSpec, taskStatus } from "../../../test/samples/specs";
import type { KeptKill } from "../../model/task/kept-kill";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import { mostKillsOfOne } from "./kept-kills";

type Kill = Extract<SchedulerCall, { kind: "kill" }>;

const t = taskSpec("t", { framework: "f" });
const running = [{ spec: t, state: "TASK_RUNNING" as const }];
const kept: KeptKill = { taskId: "t", framework: "f", node: "n1", reason: "done", graceMs: 5 };
const frameworks = [{ id: "f", info: frameworkInfo() }];

/** Task t of framework f runs on n1. n2 has not attached yet. */
function served(): KernelBench {
  const bench = new KernelBench(["n1", "n2"], { n1: "alive", n2: "alive" }, []);
  bench.subscribe("f", {}, ["*"]).attach("n1", running).take();
  return bench;
}

function kill(bench: KernelBench, more: Partial<Kill> = {}, request = 1): string[] {
  const call = { kind: "kill", taskId: "t", reason: "done", ...more } as const;
  return bench.feed({ kind: "kill", framework: "f", call, request }).take();
}

const keptBy = ({ kernel }: KernelBench): KeptKill[] => [
  ...(kernel.keptKills()?.all.values() ?? []),
];

describe("a kill by an external framework", () => {
  it("is sent at once, and answered when it is stored", () => {
    const bench = served();
    expect(kill(bench, { graceMs: 5 })).toEqual(["n1 < kill t (done, in 5 ms)", "store-kills 1"]);
    expect(keptBy(bench)).toEqual([kept]);
  });

  it("is forgotten soon after its task has ended", () => {
    const bench = served();
    kill(bench);
    const status = taskStatus("t", "n1", "TASK_KILLED", { uuid: "u2" });
    bench.feed({ kind: "status", node: "n1", status, spec: t }).take();
    expect(keptBy(bench)).toEqual([]);
    expect(bench.pass(999).take()).toEqual([]);
    expect(bench.pass(1).take()).toEqual(["store-kills"]);
    expect(kill(bench)).toEqual(["kill-answered 1"]);
  });

  it.each<[string, Partial<Kill>, string]>([
    ["nobody knows", { taskId: "x", node: "n1" }, "f < update x TASK_GONE reconciliation"],
    ["is on another node", { node: "n2" }, "note framework 'f' kills task 't' on node 'n2'"],
  ])("whose task %s needs no store", (_which, more, said) => {
    const lines = kill(served(), more);
    expect(lines).toEqual([expect.stringContaining(said), "kill-answered 1"]);
  });

  it("reaches a task that its agent reports later, and no other", () => {
    const bench = served();
    expect(kill(bench, { taskId: "late" })).toEqual(["store-kills 1"]);
    expect(kill(bench, { taskId: "other" }, 2)).toEqual(["store-kills 2"]);
    const late = { spec: taskSpec("late", { framework: "f" }), state: "TASK_RUNNING" as const };
    const other = { spec: taskSpec("other", { framework: "g" }), state: "TASK_RUNNING" as const };
    const said = bench.attach("n2", [late, other]).take();
    expect(said).toContain("n2 < kill late (done)");
    expect(said).not.toContain("n2 < kill other (done)");
    expect(keptBy(bench)).toContainEqual({
      ...kept,
      taskId: "late",
      node: "n2",
      graceMs: undefined,
    });
  });

  it("is dropped if the agent attaches without the task, or its node is forgotten", () => {
    const bench = served();
    kill(bench, { taskId: "gone", node: "n2" });
    bench.attach("n2").pass(60_000).take();
    expect(keptBy(bench)).toEqual([]);
    bench.feed({ kind: "detached", node: "n1" });
    kill(bench);
    bench.pass(60_000);
    expect(keptBy(bench)).toHaveLength(1);
    bench.feed({ kind: "forget", node: "n1" }).pass(60_000);
    expect(keptBy(bench)).toEqual([]);
  });

  it("is sent but not stored beyond ten thousand kills whose tasks have not ended", () => {
    const bench = served();
    for (let task = 0; task < mostKillsOfOne; task++)
      kill(bench, { taskId: `late${task}`, node: "n2" });
    const [sent, answer] = kill(bench);
    expect(sent).toBe("n1 < kill t (done)");
    expect(answer).toMatch(/^kill-answered 1 .*a new master would not know .* 10000 tasks/);
    expect(kill(bench, { taskId: "late7", node: "n2", graceMs: 1 })).toEqual(["store-kills 1"]);
  });
});

describe("a kill that an earlier master has stored", () => {
  const next = (): KernelBench => new KernelBench([], { n1: "alive" }, [], false);
  const store = desired([admittedNode("n1")], { kills: [kept], frameworks });
  const order = "n1 < kill t (done, in 5 ms)";

  it("is sent when the agent attaches, with its reason and grace period", () => {
    const bench = next().feed(store);
    expect(bench.take()).not.toContain(order);
    expect(bench.attach("n1", running).take()).toContain(order);
  });

  it("is sent when the store is read, if the agent attached before", () => {
    const bench = next().attach("n1", running);
    expect(bench.take()).not.toContain(order);
    expect(bench.feed(store).take()).toContain(order);
  });

  it("is not taken from an old copy: the task may have ended since, and its id may have been reused", () => {
    const copy = desired([admittedNode("n1")], { kills: [kept], frameworks, authoritative: false });
    const bench = next().feed(copy).attach("n1", running);
    expect(bench.take()).not.toContain(order);
    expect(bench.feed(store).take()).toContain(order);
  });

  it("is not repeated if the store was unavailable when the task ended", () => {
    const bench = next().feed(store).attach("n1", running);
    const status = taskStatus("t", "n1", "TASK_KILLED", { uuid: "u2" });
    bench.feed({ kind: "status", node: "n1", status, spec: t }).pass(1000).take();
    expect(bench.feed(store).take()).toEqual(["store-kills"]);
    expect(keptBy(bench)).toEqual([]);
  });
});
