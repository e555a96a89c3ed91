// Readers of single values. Each takes a node and its key, which messages name.
import { posix, resolve } from "node:path";
import type { Text } from "./model";
import { refusal, shown } from "./refusal";
import { lacksValue, literal, slice, textOf } from "./text";
import { type Node, textIn } from "./tree";

export type Read<T> = (node: Node, key: string) => T;

const MS_OF_UNIT = new Map(
  Object.entries({
    ns: 1e-6,
    us: 1e-3,
    µs: 1e-3,
    μs: 1e-3,
    ms: 1,
    s: 1000,
    m: 60_000,
    h: 3_600_000,
    d: 86_400_000,
    w: 604_800_000,
  }),
);

/** A plain string cannot carry a variable, so a required one must have its value. */
export const string: Read<string> = (node, key) => {
  const { text, parts } = textIn(node, key);
  const missing = parts.find(({ variable }) => variable?.state === "required")?.variable;
  if (missing)
    throw refusal(
      node.at,
      `${key} needs the variable ${missing.name}: set it in .env or in the shell`,
    );
  return text;
};

export function parsed<T>(rule: string, parse: (text: string) => T | undefined): Read<T> {
  return (node, key) => {
    const text = string(node, key);
    // No value of these kinds is long, and the patterns need not be quick on one that is.
    const value = text.length > 256 ? undefined : parse(text);
    if (value === undefined)
      throw refusal(node.at, `${key} is ${shown(textIn(node, key))}, but must be ${rule}`);
    return value;
  };
}

export const boolean = parsed("true or false", (text) => {
  if (/^(true|y|yes|on)$/i.test(text)) return true;
  return /^(false|n|no|off)$/i.test(text) ? false : undefined;
});

export const integer = parsed("a whole number", (text) =>
  /^[-+]?\d+$/.test(text) ? Number(text) : undefined,
);

export const count = parsed("a whole number from 0 up", (text) =>
  /^\d{1,15}$/.test(text) ? Number(text) : undefined,
);

export const decimal = parsed("a number such as 0.5", (text) =>
  /^(\d+\.?\d*|\.\d+)$/.test(text) ? Number(text) : undefined,
);

export const durationMs = parsed("a duration with units, such as 30s or 1m30s", (text) => {
  if (text === "0") return 0;
  let sum = 0;
  const rest = text.replace(/(\d+\.?\d*|\.\d+)([a-zµμ]+)/gy, (_, amount: string, unit: string) => {
    sum += Number(amount) * (MS_OF_UNIT.get(unit) ?? NaN);
    return "";
  });
  return text === "" || rest !== "" || Number.isNaN(sum) ? undefined : Math.round(sum * 1e6) / 1e6;
});

/** Docker counts in powers of 1024, however the unit is spelled. */
export function bytesIn(text: string): number | undefined {
  if (text === "-1") return -1;
  const [, amount, unit = ""] =
    /^(\d+\.?\d*(?:e\+\d+)?|\.\d+) ?(?:([kmgtp])(?:i?b)?|b)?$/.exec(text.toLowerCase()) ?? [];
  if (amount === undefined) return undefined;
  return Math.floor(Number(amount) * 1024 ** (unit === "" ? 0 : "kmgtp".indexOf(unit) + 1));
}

export const bytes = parsed("a size such as 512m or 2gb", bytesIn);

/** YAML has already made a number of `0440`, while the string "0440" is still octal. */
export const fileMode: Read<number> = (node, key) =>
  node.kind === "number"
    ? count(node, key)
    : parsed("an octal mode such as 0440", (text) =>
        /^(0o)?[0-7]+$/.test(text) ? parseInt(text.replace("o", ""), 8) : undefined,
      )(node, key);

export function oneOf<const T extends string>(...choices: T[]): Read<T> {
  return parsed(`one of ${choices.join(", ")}`, (text) =>
    choices.find((choice) => choice === text),
  );
}

function isWindowsPath(text: string): boolean {
  return /^([A-Za-z]:|\\\\)/.test(text);
}

/** True if the path does not depend on the folder of the project. */
export function isAnchored({ text, parts }: Text): boolean {
  return (
    /^[/~]/.test(text) || isWindowsPath(text) || (parts[0] !== undefined && lacksValue(parts[0]))
  );
}

/** A path on the host. One with a variable that has no value keeps that variable. */
export const hostPath: Read<Text> = (node, key) => {
  const path = textIn(node, key);
  const home = path.text.startsWith("~") ? node.scope.lookUp("HOME")?.value.text : undefined;
  if (home === undefined && isAnchored(path)) return path;
  const base = home ?? node.scope.directory;
  const rest = slice(path, /^(~\/?|\.\/)?/.exec(path.text)?.[0].length ?? 0);
  if (rest.parts.some(lacksValue)) return textOf([{ text: `${base}/` }, ...rest.parts], path.at);
  return literal(resolve(base, `./${rest.text}`), path.at);
};

export function cleanPath(path: string): string {
  return posix.normalize(path).replace(/(?<=.)\/$/, "");
}
