import type { RequestPoint, UsageView } from "../../../src/contract/history";
import { hashOf } from "../../../src/model/hash";
import { dayMs } from "../../../src/ports/history";

interface Traffic {
  /** On a busy afternoon. */
  readonly perSecond: number;
  readonly p50Ms: number;
  /** In two bad hours of the last day. */
  readonly bad: { readonly errorShare: number; readonly p95Ms: number };
}

/** By service. The others are behind no load balancer. */
const traffics: Readonly<Record<string, Traffic>> = {
  web: { perSecond: 120, p50Ms: 24, bad: { errorShare: 0.12, p95Ms: 420 } },
  api: { perSecond: 340, p50Ms: 9, bad: { errorShare: 0.3, p95Ms: 180 } },
  mailer: { perSecond: 0.002, p50Ms: 0.4, bad: { errorShare: 0, p95Ms: 2 } },
  "ads-web": { perSecond: 50_000, p50Ms: 800, bad: { errorShare: 1, p95Ms: 30_000 } },
};

/** Made-up requests for the steps in which the service ran. */
export function pastRequests(service: string, view: UsageView, nowMs: number): RequestPoint[] {
  const traffic = traffics[service];
  if (!traffic) return [];
  const points = view.points.map(({ atMs }) => {
    const noise = hashOf(`${atMs} ${service}`) / 2 ** 32;
    const load = 0.1 + Math.sin(Math.PI * (atMs / dayMs - 0.1)) ** 4 * (0.8 + 0.1 * noise);
    const seconds = Math.min(view.stepMs, nowMs - atMs) / 1000;
    const requests = Math.floor(traffic.perSecond * load * seconds + noise ** 4);
    const p50Ms = traffic.p50Ms * (0.8 + 0.4 * load);
    const isBad = Math.abs(nowMs - dayMs / 4 - atMs) < dayMs / 24;
    const usual = { errorShare: 0.002 * noise, p95Ms: p50Ms * (3 + noise) };
    const { errorShare, p95Ms } = isBad ? traffic.bad : usual;
    return { atMs, requests, errors: Math.floor(requests * errorShare), p50Ms, p95Ms };
  });
  return points.filter(({ requests }) => requests > 0);
}
