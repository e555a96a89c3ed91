import { formatMoment } from "./times";

it("shows one moment in several time zones", () => {
  const atMs = Date.parse("2026-03-01T23:30:00Z");
  expect(formatMoment(atMs, "UTC")).toMatch(/Sun.* 1 Mar.* 23:30/);
  expect(formatMoment(atMs, "Europe/Berlin")).toMatch(/Mon.* 2 Mar.* 00:30/);
});
