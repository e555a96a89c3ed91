/** The parts from which importers and the console build a user's program. */

/** Plain data, with expressions anywhere inside. A property that is undefined is not printed. */
export type Value = string | number | boolean | undefined | Expression | readonly Value[] | Fields;

export interface Fields {
  readonly [name: string]: Value;
}

export type Form =
  | { readonly kind: "name"; readonly name: string }
  | { readonly kind: "call"; readonly name: string; readonly values: readonly Value[] }
  | { readonly kind: "template"; readonly parts: readonly (string | Expression)[] }
  | { readonly kind: "verbatim"; readonly value: Value }
  | { readonly kind: "noted"; readonly value: Value; readonly comments: readonly string[] };

/** A class, so that no data from a user's file can pass for code. */
export class Expression {
  constructor(readonly form: Form) {}
}

/** @param name is printed as it is, so it must not come from a user's file */
export function named(name: string): Expression {
  return new Expression({ kind: "name", name });
}

/** Undefined arguments at the end are left out. */
export function call(name: string, ...values: Value[]): Expression {
  const count = values.findLastIndex((value) => value !== undefined) + 1;
  return new Expression({ kind: "call", name, values: values.slice(0, count) });
}

export function method(variable: Expression, name: string, ...values: Value[]): Expression {
  return call(`${nameOf(variable)}.${name}`, ...values);
}

export function nameOf({ form }: Expression): string {
  if (form.kind !== "name") throw new TypeError(`a ${form.kind} is not a variable`);
  return form.name;
}

/** A text with variables in it. */
export function template(...all: (string | Expression)[]): string | Expression {
  const parts: (string | Expression)[] = [];
  for (const part of all) {
    const last = parts.at(-1);
    if (typeof part === "string" && typeof last === "string") parts[parts.length - 1] = last + part;
    else if (part !== "") parts.push(part);
  }
  return parts.length > 1 ? new Expression({ kind: "template", parts }) : (parts[0] ?? "");
}

/** Marks texts that need no `literal`, such as `files`: Terraform never reads them as templates. */
export function verbatim(value: Value): Expression {
  return new Expression({ kind: "verbatim", value });
}

/** Puts comments above a property or an item of a list. Without a value, only they are printed. */
export function noted(value: Value, ...comments: string[]): Expression {
  return new Expression({ kind: "noted", value, comments });
}

/** undefined for a list or an object with nothing to print. */
export function filled<T extends readonly Value[] | Fields>(value: T | undefined): T | undefined {
  return Object.values(value ?? {}).some((one) => one !== undefined) ? value : undefined;
}
