/**
 * Reads values in JSON as liberally as Mesos (3rdparty/stout/include/stout/protobuf.hpp, `Parser`;
 * base64.hpp): numbers and booleans may be strings, fractions of whole numbers are cut off, and
 * base64 may contain white space and lack its padding. Stricter than Mesos: numbers out of range
 * are refused, where a cast in C++ would change them.
 */
import type { Place } from "./place";

const decimal = /^\s*-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?\s*$/u;
const base64 = /^[A-Za-z0-9+/]*={0,2}$/u;

/** May be infinite, but never NaN. */
export function doubleFrom(value: unknown, place: Place): number {
  if (value === "Infinity") return Infinity;
  if (value === "-Infinity") return -Infinity;
  return numberFrom(value, place, "must be a number");
}

/** Values beyond `last`, in either direction, become `last`. `kind` describes the bounds. */
export function wholeFrom(
  kind: string,
  least: number,
  greatest: number,
  last = Number.MAX_SAFE_INTEGER,
): (value: unknown, place: Place) => number {
  const rule = `must be a whole number, ${kind}`;
  return (value, place) => {
    const whole = Math.trunc(numberFrom(value, place, rule));
    if (whole < least || whole > greatest) throw place.refusal(value, rule);
    return Math.min(Math.max(whole, -last), last) + 0; // -0 becomes 0
  };
}

export function booleanFrom(value: unknown, place: Place): boolean {
  if (value === true || value === "true") return true;
  if (value === false || value === "false") return false;
  throw place.refusal(value, "must be a boolean");
}

export function textFrom(value: unknown, place: Place): string {
  if (typeof value !== "string") throw place.refusal(value, "must be a string");
  // Half a surrogate pair has no UTF-8 form, so a task's id would come back changed.
  if (/\p{Surrogate}/u.test(value)) throw place.refusal(value, "must be Unicode");
  return value;
}

/** The canonical form, in which equal bytes are equal strings. */
export function base64From(value: unknown, place: Place): string {
  const rule = "must be bytes in base64";
  if (typeof value !== "string") throw place.refusal(value, rule);
  const digits = value.replaceAll(/\s+/gu, "");
  if (!base64.test(digits)) throw place.refusal(value, rule);
  return Buffer.from(digits, "base64").toString("base64");
}

function numberFrom(value: unknown, place: Place, rule: string): number {
  if (typeof value === "number") return value;
  if (typeof value === "string" && decimal.test(value)) return Number(value);
  throw place.refusal(value, rule);
}
