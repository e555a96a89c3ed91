import { usualRequestTimeoutMs } from "../../../../model/open-requests";
import { sharedPortsOf } from "../../../../model/task/task-labels";
import { isLostSight } from "../../../kit/known-task";
import type { Hold } from "../../state/hold";
import type { Instance } from "../../state/instance";
import type { Sight } from "../../state/sight";

/** Two waits for open requests, and a grace. After that, nobody waits for the instance's room. */
const stopsWithinMs = 3 * usualRequestTimeoutMs;

/** A new instance does not lack a place while an old one that finishes its requests still has it. */
export function oldEnding({ service, counts, at }: Sight): Hold | undefined {
  if (!service.search.unplaced || counts.dying === 0) return undefined;
  const againMs = Math.max(...Array.from(counts.instances.values(), endsByMs));
  return againMs > at.nowMs
    ? { reason: "old-ending", blocks: ["making-room"], againMs }
    : undefined;
}

/** An instance with shared ports has handed them over, and may run for hours. */
function endsByMs(one: Instance): number {
  if (isLostSight(one) || sharedPortsOf(one.spec.labels).length > 0) return -Infinity;
  return (one.killAskedMs ?? -Infinity) + stopsWithinMs;
}
