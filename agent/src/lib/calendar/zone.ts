import { nearest } from "../../model/nearest";

const dayMs = 86_400_000;

/**
 * An IANA time zone. Local time is what the zone's clocks show, as the number of milliseconds that
 * the same date and time have in UTC.
 */
export interface Zone {
  /** Local time minus UTC. */
  offsetAt(ms: number): number;
}

const utc: Zone = { offsetAt: () => 0 };

/** One formatter for each zone in use: ICU takes long to make one. There are some 600 zones. */
const zones = new Map<string, Zone>([["UTC", utc]]);

/** Throws a RangeError if there is no such zone. */
export function zoneOf(name: string): Zone {
  const known = zones.get(name);
  if (known) return known;
  const format = new Intl.DateTimeFormat("en-US", { timeZone: name, timeZoneName: "longOffset" });
  const zone = { offsetAt: (ms: number) => offsetIn(format.format(ms)) };
  zones.set(name, zone);
  return zone;
}

/** Reads `3/1/2026, GMT+01:00`. Some offsets before 1972 have seconds, and GMT itself has none. */
function offsetIn(text: string): number {
  const [, sign, hours, minutes, seconds = 0] =
    /GMT([+-])(\d\d):(\d\d)(?::(\d\d))?$/.exec(text) ?? [];
  if (sign === undefined) return 0;
  const size = (Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds);
  return (sign === "-" ? -size : size) * 1000;
}

/**
 * The first moment at which the zone's clocks show this local time or a later one. So a time in the
 * gap of spring becomes the end of the gap, and a time in the repeated hour its first occurrence.
 */
export function firstMoment(zone: Zone, localMs: number): number {
  const change = changeWithin(zone, localMs - dayMs, localMs + dayMs);
  const before = zone.offsetAt(localMs - dayMs);
  if (change === undefined || localMs < change + before) return localMs - before;
  return Math.max(change, localMs - zone.offsetAt(change));
}

/** The first moment in this time, which is short, from which clocks have another offset. */
export function changeWithin(zone: Zone, fromMs: number, toMs: number): number | undefined {
  const offset = zone.offsetAt(fromMs);
  if (zone.offsetAt(toMs) === offset) return undefined;
  // Offsets change at whole seconds.
  let [same, other] = [Math.floor(fromMs / 1000), Math.ceil(toMs / 1000)];
  while (other - same > 1) {
    const middle = Math.floor((same + other) / 2);
    if (zone.offsetAt(middle * 1000) === offset) same = middle;
    else other = middle;
  }
  return other * 1000;
}

/** IANA's names without a place. ICU takes other abbreviations too: its BST is Bangladesh's time. */
const shortNames = /^(UTC|UCT|GMT|[CMEW]ET|[EMH]ST|PRC|ROC|ROK)$/i;

/** The fault in the name of a zone; undefined if it has none. */
export function zoneProblem(name: string): string | undefined {
  if (/^[A-Z]{3,4}$/i.test(name) && !shortNames.test(name) && !isPlace(name))
    return `is '${name}', which stands for several zones or none: name a place, such as 'Europe/Berlin'`;
  if (/^[A-Z]/i.test(name) && loadZone(name)) return undefined;
  const meant = suggestion(name);
  return meant === undefined
    ? `is '${name}', but must be an IANA time zone, such as 'Europe/Berlin' or 'UTC'`
    : `is '${name}', which is no IANA time zone. Do you mean '${meant}'?`;
}

/** Countries are places too. */
function isPlace(name: string): boolean {
  return /^(Cuba|Eire|Iran|Zulu)$/i.test(name);
}

/** Returns false if there is no such zone. A process' first zone takes about 50 ms, while ICU loads. */
export function loadZone(name: string): boolean {
  try {
    zoneOf(name);
    return true;
  } catch {
    return false;
  }
}

function suggestion(name: string): string | undefined {
  const known = Intl.supportedValuesOf("timeZone");
  const place = name.trim().replace(/\s+/g, "_").toLowerCase();
  return (
    known.find((zone) => zone.toLowerCase().split("/").pop() === place) ?? nearest(place, known)
  );
}
