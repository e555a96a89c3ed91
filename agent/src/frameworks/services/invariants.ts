/** The scheduler's state keeps these invariants after each input. Tests and simulations check them. */
import type { Instant } from "../../ports/framework";
import { isDying, isLostSight } from "../kit/known-task";
import { isBlocked } from "./state/hold";
import type { InstanceCounts } from "./state/instance-counts";
import type { SchedulerState } from "./state/scheduler-state";
import type { ServiceState } from "./state/service-state";

type Invariant = (service: ServiceState, state: SchedulerState) => boolean;

const always: Record<string, Invariant> = {
  "its instances are counted for its version": ({ spec, version }, state) =>
    state.counts(spec.name).version === version && areRight(state.counts(spec.name)),
  "it has a scaler exactly if it scales": ({ spec, scaler }) => !spec.scale === !scaler,
  "only a service with a job knows how that is": ({ spec, answers }) =>
    spec.beforeUpdate !== undefined || !answers.job,
  "it has at most one hold for each reason": ({ holds }) =>
    new Set(holds.map(({ reason }) => reason)).size === holds.length,
  "each round of its back-off has had a failure": ({ failures }) =>
    failures.backoff.rounds <= failures.ended,
  "a launch waits only from the second round of failures on": ({ failures: { backoff } }) =>
    backoff.rounds >= 2 || backoff.untilMs <= backoff.roundSinceMs,
};

/** These are true of a service unless it waits on the agenda for its next decision. */
const whenDecided: Record<string, Invariant> = {
  "it asks for offers exactly if it seeks a place": ({ spec, search }, state) =>
    state.seeking.has(spec.name) === search.sought > 0,
  "it lacks a place only if it seeks one": ({ search }) => search.sought > 0 || !search.unplaced,
  "it seeks no place while a hold blocks launches": ({ holds, search }) =>
    search.sought === 0 || !isBlocked(holds, "launches"),
  "only the former version seeks a place while the new one must wait": (service) =>
    service.search.sought === 0 ||
    !isBlocked(service.holds, "new-version") ||
    service.answers.former !== undefined,
  "no member is due to stop while a hold blocks kills": ({ spec, holds }, state) =>
    !isBlocked(holds, "kills") || !state.stops.get(spec.name)?.due.length,
  "its timer ends no later than any hold asks": ({ spec, holds }, state) =>
    holds.every(({ againMs }) => state.agenda.dueMsOf(spec.name) <= againMs),
  "it kills nothing on the word of an old copy": ({ holds }, state) =>
    state.isCertain || isBlocked(holds, "kills"),
};

/** Looks at the first `most` services, because a crowd of them would make a simulation too slow. */
export function brokenInvariant(
  state: SchedulerState,
  { nowMs }: Instant,
  most: number,
): string | undefined {
  let left = most;
  for (const [name, service] of state.services) {
    if (left-- === 0) break;
    const isDecided = !state.agenda.putOff.has(name) && state.agenda.dueMsOf(name) > nowMs;
    const broken = (isDecided ? all : alwaysListed).find(([, holds]) => !holds(service, state));
    if (broken) return `service '${name}' breaks the invariant: ${broken[0]}`;
  }
  return undefined;
}

const alwaysListed = Object.entries(always);
const all = [...alwaysListed, ...Object.entries(whenDecided)];

/** Counts anew. A large service is left out, because each of its statuses would count all instances. */
function areRight(counts: InstanceCounts): boolean {
  if (counts.instances.size > 50) return true;
  const seen = [...counts.instances.values()].filter((one) => !isLostSight(one));
  const alive = seen.filter((one) => !isDying(one));
  return (
    counts.alive === alive.length &&
    counts.dying === seen.length - alive.length &&
    counts.good === alive.filter((one) => counts.isGood(one)).length
  );
}
