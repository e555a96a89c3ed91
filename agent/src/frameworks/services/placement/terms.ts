/** The rules by which `Placing` finds a node for an instance. */
import type { PlacingTerms, Room } from "../../kit/placement";
import { spreadingVolumes } from "../../kit/volume-spread";
import type { Launch } from "../reconcile/plan";
import { heldPorts, predecessorsOf } from "../reconcile/succession";
import type { PlacingSight } from "../state/sight";
import { rankerOf } from "./ranking";

export function placingTerms<R extends Room>(
  sight: PlacingSight,
  rooms: readonly R[],
): PlacingTerms<R> {
  const { service, counts, cluster } = sight;
  const { spec: need } = service;
  const own = need.constraints.length === 0 ? [] : [...counts.instances.values()];
  const predecessors = predecessorsOf(service, counts.instances.values());
  // They leave when the new instance is ready, so no constraint counts them.
  const uncounted = new Set(predecessors);
  const held = heldPorts(need, cluster.instances());
  return {
    need,
    rooms,
    facts: cluster.nodes.facts,
    tasks: own.filter((one) => !uncounted.has(one)),
    replaced: new Set(own.filter(({ version }) => version !== service.version)),
    rankOf: rankerOf(sight, predecessors),
    explainHeldPort: (node) => held.get(node),
  };
}

export function launchTerms<R extends Room>(
  sight: PlacingSight,
  { service, member, onEach }: Launch,
  rooms: readonly R[],
): PlacingTerms<R> {
  const terms = placingTerms({ ...sight, service }, rooms);
  // The plan has chosen the nodes by the constraints already.
  if (onEach) return { ...terms, tasks: [] };
  if (!member) return terms;
  const { volumes } = member;
  const isAlone = volumes.isReplica || service.spec.sharedPorts !== undefined;
  const isTaken = (node: string): boolean => isAlone && sight.counts.nodes.on(node) > 0;
  return {
    ...terms,
    rankOf: spreadingVolumes(terms.rankOf, volumes, {
      volumes: sight.cluster.volumes,
      tasks: sight.cluster.instances(),
    }),
    explainVolumes: (room) =>
      volumes.explain(room) ?? (isTaken(room.node) ? "another member runs here" : undefined),
  };
}
