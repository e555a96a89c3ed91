/** Each agent reports its own node's share of each service. */
import { boundsMs, requestsIn, type Tally } from "../../model/requests";
import type { ServiceTotals } from "../../ports/history";
import type { MetricDefinition, Sample } from "../../ports/metrics";

const plain: readonly (Omit<MetricDefinition, "labels"> & {
  readonly read: (totals: ServiceTotals) => number | undefined;
})[] = [
  {
    name: "covey_service_cpu_seconds_total",
    kind: "counter",
    help: "Processor time of the service's instances on this node.",
    read: ({ cpuMs }) => cpuMs && cpuMs / 1000,
  },
  {
    name: "covey_service_memory_bytes",
    kind: "gauge",
    help: "Memory of the service's instances on this node, without inactive file cache.",
    read: ({ memMiB }) => memMiB && Math.round(memMiB * 1024 ** 2),
  },
  {
    name: "covey_service_restarts_total",
    kind: "counter",
    help: "Instances on this node that crashed, exited or failed their health check.",
    read: ({ restarts }) => restarts,
  },
  {
    name: "covey_service_requests_total",
    kind: "counter",
    help: "HTTP requests for the service at the load balancers on this node.",
    read: ({ requests }) => requests && requestsIn(requests),
  },
  {
    name: "covey_service_request_errors_total",
    kind: "counter",
    help: "Requests for the service whose status was 500 or above.",
    read: ({ requests }) => requests?.errors,
  },
];

const histogram = {
  name: "covey_service_response_seconds",
  kind: "histogram",
  help: "The time from a request's first byte to the headers of its response.",
} as const;

/** Each bound is a series for each service on each node, so Prometheus gets only some of ours. */
const shownBoundsMs = [5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 30_000];

export const serviceMetrics: readonly MetricDefinition[] = [...plain, histogram].map((one) => ({
  ...one,
  labels: ["service"],
}));

export function* serviceSamples(all: readonly ServiceTotals[]): Generator<Sample> {
  for (const totals of all) {
    const labels = { service: totals.service };
    for (const { name, read } of plain) {
      const value = read(totals);
      if (value !== undefined) yield { name, labels, value };
    }
    if (totals.requests) yield { name: histogram.name, labels, ...histogramOf(totals.requests) };
  }
}

function histogramOf(tally: Tally): Pick<Sample, "value" | "histogram"> {
  const upTo = (ms: number): number =>
    requestsIn({ ...tally, buckets: tally.buckets.slice(0, boundsMs.indexOf(ms) + 1) });
  const buckets = shownBoundsMs.map((ms) => [ms / 1000, upTo(ms)] as const);
  return { value: requestsIn(tally), histogram: { sum: tally.totalMs / 1000, buckets } };
}
