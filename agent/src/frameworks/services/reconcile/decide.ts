/** The one decision about a service. `docs/internals/scheduler.md` walks through it. */
import { isBlocked } from "../state/hold";
import type { InstanceCounts } from "../state/instance-counts";
import type { Sight } from "../state/sight";
import { holdsOf } from "./holds/index";
import { launchesOf } from "./launches";
import { modeOf } from "./modes/index";
import { nextSettledMs } from "./pace";
import type { Kill, Plan, PlanRequest } from "./plan";
import { replacementsOf } from "./replacement";

/** How often members look whether the deadline of a drain has come near. */
const drainCheckMs = 60_000;

/** It changes nothing and calls nobody, so the same sight always gives the same plan. */
export function decide(given: Sight): Plan {
  const holds = holdsOf(given);
  // The modes read the holds from the service, which still has those of the last decision.
  const isSame = holds === given.service.holds;
  const sight = isSame ? given : { ...given, service: { ...given.service, holds } };
  const { service, counts, cluster, at } = sight;
  const { kills, toStop } = modeOf(service.spec).stops(sight);
  const mayKill = !isBlocked(holds, "kills");

  const requests: PlanRequest[] = [];
  let againMs = nextSettledMs(service.spec, counts, at.nowMs, toStop !== undefined);
  for (const hold of holds) {
    requests.push(...(hold.requests ?? []));
    againMs = Math.min(againMs, hold.againMs);
  }
  if (toStop) requests.push({ kind: "stop-members", ...toStop, due: mayKill ? toStop.due : [] });
  if (service.spec.volumes && cluster.nodes.draining.size > 0)
    againMs = Math.min(againMs, at.nowMs + drainCheckMs);

  const launches = launchesOf(sight, holds);
  if (mayKill && kills.length > 0) return { launches, kills, holds, requests, againMs };
  const replaced = replacementsOf(sight, launches);
  againMs = Math.min(againMs, replaced.againMs);
  return { launches, kills: replaced.kills, holds, requests, againMs };
}

/** The kills of a service that nobody wants any more. An old copy of the definitions kills nothing. */
export function decideUnwanted(name: string, counts: InstanceCounts, isCertain: boolean): Kill[] {
  return [...counts.instances.values()]
    .filter((one) => isCertain && one.killAskedMs === undefined)
    .map((instance) => ({ instance, reason: `service '${name}' is not wanted any more` }));
}
