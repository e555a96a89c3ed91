/**
 * The form of a node's request counts on disk. It is that of `usage-rows.ts`, with one sample. A cell
 * has the errors, the sum of the response times and the buckets, where 0 is left empty:
 *
 *     1767232740000 1 web=2,410,,,7,90,3 ;
 */
import { addTo, quantileMs, requestsIn, type Tally } from "../../../model/requests";
import type { RequestFigures, RequestPoint, RequestSeries } from "../../../ports/history";
import { valuesIn } from "../usage-rows";

export function rowOf(atMs: number, tallies: ReadonlyMap<string, Tally>): string {
  const cells = Array.from(tallies, ([service, { errors, totalMs, buckets }]) => {
    return `${service}=${[errors, totalMs, ...buckets].map((count) => count || "").join()}`;
  });
  return `${Math.floor(atMs)} 1 ${cells.join(" ")} ;`;
}

export function tallyIn(row: string, service: string): Tally | undefined {
  const [errors = 0, totalMs = 0, ...buckets] = valuesIn(row, service);
  return buckets.length > 0 ? { errors, totalMs, buckets } : undefined;
}

export function talliesIn(row: string): Map<string, Tally> {
  const cells = Array.from(row.matchAll(/ ([^ =]+)=\S*/g), ([cell, service = ""]) => {
    const tally = tallyIn(`${cell} `, service);
    return tally ? [[service, tally] as const] : [];
  });
  return new Map(cells.flat());
}

export function figuresOf(tally: Tally): RequestFigures {
  const [p50Ms, p95Ms] = [quantileMs(tally, 0.5), quantileMs(tally, 0.95)];
  return { requests: requestsIn(tally), errors: tally.errors, p50Ms, p95Ms };
}

/** Sums over the nodes. Of the copies of one node's step, that with the most requests counts. */
export function summedRequests(series: readonly RequestSeries[]): RequestPoint[] {
  const best = new Map<string, RequestSeries["steps"][number]>();
  for (const { node, steps } of series)
    for (const step of steps) {
      const known = best.get(`${node} ${step.atMs}`);
      if (!known || requestsIn(step) > requestsIn(known)) best.set(`${node} ${step.atMs}`, step);
    }
  const sums = new Map<number, Tally>();
  for (const step of best.values()) addTo(sums, step.atMs, step);
  return Array.from(sums, ([atMs, sum]) => ({ atMs, ...figuresOf(sum) })).sort(
    (a, b) => a.atMs - b.atMs,
  );
}
