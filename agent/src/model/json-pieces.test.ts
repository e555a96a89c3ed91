import * as fc from "fast-check";
import { someOf } from "../../test/share";
import { jsonInPieces } from "./json-pieces";

test("the pieces of any object or list make the text of JSON.stringify", async () => {
  const parts = { withDate: true, stringUnit: "binary" } as const;
  await fc.assert(
    fc.property(fc.oneof(fc.object(parts), fc.array(fc.anything(parts))), (value) => {
      expect([...jsonInPieces(value)].join("")).toBe(JSON.stringify(value));
    }),
    { numRuns: someOf(2000) },
  );
});

test("a large collection comes in small pieces", () => {
  const jobs = Array.from({ length: 10_000 }, (_, index) => [
    `job-${index}`,
    { env: "ü".repeat(500) },
  ]);
  const state = { term: 1, items: Object.fromEntries(jobs) as object, changes: jobs };
  const pieces = [...jsonInPieces(state)];
  expect(Math.max(...pieces.map(({ length }) => length))).toBeLessThan(70_000);
  expect(pieces.join("")).toBe(JSON.stringify(state));
});
