/**
 * Checks `next` against a plain walk, minute by minute, around the changes of offset of all zones.
 * The walk asks Intl what the clocks show, and knows patterns only as sets of numbers.
 */
import { isFull, someOf } from "../../../test/share";
import { next } from "./schedule";

const minuteMs = 60_000;
const hourMs = 3_600_000;
const dayMs = 86_400_000;
const from = Date.UTC(2020, 0, 1);
const to = Date.UTC(2036, 0, 1);

interface Change {
  readonly timeZone: string;
  readonly atMs: number;
  readonly before: number;
  readonly after: number;
}

/** The time that a zone's clocks show, as if it were UTC. */
function clocksOf(timeZone: string): (ms: number) => number {
  const format = new Intl.DateTimeFormat("en-US", {
    timeZone,
    hourCycle: "h23",
    dateStyle: "short",
    timeStyle: "medium",
  });
  return (ms) => {
    const [month = 0, day = 0, year = 0, hour = 0, minute = 0, second = 0] = (
      format.format(ms).match(/\d+/g) ?? []
    ).map(Number);
    return Date.UTC(2000 + year, month - 1, day, hour, minute, second);
  };
}

/** The same clocks, which ask the slow Intl about single minutes only in an hour with a change. */
function byHour(clocks: (ms: number) => number): (ms: number) => number {
  let [hour, offset, isSteady] = [NaN, 0, false];
  return (ms) => {
    if (hour !== ms - (ms % hourMs)) {
      hour = ms - (ms % hourMs);
      offset = clocks(hour) - hour;
      isSteady = clocks(hour + hourMs) === hour + hourMs + offset;
    }
    return isSteady ? ms + offset : clocks(ms);
  };
}

/** Changes of the same size at the same time are one, whatever their zones are called. */
function changesOf(zones: readonly string[]): Change[] {
  const found = new Map<string, Change>();
  for (const timeZone of zones) {
    const clocks = clocksOf(timeZone);
    const offset = (ms: number) => clocks(ms) - ms;
    // No zone has two changes within three days.
    let after = offset(from);
    for (let day = from; day < to; day += 3 * dayMs) {
      const before = after;
      after = offset(day + 3 * dayMs);
      if (before === after) continue;
      let [low, high] = [day / minuteMs, (day + 3 * dayMs) / minuteMs];
      while (high - low > 1) {
        const middle = Math.floor((low + high) / 2);
        if (offset(middle * minuteMs) === before) low = middle;
        else high = middle;
      }
      const change = { timeZone, atMs: high * minuteMs, before, after };
      found.set([change.atMs, before, after].join(), change);
    }
  }
  return [...found.values()];
}

/** The numbers that a cron field of stars, steps, ranges and lists names. */
function numbers(field: string, first: number, last: number): Set<number> {
  const named = field.split(",").flatMap((part) => {
    const [range = "", step = "1"] = part.split("/");
    const [low = 0, high = low] = range === "*" ? [first, last] : range.split("-").map(Number);
    return Array.from({ length: last + 1 }, (_, number) => number).filter(
      (number) => number >= low && number <= high && (number - low) % Number(step) === 0,
    );
  });
  return new Set(named);
}

/** A date and time as the clocks show it. */
interface Shown {
  readonly minute: number;
  readonly hour: number;
  readonly day: number;
  readonly month: number;
  readonly weekday: number;
}

function shownAt(localMs: number): Shown {
  const date = new Date(localMs);
  return {
    minute: date.getUTCMinutes(),
    hour: date.getUTCHours(),
    day: date.getUTCDate(),
    month: date.getUTCMonth() + 1,
    weekday: date.getUTCDay(),
  };
}

