import type { Zone } from "./zone";
import { firstMoment } from "./zone";

const secondMs = 1000;
const dayMs = 86_400 * secondMs;

/** The mean month of the Gregorian calendar. */
const monthMs = 30.436875 * dayMs;

/** An ISO 8601 repeat: a number of times, the first of them, and the period between them. */
export interface Repeat {
  /** Infinity: without end. */
  readonly times: number;
  /** undefined: the text has none. */
  readonly start: Start | undefined;
  /** These two follow the calendar of the zone. */
  readonly months: number;
  readonly days: number;
  /** The part of the period that is real time. */
  readonly restMs: number;
}

interface Start {
  readonly ms: number;
  /** The text names no offset, so `ms` is local time of the schedule's zone. */
  readonly isLocal: boolean;
}

export function isRepeat(text: string): boolean {
  return /^R\d*\//i.test(text);
}

/** Throws an Error whose message completes the sentence "The schedule ...". */
export function parseRepeat(text: string): Repeat {
  const [repeats = "", start, period, ...more] = text.split("/");
  if (start === undefined || period === undefined || more.length > 0)
    throw new Error(`is '${text}', but a repeat has a start and a period, such as ${example}`);
  const times = repeats.length === 1 ? Infinity : Number(repeats.slice(1));
  if (times === 0) throw new Error(`is '${text}', which never comes: R1 runs once, and R for ever`);
  return { times, start: start === "" ? undefined : parseStart(start), ...parsePeriod(period) };
}

const example = "'R/2026-01-01T02:00:00Z/P1D'";

function parseStart(text: string): Start {
  const [, date, time = "00:00", seconds = ":00", offset = ""] =
    /^(\d{4}-\d\d-\d\d)(?:T(\d\d:\d\d)(:\d\d)?(?:[.,]\d+)?(Z|[+-]\d\d(?::?\d\d)?)?)?$/i.exec(
      text,
    ) ?? [];
  const local = Date.parse(`${date ?? ""}T${time}${seconds}Z`);
  const size = /^[+-]/.test(offset) ? offset.slice(1).replace(":", "").padEnd(4, "0") : "0000";
  const offsetMs = (Number(size.slice(0, 2)) * 60 + Number(size.slice(2))) * 60 * secondMs;
  // Date.parse takes 30 February for 2 March.
  if (Number.isNaN(local) || !new Date(local).toISOString().startsWith(date ?? ""))
    throw new Error(`starts at '${text}', but must start at an ISO 8601 time, as in ${example}`);
  return {
    ms: offset.startsWith("-") ? local + offsetMs : local - offsetMs,
    isLocal: offset === "",
  };
}

function parsePeriod(text: string): Pick<Repeat, "months" | "days" | "restMs"> {
  const found =
    /^P(?:(\d+)Y)?(?:(\d+)M)?(?:(\d+)W)?(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+)S)?)?$/i.exec(
      text,
    );
  const [years = 0, months = 0, weeks = 0, days = 0, hours = 0, minutes = 0, seconds = 0] = (
    found ?? []
  )
    .slice(1)
    .map((part: string | undefined) => Number(part ?? 0));
  const period = {
    months: years * 12 + months,
    days: weeks * 7 + days,
    restMs: ((hours * 60 + minutes) * 60 + seconds) * secondMs,
  };
  if (period.months + period.days + period.restMs > 0) return period;
  throw new Error(
    `has the period '${text}', but needs one of a second or more in whole numbers, such as PT15M, PT24H, P1D or P1M`,
  );
}

type Since = Repeat & { readonly sinceMs: number | undefined };

/** The first time of the schedule after this one. undefined: there is none. */
export function nextRepeat(repeat: Since, zone: Zone, afterMs: number): number | undefined {
  const { passed, nextMs } = placeIn(repeat, zone, afterMs);
  return passed < repeat.times && nextMs <= latestMs ? nextMs : undefined;
}

/** A moment among the times of a repeat, as if it had no end. */
export interface Place {
  /** How many times lie at the moment or before it. */
  readonly passed: number;
  /** undefined: none has passed. */
  readonly lastMs: number | undefined;
  readonly nextMs: number;
}

export function placeIn(repeat: Since, zone: Zone, atMs: number): Place {
  const time = timesOf(repeat, zone);
  const mean = repeat.months * monthMs + repeat.days * dayMs + repeat.restMs;
  let passed = Math.max(0, Math.floor((atMs - time(0)) / mean));
  while (passed > 0 && time(passed - 1) > atMs) passed--;
  while (time(passed) <= atMs) passed++;
  return { passed, lastMs: passed > 0 ? time(passed - 1) : undefined, nextMs: time(passed) };
}

/** JavaScript's last date. */
const latestMs = 8_640_000_000_000_000;

/** Finds each time from the start, so that a job of the 31st returns to it after February. */
function timesOf(
  { start, sinceMs, months, days, restMs }: Since,
  zone: Zone,
): (index: number) => number {
  const first = firstOf(start, sinceMs, zone);
  const local = start?.isLocal === true ? start.ms : first + zone.offsetAt(first);
  return (index) => {
    if (index === 0) return first;
    const date = addMonths(local, months * index) + days * index * dayMs;
    if (Number.isNaN(date) || date > latestMs - dayMs) return Infinity;
    return (months + days > 0 ? firstMoment(zone, date) : first) + restMs * index;
  };
}

function firstOf(start: Start | undefined, sinceMs: number | undefined, zone: Zone): number {
  if (start) return start.isLocal ? firstMoment(zone, start.ms) : start.ms;
  return sinceMs === undefined ? 0 : (Math.floor(sinceMs / secondMs) + 1) * secondMs;
}

/** In a shorter month, the last day stands for those that it lacks. */
function addMonths(localMs: number, months: number): number {
  if (months === 0) return localMs;
  const date = new Date(localMs);
  const day = date.getUTCDate();
  date.setUTCMonth(date.getUTCMonth() + months, 1);
  const last = new Date(date);
  last.setUTCMonth(last.getUTCMonth() + 1, 0);
  return date.setUTCDate(Math.min(day, last.getUTCDate()));
}
