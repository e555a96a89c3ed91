/** The requests that load balancers count for each service. */

/** In a load balancer's container. Only the master's answers after HAProxy has stopped listening. */
export const balancerSockets = {
  admin: "/dev/shm/covey-routes.sock",
  master: "/run/covey-haproxy/master.sock",
} as const;

/** HAProxy's list of requests shows no variables, so an event stream is marked by its priority. */
export const streamNiceness = 1;

/**
 * The upper bounds of the histogram of response times. One more bucket has the slower responses.
 * Stored rows and running load balancers know a bucket by its position, so the list cannot change.
 */
export const boundsMs: readonly number[] = [
  1, 2, 3, 5, 7, 10, 15, 20, 30, 50, 70, 100, 150, 200, 300, 500, 700, 1000, 1500, 2000, 3000, 5000,
  7000, 10_000, 15_000, 20_000, 30_000, 60_000,
];

export interface Tally {
  /** The requests whose status was 500 or above. */
  readonly errors: number;
  /** The sum of all response times. */
  readonly totalMs: number;
  /** The number of requests in each bucket. Empty buckets at the end are left out. */
  readonly buckets: readonly number[];
}

/** The load balancer has percent-encoded the texts that came from the client. */
export interface FailedRequest {
  /** When the request arrived. */
  readonly atMs: number;
  readonly tookMs: number;
  readonly id: string;
  readonly status: number;
  readonly method: string;
  readonly path: string;
  /** undefined: the instance itself gave this status. */
  readonly cause?: string | undefined;
}

/** The requests to one service since the load balancer's last report. */
export interface RequestReport extends Tally {
  readonly service: string;
  /** The last few, the oldest first. */
  readonly failures: readonly FailedRequest[];
}

/** Nodes keep the last five minutes in slots, so that a burst can be told from lasting errors. */
export const recent = { slotMs: 15_000, slots: 20, failures: 3 } as const;

export function requestsIn({ buckets }: Tally): number {
  return buckets.reduce((sum, count) => sum + count, 0);
}

/** Adds the numbers at each position. */
export function addedLists(lists: readonly (readonly number[])[]): number[] {
  const sums: number[] = [];
  for (const list of lists) list.forEach((count, at) => (sums[at] = (sums[at] ?? 0) + count));
  return sums;
}

export function sumOf(tallies: readonly (Tally | undefined)[]): Tally {
  const all = tallies.filter((one) => one !== undefined);
  return {
    errors: all.reduce((sum, { errors }) => sum + errors, 0),
    totalMs: all.reduce((sum, { totalMs }) => sum + totalMs, 0),
    buckets: addedLists(all.map(({ buckets }) => buckets)),
  };
}

export function addTo<Key>(tallies: Map<Key, Tally>, key: Key, more: Tally): void {
  tallies.set(key, sumOf([tallies.get(key), more]));
}

/** Assumes that the times in a bucket are spread evenly, as Prometheus' `histogram_quantile` does. */
export function quantileMs(tally: Tally, share: number): number {
  let rank = requestsIn(tally) * share;
  for (const [at, count] of tally.buckets.entries()) {
    const fromMs = boundsMs[at - 1] ?? 0;
    if (count > 0 && rank <= count)
      return Number((fromMs + (((boundsMs[at] ?? fromMs) - fromMs) * rank) / count).toFixed(1));
    rank -= count;
  }
  return 0;
}
