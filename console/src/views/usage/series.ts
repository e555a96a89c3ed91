/** What each chart shows of a `UsageView`. */
import type { RequestPoint, UsagePoint, UsageView } from "../../contract";
import { counted, formatCpus, formatMeasure, formatMs, formatSize, sum } from "../../text/amounts";
import type { Tone } from "../../ui/tone";
import { highestOf, topOf, type Values } from "./plot";

interface Line {
  readonly values: Values;
  /** The words after the value of a step. */
  readonly label: (step: number) => string;
}

export interface Series {
  readonly title: string;
  readonly summary: string;
  readonly tone: Tone;
  /** The end of the scale. */
  readonly top: number;
  readonly format: (amount: number) => string;
  readonly solid: Line;
  readonly dashed?: Line;
  /** What a step without a value means. */
  readonly absence: "nothing measured" | "no requests";
}

/** A few seconds of requests give no rate, because nodes count them only now and then. */
const shortestStepMs = 60_000;

export function lastHourOf(view: UsageView): UsageView {
  const fromMs = view.toMs - 3_600_000;
  const isInside = ({ atMs }: { readonly atMs: number }): boolean => atMs >= fromMs;
  return {
    ...view,
    fromMs,
    points: view.points.filter(isInside),
    requests: view.requests?.filter(isInside),
  };
}

export function resourceSeries(view: UsageView): Series[] {
  if (view.points.length === 0) return [];
  const steps = stepsOf(view, view.points);
  const of = (used: keyof UsagePoint, reserved: keyof UsagePoint, scale: Scale) => {
    const { format, base, least } = scale;
    const solid = { values: steps.map((point) => point?.[used]), label: () => "used" };
    const dashed = { values: steps.map((point) => point?.[reserved]), label: () => "reserved" };
    const mean = sum(view.points, (point) => point[used]) / view.points.length;
    const summary = `mean ${format(mean)}, highest ${format(highestOf(solid.values))}`;
    const top = topOf(highestOf([...solid.values, ...dashed.values]), least, base);
    return {
      summary,
      tone: "busy",
      top,
      format,
      solid,
      dashed,
      absence: "nothing measured",
    } as const;
  };
  return [
    { title: "Processors", ...of("cpus", "reservedCpus", processors) },
    // A mean would hide the moment at which memory ran out.
    { title: "Peak memory", ...of("peakMemMiB", "reservedMemMiB", memory) },
  ];
}

interface Scale extends Pick<Series, "format"> {
  readonly base: 2 | 10;
  readonly least: number;
}

const memory: Scale = { base: 2, least: 2, format: formatSize };
const processors: Scale = {
  base: 10,
  least: 0.1,
  format: (cpus) => (cpus > 0 && cpus < 0.01 ? `${cpus.toFixed(3)} cpus` : formatCpus(cpus)),
};

/** `answeredMs`: when the view was made, which is within its last step. */
export function requestSeries(view: UsageView, answeredMs: number): Series[] {
  if (!view.requests?.length) return [];
  const steps = stepsOf(view, view.requests);
  return [rateSeries(steps, view, answeredMs), errorSeries(steps), timeSeries(steps)];
}

type RequestSteps = readonly (RequestPoint | undefined)[];

function rateSeries(steps: RequestSteps, view: UsageView, answeredMs: number): Series {
  const measured = stepsOf(view, view.points);
  const rates = steps.map((point, at) => {
    const passedMs = Math.min(view.stepMs, answeredMs - view.fromMs - at * view.stepMs);
    if (!point) return measured[at] && passedMs === view.stepMs ? 0 : undefined;
    return passedMs < shortestStepMs ? undefined : (1000 * point.requests) / passedMs;
  });
  const [unit, seconds] = rateUnitOf(highestOf(rates));
  const values = rates.map((rate) => rate && rate * seconds);
  const format = (rate: number): string => `${formatMeasure(rate)}/${unit}`;
  return {
    title: "Requests",
    summary: `${formatMeasure(total(steps, "requests"))} in all, highest ${format(highestOf(values))}`,
    tone: "busy",
    top: topOf(highestOf(values), 1),
    format,
    solid: { values, label: (at) => `(${counted(steps[at]?.requests ?? 0, "request")})` },
    absence: "nothing measured",
  };
}

/** A quiet site has 2 requests in an hour, not 0.00056 in a second. */
function rateUnitOf(perSecond: number): [unit: string, seconds: number] {
  if (perSecond >= 1) return ["s", 1];
  return perSecond * 60 >= 1 ? ["min", 60] : ["h", 3600];
}

function errorSeries(steps: RequestSteps): Series {
  const values = steps.map((point) => point && (100 * point.errors) / point.requests);
  const format = (percent: number): string =>
    percent > 0 && percent < 0.001 ? "under 0.001 %" : `${formatMeasure(percent)} %`;
  const mean = (100 * total(steps, "errors")) / total(steps, "requests");
  return {
    title: "Errors",
    summary: mean > 0 ? `${format(mean)} of all, highest ${format(highestOf(values))}` : "none",
    tone: mean > 0 ? "bad" : "idle",
    top: Math.min(100, topOf(highestOf(values), 1)),
    format,
    solid: { values, label: (at) => `(${counted(steps[at]?.errors ?? 0, "failed request")})` },
    absence: "no requests",
  };
}

function timeSeries(steps: RequestSteps): Series {
  const values = steps.map((point) => point?.p95Ms);
  return {
    title: "Response time",
    summary: `highest p95 ${formatMs(highestOf(values))}`,
    tone: "busy",
    top: topOf(highestOf(values), 10),
    format: formatMs,
    solid: { values, label: () => "p95" },
    dashed: { values: steps.map((point) => point?.p50Ms), label: () => "median" },
    absence: "no requests",
  };
}

function total(steps: RequestSteps, figure: "requests" | "errors"): number {
  return sum(steps, (point) => point?.[figure] ?? 0);
}

function stepsOf<Point extends { readonly atMs: number }>(
  { fromMs, toMs, stepMs }: UsageView,
  points: readonly Point[],
): (Point | undefined)[] {
  const byTime = new Map(points.map((point) => [point.atMs, point]));
  const length = (toMs - fromMs) / stepMs;
  return Array.from({ length }, (_none, at) => byTime.get(fromMs + at * stepMs));
}
