import { failOver } from "../../../test/benches/busy-master";
import { desired, KernelBench } from "../../../test/benches/kernel-bench";
import { nodeInfo, taskSpec } from "../../../test/samples/specs";
import { Kernel } from "./kernel";
import { streamlessMs } from "./nodes";
import { recoveryMs } from "./recovery";

const t1 = taskSpec("t1");

function withAgents(count: number) {
  const names = Array.from({ length: count }, (_, index) => `n${index}`);
  const members = Object.fromEntries(names.map((name) => [name, "alive"] as const));
  return { names, bench: new KernelBench(names, members).call({ kind: "suppress" }) };
}

/** Gives the kernel each tick that it asks for. */
function passUntil(bench: KernelBench, atMs: number): void {
  while (bench.nowMs < atMs)
    bench.pass(Math.min(bench.kernel.deadlineMs() ?? atMs, atMs) - bench.nowMs);
}

describe("recovery", () => {
  it("offers nothing until every admitted node that the mesh sees has attached", () => {
    const bench = new KernelBench(["n1", "n2", "n3"], { n1: "alive", n2: "suspect", n3: "dead" });
    expect(bench.take()).toEqual(["subscribed 7", "sweep n3"]);
    bench.attach("n1", [{ spec: t1, state: "TASK_RUNNING" }]);
    expect(bench.take()).toEqual(["n1 < attached 7", "update t1 TASK_RUNNING"]);
    expect(bench.kernel.recovering).toBe(true);
    expect(bench.why()).toEqual(["n1 recovering", "n2 detached", "n3 unreachable"]);
    bench.attach("n2");
    expect(bench.take()).toEqual(["n2 < attached 7", "offers 7-1:n1:3 7-2:n2:4"]);
  });

  it("waits no longer than its limit for missing nodes", () => {
    const bench = new KernelBench(["n1", "n2"], { n1: "alive", n2: "alive" }).attach("n1");
    expect(bench.kernel.deadlineMs()).toBe(recoveryMs);
    bench.take();
    expect(bench.pass(recoveryMs - 1).take()).toEqual([]);
    expect(bench.pass(1).take()).toEqual(["offers 7-1:n1:4"]);
  });

  it("continues while new agents attach, and for 3 s after the last one", () => {
    const names = ["n1", "n2", "n3", "n4"];
    const bench = new KernelBench(names, { n1: "alive", n2: "alive", n3: "alive", n4: "alive" });
    bench.pass(recoveryMs - 1000).attach("n1");
    bench.pass(2000).attach("n2");
    bench.pass(2999).take();
    expect(bench.kernel.recovering).toBe(true);
    // A node that comes and goes is waited for only once.
    bench.feed({ kind: "detached", node: "n1" });
    bench.attach("n1").pass(1);
    expect(bench.kernel.recovering).toBe(false);
  });

  it.each([
    { agents: 500, handshakeMs: 29 },
    { agents: 2000, handshakeMs: 29 },
    { agents: 5000, handshakeMs: 12 },
    { agents: 5000, handshakeMs: 20 },
  ])("waits for all of $agents agents that take $handshakeMs ms each", (crowd) => {
    const { bench } = withAgents(crowd.agents);
    for (const [index, atMs] of failOver(crowd.agents, crowd.handshakeMs).attachedAtMs.entries()) {
      passUntil(bench, atMs);
      expect(bench.kernel.recovering).toBe(true);
      bench.attach(`n${index}`);
    }
    expect(bench.kernel.recovering).toBe(false);
    expect(bench.take().filter((line) => line.startsWith("failure"))).toEqual([]);
  });

  it("ends 3 s after the last agent of a crowd, although one is still missing", () => {
    const { bench, names } = withAgents(1000);
    passUntil(bench, 20_000);
    for (const name of names.slice(1)) bench.attach(name);
    passUntil(bench, 23_000);
    expect(bench.kernel.recovering).toBe(false);
    passUntil(bench, 23_000 + streamlessMs);
    expect(bench.take().filter((line) => line.startsWith("failure"))).toEqual(["failure n0"]);
  });

  it("gives up on a crowd that never attaches, after 30 ms for each agent", () => {
    const { bench } = withAgents(1000);
    passUntil(bench, 29_999);
    expect(bench.kernel.recovering).toBe(true);
    passUntil(bench, 30_000);
    expect(bench.kernel.recovering).toBe(false);
  });

  it("does not end before the nodes are known", () => {
    const kernel = new Kernel();
    const at = { nowMs: 0, wallMs: 0 };
    kernel.handle(
      { kind: "started", term: 1, nodes: [], gone: [], members: {}, frameworks: [] },
      at,
    );
    expect(kernel.recovering).toBe(true);
    kernel.handle(desired([]), at);
    expect(kernel.recovering).toBe(false);
  });

  it("ends with an empty list of offers if nothing is free", () => {
    expect(new KernelBench().take()).toEqual(["subscribed 7", "offers"]);
  });

  it("admits an unknown node, and again when its address changes", () => {
    const bench = new KernelBench().attach("n9");
    expect(bench.take()).toContain("admit n9");
    expect(bench.attach("n9").take()).not.toContain("admit n9");
    bench.feed({ kind: "attached", node: nodeInfo("n9", { address: "10.9.9.9" }), tasks: [] });
    expect(bench.take()).toContain("admit n9");
  });

  it("stores attached nodes that the store lacks, and forgets nodes that are neither attached nor stored", () => {
    const bench = new KernelBench(["gone"]).attach("n1");
    bench.take();
    bench.feed(desired([]));
    expect(bench.take()).toEqual(["failure gone", "sweep gone", "admit n1"]);
  });
});
