import { Counters, type Row } from "../traffic/counters";

/** Fewer errors than this say nothing. */
const errorsLeast = 5;
/** The new version may have this many times as many errors as the old one. */
const timesWorse = 2;
const shareLeast = 0.02;

interface Sum {
  readonly requests: number;
  readonly errors: number;
}

const nothing: Sum = { requests: 0, errors: 0 };
const added = (a = nothing, b = nothing): Sum => ({
  requests: a.requests + b.requests,
  errors: a.errors + b.errors,
});

/** Adds up what load balancers have counted for each server since they were first asked. */
export class Traffic {
  private readonly counters = new Counters();
  private readonly sums = new Map<string, Sum>();

  /** `balancer`: the load balancer's task. */
  take(balancer: string, rows: readonly Row[], atMs: number): void {
    for (const { server, ...more } of this.counters.take(balancer, rows, atMs))
      if (server !== undefined) this.sums.set(server, added(this.sums.get(server), more));
  }

  of(servers: ReadonlySet<string>): Sum {
    return [...servers].reduce((sum, one) => added(sum, this.sums.get(one)), nothing);
  }
}

/** Why the new version is worse than the old one. undefined: it is not, as far as can be told. */
export function compareTraffic(
  traffic: Traffic,
  canary: ReadonlySet<string>,
  old: ReadonlySet<string>,
): string | undefined {
  const [fresh, before] = [traffic.of(canary), traffic.of(old)];
  const shareOf = ({ requests, errors }: typeof fresh): number => errors / Math.max(1, requests);
  const allowed = Math.max(shareLeast, shareOf(before) * timesWorse);
  if (fresh.errors < errorsLeast || shareOf(fresh) <= allowed) return undefined;
  return `${fresh.errors} of ${fresh.requests} requests to the canary failed, and ${before.errors} of ${before.requests} to the old version`;
}
