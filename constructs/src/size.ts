import { partsOf, unreadable } from "./amount-text";
import { checked, isLate, product } from "./late";

/** A size as text, such as `"512MiB"` or `"1.5GiB"`. Each prop that takes a `Size` takes this too. */
export type SizeText = `${number}${"MiB" | "GiB" | "TiB"}`;

const mebibytesIn: Readonly<Record<string, number>> = { K: 1 / 1024, M: 1, G: 1024, T: 1024 ** 2 };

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
    const [part, ...more] = partsOf(text);
    const [, prefix = "M", binary] =
      /^(?:([KMGT])(I?)B?)?$/.exec(part?.unit.toUpperCase() ?? "?") ?? [];
    if (!part || more.length > 0 || (part.unit !== "" && binary === undefined))
      throw unreadable(what, text, '"512MiB" or "1.5GiB"', "Size.mebibytes");
    const mebibytes = product(part.amount, mebibytesIn[prefix] ?? 1);
    const cause = flawOf(part.unit, binary === "I", mebibytes);
    if (cause === undefined) return new Size(mebibytes);
    throw new RangeError(
      `${what} is ${JSON.stringify(text)}, ${cause}; write "${nearest(mebibytes, prefix)}"`,
    );
  }

  toMebibytes(): number {
    return this.mebibytes;
  }

  toString(): string {
    return this.mebibytes % 1024 === 0 ? `${this.mebibytes / 1024} GiB` : `${this.mebibytes} MiB`;
  }
}

function flawOf(unit: string, isBinary: boolean, mebibytes: number): string | undefined {
  if (unit === "") return "which has no unit";
  if (!isBinary) return `but ${unit} means a power of 1000 to some programs and of 1024 to others`;
  if (isLate(mebibytes) || isWhole(mebibytes)) return undefined;
  return "but must be a whole number of MiB above zero";
}

/** The text of the next size that Covey takes. */
function nearest(mebibytes: number, prefix: string): string {
  if (isLate(mebibytes)) return `\${NUMBER}${prefix}iB`;
  const whole = Math.max(1, Math.ceil(mebibytes));
  return whole >= 1024 && whole % 256 === 0 ? `${whole / 1024}GiB` : `${whole}MiB`;
}

function isWhole(mebibytes: number): boolean {
  return Number.isInteger(mebibytes) && mebibytes > 0;
}
