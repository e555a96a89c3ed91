/** Says what to write in place of a cron field that is refused. */

/** For each field: its name, its lowest and highest number, and the values that it takes. */
const rules = {
  second: ["the second", 0, 59, "0 to 59"],
  minute: ["the minute", 0, 59, "0 to 59"],
  hour: ["the hour", 0, 23, "0 to 23"],
  day: ["the day of the month", 1, 31, "1 to 31, or L for the last"],
  month: ["the month", 1, 12, "1 to 12, or JAN to DEC"],
  dayOfWeek: ["the weekday", 0, 7, "0 to 7, or SUN to SAT"],
  year: ["the year", 0, 0, "five fields, which have none"],
} as const;

export type CronField = keyof typeof rules;

/** The periods that a step beyond its field's range stands for. */
const periods: Partial<Record<CronField, (step: string) => string>> = {
  second: (step) => `PT${step}S`,
  minute: (step) => `PT${step}M`,
  hour: (step) => `PT${step}H`,
  day: (step) => `P${step}D`,
  month: (step) => `P${step}M`,
};

const valueNames: Partial<Record<CronField, readonly string[]>> = {
  month: "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC".split(" "),
  dayOfWeek: "SUN MON TUE WED THU FRI SAT".split(" "),
};

/** Completes the sentence "The schedule ...". */
export function explainField(field: CronField, value: string): string {
  const [name, , , takes] = rules[field];
  const ways = value.split(",").map((item) => forStep(field, item) ?? forRange(field, item));
  return `has '${value}' for ${name}: ${ways.find(Boolean) ?? `use ${takes}`}`;
}

function forStep(field: CronField, item: string): string | undefined {
  const [, , highest] = rules[field];
  const [, start = "", step = ""] = /^(\*|\d+)\/(\d+)$/.exec(item) ?? [];
  const period = Number(step) > highest + 1 - rules[field][1] && periods[field]?.(step);
  if (period) return `a step cannot go beyond its field, so write the schedule as 'R//${period}'`;
  return /^\d/.test(start) ? `write the step as '${start}-${highest}/${step}'` : undefined;
}

/** For a range that wraps around, such as `22-2` or `FRI-MON`. */
function forRange(field: CronField, item: string): string | undefined {
  const [, lowest, highest] = rules[field];
  const [, from = "", to = "", step] = /^(\w+)-(\w+)(\/\d+)?$/.exec(item.toUpperCase()) ?? [];
  const numbers = Array.from({ length: highest + 1 - lowest }, (_, index) => `${lowest + index}`);
  const values = [numbers, valueNames[field] ?? []].find(
    (all) => all.includes(to) && all.indexOf(from) > all.indexOf(to),
  );
  if (!values) return undefined;
  const halves = [
    [from, values.at(-1)],
    [values[0], to],
  ].map((ends) => [...new Set(ends)].join("-"));
  return `a range cannot wrap around, so ${step ? "list its values" : `write '${halves.join()}'`}`;
}
