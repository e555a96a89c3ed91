import { collectDefaultMetrics, Counter, Histogram, Registry } from "prom-client";
import type { Log } from "../../ports/log";
import type { MetricDefinition, Metrics, Sample } from "../../ports/metrics";
import { inSlices, type Steps } from "../../ports/slices";
import { systemClock } from "../system/clock";

export interface MetricsOptions {
  readonly definitions: readonly MetricDefinition[];
  /**
   * Read anew at every scrape. A source that throws loses its remaining samples, and the others
   * stay. undefined: the source is still at work, and the scrape may pause.
   */
  readonly sources: readonly (() => Iterable<Sample | undefined>)[];
  /** As `sources`, for one that must measure first. It never rejects. */
  readonly measure?: () => Promise<Iterable<Sample>>;
  readonly log: Log;
}

/**
 * From routes that answer at once to those that wait for the store; the API's own limit is 30 s.
 */
const secondsBuckets = [0.005, 0.025, 0.1, 0.5, 1, 5, 30];

/**
 * How often the event loop's delay is sampled. prom-client's default of 10 ms wakes an idle agent a
 * hundred times a second.
 */
const loopLookMs = 250;

/** Metrics of the process, the API and the sources, in Prometheus' text format. */
export function createMetrics(options: MetricsOptions): Metrics {
  const lasting = new Registry();
  collectDefaultMetrics({ register: lasting, eventLoopMonitoringPrecision: loopLookMs });
  const api = apiMetrics(lasting);
  return {
    answered: ({ method, route, status, seconds }) => {
      api.requests.inc({ method, route, status });
      api.durations.observe({ method, route }, seconds);
    },
    exposition: async () => {
      const measured = (await options.measure?.()) ?? [];
      const sources = [...options.sources, () => measured];
      const own = await inSlices(systemClock, scrape({ ...options, sources }));
      const text = `${own}\n${await textOf(lasting, options.log)}`;
      return { contentType: lasting.contentType, text };
    },
  };
}

function apiMetrics(registry: Registry) {
  const registers = [registry];
  const requests = new Counter({
    name: "covey_api_requests_total",
    help: "Requests this agent's API has answered.",
    labelNames: ["method", "route", "status"],
    registers,
  });
  const durations = new Histogram({
    name: "covey_api_request_duration_seconds",
    help: "From the request's headers to the end of the answer.",
    labelNames: ["method", "route"],
    buckets: secondsBuckets,
    registers,
  });
  return { requests, durations };
}

/** Prometheus' text format. With prom-client, the series of 10,000 jobs take several times as long. */
function* scrape({ definitions, sources, log }: MetricsOptions): Steps<string> {
  const metrics = new Map(definitions.map((one) => [one.name, { ...one, series: "" }]));
  const add = ({ name, labels, value, histogram }: Sample): void => {
    const metric = metrics.get(name);
    if (metric?.labels.length !== Object.keys(labels).length)
      throw new Error(`${name} is not defined, or has other labels`);
    // Appending is much faster than joining lists.
    let said = "";
    for (const label of metric.labels)
      said += `${said === "" ? "{" : ","}${label}="${escaped(labels[label])}"`;
    const all = said === "" ? "" : `${said}}`;
    metric.series += `${name}${histogram ? "_count" : ""}${all} ${value}\n`;
    if (!histogram) return;
    metric.series += `${name}_sum${all} ${histogram.sum}\n`;
    for (const [bound, count] of [...histogram.buckets, ["+Inf", value] as const])
      metric.series += `${name}_bucket${said === "" ? "{" : `${said},`}le="${bound}"} ${count}\n`;
  };
  for (const source of sources)
    try {
      for (const sample of source()) {
        if (sample) add(sample);
        yield;
      }
    } catch (error) {
      log.warn("some metrics cannot be read", { error });
    }
  return [...metrics.values()]
    .filter(({ series }) => series !== "")
    .map(
      ({ name, kind, help, series }) => `# HELP ${name} ${help}\n# TYPE ${name} ${kind}\n${series}`,
    )
    .join("\n");
}

function escaped(text: string | undefined): string {
  if (text === undefined) throw new Error("a label has no value");
  // Hardly any label needs it.
  if (!/[\\\n"]/.test(text)) return text;
  return text.replaceAll("\\", "\\\\").replaceAll("\n", "\\n").replaceAll('"', '\\"');
}

async function textOf(registry: Registry, log: Log): Promise<string> {
  try {
    return await registry.metrics();
  } catch (error) {
    log.warn("some metrics cannot be written", { error });
    return "";
  }
}
