import { isRepeat, parseRepeat } from "./repeat";
import { next, type Schedule } from "./schedule";
import { zoneOf } from "./zone";

const minuteMs = 60_000;
const hour = 60;
const day = 24 * hour;
const week = 7 * day;

/**
 * Cron fields with the same times as an ISO 8601 repeat, from this moment on. undefined: there are
 * none.
 */
export function equalCron(repeat: Schedule, nowMs: number): Schedule | undefined {
  const { schedule, timeZone } = repeat;
  if (!isRepeat(schedule)) return undefined;
  const { times, months, days, restMs } = parseRepeat(schedule);
  const startMs = next(repeat, Number.MIN_SAFE_INTEGER);
  if (times !== Infinity || startMs === undefined) return undefined;
  // Hours are real time, which only UTC shows.
  const zone = months + days > 0 ? timeZone : undefined;
  const start = new Date(startMs + zoneOf(zone ?? "UTC").offsetAt(startMs));
  const fields =
    months === 0
      ? fieldsOf(days * day + restMs / minuteMs, start, days > 0 && restMs > 0)
      : monthly(months, start, days + restMs > 0);
  if (fields === undefined || startMs % minuteMs !== 0) return undefined;
  const cron = { schedule: fields, timeZone: zone };
  // A start that is still to come would be lost.
  return next(cron, nowMs) === next(repeat, nowMs) ? cron : undefined;
}

function fieldsOf(minutes: number, start: Date, isMixed: boolean): string | undefined {
  const [minute, hours] = [start.getUTCMinutes(), start.getUTCHours()];
  if (isMixed) return undefined;
  if (hour % minutes === 0) return `${every(minutes, minute, hour)} * * * *`;
  if (minutes % hour === 0 && day % minutes === 0)
    return `${String(minute)} ${every(minutes / hour, hours, 24)} * * *`;
  return minutes === week
    ? `${String(minute)} ${String(hours)} * * ${String(start.getUTCDay())}`
    : undefined;
}

function monthly(months: number, start: Date, isMixed: boolean): string | undefined {
  const date = start.getUTCDate();
  // Shorter months lack the others.
  if (isMixed || date > 28 || 12 % months !== 0) return undefined;
  const named = every(months, start.getUTCMonth(), 12, 1);
  return [start.getUTCMinutes(), start.getUTCHours(), date, named, "*"].join(" ");
}

/** The field for each `step` of `size` numbers, one of which is `at`. Numbers count from `first`. */
function every(step: number, at: number, size: number, first = 0): string {
  const phase = at % step;
  if (step === 1) return "*";
  if (phase === 0 && step < size) return `*/${String(step)}`;
  return Array.from({ length: size / step }, (_, index) => phase + index * step + first).join();
}
