/** The geometry of a chart. One unit across is one step, and the height is 100. */

/** One value for each step. undefined: nothing was measured. */
export type Values = readonly (number | undefined)[];

export interface Stretch {
  readonly from: number;
  /** The step after its last one. */
  readonly to: number;
  readonly isGap: boolean;
}

export function stretchesOf(values: Values): Stretch[] {
  const isGapAt = (at: number): boolean => values[at] === undefined;
  const starts = [...values.keys()].filter((at) => at === 0 || isGapAt(at) !== isGapAt(at - 1));
  return starts.map((from, at) => ({
    from,
    to: starts[at + 1] ?? values.length,
    isGap: isGapAt(from),
  }));
}

/** No line crosses a gap, and a lone value is as wide as its step. */
export function pathOf(values: Values, top: number, shape: "line" | "area"): string {
  const y = (at: number): number => Number((100 - (100 * (values[at] ?? 0)) / top).toFixed(1));
  return stretchesOf(values)
    .filter(({ isGap }) => !isGap)
    .map(({ from, to }) => {
      const middles = values
        .slice(from, to)
        .map((_value, at) => `${from + at + 0.5},${y(from + at)}`);
      const line = `M${from},${y(from)} ${middles.join(" ")} ${to},${y(to - 1)}`;
      return shape === "line" ? line : `${line}V100H${from}Z`;
    })
    .join("");
}

export function highestOf(values: Values): number {
  return Math.max(0, ...values.map((value) => value ?? 0));
}

/** A round number a little above the highest value: by tens, or by twos for memory. */
export function topOf(highest: number, lowestTop: number, base: 2 | 10 = 10): number {
  const least = Math.max(highest * 1.05, lowestTop);
  const power = base ** Math.floor(Math.log(least) / Math.log(base));
  return power * ([1, 1.5, 2, 3, 4, 5, 6, 8].find((times) => times * power >= least) ?? 10);
}

const weekdays = new Intl.DateTimeFormat("en-GB", { weekday: "short" });
const quarterMs = 900_000;

/** Midnights in a week, every sixth hour in a day and quarters in an hour, in the reader's time zone. */
export function ticksOf(fromMs: number, toMs: number): { share: number; label: string }[] {
  const hours = (toMs - fromMs) / 3_600_000;
  const everyMinutes = hours > 24 ? 1440 : Math.min(360, 15 * hours);
  const ticks = [];
  for (let atMs = Math.ceil(fromMs / quarterMs) * quarterMs; atMs < toMs; atMs += quarterMs) {
    const time = new Date(atMs);
    const minutes = 60 * time.getHours() + time.getMinutes();
    if (minutes % everyMinutes !== 0) continue;
    const label = minutes === 0 ? weekdays.format(time) : time.toTimeString().slice(0, 5);
    ticks.push({ share: (atMs - fromMs) / (toMs - fromMs), label });
  }
  return ticks;
}
