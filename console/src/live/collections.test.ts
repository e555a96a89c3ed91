import { applyChange } from "./collections";

const keyOf = (item: string): string => item.charAt(0);
const before = new Map([
  ["a", "a1"],
  ["b", "b1"],
]);

it("adds, replaces and removes items, and leaves the earlier collection alone", () => {
  const after = applyChange(before, { whole: false, put: ["b2", "c1"], removed: ["a"] }, keyOf);
  expect([...after.values()]).toEqual(["b2", "c1"]);
  expect([...before.values()]).toEqual(["a1", "b1"]);
});

it("forgets what a whole collection lacks, as after a change of master", () => {
  const after = applyChange(before, { whole: true, put: ["c1"], removed: [] }, keyOf);
  expect([...after.values()]).toEqual(["c1"]);
});
