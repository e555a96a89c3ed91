/** Fills in the criteria of `Rank` for the next instance of a service. */
import { evenRank, type Rank } from "../../../model/sharing/rank";
import { isDying, seenOn } from "../../kit/known-task";
import { NodeCounts } from "../../kit/node-counts";
import type { Instance } from "../state/instance";
import type { PlacingSight } from "../state/sight";

/** A node where an instance failed is avoided for this long. */
const avoidedMs = 300_000;

/** The values of `Rank.distance` for a service with `near`. */
const distances = { hasData: 0, hasDataButFailed: 1, lacksData: 2 };

export function rankerOf(
  sight: PlacingSight,
  predecessors: readonly Instance[],
): (node: string) => Rank {
  const { service, counts, cluster, at } = sight;
  const { spec, version } = service;
  const { facts } = cluster.nodes;
  const failed = countNodes(
    service.failures.recent
      .filter((one) => one.version === version && at.wallMs - one.atMs < avoidedMs)
      .map(({ node }) => node),
  );
  const handing = countNodes(predecessors.map(({ node }) => node));
  const leaving = leavingOf(sight);
  const holders = holdersOf(sight);
  return (node) => {
    const [failures, waiting, others] = [failed.on(node), handing.on(node), leaving.on(node)];
    const current = counts.nodes.on(node) - others;
    // One failure must not drive an instance away from its data, or from its predecessor's address.
    const isExcused = failures > 0 && holders?.has(node) === true;
    return {
      // Clients know the address of a node with a predecessor, so another node is no substitute.
      isUnfit: waiting === 0 && facts.isUnfit(node, spec),
      hasPredecessor: waiting > 0 && current === 0 && failures < 2,
      load: current + failures - Number(isExcused),
      distance: distanceOf(holders, node, isExcused),
      volumes: 0,
      // With `near` they would push their successors to other nodes in each update.
      oldTasks: holders ? 0 : others - waiting,
    };
  };
}

/** The ranks for moves to emptier nodes. Only the instances and the data count for those. */
export function crowdOf(sight: PlacingSight): (node: string) => Rank {
  const holders = holdersOf(sight);
  const leaving = holders && leavingOf(sight);
  return (node) => ({
    ...evenRank,
    load: sight.counts.nodes.on(node) - (leaving?.on(node) ?? 0),
    distance: distanceOf(holders, node, false),
  });
}

/**
 * The instances that are not current. If an update counted those in full, the order of their exits
 * would decide where the new version stays.
 */
function leavingOf({ service: { spec, version }, counts }: PlacingSight): NodeCounts {
  // An instance that stops near its data does not keep its successor away from there.
  const isNear = spec.near !== undefined;
  const areAllCurrent = counts.good + (isNear ? 0 : counts.dyingGood) === counts.instances.size;
  return countNodes(
    (areAllCurrent ? [] : [...counts.instances.values()])
      .filter((one) => one.version !== version || (isNear && isDying(one)))
      .map(seenOn),
  );
}

/** The nodes that hold the data of the volume in `near`. undefined: the service has no `near`. */
function holdersOf({
  service,
  cluster,
}: PlacingSight): ReadonlySet<string | undefined> | undefined {
  if (service.spec.near === undefined) return undefined;
  const volume = cluster.volumes.get(service.spec.near);
  return new Set(volume?.states.slice(0, volume.members).map(({ copy }) => copy?.node));
}

function distanceOf(holders: ReturnType<typeof holdersOf>, node: string, failed: boolean): number {
  if (holders && !holders.has(node)) return distances.lacksData;
  return failed ? distances.hasDataButFailed : distances.hasData;
}

function countNodes(nodes: readonly (string | undefined)[]): NodeCounts {
  const counts = new NodeCounts();
  for (const node of nodes) counts.move(undefined, node);
  return counts;
}
