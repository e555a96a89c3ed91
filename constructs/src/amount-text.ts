/** What the texts of sizes and times have in common: a number, and the unit behind it. */
import { isLate, lateNumbers } from "./late";

export interface Part {
  /** It may be known only later. */
  readonly amount: number;
  /** As it is written. It is empty if there is none. */
  readonly unit: string;
}

/** `"1h 30m"` has two parts. A text that is anything else than numbers and units has none. */
export function partsOf(text: string): readonly Part[] {
  const [late] = lateNumbers(text);
  if (late !== undefined) {
    const unit = text.slice(late.length).trim();
    return text.startsWith(late) && /^[a-z]+$/i.test(unit) ? [{ amount: Number(late), unit }] : [];
  }
  const trimmed = text.trim();
  const found = [...trimmed.matchAll(/(\d+(?:\.\d+)?|\.\d+)\s*(?:([a-z]+)\s*|$)/giy)];
  if (found.map(([all]) => all).join("") !== trimmed) return [];
  return found.map(([, amount, unit = ""]) => ({ amount: Number(amount), unit }));
}

/** The error for a text without parts. `examples` are right texts, and `maker` takes a number. */
export function unreadable(what: string, text: string, examples: string, maker: string): Error {
  if (isLate(text))
    return new Error(
      `${what} is a text that is known only at the deploy; give its number, as in ${maker}(variable.numberValue)`,
    );
  return new RangeError(
    `${what} is ${JSON.stringify(text)}, but must be ${/^\s*-/.test(text) ? "a number without a sign" : "a number"} and its unit, such as ${examples}`,
  );
}
