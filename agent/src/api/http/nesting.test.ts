import * as fc from "fast-check";
import { isNestedDeeper } from "./nesting";

function depthOf(value: unknown): number {
  if (typeof value !== "object" || value === null) return 0;
  return 1 + Math.max(0, ...Object.values(value).map(depthOf));
}

it("finds the depth that the parsed value has, whatever its strings contain", async () => {
  const tricky = fc.string({ unit: fc.constantFrom("[", "]", "{", "}", '"', "\\", "a") });
  await fc.assert(
    fc.property(fc.tuple(tricky, fc.jsonValue(), tricky), (value) => {
      const [text, depth] = [JSON.stringify(value), depthOf(value)];
      expect([isNestedDeeper(text, depth - 1), isNestedDeeper(text, depth)]).toEqual([true, false]);
    }),
    { seed: 1 },
  );
});
