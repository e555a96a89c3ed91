import { localTime, readLocalTime } from "./local-time";

const berlin = "Europe/Berlin";

test.each([
  ["2026-01-01T02:00Z", "2026-01-01T02:00:00Z"],
  ["2026-01-01t02:00z", "2026-01-01T02:00:00Z"],
  ["2026-01-01T02:00:30+05:30", "2025-12-31T20:30:30Z"],
  ["2026-01-01 02:00 America/New_York", "2026-01-01T07:00:00Z"],
  ["2026-01-01 UTC", "2026-01-01T00:00:00Z"],
  ["2026-07-01T02:00", "2026-07-01T00:00:00Z"],
  [" 2026-01-01 02:00 ", "2026-01-01T01:00:00Z"],
  ["2026-01-01", "2025-12-31T23:00:00Z"],
])("'%s', typed in Berlin, is %s", (text, meant) => {
  expect(readLocalTime(text, berlin)).toBe(Date.parse(meant));
});

test("a time that a zone leaves out is the end of the gap, one that it repeats is the first", () => {
  expect(readLocalTime("2026-03-29T02:30", berlin)).toBe(Date.parse("2026-03-29T01:00:00Z"));
  expect(readLocalTime("2026-10-25T02:30", berlin)).toBe(Date.parse("2026-10-25T00:30:00Z"));
});

test.each([
  ...["", "yesterday", "2026-1-1", "2026-02-30", "02:00", "2026-01-01T25:00", "1767225600"],
  ...["2026-01-01T02:00 Europe/Berlni", "2026-01-01T02:00+99:00"],
])("'%s' is no time", (text) => {
  expect(readLocalTime(text, berlin)).toBeUndefined();
});

test("a time is written with the offset of its zone, and read again anywhere", () => {
  const ms = Date.parse("2026-07-01T00:00:00Z");
  expect(localTime(ms + 999, berlin)).toBe("2026-07-01T02:00:00+02:00");
  expect(localTime(ms, "UTC")).toBe("2026-07-01T00:00:00+00:00");
  expect(localTime(ms, "America/St_Johns")).toBe("2026-06-30T21:30:00-02:30");
  expect(readLocalTime(localTime(ms, berlin), "Asia/Tokyo")).toBe(ms);
});
