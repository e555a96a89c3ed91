/** Chronos 3 runs a job whose start has passed at once, and counts only the runs that it makes. */
import {
  formatTime,
  localTime,
  progressOf,
  scheduleProblem,
  type Schedule,
} from "../../contract/index";
import { ianaZone } from "./zones";

export interface ChronosSchedule {
  readonly schedule: string;
  readonly timeZone: string | undefined;
  /** The last time that has passed. The job runs for it as soon as it is stored. */
  readonly dueMs: number | undefined;
}

/** undefined: the schedule has no runs left. Throws Error for a text that Chronos would refuse. */
export function readSchedule(
  text: string,
  timeZone: string,
  nowMs: number,
): ChronosSchedule | undefined {
  const [, repeats = "", start = "", asked = ""] = /^(R\d*)\/(.*)\/(P.*)$/.exec(text.trim()) ?? [];
  if (asked === "")
    throw new Error(
      `schedule is '${text}', but must be an ISO 8601 repeat, such as 'R/2026-01-01T02:00:00Z/PT24H'`,
    );
  if (/^R0+$/.test(repeats)) return undefined;
  // A period of zero means "again at once", and a second is the shortest here.
  const period = /^P(T?0+[A-Z])+$/.test(asked) ? "PT1S" : asked;
  const zone = timeZone === "" || start === "" ? undefined : ianaZone(timeZone);
  const given = { schedule: `${repeats}/${startOf(start, zone, nowMs)}/${period}`, timeZone: zone };
  refuseProblem(given);
  return withDueRun(given, nowMs);
}

function withDueRun(given: Omit<ChronosSchedule, "dueMs">, nowMs: number): ChronosSchedule {
  const { times, passed = 0, lastMs } = progressOf(given, nowMs) ?? {};
  if (lastMs === undefined || times === Infinity || passed === 1)
    return { ...given, dueMs: lastMs };
  // Covey counts times, not runs. So the count begins with the time that runs now.
  const schedule = given.schedule.split("/").with(1, clockOf(lastMs, given.timeZone)).join("/");
  return { ...given, schedule, dueMs: lastMs };
}

/** Chronos keeps the hands of the clock and ignores the offset if there is a time zone. */
function startOf(start: string, zone: string | undefined, nowMs: number): string {
  if (start === "") return formatTime(Math.floor(nowMs / 1000) * 1000);
  return zone === undefined ? start : start.replace(/(T.*?)(Z|[+-]\d\d:?\d\d)$/i, "$1");
}

function clockOf(ms: number, zone: string | undefined): string {
  return zone === undefined ? formatTime(ms) : localTime(ms, zone).slice(0, 19);
}

function refuseProblem(schedule: Schedule): void {
  const problem = scheduleProblem(schedule);
  if (!problem) return;
  const field = problem.field === "timeZone" ? "scheduleTimeZone" : "schedule";
  throw new Error(`${field} ${problem.message}`);
}

/** The same text for Chronos' clients, which expect an offset. */
export function writeSchedule(text: string): string {
  const [repeats = "", start = "", period = ""] = text.split("/");
  return /^\d{4}-\d\d-\d\dT[\d:.]+$/.test(start) ? `${repeats}/${start}Z/${period}` : text;
}

/**
 * The rest of a repeat that has begun, as Chronos shows it: the runs that are left, from the next
 * time on. undefined: it has not begun, or the schedule is no repeat.
 */
export function restOf(schedule: Schedule, nowMs: number): string | undefined {
  const { times = 0, passed = 0, nextMs = Infinity } = progressOf(schedule, nowMs) ?? {};
  if (passed === 0 || nextMs === Infinity) return undefined;
  const left = times === Infinity ? "" : Math.max(0, times - passed);
  const period = schedule.schedule.trim().split("/").at(-1) ?? "";
  return writeSchedule(`R${left}/${clockOf(nextMs, schedule.timeZone)}/${period}`);
}
