/** Moments as people type them, for the command line and the console. */
import { localTime, readLocalTime } from "../../lib/calendar/local-time";
import { readDuration, type Reading } from "../../model/amounts";

interface Reader {
  readonly nowMs: number;
  /** The zone of a text that names none. */
  readonly timeZone: string;
}

export const momentExamples = "30m, 1h30m, 3d, 14:05, 2026-03-01 or 2026-03-01T14:05:00Z";

/**
 * The calendar time of a text: `now`, a length of time before now (`1h30m`, `2 days ago`), a time of today
 * (`14:05`), or a date as `readLocalTime` reads it.
 */
export function readMoment(typed: string, { nowMs, timeZone }: Reader): Reading {
  const text = typed.trim();
  if (/^now$/i.test(text)) return { value: nowMs };
  const length = readDuration(text.replace(/\s+ago$/i, ""));
  // Covey has kept nothing from before 1970, and dates end at some point.
  if ("value" in length) return { value: Math.max(0, nowMs - length.value) };
  const today = (): string => localTime(nowMs, timeZone).slice(0, "2026-03-01".length);
  const dated = /^\d\d?:/.test(text) ? `${today()} ${text}` : text;
  const value = readLocalTime(dated, timeZone);
  if (value !== undefined) return { value };
  const [day] = /^\d{4}-\d\d-\d\d/.exec(text) ?? [];
  if (day !== undefined && readLocalTime(day, "UTC") === undefined)
    return { flaw: `but the calendar has no day ${day}` };
  return { flaw: `but must be a time such as ${momentExamples}` };
}
