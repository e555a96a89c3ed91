/** Making a format takes a hundred times as long as using it. */
const moments = new Map<string | undefined, Intl.DateTimeFormat>();

/** `Mon 2 Mar, 02:00`, in the reader's time zone unless another is named. */
export function formatMoment(atMs: number, timeZone?: string): string {
  const format =
    moments.get(timeZone) ??
    new Intl.DateTimeFormat("en-GB", {
      weekday: "short",
      day: "numeric",
      month: "short",
      hour: "2-digit",
      minute: "2-digit",
      timeZone,
    });
  moments.set(timeZone, format);
  return format.format(atMs);
}

const clock = new Intl.DateTimeFormat("en-GB", { timeStyle: "medium" });

/** `14:03:59` in the reader's time zone. */
export function formatClock(atMs: number): string {
  return clock.format(atMs);
}

const instants = new Intl.DateTimeFormat("en-GB", {
  day: "2-digit",
  month: "short",
  hour: "2-digit",
  minute: "2-digit",
  second: "2-digit",
  fractionalSecondDigits: 3,
});

/** `02 Mar, 14:03:59.120` in the reader's time zone. */
export function formatInstant(atMs: number): string {
  return instants.format(atMs);
}

const days = new Intl.DateTimeFormat("en-GB", { dateStyle: "full" });

export function formatDay(atMs: number): string {
  return days.format(atMs);
}

const dates = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium" });

/** `2 Mar 2026` in the reader's time zone. */
export function formatDate(atMs: number): string {
  return dates.format(atMs);
}

/** `2 Mar 2026, 14:03:59` in the reader's time zone. */
export function formatExact(atMs: number): string {
  return `${formatDate(atMs)}, ${formatClock(atMs)}`;
}

/** A time in quotes or after a flag belongs to a command, which must work in any zone. */
const timeInProse = /(?<!['"=/]|--[a-z-]+ )\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z/g;

/** The agent's sentences give times in UTC. A page has only the reader's zone. */
export function withLocalTimes(text: string): string {
  return text.replaceAll(timeInProse, (time) => {
    const atMs = Date.parse(time);
    return Number.isNaN(atMs) ? time : formatExact(atMs);
  });
}