function matcherOf(schedule: string): (shown: Shown) => boolean {
  const [minute = "", hour = "", day = "", month = "", weekday = ""] = schedule.split(" ");
  const [minutes, hours, months] = [
    numbers(minute, 0, 59),
    numbers(hour, 0, 23),
    numbers(month, 1, 12),
  ];
  const [days, weekdays] = [numbers(day, 1, 31), numbers(weekday, 0, 6)];
  const either = !day.startsWith("*") && !weekday.startsWith("*");
  return (shown) => {
    if (!minutes.has(shown.minute) || !hours.has(shown.hour) || !months.has(shown.month))
      return false;
    const [isDay, isWeekday] = [days.has(shown.day), weekdays.has(shown.weekday)];
    return either ? isDay || isWeekday : isDay && isWeekday;
  };
}

interface Minute {
  readonly ms: number;
  readonly shown: Shown;
  /** The times that the clocks reach for the first time, also those that they pass over. */
  readonly reached: readonly Shown[];
}

function walk({ timeZone, atMs }: Change): Minute[] {
  const clocks = byHour(clocksOf(timeZone));
  const minutes: Minute[] = [];
  let latestMs = clocks(atMs - 2 * dayMs - minuteMs);
  for (let ms = atMs - 2 * dayMs; ms <= atMs + 2 * dayMs; ms += minuteMs) {
    const localMs = clocks(ms);
    const reached: Shown[] = [];
    for (; latestMs < localMs; latestMs += minuteMs) reached.push(shownAt(latestMs + minuteMs));
    minutes.push({ ms, shown: shownAt(localMs), reached });
  }
  return minutes;
}

function walkedTimes(schedule: string, minutes: readonly Minute[]): number[] {
  const matches = matcherOf(schedule);
  const [minute = "", hour] = schedule.split(" ");
  const followsRealTime = /[*/]/.test(minute) || hour === "*";
  return minutes
    .filter(({ shown, reached }) => (followsRealTime ? matches(shown) : reached.some(matches)))
    .map(({ ms }) => ms);
}

/** Schedules whose times are near the change, among them each quarter of the hours around it. */
function schedulesAround({ atMs, before, after }: Change): string[] {
  const first = Math.min(before, after) + atMs;
  const quarters = Array.from({ length: 13 }, (_, index) => {
    const time = new Date(first + (index - 4) * 15 * minuteMs);
    return `${String(time.getUTCMinutes())} ${String(time.getUTCHours())}`;
  });
  const date = new Date(first);
  const [hour, day] = [date.getUTCHours(), date.getUTCDate()];
  const near = `${String(hour)},${String((hour + 1) % 24)}`;
  return [
    ...quarters.map((time) => `${time} * * *`),
    "*/15 * * * *",
    "7 * * * *",
    "0 */2 * * *",
    `*/20 ${near} * * *`,
    `0,30 ${near} * * 0,6`,
    `45 ${near} ${String(day)} * 3`,
    `10-50/20 0-5 */2 * 1-5`,
  ];
}

function* followed(schedule: string, { timeZone }: Change, minutes: readonly Minute[]) {
  const [begin, end] = [minutes[0]?.ms ?? 0, minutes.at(-1)?.ms ?? 0];
  let time = next({ schedule, timeZone }, begin - 1);
  while (time !== undefined && time <= end) {
    yield time;
    time = next({ schedule, timeZone }, time);
  }
}

/** A fifth of these in `npm test`, spread evenly; all in a long run. */
function shareOf<T>(all: readonly T[]): T[] {
  const step = Math.round(all.length / someOf(all.length));
  return all.filter((_, index) => index % step === 0);
}

it("finds the times of a minute-by-minute walk around the changes of all zones", () => {
  const changes = shareOf(changesOf(shareOf(Intl.supportedValuesOf("timeZone"))));
  const wrong: string[] = [];
  for (const change of changes) {
    const minutes = walk(change);
    for (const schedule of schedulesAround(change)) {
      const found = [...followed(schedule, change, minutes)];
      if (found.join() !== walkedTimes(schedule, minutes).join())
        wrong.push(`${schedule} in ${change.timeZone} near ${new Date(change.atMs).toISOString()}`);
    }
  }
  expect(wrong).toEqual([]);
  expect(changes.length).toBeGreaterThan(isFull ? 900 : 50);
}, 600_000);
