import { amountIn } from "./amount-text";
import { readSize } from "./generated/amounts";
import { checked, product } from "./late";

/** A size as text, such as `"512MiB"` or `"1.5GiB"`. Each prop that takes a `Size` takes this too. */
export type SizeText = `${number}${"MiB" | "GiB" | "TiB"}`;

/**
 * An amount of memory or disk space in mebibytes (1024 x 1024 bytes), the unit that Covey uses
 * everywhere. Props also take it as text: `memory: "512MiB"`.
 */
export class Size {
  private constructor(private readonly mebibytes: number) {}

  /** @throws RangeError unless `amount` is a whole number above zero */
  static mebibytes(amount: number): Size {
    return new Size(
      checked(
        amount,
        isWhole,
        () => new RangeError(`Size.mebibytes(${amount}): must be a whole number above zero`),
      ),
    );
  }

  /**
   * Fractions are allowed if the result is a whole number of mebibytes: `Size.gibibytes(0.5)`.
   * @throws RangeError otherwise
   */
  static gibibytes(amount: number): Size {
    return new Size(
      checked(
        product(amount, 1024),
        isWhole,
        () =>
          new RangeError(
            `Size.gibibytes(${amount}): must be above zero and a whole number of mebibytes`,
          ),
      ),
    );
  }

  /**
   * Reads a text such as `"512MiB"`.
   * @param what names the value in an error
   * @throws RangeError that gives the right spelling
   */
  static from(text: string, what = "the size"): Size {
    return new Size(amountIn(text, what, { read: readSize, maker: "Size.mebibytes" }));
  }

  toMebibytes(): number {
    return this.mebibytes;
  }

  toString(): string {
    return this.mebibytes % 1024 === 0 ? `${this.mebibytes / 1024} GiB` : `${this.mebibytes} MiB`;
  }
}

function isWhole(mebibytes: number): boolean {
  return Number.isInteger(mebibytes) && mebibytes > 0;
}
