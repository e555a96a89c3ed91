/** The console reads the times that people type here, and nowhere else. */

/**
 * The time as ISO 8601 in UTC, which means the same to every reader.
 * @throws Error if the text of this field is no time
 */
export function readTime(field: string, typed: string, nowMs: number): string {
  const text = typed.trim();
  const time = new Date(timeAgo(text, nowMs) ?? timeOfDay(text, nowMs) ?? calendarTime(text));
  if (Number.isNaN(time.getTime()))
    throw new Error(
      `${field} is '${text}', but must be a time such as 30m, 2h, 3d, 14:05 or 2026-03-01 14:05`,
    );
  return time.toISOString().replace(".000Z", "Z");
}

/** The reverse of `readTime`: `2026-03-01 14:05` in the reader's time zone. Other texts stay. */
export function asTyped(time: string): string {
  const date = new Date(time.endsWith("Z") ? time : NaN);
  if (Number.isNaN(date.getTime())) return time;
  const local = new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString();
  return local.slice(0, "2026-03-01T14:05:00".length).replace("T", " ").replace(/:00$/, "");
}

const unitsMs: Readonly<Record<string, number>> = {
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};

function timeAgo(text: string, nowMs: number): number | undefined {
  if (text.toLowerCase() === "now") return nowMs;
  const [, count, unit = ""] = /^(\d{1,5}) ?(s|m|min|h|hours?|d|days?)( ago)?$/.exec(text) ?? [];
  const unitMs = unitsMs[unit.charAt(0)];
  return unitMs && nowMs - Number(count) * unitMs;
}

/** Of today, in the reader's time zone. */
function timeOfDay(text: string, nowMs: number): number | undefined {
  if (!/^([01]?\d|2[0-3])(:[0-5]\d){1,2}$/.test(text)) return undefined;
  const [hours = 0, minutes = 0, seconds = 0] = text.split(":").map(Number);
  return new Date(nowMs).setHours(hours, minutes, seconds, 0);
}

/** In the reader's time zone, unless the text names one. `Date.parse` alone guesses at any text. */
function calendarTime(text: string): number {
  const [, day, time = "00:00"] = /^(\d{4}-\d\d-\d\d)(?:[T ](\S+))?$/.exec(text) ?? [];
  return day === undefined ? NaN : Date.parse(`${day}T${time}`);
}
