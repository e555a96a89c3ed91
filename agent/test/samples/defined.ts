import * as fc from "fast-check";
import type { Field, Fields, StoredOf } from "../../src/model/definition/field";
import { containerFields } from "../../src/model/task/container";

const text = fc.string();

/** Stored objects of every shape that a definition allows, but for bounds: for what writes and reads them. */
export function arbitraryOf<F extends Fields>(fields: F): fc.Arbitrary<StoredOf<F>> {
  const entries = Object.entries(fields).map(([name, field]) => [name, arbitrary(field)] as const);
  const always = Object.entries(fields).filter(
    ([, { optional, unless }]) => optional !== true && unless === undefined,
  );
  return fc.record(Object.fromEntries(entries), {
    requiredKeys: always.map(([name]) => name),
    noNullPrototype: true,
  }) as fc.Arbitrary<StoredOf<F>>;
}

function arbitrary(field: Field): fc.Arbitrary<unknown> {
  const saying = (all: fc.Arbitrary<unknown>): fc.Arbitrary<unknown> =>
    field.unless === undefined ? all : all.filter((value) => value !== field.unless);
  // An optional list that is empty says nothing, and is left out.
  const minLength = field.optional === true ? 1 : 0;
  switch (field.kind) {
    case "whole":
      return field.min < 0 ? fc.maxSafeInteger() : saying(fc.nat(0xffff_ffff));
    case "decimal":
      return fc.double({ min: 0, max: 1e9, noNaN: true });
    case "flag":
      return saying(fc.boolean());
    case "choice":
      return saying(fc.constantFrom(...field.words));
    case "command":
      return fc.array(text, { minLength, maxLength: 3 });
    case "list":
      return fc.array(arbitrary(field.of), { minLength, maxLength: 3 });
    case "map":
      return fc.dictionary(text, text, {
        minKeys: minLength,
        maxKeys: 3,
        noNullPrototype: true,
      });
    case "pairs": {
      const [key, value] = field.names;
      const pair = fc.record({ [key]: text, [value]: text }, { noNullPrototype: true });
      return fc.array(pair, { minLength, maxLength: 3 });
    }
    case "object":
      return arbitraryOf(field.fields).filter((one) => Object.keys(one).length > 0);
    default:
      return saying(text);
  }
}

/** Container options of every shape; undefined where there are none. */
export const containerOptions = arbitraryOf(containerFields).map((options) =>
  Object.keys(options).length > 0 ? options : undefined,
);
