import { editsForFailure, editsForRefusals, groupByRule, type Refusal } from "./advice";

const lacks = (node: string, message: string): Refusal => ({ node, rule: "resources", message });
const drained = { node: "n1", rule: "draining", message: "it is being drained" };

it("puts the rule of most nodes first, and keeps a rule that it has no advice for", () => {
  const future = { node: "n3", rule: "future", message: "" };
  const groups = groupByRule([drained, lacks("n10", ""), future, lacks("n2", "")]);
  expect(groups.map(({ rule, refusals }) => [rule, ...refusals.map(({ node }) => node)])).toEqual([
    ["resources", "n2", "n10"],
    ["draining", "n1"],
    ["future", "n3"],
  ]);
  expect(groups.map(({ wayOut }) => wayOut !== undefined)).toEqual([true, true, false]);
});

it("suggests the most memory that one node has free", () => {
  const refusals = [100, 700.5].map((free) => lacks("n", `needs 900 MiB of memory, ${free} free`));
  expect(editsForRefusals([drained, ...refusals])).toEqual({
    set: { memory: "Size.mebibytes(700)" },
  });
});

it("suggests fewer processors, but never none", () => {
  expect(editsForRefusals([lacks("n", "needs 2 cpus, 0.5 free")])).toEqual({
    set: { cpus: "0.5" },
  });
  expect(editsForRefusals([lacks("n", "needs 2 cpus, 0 free"), drained])).toBeUndefined();
});

it("suggests twice the memory for a task that the kernel killed", () => {
  const killed =
    "the kernel killed one of its processes, because it used more than its 512 MiB of memory: give it more";
  expect(editsForFailure(killed, 512)).toEqual({ set: { memory: "Size.gibibytes(1)" } });
  expect(editsForFailure("ended with exit code 1", 512)).toBeUndefined();
});
