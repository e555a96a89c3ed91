import { App, TerraformStack, TerraformVariable } from "cdktf";
import * as fc from "fast-check";
import { Duration, Size } from "./index";

const seeded = { seed: 1, numRuns: 1000 };
const mebibytes = (text: string): number => Size.from(text).toMebibytes();
const ms = (text: string): number => Duration.from(text).toMilliseconds();
const space = fc.constantFrom("", " ");

/** What people might type: mostly digits and the letters of units. */
const typed = fc
  .array(
    fc.constantFrom(..."0 1 5 12 1024 . , - + e M G K T i B b MiB GiB m s h d ms".split(" "), " "),
    { maxLength: 6 },
  )
  .map((pieces) => pieces.join(""));

describe("a size as text", () => {
  it.each([
    ["512MiB", 512],
    ["512 MiB", 512],
    [" 512mib\n", 512],
    ["512Mi", 512],
    ["1.5GiB", 1536],
    [".5Gi", 512],
    ["2TiB", 2_097_152],
    ["2048KiB", 2],
  ])("reads %j", (text, amount) => {
    expect(mebibytes(text)).toBe(amount);
  });

  it.each([
    ["512M", 'M means a power of 1000 to some programs and of 1024 to others; write "512MiB"'],
    ["512mb", 'write "512MiB"'],
    ["512MB ", 'write "512MiB"'],
    ["1.5G", 'write "1.5GiB"'],
    ["512", 'has no unit; write "512MiB"'],
    ["0.1GiB", 'a whole number of MiB above zero; write "103MiB"'],
    ["0MiB", 'above zero; write "1MiB"'],
    ["-1GiB", "a number without a sign"],
    ["1,5GiB", 'a number and its unit, such as "512MiB" or "1.5GiB"'],
    ["1GiB512MiB", "a number and its unit"],
    ["30s", "a number and its unit"],
    ["lots", 'the size is "lots", but must be a number and its unit'],
    ["", "a number and its unit"],
  ])("refuses %j with: %s", (text, message) => {
    expect(() => mebibytes(text)).toThrow(message);
  });

  it("reads what a size prints, and any number of quarters of a GiB", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 2 ** 30 }), space, (amount, gap) => {
        expect(mebibytes(Size.mebibytes(amount).toString())).toBe(amount);
        expect(mebibytes(`${amount / 4}${gap}GiB`)).toBe(amount * 256);
      }),
      seeded,
    );
  });
});

describe("a time as text", () => {
  it.each([
    ["30s", 30_000],
    ["0s", 0],
    ["250ms", 250],
    ["0.57s", 570],
    ["1h30m", 5_400_000],
    ["1h 30m 5s", 5_405_000],
    ["1.5 h", 5_400_000],
    ["5min", 300_000],
    ["2 Days", 172_800_000],
  ])("reads %j", (text, amount) => {
    expect(ms(text)).toBe(amount);
  });

  it.each([
    ["90", '90 has no unit; write "90s" for seconds, or "90m" for minutes'],
    ["1h30", '30 has no unit; write "1h30s" for seconds, or "1h30m" for minutes'],
    ["1M", "'M' is no unit of time; use ms, s, m, h or d"],
    ["2w", "'w' is no unit of time"],
    ["0.5ms", 'a whole number of milliseconds; write "1ms"'],
    ["-5s", "a number without a sign"],
    ["01:30", 'a number and its unit, such as "30s"'],
    ["1 2s", "a number and its unit"],
    ["soon", 'the time is "soon"'],
  ])("refuses %j with: %s", (text, message) => {
    expect(() => ms(text)).toThrow(message);
  });

  it("is the sum of its parts", async () => {
    const unitMs = { d: 86_400_000, h: 3_600_000, m: 60_000, s: 1000, ms: 1 };
    const part = fc.tuple(fc.nat(9999), space, fc.constantFrom(...Object.entries(unitMs)));
    await fc.assert(
      fc.property(fc.array(part, { minLength: 1, maxLength: 5 }), space, (parts, between) => {
        const text = parts.map(([amount, gap, [unit]]) => `${amount}${gap}${unit}`).join(between);
        expect(ms(text)).toBe(parts.reduce((sum, [amount, , [, one]]) => sum + amount * one, 0));
      }),
      seeded,
    );
  });
});

describe.each([
  ["size", mebibytes, 1],
  ["time", ms, 0],
])("any text as a %s", (kind, read, least) => {
  it("gives a whole number, or an error that shows the text and whose advice works", async () => {
    const outcomes = new Set<string>();
    const outcomeOf = (text: string): string => {
      let amount: number;
      try {
        amount = read(text);
      } catch (error) {
        const { message } = error as Error;
        expect(message).toContain(`the ${kind} is ${JSON.stringify(text)}, `);
        const [, advice] = /write "([^"]+)"/.exec(message) ?? [];
        if (advice === undefined) return "refused";
        // A text with two flaws needs two steps.
        expect(outcomeOf(advice)).not.toBe("refused");
        return "advised";
      }
      expect(Number.isInteger(amount) && amount >= least).toBe(true);
      return "read";
    };
    await fc.assert(
      fc.property(fc.oneof(typed, typed, fc.string()), (text) => {
        fc.pre(!/[$%]\{/.test(text));
        outcomes.add(outcomeOf(text));
      }),
      { ...seeded, numRuns: 5000 },
    );
    expect([...outcomes].sort()).toEqual(["advised", "read", "refused"]);
  });

  it("refuses a number that is too large to count", () => {
    expect(() => read(`${"9".repeat(30)}${kind === "size" ? "MiB" : "s"}`)).toThrow("too large");
  });

  it("says what to write for a text that is known only later", () => {
    const { stringValue } = new TerraformVariable(new TerraformStack(new App(), "stack"), "v", {});
    expect(() => read(stringValue)).toThrow(/known only at the deploy; .*variable\.numberValue/);
  });
});
