import * as read from "../option-readers";

/** The fields of a stored object. Each reader below throws an Error that names the field. */
export type Fields = Readonly<Record<string, unknown>>;

export function record(value: unknown, what: string): Fields {
  if (!read.isRecord(value)) throw new Error(`${what} is not an object`);
  return value;
}

/** The fields of a damaged value, or none if it is no object. */
export function lenient(value: unknown): Fields {
  return typeof value === "object" && value !== null ? (value as Fields) : {};
}

/** Throws if the value has another name than its key. */
export function sameName(fields: Fields, name: string): string {
  const found = text(fields, "name");
  if (found !== name) throw new Error(`its name is '${found}', its key says '${name}'`);
  return found;
}

export function text(fields: Fields, name: string): string {
  return read.text(fields[name], name);
}

export function number(fields: Fields, name: string): number {
  return read.amount(fields[name], name);
}

export function wholeNumber(fields: Fields, name: string): number {
  return read.whole(number(fields, name), name);
}

export function flag(fields: Fields, name: string): boolean {
  return read.flag(fields[name], name);
}

export function oneOf<T extends string>(fields: Fields, name: string, allowed: readonly T[]): T {
  return read.oneOf(allowed)(fields[name], name);
}

export function list(fields: Fields, name: string): readonly unknown[] {
  const value = fields[name];
  if (!Array.isArray(value)) throw new Error(`${name} is not a list`);
  return value;
}

export function word(value: unknown): string {
  if (typeof value !== "string") throw new Error("command has a word that is not a string");
  return value;
}

export function texts(fields: Fields, name: string): Readonly<Record<string, string>> {
  const entries = Object.entries(record(fields[name], name));
  return Object.fromEntries(
    entries.map(([key, value]) => [key, read.text(value, `${name}.${key}`)]),
  );
}
