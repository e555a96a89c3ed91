/**
 * Props as a program writes them, with texts for sizes and times. The props' own types keep `Size` and
 * `Duration`, because programs also read them (docs/decisions/0108-sizes-and-times-as-text.md).
 */
import { Duration, type DurationText } from "./duration";
import { isLate } from "./late";
import { Size, type SizeText } from "./size";

/**
 * The props `P`, where each `Size` may be a text such as `"512MiB"`, and each `Duration` one such as
 * `"30s"`. A prop that ends with `Ms` has a twin without it: `killGrace: "30s"` for `killGraceMs: 30000`.
 * Calls infer `Text`. It is `string` if a text has lost its exact type, and only synthesis checks that.
 */
export type Written<P, Text extends string = never> = P extends Size
  ? Size | SizeText | Wide<Text>
  : P extends Duration
    ? Time<Text>
    : true extends HasAmounts<P>
      ? P extends readonly (infer Item)[]
        ? readonly Written<Item, Text>[]
        : { [K in keyof P]: Written<P[K], Text> } & Twins<P, Text>
      : P;

/** Takes `string` itself, as in `const app = { memory: "512MiB" }`, but no text that stands in place. */
type Wide<Text extends string> = string extends Text ? Text : never;
type Time<Text extends string> = Duration | DurationText | Wide<Text>;
type InMs = `${string}Ms`;

type Twins<P, Text extends string> = [keyof P & InMs] extends [never]
  ? unknown
  : { readonly [K in keyof P as K extends `${infer Name}Ms` ? Name : never]?: Time<Text> };

/** The search ends at a depth of five, because types such as that of JSON have no end. */
type HasAmounts<V, Above extends unknown[] = []> = V extends Size | Duration
  ? true
  : Above["length"] extends 5
    ? false
    : V extends readonly (infer Item)[]
      ? HasAmounts<Item, [...Above, 0]>
      : IsGroup<V> extends true
        ? { [K in keyof V]-?: K extends InMs ? true : HasAmounts<V[K], [...Above, 0]> }[keyof V]
        : false;

/** Objects with methods, and health checks, are finished things and no groups of props. */
type IsGroup<V> = V extends { readonly asked: object }
  ? false
  : V extends object
    ? [Extract<V[keyof V], CallableFunction>] extends [never]
      ? true
      : false
    : false;

/**
 * Says for `inFull` which of the props are sizes and times: `{ memory: "size", scale: { downAfter: "time" } }`.
 * The compiler demands each of them. The key `*` stands for all entries of a map.
 */
export type Units<P> = {
  readonly [
    K in keyof P as K extends InMs ? K : true extends HasAmounts<P[K]> ? K : never
  ]-?: K extends InMs ? "time" : UnitOf<P[K]>;
};

type UnitOf<V> = V extends Size
  ? "size"
  : V extends Duration
    ? "time"
    : true extends HasAmounts<V>
      ? Units<V extends readonly (infer Item)[] ? Item : V>
      : never;

interface Table {
  readonly [prop: string]: "size" | "time" | Table;
}

/**
 * The props with a `Size`, a `Duration` or milliseconds in place of each text.
 * @throws RangeError that begins with `title` if a text is no size or time
 */
export function inFull<P>(title: string, props: NoInfer<Written<P, string>>, units: Units<P>): P {
  return converted(`${title}: `, props, units) as P;
}

/** @param path ends with the sign that comes before the name of a prop */
function converted(path: string, value: unknown, table: Table): unknown {
  if (typeof value !== "object" || value === null || isLate(value)) return value;
  if (Array.isArray(value))
    return value.map((one, index) => converted(`${path.slice(0, -1)}[${index}].`, one, table));
  const props: Record<string, unknown> = { ...value };
  const { "*": ofAll } = table;
  const units = ofAll
    ? Object.keys(props).map((key) => [key, ofAll] as const)
    : Object.entries(table);
  for (const [key, unit] of units) {
    if (!ofAll && key.endsWith("Ms")) takeTwin(path, props, key);
    else if (props[key] !== undefined) props[key] = amountOf(path + key, props[key], unit);
  }
  // A copy would lose the getters of props that a class implements.
  const isSame = Object.keys({ ...value, ...props }).every(
    (key) => props[key] === Reflect.get(value, key),
  );
  return isSame ? value : props;
}

function amountOf(what: string, value: unknown, unit: Table[string]): unknown {
  if (typeof unit === "object") return converted(`${what}.`, value, unit);
  // A program that runs without a type check may give a number, and is told that the unit is missing.
  if (typeof value !== "string" && typeof value !== "number") return value;
  return (unit === "size" ? Size : Duration).from(`${value}`, what);
}

function takeTwin(path: string, props: Record<string, unknown>, key: string): void {
  const twin = key.slice(0, -"Ms".length);
  const { [key]: ms, [twin]: time } = props;
  if (typeof ms === "string" && !isLate(ms) && Number.isNaN(Number(ms)))
    throw new Error(`${path}${key} takes a number of milliseconds; write ${twin}: "${ms}"`);
  if (time === undefined) return;
  if (ms !== undefined)
    throw new Error(`${path}${twin} and ${key} mean the same; keep only one of them`);
  props[key] = (amountOf(path + twin, time, "time") as Duration).toMilliseconds();
  Reflect.deleteProperty(props, twin);
}
