/** Durations in words, for the command line and the console. */
const units = [
  ["d", 86_400_000],
  ["h", 3_600_000],
  ["min", 60_000],
  ["s", 1000],
] as const;

/** `in 3 h`, `5 min ago`. At least two of the unit, so that the time is never far off. */
export function formatRelative(atMs: number, nowMs: number): string {
  const lengthMs = Math.abs(atMs - nowMs);
  const unit = units.find(([, size]) => lengthMs >= 2 * size);
  // The clocks of two machines may differ by this much.
  if (!unit) return atMs > nowMs ? "now" : "just now";
  const words = `${Math.floor(lengthMs / unit[1])} ${unit[0]}`;
  return atMs > nowMs ? `in ${words}` : `${words} ago`;
}

/** `0.4 s`, `12 s`, `2 h 5 min`. */
export function formatDuration(ms: number): string {
  if (ms < 9950) return `${(Math.max(0, ms) / 1000).toFixed(1)} s`;
  let left = Math.round(ms / 1000) * 1000;
  const parts = units.map(([unit, size]) => {
    const count = Math.floor(left / size);
    left %= size;
    return { count, text: `${count} ${unit}` };
  });
  const first = parts.findIndex(({ count }) => count > 0);
  const shown = parts.slice(first, first + 2).filter(({ count }) => count > 0);
  return shown.map(({ text }) => text).join(" ");
}
