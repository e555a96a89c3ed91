import * as fc from "fast-check";
import { emptyDesiredState } from "../desired-state";
import { putItem } from "./backup";
import { inWrites, merged, pagesOf } from "./journal";

it.each([
  ["adds a missing record", null, undefined, { states: 1 }],
  ["leaves one that was declared meanwhile", null, { states: 2 }, undefined],
  [
    "keeps a later step",
    { states: 1, removed: "keep" },
    { states: 2, removed: "keep" },
    { states: 2 },
  ],
  ["leaves one whose planned field has changed", { states: 0 }, { states: 2 }, undefined],
  ["revives no deleted record", { states: 1, removed: "delete" }, undefined, undefined],
])("a restore %s", (_, before, now, item) => {
  const change = {
    kind: "put-item",
    framework: "volumes",
    name: "a",
    item: { states: 1 },
  } as const;
  const state = { ...emptyDesiredState, items: { "volumes/a": now } };
  expect(merged(change, { "volumes/a": before }, state)).toEqual(item && { ...change, item });
});

it("splits no character between pages", () => {
  const journal = { changes: [], seen: {}, records: [["k", "a😀".repeat(200_000)] as const] };
  const stored = [...pagesOf(journal)].map((page) => Buffer.from(page));
  expect(Math.max(...stored.map(({ length }) => length))).toBe(250_000);
  expect(JSON.parse(stored.join(""))).toEqual(journal);
});

it("reads only as much of a journal as a page holds", () => {
  const toJSON = jest.fn(() => "x".repeat(1000));
  const changes = Array.from({ length: 10_000 }, () => putItem("status", { toJSON }));
  pagesOf({ changes, records: [], seen: {} }).next();
  expect(toJSON.mock.calls.length).toBeLessThan(400);
});

it("keeps the order and the limits of writes", async () => {
  const property = fc.property(fc.array(fc.string({ unit: "binary" })), (items) => {
    const writes = [...inWrites(items, { changes: 3, bytes: 30 })];
    expect(writes.flat()).toEqual(items);
    for (const some of writes.filter(({ length }) => length > 1)) {
      expect(some.length).toBeLessThanOrEqual(3);
      expect(Buffer.byteLength(some.join(""))).toBeLessThanOrEqual(30);
    }
  });
  await fc.assert(property, { seed: 1 });
});
