import { stalledMsOf, stalledSentence, watchMsOf } from "../../../model/rollout";
import type { ServiceSpec } from "../../../model/service";
import type { ImageBuild } from "../../../model/task/task";
import type { Instant } from "../../../ports/framework";
import { provenAfterMs } from "../../kit/backoff";
import { isReady } from "../../kit/known-task";
import { isComplete, type Standing } from "../reconcile/modes/mode";
import { holdFor, isBlocked } from "../state/hold";
import type { InstanceCounts } from "../state/instance-counts";
import { lacksRoom, type ServiceState } from "../state/service-state";

/** After this many ended instances, a version counts as bad. */
const failuresMost = 3;
/** How long no node may take an instance of a new version. */
const unplacedMostMs = 60_000;

/** Whether a version is known to work. */
type Verdict =
  /** `againMs`: when to judge again, monotonic. */
  | { readonly kind: "open"; readonly againMs: number }
  | { readonly kind: "good" }
  /** It was tried out long enough, and may replace the older version. */
  | { readonly kind: "promoted" }
  | { readonly kind: "bad"; readonly why: string };

/** The scheduler's verdict on the present version of a service. */
export interface ServiceVerdict {
  readonly spec: ServiceSpec;
  readonly version: string;
  readonly verdict: Exclude<Verdict, { readonly kind: "open" }>;
  /** The image of a good version whose definition does not name it yet. */
  readonly build?: ImageBuild | undefined;
}

export interface Judged {
  readonly service: ServiceState;
  readonly standing: Standing;
  /** The result of `canaryOf`. */
  readonly canary: number | undefined;
}

/**
 * Judges the present version of a service. It is good once all instances have been healthy for a
 * while, and bad when they end again and again, find no place, or make no progress. Instances
 * that have no place because of a shortage do not count.
 */
export function judge(judged: Judged, counts: InstanceCounts, at: Instant): Verdict {
  const { service, standing, canary } = judged;
  if (canary !== undefined) return judgeCanary(judged, counts, canary, at);
  if (isComplete(standing)) {
    const ready = [...counts.instances.values()].filter(isReady);
    const sinceMs = Math.max(...ready.map((one) => one.readySinceMs ?? at.nowMs));
    const goodMs = sinceMs + provenAfterMs;
    if (ready.length === 0) return { kind: "open", againMs: Infinity };
    return goodMs <= at.nowMs ? { kind: "good" } : { kind: "open", againMs: goodMs };
  }
  const verdict = judgeUnfinished(judged, at);
  if (verdict.kind !== "bad") return verdict;
  const brokenNode = holdFor(service.holds, "self-test")?.explain?.().problem;
  return { ...verdict, why: brokenNode ?? verdict.why };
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
  const { spec, holds, failures, progress } = service;
  const refusal = refusalBeforeStart(service);
  if (refusal !== undefined) return { kind: "bad", why: refusal };
  if (isBlocked(holds, "new-version")) return { kind: "open", againMs: Infinity };
  // Instances that end together once may have had a common cause outside of them.
  const failed = failures.backoff.rounds >= 2 && judgeFailures(service);
  if (failed) return failed;
  const sinceMs = (progress?.atMs ?? at.nowMs) + (spec.update?.pauseMs ?? 0);
  return judgeWait(judged, sinceMs, at);
}

/** Why no instance of this version may start. */
function refusalBeforeStart({ spec, holds }: ServiceState): string | undefined {
  const job = holdFor(holds, "job")?.job;
  if (job?.state === "failed") return `job '${spec.beforeUpdate ?? ""}' failed: ${job.message}`;
  return holdFor(holds, "folders")?.explain?.().problem;
}

function judgeFailures({ version, failures }: ServiceState): Verdict | undefined {
  const { recent, ended } = failures;
  const last = recent.find((one) => one.version === version);
  if (!last || ended < failuresMost) return undefined;
  return { kind: "bad", why: `${ended} of its instances ended; the last: ${last.message}` };
}

function judgeWait({ service, standing }: Judged, sinceMs: number, { nowMs }: Instant): Verdict {
  const isUnplaced = lacksRoom(service) && standing.shortage === undefined;
  const mostMs = isUnplaced ? unplacedMostMs : stalledMsOf(service.spec);
  if (sinceMs + mostMs > nowMs) return { kind: "open", againMs: sinceMs + mostMs };
  const why = isUnplaced ? "no node takes its next instance" : stalledSentence(service.spec);
  return { kind: "bad", why };
}
