/**
 * The mode with one instance on each node. It looks at each node by itself. A node without an instance
 * gets one at once. An old instance is replaced beside itself, on some nodes at a time (see
 * `atOnceOf`). Nodes that are unavailable, drained or closed to new tasks do not count, and what runs
 * on them is left alone unless they are drained.
 */
import { atOnceOf } from "../../../../model/rollout";
import { isDying, isLostSight, isReady } from "../../../kit/known-task";
import { mayKill } from "../../state/hold";
import type { Instance } from "../../state/instance";
import type { ServiceState } from "../../state/service-state";
import type { Sight } from "../../state/sight";
import { canaryOf, keptBesideCanary } from "../canary";
import { inFormerVersion } from "../former-version";
import { nodesFor } from "../nodes-for";
import { isSettled } from "../pace";
import type { Kill, Launch } from "../plan";
import { makeRoomOnNode } from "./making-room";
import type { Mode } from "./mode";
import { firstToGo, freesRoomSoon } from "./numbers";

export const everywhere: Mode = {
  launches(sight) {
    const targets = targetsOf(sight);
    const next = [...nodesToLaunchOn(sight, targets)];
    const kept = keptForFormer(sight, targets);
    const [forFormer, forOwn] = [true, false].map((is) =>
      next.filter((one) => kept.has(one) === is),
    );
    return [
      ...launchesOn(
        forFormer,
        kept.size > 0 ? inFormerVersion(sight.service, sight.at) : undefined,
      ),
      ...launchesOn(forOwn, sight.service),
    ];
  },

  stops(sight) {
    const { service, at } = sight;
    const here = presentOn(sight);
    const targets = targetsOf(sight, here);
    const kills = [
      ...targets.flatMap((one) => surplusOn(one, sight)),
      ...misplaced(here.values(), new Set(targets.map(({ node }) => node)), sight),
    ].filter(({ instance }) => mayKill(service.holds, instance));
    // An instance that starts or ends may still change the room on the nodes.
    const isChanging = (one: Present): boolean =>
      isEmpty(one) ? freesRoomSoon(one.dying, at.nowMs) : one.good.length > 0 && !isServed(one);
    if (kills.length > 0 || targets.some(isChanging)) return { kills };
    const spare = nextToUpdate(sight, targets).flatMap(({ stale }) => stale);
    return { kills: makeRoomOnNode(sight, spare) };
  },

  standing(sight) {
    const targets = targetsOf(sight);
    // A view names the nodes whose turn comes once the instances that start and end have done so.
    const later = { ...sight, at: { ...sight.at, nowMs: Infinity } };
    return {
      wanted: targets.length,
      isWhole: targets.every((one) => isServed(one) && one.stale.length === 0),
      perNode: {
        ready: targets.filter(isServed).length,
        next: () => nodesToLaunchOn(later, targets),
      },
    };
  },
};

/** The instances on one node, without those that are dying. */
interface Present {
  readonly node: string;
  readonly good: readonly Instance[];
  readonly stale: readonly Instance[];
  readonly dying: readonly Instance[];
}

function isEmpty({ good, stale }: Present): boolean {
  return good.length + stale.length === 0;
}

function isServed({ good }: Present): boolean {
  return good.some(isReady);
}

function isReplaced({ good }: Present, { service, at }: Sight): boolean {
  return good.some((one) => isSettled(service.spec, one, at.nowMs));
}

/** Each node that must have an instance, with those that it has. */
function targetsOf(sight: Sight, here = presentOn(sight)): Present[] {
  return nodesFor(sight.service.spec, sight.cluster.nodes).map(
    (node) => here.get(node) ?? { node, good: [], stale: [], dying: [] },
  );
}

function nodesToLaunchOn(sight: Sight, targets: readonly Present[]): ReadonlySet<string> {
  const empty = targets.filter((one) => isEmpty(one) && !endsSoon(one, sight));
  return new Set([...empty, ...nextToUpdate(sight, targets)].map(({ node }) => node));
}

function launchesOn(nodes: readonly string[] = [], service: ServiceState | undefined): Launch[] {
  return service && nodes.length > 0
    ? [{ service, count: nodes.length, onEach: new Set(nodes) }]
    : [];
}

/** The empty nodes that get the former version, because a canary waits for its promotion. */
function keptForFormer(sight: Sight, targets: readonly Present[]): ReadonlySet<string> {
  const { service, cluster } = sight;
  if (keptBesideCanary(sight) === 0 || canaryOf(sight) === undefined) return new Set();
  const suited = new Set(nodesFor(service.answers.former ?? service.spec, cluster.nodes));
  return new Set(
    targets.filter((one) => isEmpty(one) && suited.has(one.node)).map(({ node }) => node),
  );
}

/** The nodes whose old instance may get its successor now. */
function nextToUpdate(sight: Sight, targets: readonly Present[]): Present[] {
  const outdated = targets.filter(({ good, stale }) => good.length === 0 && stale.length > 0);
  const current = targets.filter(({ good }) => good.length > 0);
  const replacing = current.filter(
    (one) => !isReplaced(one, sight) && (one.stale.length > 0 || !isServed(one)),
  );
  const free = Math.min(
    atOnceOf(sight.service.spec, targets.length) - replacing.length,
    (canaryOf(sight) ?? Infinity) - current.length,
  );
  return outdated.slice(0, Math.max(0, free));
}

function presentOn({ counts, service: { version } }: Sight): Map<string, Present> {
  const here = new Map<
    string,
    { node: string; good: Instance[]; stale: Instance[]; dying: Instance[] }
  >();
  for (const one of counts.instances.values()) {
    if (isLostSight(one)) continue;
    const { node } = one;
    const present = here.get(node) ?? { node, good: [], stale: [], dying: [] };
    here.set(node, present);
    if (isDying(one)) present.dying.push(one);
    else (one.version === version ? present.good : present.stale).push(one);
  }
  return here;
}

/**
 * Whether an instance of the current version is ending here, so that the next one waits for its
 * room.
 */
function endsSoon({ dying }: Present, { service, at }: Sight): boolean {
  const own = dying.filter((one) => one.version === service.version);
  return freesRoomSoon(own, at.nowMs);
}

/**
 * An old instance is killed when its successor is ready and settled. If there are several good instances, the
 * best one stays.
 */
function surplusOn(present: Present, sight: Sight): Kill[] {
  const { node, good, stale } = present;
  const [, ...spare] = [...good].sort(firstToGo).reverse();
  const reason = `service runs once on node '${node}'`;
  return [
    ...spare.map((instance) => ({ instance, reason })),
    ...(isReplaced(present, sight) ? stale : []).map((instance) => ({
      instance,
      reason: `replaced by version ${sight.service.version}`,
    })),
  ];
}

/** Kills instances on nodes that are drained or do not meet the constraints. */
function misplaced(
  here: Iterable<Present>,
  targets: ReadonlySet<string>,
  { service: { spec }, cluster: { nodes } }: Sight,
): Kill[] {
  return [...here].flatMap(({ node, good, stale }) => {
    const isDraining = nodes.draining.has(node);
    const isDrained = isDraining && !nodes.reprieved.has(node);
    const isRefused = !isDraining && nodes.fit.has(node) && !targets.has(node);
    if (!isDrained && !isRefused) return [];
    const reason = isDrained
      ? `node '${node}' is being drained`
      : `node '${node}' does not meet the constraints of '${spec.name}'`;
    return [...good, ...stale].map((instance) => ({ instance, reason }));
  });
}
