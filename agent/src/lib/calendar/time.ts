/** Calendar time of an ISO 8601 text, which the caller has checked. */
export function parseTime(text: string): number {
  return Date.parse(text);
}

/** `2026-01-01T02:00:00.000Z`. These texts sort as their times do. */
export function fullTime(ms: number): string {
  return new Date(ms).toISOString();
}

/** `2026-01-01T02:00:00Z`, with milliseconds only where there are some. */
export function formatTime(ms: number): string {
  return fullTime(ms).replace(".000Z", "Z");
}

/** The same without punctuation, for names: `20260101T020000Z`. */
export function compactTime(ms: number): string {
  return new Date(Math.floor(ms / 1000) * 1000).toISOString().replace(/[-:]|\.000/g, "");
}
