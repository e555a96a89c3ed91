import { formatDuration, formatMoment, formatRelative } from "./times";

it.each([
  [-5, "0 ms"],
  [250, "250 ms"],
  [59_999, "59 s"],
  [60_000, "1 min"],
  [125_000, "2 min 5 s"],
  [90_000_000, "1 d 1 h"],
])("writes a duration of %d ms as %s", (ms, text) => {
  expect(formatDuration(ms)).toBe(text);
});

it("tells past from future, and ignores a clock that is a little off", () => {
  expect([-200_000, 1500, 7_300_000].map((ms) => formatRelative(ms, 0))).toEqual([
    "3 min ago",
    "just now",
    "in 2 h",
  ]);
});

it("shows one moment in several time zones", () => {
  const atMs = Date.parse("2026-03-01T23:30:00Z");
  expect(formatMoment(atMs, "UTC")).toMatch(/Sun.* 1 Mar.* 23:30/);
  expect(formatMoment(atMs, "Europe/Berlin")).toMatch(/Mon.* 2 Mar.* 00:30/);
});
