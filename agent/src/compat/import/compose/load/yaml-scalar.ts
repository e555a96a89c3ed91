// Compose reads YAML with go-yaml and prints numbers with Go's %v. A container sees the result, so
// `0777` is 511 and `1.10` is 1.1, while `yes` and `22:22` stay as they are. A date stays
// too, although Compose appends " 00:00:00 +0000 UTC" to it.
import type { Scalar } from "./tree";

const INTEGER = /^([-+]?)(0[xX][\da-fA-F]+|0[oO]?[0-7]+|0[bB][01]+|0|[1-9]\d*)$/;
const FLOAT = /^[-+]?(\.\d+|\d+(\.\d*)?)([eE][-+]?\d+)?$/;

/** The type and the text of a value without quotes. */
export function plainScalar(source: string): { kind: Scalar["kind"]; text: string } {
  if (/^(|~|null|Null|NULL)$/.test(source)) return { kind: "null", text: "" };
  if (/^(true|True|TRUE|false|False|FALSE)$/.test(source))
    return { kind: "boolean", text: source.toLowerCase() };
  const digits = /^([-+\d]|\.\d)/.test(source) ? source.replaceAll("_", "") : "";
  const number = integerIn(digits) ?? floatIn(digits);
  return number === undefined ? { kind: "string", text: source } : { kind: "number", text: number };
}

function integerIn(source: string): string | undefined {
  const [, sign, digits] = INTEGER.exec(source) ?? [];
  if (digits === undefined || digits.length > 80) return undefined;
  const size = BigInt(digits.replace(/^0(?=\d)/, "0o"));
  const value = sign === "-" ? -size : size;
  return value >= -(2n ** 63n) && value < 2n ** (sign === "" ? 64n : 63n)
    ? String(value)
    : undefined;
}

function floatIn(source: string): string | undefined {
  const value = Number(source);
  if (!FLOAT.test(source) || !Number.isFinite(value)) return undefined;
  if (Object.is(value, -0)) return "-0";
  const [mantissa = "", exponent = ""] = value.toExponential().split("e");
  if (Number(exponent) >= -4 && Number(exponent) < 6) return String(value);
  return `${mantissa}e${exponent.charAt(0)}${exponent.slice(1).padStart(2, "0")}`;
}
