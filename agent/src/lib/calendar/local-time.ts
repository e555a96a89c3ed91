import { firstMoment, zoneOf, zoneProblem } from "./zone";

const typed =
  /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d?:\d\d(?::\d\d(?:[.,]\d+)?)?))?(?: ?(Z|UTC|GMT|[+-](?:[01]\d|2[0-3])(?::?[0-5]\d)?)| +([A-Z][\w/+-]*))?$/i;

/**
 * The time that a person typed: `2026-01-01`, which is its first moment, `2026-01-01T02:00` or
 * `2026-01-01 02:00:30.5`. It may end in an offset, as `Z` or `+01:00`, or in a zone after a space, as
 * `Europe/Berlin`; otherwise it is meant in `timeZone`. undefined: it is no time.
 */
export function readLocalTime(text: string, timeZone: string): number | undefined {
  const [, date = "", time = "00:00", offset, zone] = typed.exec(text.trim()) ?? [];
  const local = Date.parse(`${date}T${time.replace(/^\d:/, "0$&").replace(",", ".")}Z`);
  // Date.parse takes 30 February for 2 March.
  if (Number.isNaN(local) || !new Date(local).toISOString().startsWith(date)) return undefined;
  if (offset !== undefined) return local - aheadMs(offset);
  if (zone !== undefined && zoneProblem(zone) !== undefined) return undefined;
  return firstMoment(zoneOf(zone ?? timeZone), local);
}

function aheadMs(offset: string): number {
  const [, sign, hours = 0, minutes = 0] = /^([+-])(\d\d):?(\d\d)?$/.exec(offset) ?? [];
  return (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}

/** `2026-01-01T02:00:00+01:00`, which `readLocalTime` reads in every zone. */
export function localTime(ms: number, timeZone: string): string {
  const offset = zoneOf(timeZone).offsetAt(ms);
  const local = new Date(ms + offset).toISOString().slice(0, 19);
  const size = new Date(Math.abs(offset)).toISOString().slice(11, 16);
  return `${local}${offset < 0 ? "-" : "+"}${size}`;
}
