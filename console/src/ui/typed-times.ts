/** The console reads typed times here, by the grammar of the command line. */
import { readMoment } from "../contract";

export function ownTimeZone(): string {
  return Intl.DateTimeFormat().resolvedOptions().timeZone;
}

/**
 * The time as ISO 8601 in UTC, which means the same to every reader.
 * @throws Error if the text of this field is no time
 */
export function readTime(field: string, typed: string, nowMs: number): string {
  const time = readMoment(typed, { nowMs, timeZone: ownTimeZone() });
  if ("flaw" in time) throw new Error(`${field} is '${typed.trim()}', ${time.flaw}`);
  return new Date(time.value).toISOString().replace(".000Z", "Z");
}

/** The reverse of `readTime`: `2026-03-01 14:05` in the reader's time zone. Other texts stay. */
export function asTyped(time: string): string {
  const date = new Date(time.endsWith("Z") ? time : NaN);
  if (Number.isNaN(date.getTime())) return time;
  const local = new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString();
  return local.slice(0, "2026-03-01T14:05:00".length).replace("T", " ").replace(/:00$/, "");
}
