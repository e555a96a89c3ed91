/**
 * Covey's own programs would fill a plan with thousands of lines. So Terraform gets them as sensitive
 * values, which it does not print, and the plan shows their digest (docs/decisions/0139).
 */
import { createHash } from "node:crypto";
import { resolve, sep } from "node:path";
import { type IResolvable, Token } from "./engine";
import { literal } from "./literal";

const begin = "${sensitive(";

/** Whether the file or folder is a part of this package. */
export function isOwnProgram(path: string): boolean {
  return resolve(path).startsWith(__dirname + sep);
}

/**
 * As `literal`, but a plan prints `(sensitive value)` in place of the text: for a program that is a
 * word of a command. A text with late values or control characters stays printed.
 */
export function unprinted(text: string): string {
  const isPlain = !Token.isUnresolved(text) && !/[^\P{Cc}\n\t]/u.test(text);
  return isPlain ? sensitive(literal(text)) : literal(text);
}

/** A value that a plan does not print. It has no late values, and its texts have passed `literal`. */
export class Unprinted implements IResolvable {
  readonly creationStack = [];

  constructor(readonly value: object) {}

  resolve(): string {
    return sensitive(this.value);
  }

  toString(): string {
    return this.resolve();
  }
}

/** Terraform's expressions write texts, lists and objects as JSON does. */
function sensitive(value: string | object): string {
  return `${begin}${JSON.stringify(value)})}`;
}

/** @param attributes each may be unprinted, or a list with unprinted elements */
export function programDigestOf(...attributes: readonly unknown[]): { programDigest?: string } {
  const texts = attributes
    .flat()
    .map((one) => (one instanceof Unprinted ? one.resolve() : one))
    .filter((one) => typeof one === "string" && one.startsWith(begin));
  if (texts.length === 0) return {};
  return { programDigest: createHash("sha256").update(texts.join()).digest("hex").slice(0, 12) };
}
