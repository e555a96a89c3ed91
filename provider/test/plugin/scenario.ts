import * as fc from "fast-check";
import type { Attribute, Attributes } from "../../src/plugin/schema/attribute";
import { attributes } from "../../src/plugin/schema/attributes";
import { blocks } from "../../src/plugin/schema/blocks";
import { types } from "../../src/plugin/schema/types";
import { mapEntries } from "../../src/plugin/schema/walk";
import { traitsOf } from "../../src/plugin/schema/traits";
import { isUnknown, UNKNOWN } from "../../src/plugin/values/unknown";
import { isRecord, setOf, type Value } from "../../src/plugin/values/value";

const { bool, list, listNested, map, mapNested, setNested, single, string } = attributes;

interface Scenario {
  readonly of: Attributes;
  readonly prior: Value;
  readonly config: Value;
  readonly fill: string;
}

/** A random schema with a random configuration. */
export function scenario(): fc.Arbitrary<Scenario> {
  return arbitraryAttributes(2, true).chain((of) =>
    fc.record({
      of: fc.constant(of),
      prior: fc.constant(null),
      config: arbitraryObject(of),
      fill: fc.string(),
    }),
  );
}

type Made = readonly [Attribute, fc.Arbitrary<Value>];
const made = new WeakMap<Attribute, fc.Arbitrary<Value>>();

function arbitraryAttributes(depth: number, inBlock: boolean): fc.Arbitrary<Attributes> {
  const names = fc.constantFrom("a", "b", "c", "d", "e");
  return fc.dictionary(names, arbitraryAttribute(depth, inBlock), {
    minKeys: 1,
    noNullPrototype: true,
  });
}

function arbitraryAttribute(depth: number, inBlock: boolean): fc.Arbitrary<Attribute> {
  const text = fc.constantFrom<Value>("x", "y", UNKNOWN);
  const leaf = fc.constantFrom<Made>(
    [string({ required: true }), text],
    [string({ optional: true }), fc.option(text)],
    [string({ optional: true, computed: true }), fc.option(text)],
    [string({ optional: true, default: "x" }), fc.option(text)],
    [string({ computed: true }), fc.constant(null)],
    [bool({ optional: true, computed: true }), fc.option(fc.boolean())],
    [string({ optional: true, writeOnly: true }), fc.constant(null)],
    [list(types.string, { optional: true }), fc.option(fc.array(text, { maxLength: 2 }))],
    [map(types.string, { optional: true }), fc.constantFrom<Value>(null, { k: "x" }, UNKNOWN)],
  );
  const remembered = leaf.map(([attribute, values]) => remember(attribute, values));
  if (depth === 0) return remembered;
  return fc.oneof({ arbitrary: remembered, weight: 3 }, nestedAttribute(depth, inBlock));
}

function nestedAttribute(depth: number, inBlock: boolean): fc.Arbitrary<Attribute> {
  const nestings = fc.constantFrom("single", "list", "map", "set");
  const asBlock = inBlock ? fc.boolean() : fc.constant(false);
  return fc.tuple(nestings, asBlock).chain(([nesting, isBlock]) =>
    arbitraryAttributes(depth - 1, isBlock)
      .map((inner) => (nesting === "set" ? withoutWriteOnly(inner) : inner))
      .map((inner) => {
        const object = arbitraryObject(inner);
        const attribute = nestedOf(nesting, isBlock, inner);
        const values = elements(nesting, object);
        return remember(attribute, isBlock && nesting !== "single" ? values : fc.option(values));
      }),
  );
}

function withoutWriteOnly(inner: Attributes): Attributes {
  const kept = Object.entries(inner).filter(([, of]) => traitsOf({ of }).writeOnly.length === 0);
  return kept.length > 0
    ? Object.fromEntries(kept)
    : { a: remember(string({ required: true }), fc.constant("x")) };
}

function nestedOf(
  nesting: "single" | "list" | "map" | "set",
  isBlock: boolean,
  inner: Attributes,
): Attribute {
  if (isBlock) return nesting === "single" ? blocks.single(inner, {}) : blocks[nesting](inner);
  if (nesting === "single") return single(inner, { optional: true });
  if (nesting === "list") return listNested(inner, { optional: true });
  return nesting === "map"
    ? mapNested(inner, { optional: true })
    : setNested(inner, { optional: true });
}

function elements(nesting: string, object: fc.Arbitrary<Value>): fc.Arbitrary<Value> {
  if (nesting === "single") return object;
  if (nesting === "list") return fc.array(object, { maxLength: 2 });
  if (nesting === "set") return fc.array(object, { maxLength: 2 }).map(setOf);
  return fc.dictionary(fc.constantFrom("k", "l"), object, { noNullPrototype: true });
}

function arbitraryObject(of: Attributes): fc.Arbitrary<Value> {
  const members = Object.entries(of).map(
    ([name, attribute]) => [name, made.get(attribute) ?? fc.constant(null)] as const,
  );
  return fc.record(Object.fromEntries(members), { noNullPrototype: true });
}

/**
 * A new object each time, because one constant may be drawn several times with different values.
 */
function remember(attribute: Attribute, values: fc.Arbitrary<Value>): Attribute {
  const fresh = { ...attribute };
  made.set(fresh, values);
  return fresh;
}

/** A possible result of a provider, with a value for everything unknown. */
export function completed(of: Attributes, planned: Value, fill: string): Value {
  if (!isRecord(planned)) return planned;
  return mapEntries(planned, traitsOf(of).all, (_name, { type, nested }, own) => {
    if (nested === undefined || isUnknown(own)) return known(own, fill, type.kind);
    if (nested.nesting === "single") return completed(nested.attributes, own, fill);
    if (Array.isArray(own)) {
      const filled = own.map((element: Value) => completed(nested.attributes, element, fill));
      return nested.nesting === "set" ? setOf(filled) : filled;
    }
    if (!isRecord(own)) return own;
    return Object.fromEntries(
      Object.entries(own).map(([key, element]) => [
        key,
        completed(nested.attributes, element, fill),
      ]),
    );
  });
}

function known(own: Value, fill: string, kind: string): Value {
  if (Array.isArray(own)) return own.map((element: Value) => known(element, fill, "string"));
  if (!isUnknown(own)) return own;
  return kind === "string" ? fill : null;
}
