import { Op, Token, Tokenization } from "./engine";
import type { IResolvable } from "./engine";

/**
 * A value that Terraform knows only when it plans or applies: attributes of other resources,
 * variables, and everything that follows from
 * them. The engine represents late texts, numbers, lists and maps by codes; only booleans have this
 * type.
 */
export type Late = IResolvable;

/** Matches Terraform's templates, `${...}` and `%{...}`, but not the escaped `$${` and `%%{`. */
const template = /(?<!\$)\$\{|(?<!%)%\{/;
/** Matches the code of a late number in a text: `-8.109562212591391e+298`. */
const writtenNumber = /-\d(?:\.\d+)?e\+\d{3}/g;

/** Whether the value, or a part of the text, is known only when Terraform runs. */
export function isLate(value: unknown): boolean {
  return Token.isUnresolved(value) || (typeof value === "string" && isLateText(value));
}

function isLateText(text: string): boolean {
  return template.test(text) || lateNumbers(text).length > 0;
}

/** The codes of late numbers, as the text contains them. */
export function lateNumbers(text: string): readonly string[] {
  const found = text.match(writtenNumber) ?? [];
  return found.filter((one) => Tokenization.reverseNumber(Number(one)) !== undefined);
}

/**
 * Checks a value. Every check goes through here, because a late value cannot be checked yet; the
 * provider checks it once it is known.
 * @throws the error of `refusal` if the value is known and wrong
 */
export function checked<T>(value: T, isRight: (value: T) => boolean, refusal: () => Error): T {
  if (!isLate(value) && !isRight(value)) throw refusal();
  return value;
}

/** Applies `use` to a known value, and returns a late one unchanged. */
export function whenKnown<T, R>(value: T, use: (value: T) => R): R {
  return isLate(value) ? (value as unknown as R) : use(value);
}

/** The known values, which can be compared. */
export function knownOf<T>(values: readonly T[]): readonly T[] {
  return values.filter((one) => !isLate(one));
}

/** Multiplies an amount that may be known only when Terraform runs. */
export function product(amount: number, factor: number): number {
  return isLate(amount) ? Token.asNumber(Op.mul(amount, factor)) : amount * factor;
}

/**
 * A copy of the list; empty if there is none.
 * @throws TypeError for a text, which a program without a type check may give, and which would fall into letters
 */
export function listOf<T>(prop: string, values: readonly T[] = []): T[] {
  return whenKnown(values, (known) => {
    if (typeof known === "object") return [...known];
    throw new TypeError(
      `${prop} is ${JSON.stringify(known)}, but must be a list: put its items in brackets, as in ["one"] or ["one", "two"]`,
    );
  });
}

/** A copy of the map; empty if there is none. */
export function mapOf<T extends object>(values?: T): T {
  return whenKnown(values ?? ({} as T), (known) => ({ ...known }));
}

/** Copies a list of objects. */
export function itemsOf<T extends object>(values: readonly T[]): T[] {
  return whenKnown(values, (known) => known.map((one) => mapOf(one)));
}

/** Whether a list or map has elements, or may have some because it is late. */
export function holdsAny(values: object): boolean {
  return isLate(values) || Object.keys(values).length > 0;
}
