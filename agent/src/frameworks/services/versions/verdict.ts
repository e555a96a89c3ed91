import type { Instant } from "../../../ports/framework";
import { provenAfterMs } from "../../kit/backoff";
import { isReady } from "../../kit/known-task";
import type { EverywherePlan } from "../reconcile/modes/everywhere";
import type { InstanceCounts } from "../state/instance-counts";
import { stalledMsOf, watchMsOf } from "../../../model/rollout";
import { isWhole, lacksRoom, type ServiceState } from "../state/service-state";
import type { Shortage } from "../reconcile/shortage";

/** After this many ended instances, a version counts as bad. */
const failuresMost = 3;
/** How long no node may take an instance of a new version. */
const unplacedMostMs = 60_000;

/** Whether a version is known to work. */
export type Verdict =
  /** `againMs`: when to judge again, monotonic. */
  | { readonly kind: "open"; readonly againMs: number }
  | { readonly kind: "good" }
  /** It was tried out long enough, and may replace the older version. */
  | { readonly kind: "promoted" }
  | { readonly kind: "bad"; readonly why: string };

interface Judged {
  readonly service: ServiceState;
  /** undefined: the service has a number of instances. */
  readonly everywhere: EverywherePlan | undefined;
  /** As in `PlanInput`. */
  readonly canary: number | undefined;
  readonly shortage?: Shortage | undefined;
}

/**
 * Judges the present version of a service. It is good once all instances have been healthy for a
 * while, and bad when they end again and again, find no place, or make no progress. Instances
 * that have no place because of a shortage do not count.
 */
export function judge(judged: Judged, counts: InstanceCounts, at: Instant): Verdict {
  const { service, everywhere, canary, shortage } = judged;
  if (canary !== undefined) return judgeCanary(judged, counts, canary, at);
  if (isWhole(service, counts, everywhere) || shortage === "updated") {
    const ready = [...counts.instances.values()].filter(isReady);
    const sinceMs = Math.max(...ready.map((one) => one.readySinceMs ?? at.nowMs));
    const goodMs = sinceMs + provenAfterMs;
    if (ready.length === 0) return { kind: "open", againMs: Infinity };
    return goodMs <= at.nowMs ? { kind: "good" } : { kind: "open", againMs: goodMs };
  }
  const verdict = judgeUnfinished(judged, at);
  return verdict.kind === "bad" ? { ...verdict, why: service.kept?.why ?? verdict.why } : verdict;
}

/** It is promoted after `watchMs` in which all of its instances were ready. */
function judgeCanary(judged: Judged, counts: InstanceCounts, canary: number, at: Instant): Verdict {
  const { service } = judged;
  const { spec } = service;
  const failed = judgeFailures(service);
  if (failed) return failed;
  if (counts.goodReady < canary) return judgeUnfinished(judged, at);
  if (spec.update?.promote === "manual") return { kind: "open", againMs: Infinity };
  const ready = [...counts.instances.values()].filter(
    (one) => one.version === service.version && isReady(one),
  );
  const sinceMs = Math.max(...ready.map((one) => one.readySinceMs ?? at.nowMs));
  const untilMs = sinceMs + watchMsOf(spec);
  return untilMs <= at.nowMs ? { kind: "promoted" } : { kind: "open", againMs: untilMs };
}

function judgeUnfinished(judged: Judged, at: Instant): Verdict {
  const { service } = judged;
  const { spec, step, backoff, progress } = service;
  if (step?.state === "failed")
    return { kind: "bad", why: `job '${spec.beforeUpdate ?? ""}' failed: ${step.message}` };
  if (step) return { kind: "open", againMs: Infinity };
  // Instances that end together once may have had a common cause outside of them.
  const failed = backoff.rounds >= 2 && judgeFailures(service);
  if (failed) return failed;
  const sinceMs = (progress?.atMs ?? at.nowMs) + (spec.update?.pauseMs ?? 0);
  return judgeWait(judged, sinceMs, at);
}

function judgeFailures({ version, ended, failures }: ServiceState): Verdict | undefined {
  const last = failures.find((one) => one.version === version);
  if (!last || ended < failuresMost) return undefined;
  return { kind: "bad", why: `${ended} of its instances ended; the last: ${last.message}` };
}

function judgeWait({ service, shortage }: Judged, sinceMs: number, { nowMs }: Instant): Verdict {
  const isUnplaced = lacksRoom(service) && shortage === undefined;
  const mostMs = isUnplaced ? unplacedMostMs : stalledMsOf(service.spec);
  if (sinceMs + mostMs > nowMs) return { kind: "open", againMs: sinceMs + mostMs };
  const why = isUnplaced
    ? "no node takes its next instance"
    : `no further instance became healthy within ${Math.round(mostMs / 60_000)} min`;
  return { kind: "bad", why };
}
