/** Properties of the next time of every schedule, in every zone, after any moment. */
import * as fc from "fast-check";
import { someOf } from "../../../test/share";
import type { Schedule } from "./schedule";
import { next, nextTimes, scheduleProblem } from "./schedule";

const hourMs = 3_600_000;
const seed = 20_260_101;

const number = (min: number, max: number) => fc.integer({ min, max }).map(String);
const field = (min: number, max: number) =>
  fc.oneof(
    fc.constant("*"),
    number(min, max),
    fc.integer({ min: 2, max: 9 }).map((step) => `*/${String(step)}`),
    fc.tuple(number(min, max), number(min, max)).map((list) => list.join()),
  );

const cron = fc
  .tuple(field(0, 59), field(0, 23), field(1, 28), field(1, 12), field(0, 6))
  .map((fields) => fields.join(" "));

const moment = fc.integer({ min: Date.UTC(2020, 0, 1), max: Date.UTC(2035, 0, 1) });
const timeZone = fc.constantFrom(...Intl.supportedValuesOf("timeZone"));

const repeat = fc
  .record({
    times: fc.constantFrom("R", "R7", "R400"),
    start: moment.map((ms) => `${new Date(ms).toISOString().slice(0, 19)}Z`),
    period: fc.constantFrom("PT1S", "PT90M", "PT24H", "P1D", "P1W", "P1M", "P1Y2M3DT4H", "P3D"),
  })
  .map(({ times, start, period }) => `${times}/${start}/${period}`);

const schedule: fc.Arbitrary<Schedule> = fc.record({ schedule: fc.oneof(cron, repeat), timeZone });

it("is later, and the same from any moment before it", async () => {
  await fc.assert(
    fc.property(
      schedule,
      moment,
      fc.double({ min: 0, max: 1, noNaN: true }),
      (each, after, part) => {
        fc.pre(scheduleProblem(each) === undefined);
        const found = next(each, after);
        if (found === undefined) return;
        expect(found).toBeGreaterThan(after);
        expect(found % 1000).toBe(0);
        const between = after + Math.floor((found - after) * part);
        if (between < found) expect(next(each, between)).toBe(found);
      },
    ),
    { numRuns: someOf(5000), seed },
  );
});

it("comes once a day for a local time, whatever the clocks do", async () => {
  await fc.assert(
    fc.property(number(0, 59), number(0, 23), timeZone, moment, (minute, hour, zone, after) => {
      const daily = { schedule: `${minute} ${hour} * * *`, timeZone: zone };
      const times = nextTimes(daily, after, 370);
      const pauses = times.slice(1).map((time, index) => time - (times[index] ?? 0));
      // Troll in Antarctica changes its clocks by two hours.
      expect(Math.min(...pauses)).toBeGreaterThanOrEqual(22 * hourMs);
      expect(Math.max(...pauses)).toBeLessThanOrEqual(26 * hourMs);
    }),
    { numRuns: someOf(300), seed },
  );
});
