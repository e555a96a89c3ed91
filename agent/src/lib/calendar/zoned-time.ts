import { zonedTimePattern } from "../../model/volume/volume";

export interface ZonedTime {
  /** ISO 8601 in UTC, to the microsecond. */
  readonly text: string;
  /** Since 1970, with six decimals. */
  readonly seconds: string;
}

const mostZoneHours = 14;

/** undefined: the text has no zone, or names no day of the calendar. */
export function readZonedTime(typed: string): ZonedTime | undefined {
  const parts = zonedTimePattern.regex.exec(typed) ?? [];
  const [, day, minute, second = ":00", fraction = "", ...zone] = parts;
  const local = `${day ?? ""}T${minute ?? ""}${second}`;
  const localMs = Date.parse(`${local}Z`);
  // Date.parse takes 30 February for a day in March.
  if (!(localMs > 0) || !new Date(localMs).toISOString().startsWith(local)) return undefined;
  const aheadMs = zoneMs(zone);
  if (aheadMs === undefined) return undefined;
  const micros = fraction.padEnd(6, "0").slice(0, 6);
  const ms = localMs - aheadMs;
  const whole = new Date(ms).toISOString().slice(0, -".000Z".length);
  return {
    text: `${whole}${`.${micros}`.replace(/\.?0*$/, "")}Z`,
    seconds: `${ms / 1000}.${micros}`,
  };
}

function zoneMs([sign, hours = "0", minutes = "0"]: readonly (string | undefined)[]):
  number | undefined {
  if (Number(hours) > mostZoneHours) return undefined;
  return (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}
