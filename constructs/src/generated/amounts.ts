// Copied from agent/src/model/amounts.ts by scripts/generate-constructs.ts; `npm run generate` makes it anew.
/**
 * The one grammar of lengths of time and of sizes, for props, flags and the console. This file imports
 * nothing, because `npm run generate` copies it to the constructs, which are published without the agent.
 */

/** A flaw continues the sentence `NAME is "TEXT", `, and says what to write. */
export type Reading = { readonly value: number } | { readonly flaw: string };

interface Part {
  readonly amount: number;
  /** As it is written. It is empty if there is none. */
  readonly unit: string;
}

/** `M` is missing, because it may mean months. */
const timeUnits: readonly (readonly [RegExp, number])[] = [
  [/^(ms|msecs?|milliseconds?)$/i, 1],
  [/^(s|secs?|seconds?)$/i, 1000],
  [/^m$/, 60_000],
  [/^(mins?|minutes?)$/i, 60_000],
  [/^(h|hrs?|hours?)$/i, 3_600_000],
  [/^(d|days?)$/i, 86_400_000],
];

const mebibytesIn: Readonly<Record<string, number>> = { K: 1 / 1024, M: 1, G: 1024, T: 1024 ** 2 };

/** The whole milliseconds of a text such as `30s`, `1.5h` or `1h 30m`. */
export function readDuration(text: string): Reading {
  const parts = partsOf(text);
  if (parts.length === 0) return unreadable(text, '"30s", "1.5h" or "1h30m"');
  let exact = 0;
  for (const { amount, unit } of parts) {
    if (unit === "") {
      const [seconds, minutes] = ["s", "m"].map((one) => `"${text.trim()}${one}"`);
      const advice = `write ${seconds} for seconds, or ${minutes} for minutes`;
      return { flaw: `but ${amount} has no unit; ${advice}` };
    }
    const [, unitMs] = timeUnits.find(([name]) => name.test(unit)) ?? [];
    if (unitMs === undefined)
      return { flaw: `but '${unit}' is no unit of time; use ms, s, m, h or d` };
    exact += amount * unitMs;
  }
  // 0.57 * 1000 is slightly less than 570.
  const ms = Number(exact.toFixed(6));
  if (ms > Number.MAX_SAFE_INTEGER) return tooLarge;
  if (Number.isInteger(ms)) return { value: ms };
  return { flaw: `but must be a whole number of milliseconds; write "${Math.ceil(ms)}ms"` };
}

/** The whole mebibytes, at least one, of a text such as `512MiB` or `1.5Gi`. */
export function readSize(text: string): Reading {
  const [part, ...more] = partsOf(text);
  const [all, prefix = "M", binary] =
    /^(?:([KMGT])(I?)B?)?$/.exec(part?.unit.toUpperCase() ?? "") ?? [];
  if (!part || more.length > 0 || all === undefined)
    return unreadable(text, '"512MiB" or "1.5GiB"');
  const mebibytes = part.amount * (mebibytesIn[prefix] ?? 1);
  if (mebibytes > Number.MAX_SAFE_INTEGER) return tooLarge;
  const cause = flawOfSize(part.unit, binary === "I", mebibytes);
  return cause === undefined
    ? { value: mebibytes }
    : { flaw: `${cause}; write "${nextSize(mebibytes)}"` };
}

function flawOfSize(unit: string, isBinary: boolean, mebibytes: number): string | undefined {
  if (unit === "") return "which has no unit";
  if (!isBinary) return `but ${unit} means a power of 1000 to some programs and of 1024 to others`;
  if (Number.isInteger(mebibytes) && mebibytes > 0) return undefined;
  return "but must be a whole number of MiB above zero";
}

/** The text of the next size that Covey takes. */
function nextSize(mebibytes: number): string {
  const whole = Math.max(1, Math.ceil(mebibytes));
  return whole >= 1024 && whole % 256 === 0 ? `${whole / 1024}GiB` : `${whole}MiB`;
}

/** `"1h 30m"` has two parts. A text that is anything else than numbers and units has none. */
function partsOf(text: string): readonly Part[] {
  const trimmed = text.trim();
  const found = [...trimmed.matchAll(/(\d+(?:\.\d+)?|\.\d+)\s*(?:([a-z]+)\s*|$)/giy)];
  if (found.map(([all]) => all).join("") !== trimmed) return [];
  return found.map(([, amount, unit = ""]) => ({ amount: Number(amount), unit }));
}

const tooLarge = { flaw: "which is too large to count exactly" };

function unreadable(text: string, examples: string): Reading {
  const number = /^\s*-/.test(text) ? "a number without a sign" : "a number";
  return { flaw: `but must be ${number} and its unit, such as ${examples}` };
}
