import type { LiveTask, ServiceVersionView, ServiceView } from "../../contract";
import { groupBy } from "../../live/collections";
import { shortVersion } from "../../text/words";
import type { Standing } from "../../ui/tone";
import type { Summed } from "../problems/standing";

export function wantedInstances({ nodes, scale, spec }: ServiceView): number {
  return nodes ?? scale?.wish ?? spec.instances;
}

export function hasCheck({ spec }: ServiceView): boolean {
  return spec.health !== undefined || spec.readiness !== undefined;
}

const troubles: Partial<Record<ServiceView["phase"], Standing>> = {
  failing: { tone: "bad", label: "Failing" },
  unplaceable: { tone: "bad", label: "No place" },
  unreadable: { tone: "bad", label: "Unreadable" },
};

export function serviceStanding(service: ServiceView): Summed {
  return { ...stateOf(service), summary: serviceSummary(service) };
}

function stateOf(service: ServiceView): Standing {
  const { phase, canary, step, rolledBack } = service;
  const trouble = troubles[phase];
  if (trouble) return trouble;
  if (step?.state === "failed") return { tone: "bad", label: "Blocked" };
  if (service.crashing !== undefined) return { tone: "bad", label: "Crashing" };
  if (canary) return { tone: canary.state === "waits" ? "warn" : "busy", label: "Canary" };
  if (rolledBack) return { tone: "warn", label: "Rolled back" };
  if (phase === "deploying") return { tone: "busy", label: "Deploying" };
  return domainStanding(service) ?? countStanding(service);
}

function domainStanding({ routes, certificate }: ServiceView): Standing | undefined {
  if (routes?.problem !== undefined) return { tone: "warn", label: "Domains" };
  if (certificate?.problem !== undefined) return { tone: "warn", label: "Certificate" };
  return undefined;
}

function countStanding(service: ServiceView): Standing {
  const { scale } = service;
  if (scale?.short !== undefined) return { tone: "warn", label: "Short" };
  if (scale?.silent !== undefined) return { tone: "warn", label: "Load silent" };
  if (wantedInstances(service) > 0) return { tone: "good", label: "Running" };
  return { tone: "idle", label: scale ? "Idle" : "Stopped" };
}

/** One sentence: what the service waits for, or what is wrong with it. */
function serviceSummary(service: ServiceView): string {
  const { problem, canary, rolledBack, phase, certificate, updated, healthy } = service;
  const wanted = wantedInstances(service);
  if (problem !== undefined) return service.brief ?? problem;
  if (canary) return canarySummary(canary);
  if (rolledBack)
    return `version ${shortVersion(rolledBack.from)} was rolled back: ${rolledBack.why}`;
  if (phase === "deploying")
    return healthy > updated
      ? `${updated} of ${wanted} new instances are ready; old ones serve until the others pass their checks`
      : `${updated} of ${wanted} instances are ready; the deploy waits for the others to start`;
  return service.routes?.problem ?? certificate?.problem ?? countSummary(service, wanted);
}

function countSummary({ scale, updated }: ServiceView, wanted: number): string {
  if (scale?.short !== undefined)
    return `${updated} of ${wanted} instances are ready, and ${scale.short}`;
  if (scale) return `${updated} of ${wanted} instances are ready: ${scale.reason}`;
  if (wanted === 0) return "no instances are wanted";
  return wanted === 1 ? "its instance runs and is healthy" : `all ${wanted} instances are healthy`;
}

function canarySummary({ state, ready, wanted }: NonNullable<ServiceView["canary"]>): string {
  if (state === "starting") return `the canary is starting: ${ready} of ${wanted} are ready`;
  return state === "watched"
    ? "the canary is ready, and is watched for errors before the other instances follow"
    : "the canary is ready, and waits for you to promote it or roll it back";
}

/** The version that "Roll back" leads to: the last good one, or else the newest that is not bad. */
export function wayBack(
  { version, fallback }: Pick<ServiceView, "version" | "fallback">,
  history: readonly ServiceVersionView[],
): string | undefined {
  const earlier = history.filter((one) => one.version !== version && one.state !== "bad");
  return fallback ?? (earlier.find(({ state }) => state === "good") ?? earlier[0])?.version;
}

/** The version that this change of the history has taken back. undefined: it was no rollback. */
export function takenBackBy(
  at: number,
  history: readonly Pick<ServiceVersionView, "version" | "state">[],
): string | undefined {
  const [own, before] = history.slice(at);
  return before?.state === "bad" && before.version !== own?.version ? before.version : undefined;
}

export interface VersionGroup {
  readonly version: string;
  readonly tasks: readonly LiveTask[];
}

/** Older versions come first. The wanted one is last, even while it has no instance. */
export function groupByVersion(wanted: string, tasks: readonly LiveTask[]): VersionGroup[] {
  const groups = groupBy(tasks, ({ version }) => version);
  const older = [...groups.keys()].filter((version) => version !== wanted).sort();
  return [...older, wanted].map((version) => ({ version, tasks: groups.get(version) ?? [] }));
}
