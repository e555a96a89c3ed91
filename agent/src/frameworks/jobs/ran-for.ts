import { next, type Schedule } from "../../lib/calendar/schedule";

/**
 * The times of its schedule that a job ran for, as ranges of the calendar, in the order of the
 * decisions. They tell which times to skip when a clock that was ahead is set right.
 */
export type RanFor = readonly (readonly [fromMs: number, untilMs: number])[];

/** Only an outage or a clock error starts a range, so 16 cover a long time. */
const kept = 16;

export function hasRunFor(ranges: RanFor, time: number): boolean {
  return rangeOf(ranges, time) !== undefined;
}

function rangeOf(ranges: RanFor, time: number): RanFor[number] | undefined {
  return ranges.find(([fromMs, untilMs]) => fromMs <= time && time <= untilMs);
}

/** This time of the schedule, or the first one after it, that the job did not run for. */
export function firstNotRun(schedule: Schedule, ranges: RanFor, time: number): number | undefined {
  let found: number | undefined = time;
  while (found !== undefined) {
    const range = rangeOf(ranges, found);
    if (!range) return found;
    found = next(schedule, range[1]);
  }
  return undefined;
}

/** All times after `afterMs` up to `untilMs` have been decided. */
export function withRange(ranges: RanFor, afterMs: number, untilMs: number): RanFor {
  const last = ranges.at(-1);
  return last?.[1] === afterMs
    ? [...ranges.slice(0, -1), [last[0], untilMs]]
    : [...ranges, [afterMs + 1, untilMs] as const].slice(-kept);
}
