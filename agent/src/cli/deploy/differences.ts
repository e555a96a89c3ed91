/** Compares the values before and after a change. A secret never leaves this file. */
import { isDeepStrictEqual } from "node:util";
import { printable } from "../table";
import type { ValueChange, Values } from "../terraform/output";

export type Path = readonly (string | number)[];

export interface Difference {
  readonly path: Path;
  /** Such as `3 -> 4`. */
  readonly text: string;
  readonly isUnknown: boolean;
}

/** A place in the values, with Terraform's marks for it. */
type Place = Pick<
  ValueChange,
  "before" | "after" | "after_unknown" | "before_sensitive" | "after_sensitive"
>;

const valueLengthMost = 100;

export function differencesOf(place: Place, path: Path = []): Difference[] {
  const { before = null, after = null, after_unknown: unknown } = place;
  if (!isMarked(unknown) && isDeepStrictEqual(before, after)) return [];
  const one = (text: string): Difference[] => [{ path, text, isUnknown: unknown === true }];
  if (unknown === true) return one("known only in the deploy");
  if (place.before_sensitive === true || place.after_sensitive === true)
    return one("changed, but not shown");
  if (!isOpened(place)) return one(textOf(before, after));
  const keys = new Set([before, after, unknown].flatMap((all) => keysOf(all)));
  const inner = [...keys].flatMap((key) => differencesOf(within(place, key), [...path, key]));
  // Empty lists or objects have changed their form.
  return inner.length > 0 ? inner : one("changed");
}

export function pathText(path: Path): string {
  const parts = path.map((key) => (typeof key === "number" ? `[${key}]` : `.${key}`));
  return printable(parts.join("").replace(/^\./, ""));
}

/** A short list of plain values, such as a command, reads best whole. */
function isOpened(place: Place): boolean {
  const { before, after, after_unknown, before_sensitive, after_sensitive } = place;
  if ([after_unknown, before_sensitive, after_sensitive].some(isMarked)) return true;
  return [before, after].some((one) =>
    Array.isArray(one) ? one.some(isComposed) || !isShort(one) : isComposed(one),
  );
}

function textOf(before: unknown, after: unknown): string {
  if (isShort(before) && isShort(after)) return `${shown(before)} -> ${shown(after)}`;
  if (before === null || after === null) return before === null ? "added" : "removed";
  return "changed, as --verbose shows";
}

function shown(value: unknown): string {
  return value === null ? "none" : printable(JSON.stringify(value));
}

function isShort(value: unknown): boolean {
  return JSON.stringify(value).length <= valueLengthMost;
}

function isComposed(value: unknown): value is Values {
  return typeof value === "object" && value !== null;
}

export function isMarked(marks: unknown): boolean {
  return marks === true || (isComposed(marks) && Object.values(marks).some(isMarked));
}

function keysOf(value: unknown): Path {
  if (Array.isArray(value)) return [...value.keys()];
  return isComposed(value) ? Object.keys(value) : [];
}

function within(place: Place, key: string | number): Place {
  const at = (value: unknown) =>
    isComposed(value) && Object.hasOwn(value, key) ? value[key] : undefined;
  return {
    before: at(place.before),
    after: at(place.after),
    after_unknown: at(place.after_unknown),
    before_sensitive: at(place.before_sensitive),
    after_sensitive: at(place.after_sensitive),
  };
}
