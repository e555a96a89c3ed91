/** From the fields of the search's form, which the address holds, to the API's query. */
import type { LogSearchFields } from "../../route/links";

interface Workload {
  readonly name: string;
  readonly scope?: string | undefined;
}

export interface Question {
  readonly query: Readonly<Record<string, string>>;
  /** The matches that are fetched before the reader must ask for older ones. */
  readonly matchesAtOnce: number;
}

const linesAtOnce = 1000;
const matchesAtOnceMax = 200;

/** @throws Error if a field is wrong */
export function questionOf(
  fields: Required<LogSearchFields>,
  workloads: readonly Workload[],
  nowMs: number,
): Question {
  const { grep, ignoreCase, context } = fields;
  const since = isoTimeOf("Since", fields.since.trim(), nowMs);
  const until = isoTimeOf("Until", fields.until.trim(), nowMs);
  if (until !== "" && since >= until)
    throw new Error(`Since (${fields.since}) must be earlier than Until (${fields.until})`);
  const all = { ...namesOf(fields, workloads), grep, ignoreCase, context, since, until };
  const given = Object.entries(all).filter(([, value]) => value !== "");
  const linesOfMatch = 1 + 2 * (Number(context) || 0);
  return {
    query: { ...Object.fromEntries(given), order: "newest" },
    matchesAtOnce: Math.min(matchesAtOnceMax, Math.ceil(linesAtOnce / linesOfMatch)),
  };
}

/** A scope's prefix also finds what has been removed, but others' names may begin with it too. */
function namesOf(
  { name, scope }: Required<LogSearchFields>,
  workloads: readonly Workload[],
): Record<string, string> {
  if (name !== "" || scope === "") return { names: name };
  const others = workloads.filter((one) => one.name.startsWith(`${scope}-`) && one.scope !== scope);
  return { names: `${scope}-*`, except: others.map((one) => one.name).join() };
}

function isoTimeOf(field: string, text: string, nowMs: number): string {
  if (text === "") return "";
  const time = new Date(timeAgo(text, nowMs) ?? timeOfDay(text, nowMs) ?? calendarTime(text));
  if (Number.isNaN(time.getTime()))
    throw new Error(
      `${field} is '${text}', but must be a time such as 30m, 2h, 3d, 14:05 or 2026-03-01 14:05`,
    );
  return time.toISOString();
}

const unitsMs: Readonly<Record<string, number>> = {
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};

function timeAgo(text: string, nowMs: number): number | undefined {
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
