import type { CronSchedule } from "./cron";
import { isNever, nextCron, parseCron } from "./cron";
import type { Place, Repeat } from "./repeat";
import { isRepeat, nextRepeat, parseRepeat, placeIn } from "./repeat";
import { zoneOf, zoneProblem } from "./zone";

/** When a job runs. */
export interface Schedule {
  /** Cron fields, a name such as `@daily`, or an ISO 8601 repeat. */
  readonly schedule: string;
  /** IANA; undefined: UTC. */
  readonly timeZone?: string | undefined;
  /**
   * Calendar time at which the schedule was set. A repeat without a start, such as `R//PT1H`, begins
   * in the second after it. undefined: it begins in 1970.
   */
  readonly sinceMs?: number | undefined;
}

export interface ScheduleProblem {
  readonly field: "schedule" | "timeZone";
  /** Completes the sentence that begins with the field. */
  readonly message: string;
}

type Parsed = { readonly cron: CronSchedule } | { readonly repeat: Repeat };

/** Patterns take longer to read than to follow. This many take 5 MB. */
const parsedMax = 2000;
const parsed = new Map<string, Parsed>();

function parse(schedule: string): Parsed {
  const known = parsed.get(schedule);
  if (known) return known;
  const text = schedule.trim();
  const made = isRepeat(text) ? { repeat: parseRepeat(text) } : { cron: parseCron(text) };
  const [oldest] = parsed.keys();
  if (parsed.size >= parsedMax && oldest !== undefined) parsed.delete(oldest);
  parsed.set(schedule, made);
  return made;
}

/**
 * What is wrong with the schedule. undefined: nothing. A repeat whose last time has passed is right,
 * because a job stays valid after it.
 */
export function scheduleProblem({
  schedule,
  timeZone = "UTC",
}: Schedule): ScheduleProblem | undefined {
  const zone = zoneProblem(timeZone);
  if (zone !== undefined) return { field: "timeZone", message: zone };
  try {
    const made = parse(schedule);
    if (!("cron" in made && isNever(made.cron))) return undefined;
    const message = `is '${schedule}', which never comes: no month that it names has such a day`;
    return { field: "schedule", message };
  } catch (error) {
    return { field: "schedule", message: error instanceof Error ? error.message : String(error) };
  }
}

/** The first time of the schedule after this one. undefined: there is none. */
export function next(
  { schedule, timeZone = "UTC", sinceMs }: Schedule,
  afterMs: number,
): number | undefined {
  const zone = zoneOf(timeZone);
  const made = parse(schedule);
  return "cron" in made
    ? nextCron(made.cron, zone, afterMs)
    : nextRepeat({ ...made.repeat, sinceMs }, zone, afterMs);
}

/** How far an ISO 8601 repeat has come at this moment. undefined: the schedule is no repeat. */
export function progressOf(
  { schedule, timeZone = "UTC", sinceMs }: Schedule,
  atMs: number,
): (Place & Pick<Repeat, "times">) | undefined {
  const made = parse(schedule);
  if ("cron" in made) return undefined;
  const { repeat } = made;
  return { times: repeat.times, ...placeIn({ ...repeat, sinceMs }, zoneOf(timeZone), atMs) };
}

/** The first times of the schedule after this one. */
export function nextTimes(schedule: Schedule, afterMs: number, count: number): number[] {
  const times: number[] = [];
  for (let time = next(schedule, afterMs); time !== undefined; time = next(schedule, time)) {
    times.push(time);
    if (times.length === count) break;
  }
  return times;
}
