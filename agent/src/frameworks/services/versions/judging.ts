import { leastOf } from "../../../model/scale";
import type { Instant } from "../../../ports/framework";
import { provenAfterMs } from "../../kit/backoff";
import { isLostSight } from "../../kit/known-task";
import { canaryOf } from "../reconcile/canary";
import { standingOf } from "../reconcile/modes/index";
import { isComplete } from "../reconcile/modes/mode";
import { holdFor } from "../state/hold";
import type { SchedulerState } from "../state/scheduler-state";
import type { Service, ServiceState } from "../state/service-state";
import { type Sight, sightOf } from "../state/sight";
import { reportedBuild } from "./image-build";
import { judge, type Judged, type ServiceVerdict } from "./verdict";

/** Chooses when a version is judged, and hands the verdicts on as requests. */
export class Judging {
  /** By service: the version that a deploy replaced before all tasks were known. */
  private readonly replacedEarly = new Map<string, ServiceState>();

  constructor(private readonly state: SchedulerState) {}

  /** Call it after each decision. Returns when the service must be judged again, monotonic. */
  judge(service: Service, at: Instant): number {
    if (!this.mayJudge(service)) return Infinity;
    const sight = sightOf(this.state, service, at);
    const judged = { service, standing: standingOf(sight), canary: canaryOf(sight) };
    service.noteProgress(sight.counts.currentReady, waitsOnPurpose(sight, judged), at.nowMs);
    const verdict = judge(judged, sight.counts, at);
    if (verdict.kind === "open") return verdict.againMs;
    this.pronounce(service, verdict, at);
    return Infinity;
  }

  /**
   * A version that is replaced soon after it became whole has had no time to prove itself. It is
   * good if none of its instances ended, because its deploy succeeded.
   */
  judgeReplaced(service: ServiceState, at: Instant): void {
    const { spec, failures } = service;
    const sight = sightOf(this.state, service, at);
    if (!this.state.isRecovered && !this.replacedEarly.has(spec.name))
      this.replacedEarly.set(spec.name, service);
    if (!this.mayJudge(service) || failures.ended > 0 || sight.counts.currentReady === 0) return;
    if (isComplete(standingOf(sight))) this.pronounce(service, { kind: "good" }, at);
  }

  /**
   * Call it when all tasks are known and before an offer is used. Until then the instances still show
   * whether a replaced version was whole.
   */
  judgeReplacedEarly(at: Instant): void {
    const { state } = this;
    for (const [name, service] of this.replacedEarly) {
      if (!state.services.has(name) || !this.mayJudge(service) || service.failures.ended > 0)
        continue;
      const seen = [...state.counts(name).instances.values()].filter((one) => !isLostSight(one));
      const wasWhole =
        seen.length >= Math.max(1, leastOf(service.spec)) &&
        seen.every((one) => one.version === service.version && one.wasReady);
      if (wasWhole) this.pronounce(service, { kind: "good" }, at);
    }
    this.replacedEarly.clear();
  }

  private pronounce(service: ServiceState, verdict: ServiceVerdict["verdict"], at: Instant): void {
    const { state } = this;
    const { spec, version } = service;
    const counts = state.counts(spec.name);
    const build = verdict.kind === "good" ? reportedBuild(service, counts, at.wallMs) : undefined;
    if (build ?? !state.versions.isGood(spec))
      state.requests.push({ kind: "verdict", judged: { spec, version, verdict, build } });
  }

  private mayJudge({ spec, unread }: ServiceState): boolean {
    const { isCertain, isRecovered, versions } = this.state;
    // After a change of master, instances that have not been reported look like missing ones.
    if (!isCertain || !isRecovered || unread) return false;
    // A good version gets its build later if its agents report images only after their upgrade.
    return !spec.imageBuild || !versions.isGood(spec);
  }
}

/** A canary that is ready waits on purpose, and so does a service whose old instances are about to stop. */
function waitsOnPurpose({ service, counts, cluster }: Sight, judged: Judged): boolean {
  const { standing, canary = Infinity } = judged;
  const isAsking = (cluster.stops.get(service.spec.name)?.due.length ?? 0) > 0;
  const hasLeast = service.scaler !== undefined && standing.isWhole;
  // In a shortage the time counts only while an instance starts.
  const isShort = standing.shortage !== undefined && standing.shortage !== "starting";
  const isEnding = holdFor(service.holds, "old-ending") !== undefined;
  return isAsking || isEnding || hasLeast || isShort || counts.currentReady >= canary;
}

/**
 * When earlier failures stop counting, monotonic. Infinity: there were none, or the service is not
 * whole.
 */
export function forgivenAtMs(sight: Sight): number {
  const { ended, backoff } = sight.service.failures;
  if ((ended === 0 && backoff.rounds === 0) || !isComplete(standingOf(sight))) return Infinity;
  let sinceMs = backoff.roundSinceMs;
  for (const { readySinceMs = -Infinity } of sight.counts.instances.values())
    sinceMs = Math.max(sinceMs, readySinceMs);
  return sinceMs + provenAfterMs;
}
