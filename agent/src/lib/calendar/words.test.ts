import { otherReadings, scheduleInWords } from "./words";

it.each([
  ["@daily", "at 00:00 every day"],
  ["@hourly", "at minute 0 of every hour"],
  ["* * * * *", "every minute"],
  ["*/15 * * * *", "every 15th minute"],
  ["*/45 * * * *", "at minutes 0 and 45 of every hour"],
  ["*/5 9-17 * * *", "every 5th minute of hours 9 to 17"],
  ["30 */6 * * *", "at 00:30, 06:30, 12:30 and 18:30 every day"],
  ["0 2 * * 1-5", "at 02:00 on Monday to Friday"],
  ["0 0 * * 1-7/2", "at 00:00 on Sunday, Monday, Wednesday and Friday"],
  ["30 12 ? * */4", "at 12:30 on Sunday and Thursday"],
  ["0 0 1,15 * 1", "at 00:00 on days 1 and 15 of the month and also on Monday"],
  ["0 0 */15 * 1", "at 00:00 on days 1, 16 and 31 of the month if that is Monday"],
  ["0 0 1-31 * 1", "at 00:00 every day"],
  ["0 0 L JAN,JUL *", "at 00:00 on the last day of the month in January and July"],
  ["0 0 15W * *", "at 00:00 on the working day nearest to day 15 of the month"],
  ["0 2 * * MON#2", "at 02:00 on the second Monday"],
  ["0 15 10 ? * 6L", "at 10:15 on the last Saturday"],
  ["0 */3 * * * *", "every 3rd minute"],
  ["* */15 * * * *", "every second of every 15th minute"],
  ["R/2026-01-01T02:00/P1M", "every month from 2026-01-01 02:00"],
  ["R1/2026-01-01T02:00:00Z/PT1H", "once, at 2026-01-01 03:00"],
])("%s runs %s", (schedule, words) => {
  expect(scheduleInWords({ schedule, timeZone: "Europe/Berlin" })).toBe(`${words} (Europe/Berlin)`);
});

it.each([
  ["R//PT21600S", "every 6 hours"],
  ["R3//PT90M", "every 1 hour and 30 minutes, 3 times"],
])("%s runs %s, in any zone", (schedule, words) => {
  expect(scheduleInWords({ schedule })).toBe(words);
});

it.each([
  ["0 12 * * ? *", /at minute 12 of every hour \(UTC\)\. If .* year, .* write '0 12 \* \* \?'\.$/],
  ["0 0 2 ? * 2-6", /on Tuesday to Saturday \(UTC\)\. Weekday 1 is Monday here/],
  ["0 0 2 ? 3 MON#2", /in March \(UTC\)\.$/],
])("the six fields %s have other readings", (schedule, said) => {
  expect(otherReadings({ schedule })).toMatch(said);
});

it("five fields have one reading", () => {
  expect(otherReadings({ schedule: "0 2 * * 1" })).toBeUndefined();
});
