import { Command } from "commander";
import * as fc from "fast-check";
import { Duration } from "../../../constructs/src/duration";
import { Size } from "../../../constructs/src/size";
import { someOf } from "../../test/share";
import { compatCommands } from "../compat/commands";
import { readMoment } from "../contract/text/moments";
import { registerCommands } from "./commands";
import { amounts, durationOption, pastTime, pointInTime } from "./flag-values";

const runs = { numRuns: someOf(5000) };
const nowMs = Date.parse("2027-03-05T18:00:00Z");

/** People might type these numbers and units, and some are wrong. */
const typed = fc
  .array(
    fc.tuple(
      fc.constantFrom("0", "1", "30", "1.5", ".5", "0.57", "2048", "-1", "1,5", "1e3", ""),
      fc.constantFrom("", " "),
      fc.constantFrom(..."ms s m min h Hours d M w MiB Gi gib KiB TiB MB G".split(" "), ""),
    ),
    { minLength: 1, maxLength: 3 },
  )
  .map((parts) => parts.flat().join(""));

/** The value, or the flaw and the advice that follow the text in the error. */
function outcomeOf(text: string, read: () => unknown): unknown {
  try {
    return read();
  } catch (error) {
    return (error as Error).message.split(`${JSON.stringify(text)}, `)[1]?.replace(/\.$/, "");
  }
}

const secondsIn = (text: string, most = "100000d"): unknown =>
  durationOption("--wait", "", { most }).parseArg?.(text, undefined);

describe("props, flags and the console have one grammar", () => {
  afterEach(() => jest.restoreAllMocks());

  it("for lengths of time, but a flag takes a number alone for seconds", async () => {
    jest.spyOn(Date, "now").mockReturnValue(nowMs);
    const seen = new Set<string>();
    const isAlike = (text: string): void => {
      const ofProp = outcomeOf(text, () => Duration.from(text).toMilliseconds());
      const ms = typeof ofProp === "number" ? ofProp : undefined;
      seen.add(typeof ofProp);
      const ofFlag = outcomeOf(text, () => Math.round(Number(secondsIn(text)) * 1000));
      const isBare = /^\s*\d*\.?\d+\s*$/.test(text);
      expect(ofFlag).toBe(isBare ? Math.round(Number(text) * 1000) : ofProp);
      const sinceMs = ms === undefined ? undefined : Math.max(0, nowMs - ms);
      const ofConsole = readMoment(text, { nowMs, timeZone: "Asia/Tokyo" });
      expect("value" in ofConsole ? ofConsole.value : undefined).toBe(sinceMs);
      const since = outcomeOf(text, () => Date.parse(pointInTime(text)));
      expect(typeof since === "number" ? since : undefined).toBe(sinceMs);
    };
    await fc.assert(fc.property(typed, isAlike), runs);
    expect([...seen].sort()).toEqual(["number", "string"]);
  });

  it("for sizes", async () => {
    const seen = new Set<string>();
    const isAlike = (text: string): void => {
      // A comma ends an amount.
      fc.pre(text !== "" && !text.includes(","));
      const ofProp = outcomeOf(text, () => Size.from(text).toMebibytes());
      seen.add(typeof ofProp);
      expect(outcomeOf(text, () => amounts(`memory=${text}`)["memMiB"])).toBe(ofProp);
      expect(outcomeOf(text, () => amounts(`cpus=1,disk=${text}`)["diskMiB"])).toBe(ofProp);
    };
    await fc.assert(fc.property(typed, isAlike), runs);
    expect([...seen].sort()).toEqual(["number", "string"]);
  });
});

it("every flag that reads its time takes units, and none asks for seconds", () => {
  const program = new Command("covey");
  registerCommands(program, compatCommands);
  const optionsOf = (one: Command): Command["options"] => [
    ...one.options,
    ...one.commands.flatMap(optionsOf),
  ];
  const all = optionsOf(program);
  expect(all.filter(({ flags }) => /<(seconds|minutes|ms)>/.test(flags))).toEqual([]);
  const timed = all.filter((one) => one.flags.endsWith("<time>") && one.parseArg !== undefined);
  for (const one of timed) expect(() => one.parseArg?.<unknown>("1m 30.5s", 0)).not.toThrow();
  expect([...new Set(timed.map(({ long }) => long))].sort()).toEqual(
    "--deadline --max-wait --since --timeout --until --wait".split(" "),
  );
});

it("names the limit of a time in a form that the flag takes", () => {
  expect(() => secondsIn("7201", "2h")).toThrow('It is "7201", but must be at most 2h.');
  expect(secondsIn("2h", "2h")).toBe(7200);
});

it("takes a date alone for that day in UTC, in which the answers show their times", () => {
  expect(pointInTime("2026-03-01")).toBe("2026-03-01T00:00:00.000Z");
  expect(pointInTime("2026-03-01 14:05")).toBe(new Date(2026, 2, 1, 14, 5).toISOString());
});

it("refuses a beginning in the future, and takes the form that it advises", () => {
  const now = jest.spyOn(Date, "now").mockReturnValue(new Date(2027, 2, 5, 6, 50).getTime());
  for (const text of ["23:00", "2222-01-01"])
    expect(() => pastTime(text)).toThrow(/in the future .* as in "2027-03-04 23:00"/);
  expect(pastTime("2027-03-04 23:00")).toBe(new Date(2027, 2, 4, 23).toISOString());
  for (const text of ["now", "06:52"]) expect(pastTime(text)).toBe(pointInTime(text));
  now.mockRestore();
});

it("takes amounts by the names of the API, too", () => {
  expect(amounts("cpus=0.5, memMiB=4096,diskMiB=20GiB,gpus=0")).toEqual({
    cpus: 0.5,
    memMiB: 4096,
    diskMiB: 20_480,
    gpus: 0,
  });
});
