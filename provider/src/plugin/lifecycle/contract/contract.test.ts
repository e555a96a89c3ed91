import * as fc from "fast-check";
import type { Attributes } from "../../schema/attribute";
import { attributes, objectTypeOf } from "../../schema/attributes";
import { blocks } from "../../schema/blocks";
import { types } from "../../schema/types";
import { attributeOf, elementsOf } from "../../schema/walk";
import { proposedState } from "../../testing/proposed";
import { Decimal } from "../../values/decimal";
import { dynamic } from "../../values/dynamic";
import { unknown } from "../../values/refinement";
import { UNKNOWN } from "../../values/unknown";
import { isRecord, type Value, type ValueRecord } from "../../values/value";
import { completed, scenario } from "../../../../test/plugin/scenario";
import { conform } from "../conform";
import { applyDefaults, markComputed } from "../propose";
import {
  applyViolations,
  finalPlanViolations,
  formatViolations,
  planViolations,
  replacePathViolations,
  stateViolations,
} from "./index";

const { listNested, mapNested, number, set, setNested, single, string } = attributes;

const schema: Attributes = {
  id: string({ computed: true }),
  name: string({ required: true }),
  size: number({ optional: true }),
  mode: string({ optional: true, computed: true }),
  secret: string({ optional: true, writeOnly: true }),
  open: attributes.dynamic({ optional: true, computed: true }),
  tags: set(types.string, { optional: true, computed: true }),
  owner: single(
    { name: string({ required: true }), key: string({ computed: true }) },
    { optional: true },
  ),
  parts: listNested({ title: string({ required: true }) }, { optional: true }),
  keys: mapNested({ title: string({ required: true }) }, { optional: true }),
  rules: setNested({ title: string({ required: true }) }, { optional: true }),
  one: blocks.single({ size: number({ optional: true }) }, {}),
  row: blocks.list({ port: number({ required: true }), token: string({ computed: true }) }),
  peer: blocks.set({ port: number({ required: true }) }),
  zone: blocks.map({ port: number({ required: true }) }),
};

const CONFIG = value({
  name: "a",
  owner: { name: "ann" },
  parts: [{ title: "x" }],
  keys: { k: { title: "x" } },
  rules: [{ title: "x" }],
  one: { size: 1 },
  row: [{ port: 1 }],
  peer: [{ port: 1 }],
  zone: { w: { port: 1 } },
});
const PLAN = { ...CONFIG, id: UNKNOWN, mode: UNKNOWN, open: UNKNOWN, tags: UNKNOWN };

function value(model: object): ValueRecord {
  const of = conform(objectTypeOf(schema), model);
  if (!isRecord(of)) throw new Error("no object");
  return of;
}

