import { atOnceOf } from "../../../../model/rollout";
import type { ServiceSpec } from "../../../../model/service";
import { explainNode } from "../../../kit/constraints";
import { isDying, isLostSight, isReady } from "../../../kit/known-task";
import type { KnownNodes } from "../../../kit/nodes";
import type { Instance } from "../../state/instance";
import type { InstanceCounts } from "../../state/instance-counts";
import { isSettled } from "../pace";
import { firstToGo, isRoomComing, type PlannedKill } from "./numbers";

interface EverywhereInput {
  readonly spec: ServiceSpec;
  readonly version: string;
  readonly counts: InstanceCounts;
  readonly nodes: Pick<KnownNodes, "fit" | "draining" | "reprieved">;
  readonly nowMs: number;
  /** On so many nodes the new version is tried out. undefined: no limit. */
  readonly canary?: number | undefined;
}

/** The plan for a service that has one instance on each node. */
export interface EverywherePlan {
  /** The nodes that take tasks and meet the constraints. */
  readonly nodes: readonly string[];
  /** How many of them have a ready instance of the current version. */
  readonly ready: number;
  /** Each node has such an instance, and no older one. */
  readonly isWhole: boolean;
  /** Nodes where an instance may be launched now. */
  readonly launchOn: ReadonlySet<string>;
  readonly kills: readonly PlannedKill[];
  /** Old instances. One may be killed if the new one finds no room beside it. */
  readonly spare: readonly Instance[];
}

/** The instances on one node, without those that are dying. */
interface Present {
  readonly node: string;
  readonly good: readonly Instance[];
  readonly stale: readonly Instance[];
  readonly dying: readonly Instance[];
}

/**
 * Looks at each node by itself. A node without an instance gets one at once. An old instance is
 * replaced beside itself, on some nodes at a time (see `atOnceOf`). Nodes that are unavailable,
 * drained or closed to new tasks do not count, and what runs on them is left alone unless they are
 * drained.
 */
export function planEverywhere(input: EverywhereInput): EverywherePlan {
  const { spec, version, nodes, nowMs, canary = Infinity } = input;
  const here = presentOn(input);
  const names = nodesFor(spec, nodes);
  const targets = names.map((node) => here.get(node) ?? { node, good: [], stale: [], dying: [] });
  const isServed = ({ good }: Present): boolean => good.some(isReady);
  const empty = targets.filter(({ good, stale }) => good.length + stale.length === 0);
  const outdated = targets.filter(({ good, stale }) => good.length === 0 && stale.length > 0);
  const isReplaced = ({ good }: Present): boolean =>
    good.some((one) => isSettled(spec, one, nowMs));
  const current = targets.filter(({ good }) => good.length > 0);
  const starting = current.filter((one) => !isServed(one));
  const replacing = current.filter(
    (one) => !isReplaced(one) && (one.stale.length > 0 || !isServed(one)),
  );
  const free = Math.min(atOnceOf(spec, targets.length) - replacing.length, canary - current.length);
  const next = outdated.slice(0, Math.max(0, free));
  const launches = [...empty.filter((one) => !endsSoon(one, input)), ...next];
  const waits = starting.length > 0 || empty.some(({ dying }) => isRoomComing(dying, nowMs));
  return {
    nodes: names,
    ready: targets.filter(isServed).length,
    isWhole: targets.every((one) => isServed(one) && one.stale.length === 0),
    launchOn: new Set(launches.map(({ node }) => node)),
    kills: [
      ...targets.flatMap((one) => surplusOn(one, version, isReplaced(one))),
      ...misplaced(here.values(), new Set(names), input),
    ],
    spare: waits ? [] : next.flatMap(({ stale }) => stale),
  };
}

/** The nodes that take tasks and meet the constraints, by name. */
export function nodesFor(
  spec: ServiceSpec,
  { fit, draining }: Pick<KnownNodes, "fit" | "draining">,
): string[] {
  return [...fit]
    .filter(
      ([node, attributes]) =>
        !draining.has(node) && !explainNode(spec.constraints, { node, attributes }),
    )
    .map(([node]) => node)
    .sort();
}

function presentOn({ counts, version }: EverywhereInput): Map<string, Present> {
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
function endsSoon({ dying }: Present, { version, nowMs }: EverywhereInput): boolean {
  const own = dying.filter((one) => one.version === version);
  return isRoomComing(own, nowMs);
}

/**
 * An old instance is killed when its successor is ready and settled. If there are several good instances, the
 * best one stays.
 */
function surplusOn(
  { node, good, stale }: Present,
  version: string,
  isReplaced: boolean,
): PlannedKill[] {
  const [, ...spare] = [...good].sort(firstToGo).reverse();
  const reason = `service runs once on node '${node}'`;
  return [
    ...spare.map((instance) => ({ instance, reason })),
    ...(isReplaced ? stale : []).map((instance) => ({
      instance,
      reason: `replaced by version ${version}`,
    })),
  ];
}

/** Kills instances on nodes that are drained or do not meet the constraints. */
function misplaced(
  here: Iterable<Present>,
  targets: ReadonlySet<string>,
  { spec, nodes }: EverywhereInput,
): PlannedKill[] {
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
