import { editsForFailure, editsForRefusals, groupByRule, type Refusal } from "./advice";

function lacks(node: string, kind: "cpus" | "memMiB" = "cpus", amount = 0): Refusal {
  const free = { cpus: 8, memMiB: 8000, [kind]: amount };
  return { node, rule: "resources", message: "", lacks: kind, free };
}
const drained = { node: "n1", rule: "draining", message: "it is being drained" };

it("puts the master's first rule first, then that of most nodes, and keeps a rule that it has no advice for", () => {
  const future = { node: "n3", rule: "future", message: "" };
  const groups = groupByRule([drained, future, lacks("n10"), lacks("n2")]);
  expect(groups.map(({ rule, refusals }) => [rule, ...refusals.map(({ node }) => node)])).toEqual([
    ["draining", "n1"],
    ["resources", "n2", "n10"],
    ["future", "n3"],
  ]);
  expect(groups.map(({ wayOut }) => wayOut !== undefined)).toEqual([true, true, false]);
});

it("suggests the most memory that one node has free", () => {
  const refusals = [100, 700.5].map((free) => lacks("n", "memMiB", free));
  expect(editsForRefusals([drained, ...refusals])).toEqual({
    set: { memory: '"700MiB"' },
  });
});

it("suggests fewer processors, but never none", () => {
  expect(editsForRefusals([lacks("n", "cpus", 0.5)])).toEqual({
    set: { cpus: "0.5" },
  });
  expect(editsForRefusals([lacks("n", "cpus", 0), drained])).toBeUndefined();
});

it("suggests no amount if an older master gives only a sentence", () => {
  const refusal = { node: "n", rule: "resources", message: "needs 2 cpus, 0.5 free" };
  expect(editsForRefusals([refusal])).toBeUndefined();
});

it("suggests twice the memory limit for a task that the kernel killed", () => {
  expect(editsForFailure("container-oom", 512)).toEqual({ set: { memoryLimit: '"2GiB"' } });
  expect(editsForFailure("container-oom", 64, 512)).toEqual({
    set: { memoryLimit: '"1GiB"' },
  });
  expect(editsForFailure("container-exited", 512)).toBeUndefined();
});