describe("a plan", () => {
  it("by the rules is not accused", () => {
    expect(planViolations(schema, null, CONFIG, PLAN)).toEqual([]);
    expect(planViolations(schema, CONFIG, null, null)).toEqual([]);
    const prior = { ...CONFIG, size: 3, id: "x" };
    expect(planViolations(schema, prior, { ...CONFIG, size: 4 }, { ...PLAN, size: 3 })).toEqual([]);
    const promised = { ...PLAN, name: unknown({ prefix: "a" }) };
    expect(planViolations(schema, null, { ...CONFIG, name: UNKNOWN }, promised)).toEqual([]);
  });

  it.each<[string, object, string, RegExp]>([
    ["changes what is configured", { name: "b" }, "name", /neither as configured/],
    ["makes up what is not configured", { size: 1 }, "size", /not configured and not computed/],
    ["stores what is write-only", { secret: "s" }, "secret", /write-only/],
    ["drops a nested object", { owner: null }, "owner", /absent/],
    ["leaves a nested object open", { owner: UNKNOWN }, "owner", /unknown as a whole/],
    [
      "changes inside a nested object",
      { owner: { name: "bob", key: null } },
      "owner.name",
      /configured/,
    ],
    [
      "adds an element",
      { parts: [{ title: "x" }, { title: "y" }] },
      "parts",
      /1 elements configured, 2/,
    ],
    ["takes another key", { keys: { j: { title: "x" } } }, "keys.k", /not planned/],
    ["shrinks a set", { rules: [] }, "rules", /1 elements configured, 0/],
    ["drops a block", { one: null }, "one", /absent/],
    ["has a null for blocks", { row: null }, "row", /not null/],
    [
      "adds a block",
      {
        row: [
          { port: 1, token: null },
          { port: 2, token: null },
        ],
      },
      "row",
      /blocks/,
    ],
    ["leaves blocks open", { row: UNKNOWN }, "row", /unknown as a whole/],
    ["leaves a block open", { row: [UNKNOWN] }, "row[0]", /only attributes in it/],
    ["leaves a block of a set open", { peer: [UNKNOWN] }, "peer[0]", /only attributes in it/],
    ["changes inside a block", { row: [{ port: 2, token: null }] }, "row[0].port", /configured/],
    ["renames a block of a map", { zone: { e: { port: 1 } } }, "zone.w", /not planned/],
  ])("that %s is found", (_what, change, path, rule) => {
    const found = planViolations(schema, null, CONFIG, { ...PLAN, ...(change as ValueRecord) });
    expect(formatViolations(found)).toMatch(new RegExp(`^- ${path.replace(/[[\]]/gu, "\\$&")}: `));
    expect(found[0]?.rule).toMatch(rule);
    expect(found).toHaveLength(1);
  });

  it("has blocks that are unknown in the configuration unknown", () => {
    const config = { ...CONFIG, row: UNKNOWN };
    expect(planViolations(schema, null, config, { ...PLAN, row: UNKNOWN })).toEqual([]);
    expect(planViolations(schema, null, config, PLAN)).toMatchObject([{ path: ["row"] }]);
  });

  it("is there exactly when the configuration is", () => {
    expect(planViolations(schema, null, CONFIG, null)).toHaveLength(1);
    expect(planViolations(schema, CONFIG, null, PLAN)).toHaveLength(1);
  });

  it("asks for replacement of what the schema has", () => {
    const paths = [
      ["name"],
      ["row", 0, "port"],
      ["zone", "w", "port"],
      ["rules", 0, "gone"],
      ["open", "a"],
    ];
    expect(replacePathViolations(schema, paths)).toEqual([]);
    expect(replacePathViolations(schema, [["row", "port"], ["gone"]])).toHaveLength(2);
  });
});

describe("a final plan", () => {
  const first = { planned: PLAN, replaces: false };

  it("may know more, within what was promised, and may turn out to change nothing", () => {
    const planned = { ...PLAN, id: unknown({ prefix: "ab" }) };
    const second = { planned: { ...PLAN, id: "abc" }, replaces: false };
    expect(finalPlanViolations(schema, null, { ...first, planned }, second)).toEqual([]);
    expect(finalPlanViolations(schema, CONFIG, first, { ...first, planned: CONFIG })).toEqual([]);
  });

  it.each<[string, Value, boolean, RegExp]>([
    ["change another value", { ...PLAN, name: "b" }, false, /planned a string, but now another/],
    ["forget what was known", { ...PLAN, name: UNKNOWN }, false, /but now unknown/],
    ["replace instead", PLAN, true, /planned as update, but in the final plan as replace/],
    ["delete instead", null, false, /as delete/],
  ])("must not %s", (_what, planned, replaces, rule) => {
    const found = finalPlanViolations(schema, { ...CONFIG, id: "x" }, first, { planned, replaces });
    expect(formatViolations(found)).toMatch(rule);
  });

  it("must keep the promise", () => {
    const planned = { ...PLAN, id: unknown({ prefix: "ab" }) };
    const second = { planned: { ...PLAN, id: "xyz" }, replaces: false };
    expect(finalPlanViolations(schema, null, { planned, replaces: false }, second)).toMatchObject([
      { path: ["id"], rule: "it is not within what the plan promised of it" },
    ]);
  });
});

