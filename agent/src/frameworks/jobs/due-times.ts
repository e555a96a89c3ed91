import { type JobSpec, jobLimits } from "../../model/job";
import { next, type Schedule } from "../../lib/calendar/schedule";

/** With `missed: "none"`, a time that is older counts as missed. */
const freshMs = 60_000;

export interface DueTimes {
  /** The times to run the job for, oldest first. */
  readonly run: readonly number[];
  /** Earlier or other times that are skipped, as one range. */
  readonly leftOut: { readonly fromMs: number; readonly untilMs: number } | undefined;
  /** The next time of the schedule. undefined: there is none. */
  readonly nextMs: number | undefined;
}

type Terms = Pick<JobSpec, "missed" | "missedWithinMs"> & Schedule;

/** The times that are due at `wallMs`, when all times up to `decidedMs` have been decided. */
export function dueTimes(terms: Terms, decidedMs: number, wallMs: number): DueTimes {
  const first = next(terms, decidedMs);
  if (first === undefined || first > wallMs) return { run: [], leftOut: undefined, nextMs: first };
  const { missed, missedWithinMs = Infinity } = terms;
  const last = lastTimes(terms, {
    afterMs: decidedMs,
    untilMs: wallMs,
    atMost: missed === "all" ? jobLimits.waiting : 1,
  });
  const oldestMs = wallMs - Math.min(missedWithinMs, missed === "none" ? freshMs : Infinity);
  const run = last.filter((time) => time >= oldestMs);
  return {
    run,
    leftOut: leftOutBefore(terms, { first, decidedMs, run, last }),
    nextMs: next(terms, wallMs),
  };
}

function leftOutBefore(
  terms: Terms,
  found: {
    readonly first: number;
    readonly decidedMs: number;
    readonly run: readonly number[];
    readonly last: readonly number[];
  },
): DueTimes["leftOut"] {
  const { first, decidedMs, run, last } = found;
  const [oldest] = run;
  if (oldest === first) return undefined;
  const before =
    oldest === undefined
      ? last.at(-1)
      : lastTimes(terms, { afterMs: decidedMs, untilMs: oldest - 1, atMost: 1 }).at(-1);
  return { fromMs: first, untilMs: before ?? first };
}

/**
 * The last times within the range, oldest first. It looks at the end of the range first, because a
 * week of seconds has 600,000 times.
 */
function lastTimes(
  schedule: Schedule,
  range: { readonly afterMs: number; readonly untilMs: number; readonly atMost: number },
): number[] {
  const { afterMs, untilMs, atMost } = range;
  for (let spanMs = 60_000; ; spanMs *= 8) {
    const fromMs = Math.max(afterMs, untilMs - spanMs);
    const found: number[] = [];
    for (
      let time = next(schedule, fromMs);
      time !== undefined && time <= untilMs;
      time = next(schedule, time)
    )
      found.push(time);
    if (found.length >= atMost || fromMs === afterMs) return found.slice(-atMost);
  }
}
