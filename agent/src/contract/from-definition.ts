import * as z from "zod";
import type {
  Field,
  Fields,
  InputOf,
  MapField,
  PairsField,
  TextField,
  ValueOf,
} from "../model/definition/field";

/** The type of an object after zod has checked it: defaults are filled in. */
export type ParsedOf<F> = {
  readonly [K in keyof F as F[K] extends { readonly internal: true } ? never : K]:
    ParsedValue<F[K]> | (F[K] extends { readonly optional: true } ? undefined : never);
};

type ParsedValue<F> = F extends { readonly kind: "list"; readonly of: infer E }
  ? readonly ParsedValue<E>[]
  : F extends { readonly kind: "object"; readonly fields: infer O }
    ? ParsedOf<O>
    : ValueOf<F>;

/**
 * The API's schema for a definition: a strict object, which refuses unknown fields. It is built at
 * its first use, because it takes megabytes and only a master needs it.
 */
export function schemaOf<F extends Fields>(fields: F): z.ZodType<ParsedOf<F>, InputOf<F>> {
  // Zod cannot infer types from a shape that is made at run time.
  return z.lazy(() => objectSchema(fields)) as unknown as z.ZodType<ParsedOf<F>, InputOf<F>>;
}

function objectSchema(fields: Fields): z.ZodType {
  const entries = Object.entries(fields).filter(([, field]) => field.internal !== true);
  return z.strictObject(Object.fromEntries(entries.map(([name, field]) => [name, flagged(field)])));
}

function flagged(field: Field): z.ZodType {
  const schema = schemaOfField(field);
  if (field.default !== undefined) return schema.default(field.default);
  return field.optional === true ? schema.optional() : schema;
}

function schemaOfField(field: Field): z.ZodType {
  switch (field.kind) {
    case "text":
      return textSchema(field);
    case "whole":
      return z.number().int().min(field.min).max(field.max);
    case "decimal":
      return z.number().min(field.min).max(field.max);
    case "flag":
      return z.boolean();
    case "choice":
      return z.enum(field.words);
    case "command":
      return z.array(z.string()).min(1).max(field.max);
    case "list":
      return z
        .array(schemaOfField(field.of))
        .min(field.min ?? 0)
        .max(field.max);
    case "map":
      return mapSchema(field);
    case "pairs":
      return pairsSchema(field);
    case "object":
      return objectSchema(field.fields);
  }
}

const encoder = new TextEncoder();

function textSchema({ min, max, maxBytes, pattern, check }: TextField): z.ZodType {
  let schema = z.string();
  if (min !== undefined) schema = schema.min(min);
  if (max !== undefined) schema = schema.max(max);
  if (pattern) schema = schema.regex(pattern.regex, `must be ${pattern.rule}`);
  if (check) schema = schema.refine(check.test, `must be ${check.rule}`);
  if (maxBytes === undefined) return schema;
  return schema.refine(
    (value) => encoder.encode(value).length <= maxBytes,
    `must be at most ${maxBytes} bytes`,
  );
}

/** Zod's own check of a record's keys would not say the rule. */
function mapSchema({ keys, of, min = 0, max }: MapField): z.ZodType {
  return z.record(z.string(), textSchema(of)).superRefine((all, context) => {
    const names = Object.keys(all);
    for (const name of names)
      if (!keys.regex.test(name))
        context.addIssue({ code: "custom", path: [name], message: `must be ${keys.rule}` });
    if (names.length < min)
      context.addIssue({ code: "custom", message: "must have an entry, or be left out" });
    if (names.length > max)
      context.addIssue({ code: "custom", message: `must be at most ${max} entries` });
  });
}

function pairsSchema({ names: [key, value], keys, of, max }: PairsField): z.ZodType {
  const item = { [key]: textSchema({ kind: "text", pattern: keys }), [value]: textSchema(of) };
  return z.array(z.strictObject(item)).max(max);
}
