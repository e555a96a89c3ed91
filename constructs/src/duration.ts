import { partsOf, unreadable } from "./amount-text";
import { checked, isLate, product, whenKnown } from "./late";

/** A time as text, such as `"30s"` or `"1h30m"`. Each prop that takes a `Duration` takes this too. */
export type DurationText =
  | `${number}${"ms" | "s" | "m" | "h" | "d"}`
  | `${number}${"m" | "h" | "d"}${number}${"s" | "m" | "h"}`
  | `${number}${"h" | "d"}${number}${"m" | "h"}${number}${"s" | "m"}`;

/** `M` is missing, because it may mean months. */
const units: readonly (readonly [RegExp, number])[] = [
  [/^(ms|msecs?|milliseconds?)$/i, 1],
  [/^(s|secs?|seconds?)$/i, 1000],
  [/^m$/, 60_000],
  [/^(mins?|minutes?)$/i, 60_000],
  [/^(h|hrs?|hours?)$/i, 3_600_000],
  [/^(d|days?)$/i, 86_400_000],
];

/**
 * A length of time. Fractions are allowed if the result has whole milliseconds. Props also take it as
 * text: `timeout: "30s"`.
 */
export class Duration {
  private constructor(private readonly milliseconds: number) {}

  static milliseconds(amount: number): Duration {
    return Duration.of(amount, "milliseconds", 1);
  }

  static seconds(amount: number): Duration {
    return Duration.of(amount, "seconds", 1000);
  }

  static minutes(amount: number): Duration {
    return Duration.of(amount, "minutes", 60_000);
  }

  static hours(amount: number): Duration {
    return Duration.of(amount, "hours", 3_600_000);
  }

  /** A day has 24 hours. */
  static days(amount: number): Duration {
    return Duration.of(amount, "days", 86_400_000);
  }

  /**
   * Reads a text such as `"30s"` or `"1h30m"`.
   * @param what names the value in an error
   * @throws RangeError that gives the right spelling
   */
  static from(text: string, what = "the time"): Duration {
    const parts = partsOf(text);
    if (parts.length === 0)
      throw unreadable(what, text, '"30s", "1.5h" or "1h30m"', "Duration.seconds");
    const refusal = (cause: string): Error =>
      new RangeError(`${what} is ${JSON.stringify(text)}, ${cause}`);
    const each = parts.map(({ amount, unit }) => {
      const [, unitMs] = units.find(([name]) => name.test(unit)) ?? [];
      if (unitMs !== undefined) return product(amount, unitMs);
      if (unit !== "") throw refusal(`but '${unit}' is no unit of time; use ms, s, m, h or d`);
      const [seconds, minutes] = ["s", "m"].map((one) => `"${text.trim()}${one}"`);
      throw refusal(
        `but ${amount} has no unit; write ${seconds} for seconds, or ${minutes} for minutes`,
      );
    });
    const ms = rounded(each.reduce((sum, one) => sum + one));
    if (isLate(ms) || Number.isInteger(ms)) return new Duration(ms);
    throw refusal(`but must be a whole number of milliseconds; write "${Math.ceil(ms)}ms"`);
  }

  /** @throws RangeError if the amount is negative or has parts of a millisecond */
  private static of(amount: number, unit: string, unitMs: number): Duration {
    const ms = rounded(product(amount, unitMs));
    const refusal = (): Error =>
      new RangeError(
        `Duration.${unit}(${amount}): must be 0 or more, and a whole number of milliseconds`,
      );
    return new Duration(checked(ms, (known) => Number.isInteger(known) && known >= 0, refusal));
  }

  toMilliseconds(): number {
    return this.milliseconds;
  }
}

/** 0.57 * 1000 is slightly less than 570. */
function rounded(ms: number): number {
  return whenKnown(ms, (exact) => Number(exact.toFixed(6)));
}
