/**
 * When jobs are due, found by looking at every minute on the clocks of their zone. It is slow and
 * plain, so that the product's own calendar can be held against it.
 */

/** The schedule of a simulated job: five cron fields of `*`, steps and lists, or a repeat. */
export interface PlainSchedule {
  readonly schedule: string;
  readonly timeZone?: string | undefined;
}

const minuteMs = 60_000;
const hourMinutes = 60;
const dayMinutes = 1440;

/** All times of the schedule from the first moment to before the last. */
export function dueTimes(plan: PlainSchedule, fromMs: number, untilMs: number): number[] {
  return plan.schedule.startsWith("R")
    ? repeats(plan.schedule, fromMs, untilMs)
    : minutes(plan, Math.ceil(fromMs / minuteMs), Math.ceil(untilMs / minuteMs));
}

/** `R/2026-01-01T02:00:00Z/PT168H`, or with seconds, as `PT5S`. */
function repeats(schedule: string, fromMs: number, untilMs: number): number[] {
  const [, start = "", count = "", unit] = /^R\/(.+Z)\/PT(\d+)([HS])$/.exec(schedule) ?? [];
  const periodMs = Number(count) * (unit === "S" ? 1000 : hourMinutes * minuteMs);
  const times: number[] = [];
  for (let time = Date.parse(start); time < untilMs; time += periodMs)
    if (time >= fromMs) times.push(time);
  return times;
}

function minutes({ schedule, timeZone = "UTC" }: PlainSchedule, from: number, to: number) {
  const isDue = fieldsOf(schedule);
  const followsRealTime = /^\S*[*/]|^\S+ \* /.test(schedule);
  const clock = clockOf(timeZone);
  const times: number[] = [];
  let shown = clock(from - 1);
  for (let minute = from; minute < to; minute++) {
    const local = clock(minute);
    // A fixed time comes once a day. What the clocks skip comes now; what they repeat has been.
    let comes = followsRealTime && isDue(local);
    for (let each = shown + 1; !followsRealTime && !comes && each <= local; each++)
      comes = isDue(each);
    if (comes) times.push(minute * minuteMs);
    shown = Math.max(shown, local);
  }
  return times;
}

/** Whether the schedule names this minute of local time, counted from 1970. */
function fieldsOf(schedule: string): (local: number) => boolean {
  const [minute = never, hour = never, day = never, month = never, weekday = never] = schedule
    .split(" ")
    .map(fieldOf);
  return (local) => {
    if (!minute(local % hourMinutes) || !hour(Math.floor(local / hourMinutes) % 24)) return false;
    const date = new Date(local * minuteMs);
    return weekday(date.getUTCDay()) && day(date.getUTCDate()) && month(date.getUTCMonth() + 1);
  };
}

const never = (): boolean => false;

function fieldOf(text: string): (value: number) => boolean {
  if (text === "*") return () => true;
  if (text.startsWith("*/")) return (value) => value % Number(text.slice(2)) === 0;
  const values = new Set(text.split(",").map(Number));
  return (value) => values.has(value);
}

type LocalClock = (minute: number) => number;
const clocks = new Map<string, LocalClock>();

/** Tells which minute the clocks of the zone show. Both are counted from 1970. */
function clockOf(zone: string): LocalClock {
  const known = clocks.get(zone);
  if (known) return known;
  const format = new Intl.DateTimeFormat("en-GB", {
    timeZone: zone,
    hourCycle: "h23",
    year: "numeric",
    month: "2-digit",
    day: "2-digit",
    hour: "2-digit",
    minute: "2-digit",
  });
  const aheadAt = (minute: number): number => {
    const parts = format.formatToParts(minute * minuteMs);
    const part = (type: string): number => Number(parts.find((one) => one.type === type)?.value);
    const [year, month, day] = [part("year"), part("month"), part("day")];
    const shown = Date.UTC(year, month - 1, day, part("hour"), part("minute")) / minuteMs;
    return shown - minute;
  };
  const days = new Map<number, number | undefined>();
  /** undefined: clocks change on this day. */
  const aheadOnDay = (day: number): number | undefined => {
    if (days.has(day)) return days.get(day);
    const ahead = aheadAt(day * dayMinutes);
    const steady = ahead === aheadAt((day + 1) * dayMinutes) ? ahead : undefined;
    days.set(day, steady);
    return steady;
  };
  const clock: LocalClock = (minute) =>
    minute + (aheadOnDay(Math.floor(minute / dayMinutes)) ?? aheadAt(minute));
  clocks.set(zone, clock);
  return clock;
}

/** Clocks of a zone that are set forward or back. */
export interface ClockChange {
  readonly zone: string;
  readonly atMs: number;
  /** The minute of the day that they show last before it. */
  readonly lastMinute: number;
}

export function clockChanges(zone: string, fromMs: number, untilMs: number): ClockChange[] {
  const clock = clockOf(zone);
  const changes: ClockChange[] = [];
  const until = Math.ceil(untilMs / minuteMs);
  for (let day = Math.ceil(fromMs / minuteMs); day < until; day += dayMinutes) {
    if (clock(day + dayMinutes) === clock(day) + dayMinutes) continue;
    let minute = day + 1;
    while (clock(minute) === clock(minute - 1) + 1) minute++;
    changes.push({ zone, atMs: minute * minuteMs, lastMinute: clock(minute - 1) % dayMinutes });
  }
  return changes;
}
