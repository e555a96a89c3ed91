import * as fc from "fast-check";
import { someOf } from "../../../test/share";
import { equalCron } from "./equal-cron";
import { nextTimes } from "./schedule";

const now = Date.parse("2026-06-01T12:00:30Z");

it.each([
  ["R/2026-01-01T02:00:00Z/PT24H", "0 2 * * *"],
  ["R/2026-01-01T02:00:00Z/P1W", "0 2 * * 4"],
  ["R/2026-01-01T02:07:00Z/PT15M", "7,22,37,52 * * * *"],
  ["R/2026-01-01T02:07:00Z/PT1H", "7 * * * *"],
  ["R/2026-01-01T02:00:00.000Z/PT60M", "0 * * * *"],
  ["R/2026-01-01T02:00:00Z/PT2H", "0 */2 * * *"],
  ["R/2026-02-10T02:00:00Z/P3M", "0 2 10 2,5,8,11 *"],
  ["R/2026-01-10T02:00:00Z/P1Y", "0 2 10 1 *"],
  ["R/2026-01-10T02:00:00Z/PT1M", "* * * * *"],
  ["R/2026-06-01T13:00:00Z/PT1H", "0 * * * *"],
  ["R/2026-06-02T13:00:00Z/PT1H", undefined],
  ["R/2026-01-31T02:00:00Z/P1M", undefined],
  ["R/2026-01-01T02:00:30Z/PT24H", undefined],
  ["R/2026-01-01T02:00:00Z/PT7M", undefined],
  ["R5/2026-01-01T02:00:00Z/PT24H", undefined],
])("%s is %s", (schedule, cron) => {
  expect(equalCron({ schedule }, now)?.schedule).toBe(cron);
});

it("keeps the zone only where days follow its calendar", () => {
  const timeZone = "Europe/Berlin";
  const start = "R/2026-01-01T02:00:00";
  expect(equalCron({ schedule: `${start}/P1D`, timeZone }, now)).toEqual({
    schedule: "0 2 * * *",
    timeZone,
  });
  expect(equalCron({ schedule: `${start}/PT24H`, timeZone }, now)).toEqual({
    schedule: "0 1 * * *",
    timeZone: undefined,
  });
});

it("has the same times in every zone", async () => {
  const start = fc.integer({ min: 25_000_000, max: 29_000_000 });
  const unit = fc.constantFrom("PT_M", "PT_H", "P_D", "P_W", "P_M", "P_Y");
  const zone = fc.constantFrom(...Intl.supportedValuesOf("timeZone"));
  let equal = 0;
  await fc.assert(
    fc.property(
      start,
      unit,
      fc.integer({ min: 1, max: 24 }),
      zone,
      (minute, form, size, timeZone) => {
        const begin = new Date(minute * 60_000).toISOString();
        const schedule = `R/${begin}/${form.replace("_", String(size))}`;
        const cron = equalCron({ schedule, timeZone }, now);
        if (!cron) return;
        equal++;
        expect(nextTimes(cron, now, 400)).toEqual(nextTimes({ schedule, timeZone }, now, 400));
      },
    ),
    { numRuns: someOf(2000), seed: 20_260_102 },
  );
  expect(equal).toBeGreaterThan(someOf(100));
});
