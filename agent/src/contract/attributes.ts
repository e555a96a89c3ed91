/** How Terraform writes the fields of a definition, for the provider and for `covey plan`. */
import type { Field, Fields } from "../model/definition/field";

export type Attributes = Readonly<Record<string, unknown>>;

/** `killGraceMs` as Terraform writes it: `kill_grace_ms`. */
export type SnakeCase<S extends string> = S extends `${infer Start}${"K" | "M"}iB`
  ? `${Lowered<Start>}_${S extends `${string}KiB` ? "kib" : "mib"}`
  : Lowered<S>;

type Lowered<S extends string> = S extends `${infer First}${infer Rest}`
  ? `${First extends Lowercase<First> ? First : `_${Lowercase<First>}`}${Lowered<Rest>}`
  : S;

export function snakeCase<S extends string>(name: S): SnakeCase<S> {
  const lowered = name
    .replace(/[KM]iB$/, (unit) => `_${unit.toLowerCase()}`)
    .replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
  return lowered as SnakeCase<S>;
}

export function attributeName(name: string, field: Field): string {
  return field.attribute ?? snakeCase(name);
}

type Names = readonly (readonly [name: string, attribute: string, field: Field])[];

const known = new WeakMap<Fields, Names>();

function namesOf(fields: Fields): Names {
  const names =
    known.get(fields) ??
    Object.entries(fields)
      .filter(([, { internal }]) => internal !== true)
      .map(([name, field]) => [name, attributeName(name, field), field] as const);
  known.set(fields, names);
  return names;
}

/** The attributes of a resource in the API's form. Null attributes are left out. */
export function inputOfAttributes(fields: Fields, model: Attributes): Attributes {
  const input: Record<string, unknown> = {};
  for (const [name, attribute, field] of namesOf(fields)) {
    const value = model[attribute] ?? null;
    if (value !== null) input[name] = inputOfValue(field, value);
  }
  return input;
}

function inputOfValue(field: Field, value: unknown): unknown {
  if (field.kind === "object") return inputOfAttributes(field.fields, value as Attributes);
  if (field.kind === "list")
    return (value as readonly unknown[]).map((one) => inputOfValue(field.of, one));
  if (field.kind !== "pairs") return value;
  const [key, text] = field.names;
  return Object.entries(value as Attributes).map(([name, one]) => ({ [key]: name, [text]: one }));
}
