import * as fc from "fast-check";
import { someOf } from "../../../test/share";
import { localTime } from "../../lib/calendar/local-time";
import { readZonedTime } from "../../lib/calendar/zoned-time";
import { momentExamples, readMoment } from "./moments";

const nowMs = Date.parse("2027-03-05T23:30:00Z");
const read = (text: string, timeZone = "Europe/Berlin") => readMoment(text, { nowMs, timeZone });
const runs = { numRuns: someOf(1000) };
const moment = fc.integer({ min: 1e12, max: 4e12 });
const zone = fc.constantFrom("UTC", "Europe/Berlin", "America/St_Johns", "Asia/Kathmandu");

it.each([
  ["1h30m", "2027-03-05T22:00:00Z"],
  ["Now", "2027-03-05T23:30:00Z"],
  ["1.5h", "2027-03-05T22:00:00Z"],
  [" 2 Days ago ", "2027-03-03T23:30:00Z"],
  ["999999d", "1970-01-01T00:00:00Z"],
  ["0:05", "2027-03-05T23:05:00Z"],
  ["00:05:07Z", "2027-03-06T00:05:07Z"],
  ["2028-02-29", "2028-02-28T23:00:00Z"],
  ["2026-03-01 9:05", "2026-03-01T08:05:00Z"],
  ["2026-03-01T14:05:00.123456789+02:00", "2026-03-01T12:05:00.123Z"],
  ["2026-03-01T14:05:00,5+00:00", "2026-03-01T14:05:00.500Z"],
  ["2026-03-01 14:05:00 -0330", "2026-03-01T17:35:00Z"],
  ["2026-03-01 14:05 America/New_York", "2026-03-01T19:05:00Z"],
])("'%s', typed in Berlin after midnight, is %s", (text, meant) => {
  expect(read(text)).toEqual({ value: Date.parse(meant) });
});

it.each(["", "5", "3 months", "1M", "ago", "25:00", "Jan 3 18:00", "2026-03-01 14:05 BST"])(
  "refuses '%s', and each example that it gives is a time",
  (text) => {
    expect(read(text)).toEqual({ flaw: `but must be a time such as ${momentExamples}` });
    for (const example of momentExamples.split(/, | or /))
      expect(read(example)).toHaveProperty("value");
  },
);

it("takes exactly the days that the calendar has", async () => {
  const [month, day] = [fc.integer({ min: 0, max: 13 }), fc.integer({ min: 27, max: 32 })];
  const rest = fc.constantFrom("", "T00:00:00Z", " 00:00", " 00:00 UTC");
  await fc.assert(
    fc.property(fc.tuple(fc.integer({ min: 2020, max: 2104 }), month, day), rest, (date, time) => {
      const text = date.map((one) => `${one}`.padStart(2, "0")).join("-");
      const value = Date.UTC(date[0], date[1] - 1, date[2]);
      const exists = new Date(value).toISOString().startsWith(text);
      expect(read(`${text}${time}`, "UTC")).toEqual(
        exists ? { value } : { flaw: `but the calendar has no day ${text}` },
      );
    }),
    runs,
  );
});

it("reads in every zone what Covey prints, and what a restore takes", async () => {
  const spelling = fc.constantFrom<(text: string) => string>(
    (text) => text,
    (text) => text.replace("T", " ").replace(/([+-]\d\d):(\d\d)$/, " $1$2"),
    (text) => text.replace(/:00$/, ""),
  );
  await fc.assert(
    fc.property(moment, fc.tuple(zone, zone), spelling, (ms, [writer, reader], spelled) => {
      expect(read(new Date(ms).toISOString(), reader)).toEqual({ value: ms });
      const [text, value] = [spelled(localTime(ms, writer)), ms - (ms % 1000)];
      expect(read(text, reader)).toEqual({ value });
      expect(Date.parse(readZonedTime(text)?.text ?? "")).toBe(value);
    }),
    runs,
  );
});
