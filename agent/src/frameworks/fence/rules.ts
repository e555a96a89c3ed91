/** Decides when the fence keeps its hands off a silent node. */
import type { DesiredState } from "../../model/desired-state";
import { majorityOf } from "../../model/mesh/electorate";

export interface Situation {
  readonly desired: Pick<DesiredState, "nodes" | "maintenance">;
  readonly voters: readonly string[];
  readonly wallMs: number;
}

/** A person works on the node, or `covey reboot` on any. Silence is expected then. */
export function isInMaintenance({ desired, wallMs }: Situation, node: string): boolean {
  const { shutdowns = [], down = [], windows = [] } = desired.maintenance ?? {};
  const isPlanned = windows.some(
    ({ nodes, startMs, endMs = Infinity }) =>
      nodes.includes(node) && startMs <= wallMs && wallMs < endMs,
  );
  const isDrained = desired.nodes[node]?.draining === true;
  return shutdowns.length > 0 || down.includes(node) || isPlanned || isDrained;
}

/** If most nodes are silent, the fault is more likely the master's or the network's than theirs. */
export function hasMajority(
  { desired, voters }: Situation,
  isHealthy: (node: string) => boolean,
): boolean {
  return [voters, Object.keys(desired.nodes)].every(
    (all) =>
      all.filter((node) => node in desired.nodes && isHealthy(node)).length >= majorityOf(all),
  );
}
