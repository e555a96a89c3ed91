/** Says in words when a schedule runs. The words come from the parsed schedule, which is the one that runs. */
import type { CronPattern } from "croner";
import { type CronSchedule, parseCron } from "./cron";
import { localTime } from "./local-time";
import { isRepeat, parseRepeat, type Repeat } from "./repeat";
import type { Schedule } from "./schedule";

const weekdays = ["Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"];
const months =
  "January February March April May June July August September October November December".split(
    " ",
  );
/** croner has one bit for each of these, by weekday. */
const weeks = ["first", "second", "third", "fourth", "fifth", "last"];
const everyWeek = 2 ** weeks.length - 1;
/** Up to this many times of the day are listed one by one. */
const clocksMax = 4;

/** Such as `at 02:00 on Monday to Friday (Europe/Berlin)`. Throws for a schedule with a problem. */
export function scheduleInWords({ schedule, timeZone }: Schedule): string {
  const text = schedule.trim();
  if (isRepeat(text)) return repeatWords(parseRepeat(text), timeZone);
  return `${cronWords(parseCron(text))} (${timeZone ?? "UTC"})`;
}

/** Warns of six fields, which other schedulers read in other ways. undefined: there is one reading. */
export function otherReadings(schedule: Schedule): string | undefined {
  const fields = schedule.schedule.trim().split(/\s+/);
  if (fields.length !== 6) return undefined;
  const mayEndInYear = fields[5] === "*";
  const hasNumberedDay = fields.includes("?") && /^\d/.test(fields[mayEndInYear ? 4 : 5] ?? "");
  return [
    `'${fields.join(" ")}' has six fields, and the first is the second: it runs ${scheduleInWords(schedule)}.`,
    mayEndInYear &&
      `If the last field is meant as the year, as in AWS and Nomad, write '${fields.slice(0, 5).join(" ")}'.`,
    hasNumberedDay &&
      "Weekday 1 is Monday here, but Sunday in Quartz and AWS: write names, such as MON.",
  ]
    .filter(Boolean)
    .join(" ");
}

function repeatWords({ times, start, months, days, restMs }: Repeat, timeZone = "UTC"): string {
  const seconds = restMs / 1000;
  const amounts = Object.entries({
    month: months,
    day: days,
    hour: Math.floor(seconds / 3600),
    minute: Math.floor(seconds / 60) % 60,
    second: seconds % 60,
  }).filter(([, amount]) => amount > 0);
  const period = listed(
    amounts.map(([unit, amount]) => `${amount} ${unit}${amount > 1 ? "s" : ""}`),
  );
  const every = `every ${amounts.length === 1 ? period.replace(/^1 /, "") : period}`;
  const clock = start && localTime(start.ms, start.isLocal ? "UTC" : timeZone);
  const first =
    clock && `${clock.slice(0, 10)} ${clock.slice(11, 19).replace(/:00$/, "")} (${timeZone})`;
  if (times === 1) return first ? `once, at ${first}` : "once, as soon as it is set";
  return `${every}${first ? ` from ${first}` : ""}${times === Infinity ? "" : `, ${times} times`}`;
}

function cronWords({ pattern, domAndDow }: CronSchedule): string {
  const inMonths = chosen(pattern.month);
  const days = [daysOfMonth(pattern), daysOfWeek(pattern)];
  const isBoth = domAndDow || pattern.useAndLogic;
  // With "or", a field that takes every day makes the other one idle.
  const named = isBoth || days.every(Boolean) ? days.filter(Boolean) : [];
  const time = timeOfDay(pattern);
  const daily = /^at \d/.test(time) ? "every day" : "";
  return [
    time,
    named.length > 0 ? `on ${named.join(isBoth ? " if that is " : " and also on ")}` : daily,
    inMonths.length < months.length ? `in ${ranges(inMonths, (one) => months[one] ?? "")}` : "",
  ]
    .filter(Boolean)
    .join(" ");
}

function timeOfDay(pattern: CronPattern): string {
  const [seconds, minutes, hours] = [
    chosen(pattern.second),
    chosen(pattern.minute),
    chosen(pattern.hour),
  ];
  const isOnMinute = seconds.join() === "0";
  if (seconds.length * minutes.length * hours.length <= clocksMax) {
    const clocks = hours.flatMap((hour) =>
      minutes.flatMap((minute) =>
        seconds.map((second) => [hour, minute, ...(isOnMinute ? [] : [second])]),
      ),
    );
    return `at ${listed(clocks.map((parts) => parts.map((part) => String(part).padStart(2, "0")).join(":")))}`;
  }
  const units = [
    ...(isOnMinute ? [] : [unitWords("second", seconds, 60)]),
    unitWords("minute", minutes, 60),
    unitWords("hour", hours, 24),
  ];
  // "every 5 minutes" needs no "of every hour".
  while (/^every \w+$/.test(units.at(-1) ?? "") && units.at(-2)?.startsWith("every")) units.pop();
  const [first = "", ...larger] = units;
  return [first.startsWith("every") ? first : `at ${first}`, ...larger].join(" of ");
}

/** `every minute`, `every 15th minute`, or `minutes 5 and 20 to 25`. */
function unitWords(unit: string, values: readonly number[], size: number): string {
  const step = size / values.length;
  if (step === 1) return `every ${unit}`;
  if (step < size && values.every((value, index) => value === index * step))
    return `every ${step}${["nd", "rd"][step - 2] ?? "th"} ${unit}`;
  return `${unit}${values.length > 1 ? "s" : ""} ${ranges(values, String)}`;
}

/** '': every day. */
function daysOfMonth({ day, lastDayOfMonth, lastWeekday, nearestWeekdays }: CronPattern): string {
  const days = chosen(day);
  if (days.length === day.length) return "";
  const numbers = ranges(days, (index) => String(index + 1));
  return `${listed([
    ...(days.length > 0 ? [`${days.length > 1 ? "days" : "day"} ${numbers}`] : []),
    ...chosen(nearestWeekdays).map((index) => `the working day nearest to day ${index + 1}`),
    ...(lastWeekday ? ["the last working day"] : []),
    ...(lastDayOfMonth ? ["the last day"] : []),
  ])} of the month`;
}

/** '': every day. */
function daysOfWeek({ dayOfWeek, starDOW }: CronPattern): string {
  const always = chosen(dayOfWeek.map((bits) => Number(bits === everyWeek)));
  if (starDOW || always.length === weekdays.length) return "";
  const some = weekdays.flatMap((name, index) => {
    const bits = always.includes(index) ? 0 : (dayOfWeek[index] ?? 0);
    return weeks.filter((_, week) => bits & (1 << week)).map((week) => `the ${week} ${name}`);
  });
  return listed([ranges(always, (index) => weekdays[index] ?? ""), ...some].filter(Boolean));
}

function chosen(flags: readonly number[]): number[] {
  return flags.flatMap((flag, index) => (flag ? [index] : []));
}

/** Three or more in a row become `A to B`. */
function ranges(values: readonly number[], nameOf: (value: number) => string): string {
  const runs: number[][] = [];
  for (const value of values)
    if (runs.at(-1)?.at(-1) === value - 1) runs.at(-1)?.push(value);
    else runs.push([value]);
  const names = runs.map((run) => run.map(nameOf));
  return listed(
    names.flatMap((run) => (run.length < 3 ? run : `${run[0] ?? ""} to ${run.at(-1) ?? ""}`)),
  );
}

function listed(items: readonly string[]): string {
  return [items.slice(0, -1).join(", "), ...items.slice(-1)].filter(Boolean).join(" and ");
}
