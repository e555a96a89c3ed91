import type { ScaleView } from "../../../contract/index";
import type { LoadSource, Scale } from "../../../model/scale";
import type { ServiceState } from "../state/service-state";
import { type Scaler, streamsEndWithinMs } from "./scaler";

/** A source is silent for a while at each of its own deploys and failovers. */
const silentAfterMs = 60_000;

/** undefined: the service does not scale. `short`: why its next instance has no place. */
export function scaleView(
  { spec: { scale }, scaler, takenBack }: ServiceState,
  short: string | undefined,
  nowMs = -Infinity,
): ScaleView | undefined {
  if (!scale || !scaler) return undefined;
  const { wish, load, gap } = scaler;
  const [cause, reason] = reasonOf(scale, scaler);
  const silent = gap && nowMs - gap.sinceMs >= silentAfterMs ? gap.why : undefined;
  return {
    load: load === undefined ? undefined : rounded(load),
    wish,
    cause,
    reason,
    silent,
    short,
    takenBack,
  };
}

function reasonOf(
  { on, min, max, downAfterMs }: Scale,
  { wish, load, gap, need, forStreams }: Scaler,
): [ScaleView["cause"], string] {
  if (!on) return ["idle-room", `it uses spare capacity for up to ${max} instances`];
  if (load === undefined || need === undefined)
    return [
      "silent",
      `it keeps ${wish}, because its load is not known: ${gap?.why ?? "it has not been read yet"}`,
    ];
  const seen = loadWords(on, load);
  if (need > max) return ["max", `${seen} needs ${need}, but max is ${max}`];
  if (need > wish) return ["load", `${seen} is within 10% of the target for ${instances(wish)}`];
  if (need === wish) return ["load", `${seen} needs ${need}`];
  if (wish === min) return ["min", `${seen} needs ${need}, but min is ${min}`];
  const why = gap ? `the figure may be too low: ${gap.why}` : earlierWords(forStreams, downAfterMs);
  return [
    gap ? "silent" : "earlier-load",
    `${seen} needs ${need}, but it keeps ${wish}, because ${why}`,
  ];
}

function instances(count: number): string {
  return count === 1 ? "1 instance" : `${count} instances`;
}

function earlierWords(forStreams: number, downAfterMs: number): string {
  return forStreams > 0
    ? `their open streams and requests get up to ${streamsEndWithinMs / 60_000} min to end`
    : `it needed as many within the last ${downAfterMs / 1000} s`;
}

function loadWords({ kind, each, service = "" }: LoadSource, load: number): string {
  if (kind === "cpu")
    return `total CPU use of ${Math.round(load * 100)}% (target: ${Math.round(each * 100)}% per instance)`;
  const unit = kind === "requests" ? "requests a second" : `from '${service}'`;
  return `a load of ${rounded(load)} ${unit}, at ${each} for each instance,`;
}

/** Keeps two or three digits, so that the console is not told of every small change. */
function rounded(load: number): number {
  return load >= 10 ? Math.round(load) : Math.round(load * 10) / 10;
}
