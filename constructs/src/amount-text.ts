/** Adds the values that are known only at the deploy to the grammar of sizes and times. */
import type { Reading } from "./generated/amounts";
import { isLate, lateNumbers, product } from "./late";

interface Kind {
  readonly read: (text: string) => Reading;
  /** The method that takes a number. */
  readonly maker: string;
}

/** This amount is whole in every unit, also in KiB. */
const standIn = 1024;

/**
 * @param what names the value in an error
 * @throws Error that says what to write
 */
export function amountIn(text: string, what: string, { read, maker }: Kind): number {
  if (isLate(text)) {
    const [late = ""] = lateNumbers(text);
    const unit = text.slice(late.length);
    const isNumberAndUnit = text.startsWith(late) && /^\s*[a-z]+\s*$/i.test(unit);
    const reading = read(`${standIn}${unit}`);
    if (isNumberAndUnit && "value" in reading)
      return product(Number(late), reading.value / standIn);
    throw new Error(
      `${what} is a text that is known only at the deploy; give its number, as in ${maker}(variable.numberValue)`,
    );
  }
  const reading = read(text);
  if ("value" in reading) return reading.value;
  throw new RangeError(`${what} is ${JSON.stringify(text)}, ${reading.flaw}`);
}
