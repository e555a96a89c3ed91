import { amount, flag, isRecord, listOf, oneOf, text, whole } from "../option-readers";
import type { Field, Fields, StoredOf } from "./field";
import { saysNothing } from "./field";

type Read = (value: unknown, path: string) => unknown;

export interface Reading {
  /**
   * For tasks that already run: an unknown word of a newer version is kept as it is, and an
   * optional field that cannot be read is left out.
   */
  readonly lenient?: boolean;
}

const strict = new WeakMap<Fields, Read>();
const lenient = new WeakMap<Fields, Read>();

/**
 * Reads an object from the store, from a message or from a container's label, whichever version
 * wrote it. Unknown fields are ignored. A field that means the same as its absence is left out, so
 * that equal objects are equal values. Only the API checks bounds, because an earlier version may
 * have had wider ones. Throws Error naming the field.
 */
export function readStored<F extends Fields>(
  fields: F,
  value: unknown,
  path = "",
  { lenient = false }: Reading = {},
): StoredOf<F> {
  return readerOf(fields, lenient)(value, path) as StoredOf<F>;
}

/**
 * As `readStored`, for an object that may be absent. An object without any field counts as absent.
 */
export function readOptional<F extends Fields>(
  fields: F,
  value: unknown,
  path: string,
  reading?: Reading,
): StoredOf<F> | undefined {
  if (value === undefined || value === null) return undefined;
  const found = readStored(fields, value, path, reading);
  return Object.keys(found).length === 0 ? undefined : found;
}

function readerOf(fields: Fields, isLenient: boolean): Read {
  const known = isLenient ? lenient : strict;
  let read = known.get(fields);
  if (!read) known.set(fields, (read = objectReader(fields, isLenient)));
  return read;
}

interface FieldReader {
  readonly name: string;
  readonly field: Field;
  readonly read: Read;
  readonly mayBeAbsent: boolean;
}

function objectReader(fields: Fields, isLenient: boolean): Read {
  const all = Object.entries(fields).map(([name, field]) => ({
    name,
    field,
    read: fieldReader(field, isLenient),
    mayBeAbsent: field.optional === true || field.unless !== undefined,
  }));
  return (value, path) => {
    if (!isRecord(value)) throw new Error(`${path || "the value"} is not an object`);
    const found: Record<string, unknown> = {};
    for (const one of all) {
      const result = readField(one, value, path, isLenient);
      if (result !== undefined) found[one.name] = result;
    }
    return found;
  };
}

/** undefined: the field is absent. */
function readField(
  { name, field, read, mayBeAbsent }: FieldReader,
  object: Readonly<Record<string, unknown>>,
  path: string,
  isLenient: boolean,
): unknown {
  const given = Object.hasOwn(object, name) ? object[name] : undefined;
  const at = path === "" ? name : `${path}.${name}`;
  if (!mayBeAbsent) return read(given ?? field.default, at);
  if (saysNothing(field, given)) return undefined;
  try {
    const result = read(given, at);
    return saysNothing(field, result) ? undefined : result;
  } catch (error) {
    if (isLenient) return undefined;
    throw error;
  }
}

/** The reader of each kind, for fields of that kind. */
const readers: {
  readonly [K in Field["kind"]]: (
    field: Extract<Field, { readonly kind: K }>,
    isLenient: boolean,
  ) => Read;
} = {
  text: () => text,
  whole: ({ min, wireType }) => (wireType === "double" ? amount : min < 0 ? whole : readCount),
  decimal: () => amount,
  flag: () => flag,
  choice: ({ words }, isLenient) => (isLenient ? text : oneOf(words)),
  command: () => readCommand,
  list: ({ of }, isLenient) => listOf(fieldReader(of, isLenient)),
  map: () => readMap,
  pairs: ({ names }) => listOf(pairReader(names)),
  object:
    ({ fields }, isLenient) =>
    (value, path) =>
      readerOf(fields, isLenient)(value, path),
};

function fieldReader(field: Field, isLenient: boolean): Read {
  const reader = readers[field.kind] as (field: Field, isLenient: boolean) => Read;
  return reader(field, isLenient);
}

function readCount(value: unknown, path: string): number {
  const number = whole(value, path);
  if (number < 0) throw new Error(`${path} is not a whole number from 0 up`);
  return number;
}

const readTexts = listOf(text);

/**
 * A list. In messages it is an object that contains the list, because a message cannot tell an
 * empty list from an absent one.
 */
function readCommand(value: unknown, path: string): unknown {
  return readTexts(isRecord(value) ? value["words"] : value, path);
}

/** An object; in messages a list of `Pair`. */
function readMap(value: unknown, path: string): Readonly<Record<string, string>> {
  const entries = Array.isArray(value)
    ? value.map((pair): [string, unknown] => {
        const { key, value: one } = pair as { readonly key: string; readonly value: unknown };
        return [key, one];
      })
    : isRecord(value)
      ? Object.entries(value)
      : undefined;
  if (!entries) throw new Error(`${path} is not an object`);
  return Object.fromEntries(entries.map(([key, one]) => [key, text(one, `${path}.${key}`)]));
}

function pairReader([first, second]: readonly [string, string]): Read {
  return (value, path) => {
    if (!isRecord(value)) throw new Error(`${path} is not an object`);
    return {
      [first]: text(value[first], `${path}.${first}`),
      [second]: text(value[second], `${path}.${second}`),
    };
  };
}
