import { attributeName, type SnakeCase } from "@covey/agent/contract";
import type { Field, Fields, Pattern } from "@covey/agent/contract";
import {
  attributes,
  custom,
  eachElement,
  eachKey,
  eachValue,
  lengthBetween,
  numberBetween,
  oneOf,
  sizeBetween,
  stringMatches,
  types,
  wholeNumber,
} from "../../plugin";
import type { Attribute, Attributes, Unknown, Validator } from "../../plugin";

/** The name of a field's attribute. */
type AttributeName<N, F> = F extends { readonly attribute: infer A extends string }
  ? A
  : N extends string
    ? SnakeCase<N>
    : never;

/** A collection without elements is null in Terraform: only single values have defaults there. */
type HasDefault<F> = F extends { readonly kind: "list" | "map" | "pairs" | "object" }
  ? false
  : F extends { readonly default: unknown }
    ? true
    : false;
type IsRequired<F> = F extends { readonly optional: true } | { readonly default: unknown }
  ? false
  : true;
type Absent<F> = true extends HasDefault<F> | IsRequired<F> ? never : null;

/** `U`: `Unknown` in a plan, where any value may be unknown; `never` in a model. */
type AttributeValue<F, U> = F extends { readonly kind: "text" | "choice" }
  ? string
  : F extends { readonly kind: "whole" | "decimal" }
    ? number
    : F extends { readonly kind: "flag" }
      ? boolean
      : F extends { readonly kind: "command" }
        ? readonly (string | U)[]
        : F extends { readonly kind: "map" | "pairs" }
          ? Readonly<Record<string, string | U>>
          : F extends { readonly kind: "list"; readonly of: infer E }
            ? readonly (AttributeValue<E, U> | U)[]
            : F extends { readonly kind: "object"; readonly fields: infer O }
              ? ObjectValue<O, U>
              : never;

type ObjectValue<O, U> = {
  readonly [
    N in keyof O as O[N] extends { readonly internal: true } ? never : AttributeName<N, O[N]>
  ]: AttributeValue<O[N], U> | Absent<O[N]> | U;
};

/** The values of a definition's attributes in a model; null where they are absent. */
export type DefinedModel<O> = ObjectValue<O, never>;

export type DefinedAttributes<O> = {
  readonly [
    N in keyof O as O[N] extends { readonly internal: true } ? never : AttributeName<N, O[N]>
  ]: Attribute<
    AttributeValue<O[N], never> | Absent<O[N]>,
    AttributeValue<O[N], Unknown> | Absent<O[N]> | Unknown
  >;
};

const { bool, list, listNested, map, number, single, string } = attributes;

/**
 * Terraform's attributes for an object of the API, from its definition: names, bounds, defaults and
 * descriptions.
 */
export function attributesOf<const O extends Fields>(fields: O): DefinedAttributes<O> {
  const entries = Object.entries(fields)
    .filter(([, { internal }]) => internal !== true)
    .map(([name, field]) => [attributeName(name, field), attributeOf(field)]);
  return Object.fromEntries(entries) as DefinedAttributes<O>;
}

/** The attribute with further rules, such as those for several values together. */
export function withMore<A extends Attribute>(
  attribute: A,
  { validators = [], planModifiers = [] }: Pick<Attribute, "validators" | "planModifiers">,
): A {
  return {
    ...attribute,
    validators: [...(attribute.validators ?? []), ...validators],
    planModifiers: [...(attribute.planModifiers ?? []), ...planModifiers],
  };
}

interface Common {
  readonly required?: true;
  readonly optional?: true;
  readonly sensitive?: true;
  readonly description?: string;
}

function commonOf({ optional, default: preset, sensitive, says }: Field): Common {
  const mayBeAbsent = optional === true || preset !== undefined;
  return {
    ...(mayBeAbsent ? { optional: true } : { required: true }),
    ...(sensitive && { sensitive }),
    ...(says !== undefined && { description: says }),
  };
}

function attributeOf(field: Field): Attribute {
  const common = commonOf(field);
  switch (field.kind) {
    case "text":
    case "choice":
      return string({ ...common, ...presetOf(field.default), validators: textRules(field) });
    case "whole":
    case "decimal":
      return number({ ...common, ...presetOf(field.default), validators: numberRules(field) });
    case "flag":
      return bool({ ...common, ...presetOf(field.default) });
    case "command":
      return list(types.string, { ...common, validators: [sizeBetween(1, field.max)] });
    case "map":
    case "pairs":
      return map(types.string, {
        ...common,
        validators: [
          sizeOf(field),
          eachKey(matching(field.keys)),
          ...textRules(field.of).map(eachValue),
        ],
      });
    case "object":
      return single(attributesOf(field.fields) as Attributes, common);
    case "list":
      return listOf(field.of, { ...common, validators: [sizeOf(field)] });
  }
}

function sizeOf({ min = 0, max }: { min?: number; max: number }): ReturnType<typeof sizeBetween> {
  return sizeBetween(min, max);
}

function presetOf<T>(preset: T | undefined): { readonly default?: T } {
  return preset === undefined ? {} : { default: preset };
}

function listOf(
  of: Field,
  flags: Common & { readonly validators: readonly Validator<readonly unknown[]>[] },
): Attribute {
  if (of.kind === "object") return listNested(attributesOf(of.fields) as Attributes, flags);
  if (of.kind === "whole")
    return list(types.number, {
      ...flags,
      validators: [...flags.validators, ...numberRules(of).map(eachElement)],
    });
  if (of.kind === "text" || of.kind === "choice")
    return list(types.string, {
      ...flags,
      validators: [...flags.validators, ...textRules(of).map(eachElement)],
    });
  throw new Error(`there is no attribute for lists of '${of.kind}'`);
}

type TextField = Extract<Field, { kind: "text" }>;

function matching({ regex, rule }: Pattern): Validator<string> {
  return stringMatches(regex, rule);
}

function textRules(field: Extract<Field, { kind: "text" | "choice" }>): Validator<string>[] {
  if (field.kind === "choice") return [oneOf(...field.words)];
  const { min, max, maxBytes, pattern, sensitive } = field;
  const form = pattern
    ? { ...pattern, test: (text: string) => pattern.regex.test(text) }
    : field.check;
  return [
    ...(min === undefined && max === undefined ? [] : [lengthBetween(min ?? 0, max ?? Infinity)]),
    ...(form ? [inForm(form, sensitive)] : []),
    ...(maxBytes === undefined ? [] : [bytesAtMost(maxBytes)]),
  ];
}

function inForm(
  { test, rule }: NonNullable<TextField["check"]>,
  isSecret = false,
): Validator<string> {
  return custom(rule, (value) =>
    test(value) ? undefined : `${isSecret ? "it" : JSON.stringify(value)} is not ${rule}`,
  );
}

function bytesAtMost(max: number): Validator<string> {
  return custom(`at most ${max} bytes`, (value) => {
    const bytes = Buffer.byteLength(value);
    return bytes > max ? `it has ${bytes} bytes` : undefined;
  });
}

function numberRules(field: Extract<Field, { kind: "whole" | "decimal" }>): Validator<number>[] {
  const within = numberBetween(field.min, field.max);
  return field.kind === "whole" ? [wholeNumber(), within] : [within];
}
