const units = [
  ["d", 86_400_000],
  ["h", 3_600_000],
  ["min", 60_000],
  ["s", 1000],
] as const;

/** The two largest units: `2 min 5 s`. */
export function formatDuration(ms: number): string {
  const index = units.findIndex(([, unitMs]) => ms >= unitMs);
  const large = units[index];
  if (!large) return `${Math.max(0, Math.round(ms))} ms`;
  const first = `${Math.floor(ms / large[1])} ${large[0]}`;
  const small = units[index + 1];
  const rest = small ? Math.floor((ms % large[1]) / small[1]) : 0;
  return small && rest > 0 ? `${first} ${rest} ${small[0]}` : first;
}

/** The largest unit: `3 min ago`, `in 2 h`. */
export function formatRelative(atMs: number, nowMs: number): string {
  const distanceMs = Math.abs(atMs - nowMs);
  const unit = units.find(([, unitMs]) => distanceMs >= unitMs);
  if (!unit || distanceMs < 2000) return "just now";
  const amount = `${Math.floor(distanceMs / unit[1])} ${unit[0]}`;
  return atMs < nowMs ? `${amount} ago` : `in ${amount}`;
}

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

const days = new Intl.DateTimeFormat("en-GB", { dateStyle: "full" });

export function formatDay(atMs: number): string {
  return days.format(atMs);
}
