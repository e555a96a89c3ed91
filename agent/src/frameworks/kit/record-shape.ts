/**
 * Checks of a record's shape. Unlike `readStored` they return the value itself, so a record that is
 * changed and written again keeps the fields of newer versions.
 */
import type { Fields } from "../../model/definition/field";
import { readStored } from "../../model/definition/read";
import { isRecord, type Reader } from "../../model/option-readers";

type Check = Reader<unknown>;

/** A field of `T` without a check does not compile. */
export function shapeOf<T>(checks: { readonly [K in keyof T]-?: Check }): (
  value: unknown,
  path?: string,
) => T {
  const all = Object.entries<Check>(checks);
  return (value, path = "") => {
    if (!isRecord(value)) throw new Error(`${path || "the value"} is not an object`);
    for (const [name, check] of all) check(value[name], path === "" ? name : `${path}.${name}`);
    return value as T;
  };
}

export function optional(check: Check): Check {
  return (value, path) => value === undefined || value === null || check(value, path);
}

export const number: Check = (value, path) => {
  if (typeof value !== "number") throw new Error(`${path} is not a number`);
};

/** An object with any names. */
export function mapOf(check: Check): Check {
  return (value, path) => {
    if (!isRecord(value)) throw new Error(`${path} is not an object`);
    for (const [name, one] of Object.entries(value)) check(one, `${path}.${name}`);
  };
}

/** A definition, such as that of a service. */
export function definedBy(fields: Fields): Check {
  return (value, path) => readStored(fields, value, path);
}
