import { CronDate, CronPattern } from "croner";
import { nearest } from "../../model/nearest";
import { type CronField, explainField } from "./cron-advice";
import type { Zone } from "./zone";
import { changeWithin, firstMoment } from "./zone";

const dayMs = 86_400_000;

const names: Readonly<Record<string, string>> = {
  "@hourly": "0 * * * *",
  "@daily": "0 0 * * *",
  "@midnight": "0 0 * * *",
  "@weekly": "0 0 * * 0",
  "@monthly": "0 0 1 * *",
  "@yearly": "0 0 1 1 *",
  "@annually": "0 0 1 1 *",
};

/** Names of other schedulers, each with the way to say the same here. */
const foreignNames: Readonly<Record<string, string>> = {
  "@reboot": "a cluster never boots: run the job on request instead",
  "@minutely": "there is no such name: write '* * * * *'",
  "@every_minute": "there is no such name: write '* * * * *'",
  "@manually": "there is no such name: leave the schedule out, and the job runs on request",
};

export interface CronSchedule {
  readonly pattern: CronPattern;
  /** Day of the month and weekday must both match. Otherwise either is enough if both are set. */
  readonly domAndDow: boolean;
  /**
   * The job runs at intervals within the hour or each hour, so it follows real time: no time in the
   * gap of spring, and both in the repeated hour. Any other local time comes once.
   */
  readonly everyHour: boolean;
}

/** croner makes a list of 80 KB for each pattern. A schedule has no field for years. */
const everyYear = Array<number>(10_000).fill(1);

/** Throws an Error whose message completes the sentence "The schedule ...". */
export function parseCron(text: string): CronSchedule {
  const fields = fieldsOf(text);
  const [days = "", , weekdays = ""] = fields.slice(-3);
  const [seconds = "", minutes = "", hours = ""] = fields.length === 6 ? fields : ["0", ...fields];
  return {
    pattern: patternOf(fields),
    domAndDow: days.startsWith("*") || weekdays.startsWith("*"),
    everyHour: /[*/]/.test(seconds + minutes) || hours === "*",
  };
}

/** Whether no month has a day of the schedule, as with 30 February. */
export function isNever(schedule: CronSchedule): boolean {
  return nextLocal(schedule, 0) === undefined;
}

function fieldsOf(text: string): string[] {
  const [prefix, zone] = /^(?:CRON_)?TZ=(\S*)/i.exec(text) ?? [];
  if (prefix !== undefined)
    throw new Error(
      `begins with '${prefix}': leave that out, and set the job's timeZone to '${zone ?? ""}'`,
    );
  const fields = (text.startsWith("@") ? named(text) : text).replaceAll("?", "*").split(/\s+/);
  if (fields.length === 5 || fields.length === 6) return fields;
  if (fields.length === 7 && /^(\*|\d{4}\S*)$/.test(fields[6] ?? ""))
    throw new Error(
      `is '${text}', but has no field for the year: leave the last out, and write weekdays as names, because 1 is Monday here`,
    );
  throw new Error(
    `is '${text}', but must have five fields: minute, hour, day of the month, month and weekday, such as '0 2 * * *'${
      fields.length > 6 ? ". It takes no command" : ""
    }`,
  );
}

function named(text: string): string {
  const name = text.toLowerCase();
  const fields = names[name];
  if (fields !== undefined) return fields;
  if (Object.hasOwn(foreignNames, name))
    throw new Error(`is '${name}', but ${foreignNames[name] ?? ""}`);
  if (name.startsWith("@every"))
    throw new Error(`is '${text}', but takes an interval as '*/5 * * * *' or 'R//PT5M'`);
  const known = Object.keys(names);
  const meant = nearest(name, known);
  throw new Error(
    `is '${text}', but the names are ${known.join(", ")}${meant === undefined ? "" : `. Do you mean '${meant}'?`}`,
  );
}

function patternOf(fields: readonly string[]): CronPattern {
  try {
    const pattern = new CronPattern(fields.join(" "), undefined, { mode: "5-or-6-parts" });
    pattern.year = everyYear;
    return pattern;
  } catch (error) {
    const { field, value } = error as { field?: CronField; value?: string };
    if (field === undefined || value === undefined) throw error;
    const six = fields.length === 6 ? ". The first of six fields is the second" : "";
    throw new Error(explainField(field, value) + six, {
      cause: error,
    });
  }
}

/** The first time of the schedule after this one. undefined: there is none. */
export function nextCron(schedule: CronSchedule, zone: Zone, afterMs: number): number | undefined {
  return schedule.everyHour
    ? nextRepeated(schedule, zone, afterMs)
    : nextFixed(schedule, zone, afterMs);
}

function nextFixed(schedule: CronSchedule, zone: Zone, afterMs: number): number | undefined {
  let local = nextLocal(schedule, afterMs + zone.offsetAt(afterMs));
  while (local !== undefined) {
    const found = firstMoment(zone, local);
    // In the repeated hour, local times come again whose first occurrence has passed.
    if (found > afterMs) return found;
    local = nextLocal(schedule, local);
  }
  return undefined;
}

function nextRepeated(schedule: CronSchedule, zone: Zone, afterMs: number): number | undefined {
  let after = afterMs;
  for (;;) {
    // Schedules have whole seconds, and so have changes of the offset.
    const offset = zone.offsetAt(after + 1);
    const local = nextLocal(schedule, after + offset);
    if (local === undefined) return undefined;
    const found = local - offset;
    const soon = Math.min(found, after + dayMs);
    const change = changeWithin(zone, after + 1, soon);
    if (change !== undefined) after = change - 1;
    else if (found === soon) return found;
    // No clock shows a local time of the schedule until a day before this one.
    else after = found - dayMs;
  }
}

/** The first local time of the schedule after this one. */
function nextLocal({ pattern, domAndDow }: CronSchedule, afterMs: number): number | undefined {
  const found = new CronDate(new Date(afterMs), 0).increment(pattern, { domAndDow }, false);
  const local = found?.getTime();
  if (local !== undefined && local <= afterMs)
    throw new Error(
      `croner found ${String(local)} for '${pattern.pattern}' after ${String(afterMs)}`,
    );
  return local;
}
