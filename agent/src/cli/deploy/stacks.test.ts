import * as fc from "fast-check";
import { someOf } from "../../../test/share";
import { chooseStacks } from "./stacks";

test("each stack runs once, after its dependencies, and is destroyed before them", async () => {
  const program = fc.array(fc.array(fc.nat()), { minLength: 1, maxLength: 30 }).chain((rows) => {
    const stacks = rows.map((used, index) => ({
      name: `s${index}`,
      dependencies: index === 0 ? [] : used.map((one) => `s${one % index}`),
    }));
    return fc.shuffledSubarray(stacks, { minLength: stacks.length });
  });
  const property = fc.property(program, (stacks) => {
    const order = chooseStacks(stacks, ["s0", "*"], false);
    const names = order.map(({ name }) => name);
    expect(names).toHaveLength(stacks.length);
    for (const [index, { dependencies }] of order.entries())
      expect(names.slice(0, index)).toEqual(expect.arrayContaining(dependencies));
    expect(chooseStacks(stacks, ["*"], true)).toEqual(order.toReversed());
  });
  await fc.assert(property, { numRuns: someOf(500) });
});

test("a name that matches nothing refuses all, as do the file names of an unquoted star", () => {
  const stacks = ["pr-1", "pr-2", "prod"].map((name) => ({ name, dependencies: [] }));
  expect(chooseStacks(stacks, ["pr-*"], true)).toEqual([stacks[1], stacks[0]]);
  expect(() => chooseStacks(stacks, ["prod", "main.ts"], false)).toThrow(
    "no stack 'main.ts', but: pr-1, pr-2, prod",
  );
});