describe("an applied value", () => {
  const applied = { ...PLAN, id: "x", mode: "m", open: null, tags: ["t"] };

  it("may be anything where the plan was unknown", () => {
    expect(applyViolations(schema, PLAN, applied)).toEqual([]);
    const open = dynamic({ a: [1, new Decimal("9007199254740993")] });
    expect(applyViolations(schema, { ...PLAN, open }, { ...applied, open })).toEqual([]);
  });

  it.each<[string, object, object, RegExp]>([
    ["changed", {}, { name: "b" }, /name: planned a string, but now another/],
    ["vanished", {}, { name: null }, /name: planned a string, but now null/],
    ["appeared", {}, { size: 1 }, /size: planned null, but now a number/],
    ["still unknown", {}, { id: UNKNOWN }, /id: unknown after apply/],
    ["write-only", {}, { secret: "s" }, /secret: a write-only/],
    ["an element more", {}, { parts: [] }, /parts: 1 elements planned, but now 0/],
    ["another block count", {}, { row: [] }, /row: 1 elements planned, but now 0/],
    ["another key", {}, { zone: { e: { port: 1 } } }, /zone\.w: planned, but now gone/],
    ["another set", { tags: ["a"] }, { tags: ["b"] }, /tags: an element of the set .* is gone/],
    ["a larger set", { tags: ["a"] }, { tags: ["a", "b"] }, /tags: the set has an element/],
    ["of another type", {}, { name: 1 }, /name: .*where the schema has a string/],
    [
      "of another dynamic type",
      { open: dynamic("a") },
      { open: dynamic(1) },
      /open: planned as string/,
    ],
    [
      "beyond the promise",
      { id: unknown({ notNull: true }) },
      { id: null },
      /id: it is not within/,
    ],
    ["a null for blocks", { row: UNKNOWN }, { row: null }, /row: blocks must be empty/],
  ])("that is %s is found", (_what, plan, result, rule) => {
    const found = applyViolations(
      schema,
      { ...PLAN, ...(plan as ValueRecord) },
      { ...applied, ...(result as ValueRecord) },
    );
    expect(formatViolations(found)).toMatch(rule);
  });

  it("is null after a delete and only then", () => {
    expect(applyViolations(schema, null, null)).toEqual([]);
    expect(applyViolations(schema, null, applied)).toHaveLength(1);
    expect(applyViolations(schema, PLAN, null)).toHaveLength(1);
  });
});

describe("a state", () => {
  it("of a read may be gone, of an import or data source not", () => {
    expect(stateViolations(schema, null, "read")).toEqual([]);
    expect(stateViolations(schema, CONFIG, "import")).toEqual([]);
    expect(stateViolations(schema, null, "import")).toHaveLength(1);
    expect(stateViolations(schema, null, "data source")).toHaveLength(1);
    expect(stateViolations(schema, { ...CONFIG, id: UNKNOWN }, "read")).toMatchObject([
      { path: ["id"], rule: "unknown after read" },
    ]);
  });
});

describe("a provider that follows the rules", () => {
  it("is never accused, whatever its schema", async () => {
    await fc.assert(
      fc.property(scenario(), ({ of, prior, config, fill }) => {
        const proposed = applyDefaults(of, config, proposedState(of, prior, config));
        // Core cannot plan a set whose elements become equal only through a default, because it
        // compares the number of elements.
        fc.pre(!losesElements(of, config, proposed));
        const planned = markComputed(of, config, proposed);
        expect(planViolations(of, prior, config, planned)).toEqual([]);
        const result = completed(of, planned, fill);
        expect(applyViolations(of, planned, result)).toEqual([]);
        const known = markComputed(of, config, proposed);
        const plan = { planned, replaces: false };
        expect(finalPlanViolations(of, prior, plan, { planned: known, replaces: false })).toEqual(
          [],
        );
        const next = proposedState(of, result, config);
        expect(planViolations(of, result, config, applyDefaults(of, config, next))).toEqual([]);
      }),
      { numRuns: Number(process.env["COVEY_FUZZ_RUNS"] ?? 300) },
    );
  });
});

/**
 * Whether defaults reduce the size of a set whose elements core counts. Core does not check sets
 * inside the elements of sets.
 */
function losesElements(of: Attributes, config: Value, proposed: Value): boolean {
  return Object.entries(of).some(([name, { nested }]) => {
    if (nested === undefined) return false;
    const wanted = elementsOf(nested.nesting, attributeOf(config, name));
    const found = elementsOf(nested.nesting, attributeOf(proposed, name));
    if (nested.nesting === "set") return found.length < wanted.length;
    return wanted.some(([, element], index) =>
      losesElements(nested.attributes, element, found[index]?.[1] ?? null),
    );
  });
}
