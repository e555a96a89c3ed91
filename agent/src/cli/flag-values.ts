/** Reads the values of flags that are times and sizes, by the grammar that props have. */
import { InvalidArgumentError, Option } from "commander";
import { localTime } from "../contract/index";
import { readMoment } from "../contract/text/moments";
import { readDuration, type Reading, readSize } from "../model/amounts";

const bareNumber = /^\s*(\d+(\.\d+)?|\.\d+)\s*$/;

/** A flag for a length of time. Its value is in seconds, and a number without a unit is too. */
export function durationOption(
  flag: string,
  description: string,
  { preset, most = "1h" }: { readonly preset?: string; readonly most?: string } = {},
): Option {
  const secondsIn = (text: string): number =>
    valueOf(readDuration(bareNumber.test(text) ? `${text.trim()}s` : text), text) / 1000;
  const option = new Option(`${flag} <time>`, description).argParser((text) => {
    const seconds = secondsIn(text);
    if (seconds <= secondsIn(most)) return seconds;
    throw new InvalidArgumentError(`It is ${JSON.stringify(text)}, but must be at most ${most}.`);
  });
  return preset === undefined ? option : option.default(secondsIn(preset), preset);
}

/** Returns the moment as ISO 8601. */
export function pointInTime(text: string): string {
  // The answers show UTC, so the export of a month has exactly the entries with that month's dates.
  const isWholeDay = /^\s*\d{4}-\d\d-\d\d\s*$/.test(text);
  const timeZone = isWholeDay ? "UTC" : ownZone();
  return new Date(valueOf(readMoment(text, { nowMs: Date.now(), timeZone }), text)).toISOString();
}

/** The cluster's clock may be ahead of this machine's. */
const skewMs = 300_000;

/** The beginning of a period. One in the future would give an empty answer that looks true. */
export function pastTime(text: string): string {
  const time = pointInTime(text);
  if (Date.parse(time) <= Date.now() + skewMs) return time;
  const yesterday = localTime(Date.now() - 86_400_000, ownZone()).slice(0, "2026-03-01".length);
  throw new InvalidArgumentError(
    `It is ${JSON.stringify(text)}, which is in the future (${time}). For yesterday, write the day too, as in "${yesterday} 23:00".`,
  );
}

function ownZone(): string {
  return Intl.DateTimeFormat().resolvedOptions().timeZone;
}

const sizeKinds = new Map([
  ["memory", "memMiB"],
  ["disk", "diskMiB"],
]);

/** Takes the names of the props, `memory=2GiB`, and those of the API, `memMiB=2048`. The cluster checks the names. */
export function amounts(text: string): Readonly<Record<string, number>> {
  const pairs = text.split(",").map((part): [string, number] => {
    const [, name = "", amount = ""] = /^\s*(\w+)\s*=(.+)$/.exec(part) ?? [];
    const kind = sizeKinds.get(name) ?? name;
    if (kind === name && bareNumber.test(amount)) return [kind, Number(amount)];
    if (kind.endsWith("MiB")) return [kind, valueOf(readSize(amount), amount, name)];
    throw new InvalidArgumentError("It must be amounts such as cpus=4,memory=2GiB.");
  });
  return Object.fromEntries(pairs);
}

function valueOf(reading: Reading, text: string, name = "It"): number {
  if ("value" in reading) return reading.value;
  throw new InvalidArgumentError(`${name} is ${JSON.stringify(text)}, ${reading.flaw}.`);
}

/** Collects the values of a flag that may be given several times. */
export function repeated(value: string, before: readonly string[] = []): string[] {
  return [...before, value];
}
