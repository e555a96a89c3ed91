import { amountIn } from "./amount-text";
import { readDuration } from "./generated/amounts";
import { checked, product, whenKnown } from "./late";

/** A time as text, such as `"30s"` or `"1h30m"`. Each prop that takes a `Duration` takes this too. */
export type DurationText =
  | `${number}${"ms" | "s" | "m" | "h" | "d"}`
  | `${number}${"m" | "h" | "d"}${number}${"s" | "m" | "h"}`
  | `${number}${"h" | "d"}${number}${"m" | "h"}${number}${"s" | "m"}`;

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
    return new Duration(amountIn(text, what, { read: readDuration, maker: "Duration.seconds" }));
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
