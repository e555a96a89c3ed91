import * as fc from "fast-check";
import { itemSets } from "../../../test/samples/item-sets";
import type { ItemSet } from "./item-set";
import {
  coversSets,
  explainMissingItem,
  intersectSets,
  noSets,
  readSets,
  setsByName,
  subtractSets,
  uniteSets,
} from "./item-set";

/** The naive version works on single items. */
const flat = (sets: readonly ItemSet[]): string[] =>
  sets.flatMap(({ name, items }) => items.map((item) => `${name} ${item}`)).sort();

describe("item sets", () => {
  it("are added, subtracted and compared item by item", async () => {
    await fc.assert(
      fc.property(itemSets, itemSets, (a, b) => {
        const [left, right] = [flat(a), flat(b)];
        expect(flat(uniteSets(a, b))).toEqual([...new Set([...left, ...right])].sort());
        expect(flat(subtractSets(a, b))).toEqual(left.filter((one) => !right.includes(one)));
        expect(flat(intersectSets(a, b))).toEqual(left.filter((one) => right.includes(one)));
        expect(coversSets(a, b)).toBe(right.every((one) => left.includes(one)));
        expect(explainMissingItem(a, b) === undefined).toBe(coversSets(a, b));
      }),
    );
  });

  it("are equal in any order, and empty ones are identical", async () => {
    await fc.assert(
      fc.property(itemSets, itemSets, (a, b) => {
        expect(uniteSets(a, b)).toEqual(uniteSets(b, a));
        const rest = subtractSets(a, uniteSets(a, b));
        expect(rest).toBe(noSets);
      }),
    );
    expect(setsByName({ slots: [], licences: ["b", "a", "b"] })).toEqual([
      { name: "licences", items: ["a", "b"] },
    ]);
    expect(setsByName({ slots: [] })).toBe(noSets);
  });

  it.each([
    [{}, "needs 'x' of set 'licences', free is none"],
    [{ licences: ["a"] }, "needs 'x' of set 'licences', free is 'a'"],
    [
      { licences: ["a", "b", "c", "d", "e", "f"] },
      "needs 'x' of set 'licences', free are 'a', 'b', 'c', 'd', 'e' and 1 more",
    ],
  ])("explain a missing item of %j", (have, sentence) => {
    const need = setsByName({ licences: ["x", "a"] });
    expect(explainMissingItem(setsByName(have), setsByName({ licences: ["x"] }))).toBe(sentence);
    expect(coversSets(setsByName(have), need)).toBe(false);
  });

  it("are read as they were written, and {} from older versions as none", async () => {
    await fc.assert(
      fc.property(itemSets, (sets) => {
        expect(readSets(JSON.parse(JSON.stringify(sets)), "sets")).toEqual(sets);
      }),
    );
    expect(readSets({}, "sets")).toBe(noSets);
    expect(() => readSets([{ name: "a", items: [1] }], "sets")).toThrow(
      "sets[0].items[0] is not a string",
    );
  });
});
