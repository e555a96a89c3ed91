/** How many instances a service with a number of them launches and kills, and which. */
import { atOnceOf } from "../../../../model/rollout";
import { leastOf } from "../../../../model/scale";
import type { ServiceSpec } from "../../../../model/service";
import { isDying, isLostSight, isReady } from "../../../kit/known-task";
import type { Instance } from "../../state/instance";
import type { InstanceCounts } from "../../state/instance-counts";
import { wantedOf } from "../../state/service-state";
import type { Sight } from "../../state/sight";
import { canaryOf, keptBesideCanary } from "../canary";
import { settledOf } from "../pace";
import type { Kill } from "../plan";
import { isShortAnyway } from "../shortage";
import { succeededFirst } from "../succession";

export interface NumbersInput {
  readonly spec: Pick<
    ServiceSpec,
    "name" | "instances" | "sharedPorts" | "exclusive" | "update" | "health" | "readiness" | "scale"
  >;
  /** The number of instances, if it is not that of `spec`. */
  readonly wish?: number | undefined;
  readonly version: string;
  /** The last good version. Its instances are the last old ones to end. */
  readonly proven?: string | undefined;
  /** The instances of this service, counted for that version. */
  readonly counts: InstanceCounts;
  readonly draining: ReadonlySet<string>;
  readonly nowMs: number;
  /** So many instances of the new version are tried out beside the old ones. undefined: no limit. */
  readonly canary?: number | undefined;
  /** The result of `keptBesideCanary`. */
  readonly kept?: number | undefined;
  /** How many instances have no place through no fault of this version (see `Shortage`). */
  readonly missing: number;
}

/** How many instances to launch and to kill. */
export interface Numbers {
  /** How many may be launched now. */
  readonly launch: number;
  /** How many instances of the former version are missing beside a canary. */
  readonly launchFormer?: number;
  readonly killStale: number;
  readonly killGood: number;
  /** A stale instance may be killed to make room for a new one that finds no place. */
  readonly mayMakeRoom: boolean;
}

export function numbersInput(sight: Sight): NumbersInput {
  const { service, counts, cluster } = sight;
  const { spec, version } = service;
  const { nowMs } = sight.at;
  const isShort = counts.alive < leastOf(spec) && isShortAnyway(sight);
  // An old instance ends for a new one only while no other has ended without a successor.
  const missing =
    isShort && cluster.keptRooms.of(spec.name, nowMs).length === 0
      ? leastOf(spec) - counts.alive
      : 0;
  const { draining } = cluster.nodes;
  const [wish, canary] = [service.scaler?.wish, canaryOf(sight)];
  const proven = cluster.versions.lastGood(spec.name);
  const kept = canary === undefined ? undefined : keptBesideCanary(sight);
  return { spec, wish, version, proven, counts, draining, nowMs, canary, kept, missing };
}

/**
 * All wanted instances are ready and have the present version, and no older ones are left. A service
 * that scales is judged by its `min`.
 */
export function hasAllReady({ service, counts }: Sight): boolean {
  const { spec, failures } = service;
  const { alive, good, moving, currentReady } = counts;
  if (!spec.scale) return alive === currentReady && alive >= spec.instances;
  // With a `min` of 0, a version that has started instances must have a ready one.
  const hasTried = alive > 0 || (failures.ended > 0 && wantedOf(service) > 0);
  return alive - good <= moving && currentReady >= Math.max(leastOf(spec), Number(hasTried));
}

/**
 * Compares the counts with what is wanted. Each instance is one of these:
 *
 * - *good*: it has the present version and stays on its node. It need not be ready, and this has
 *   nothing to do with the verdict that a version is good.
 * - *stale*: it has an old version, or must leave its node.
 * - *dying*: it is being killed.
 * - on a lost node: it is not counted, so it is replaced at once.
 *
 * While stale instances are replaced, `surge` more than the wanted number may run. That is the pace
 * of the update (`atOnceOf`), or all instances of the draining nodes. A stale instance is killed when
 * a good one is ready and settled in its place.
 *
 * The dying instances in `awaited` still take up their places. Those are the good ones, and any beyond
 * the wanted number. So a launch does not wait for the end of the stale instance that it replaces.
 */
export function numbersOf(input: NumbersInput): Numbers {
  const { spec, wish, counts, nowMs, canary, missing } = input;
  const wanted = wish ?? spec.instances;
  if (spec.exclusive) return exclusiveNumbers(wanted, counts);
  if (canary !== undefined) return canaryNumbers(wanted, canary, input);
  const { alive, good, moving, dying, hung, hungGood } = counts;
  const stale = alive - good;
  const goodReady = stale > 0 ? settledOf(spec, counts, nowMs) : counts.goodReady;
  const surge = stale > 0 ? Math.max(moving, atOnceOf(spec, wanted)) : 0;
  // A kill that hangs must not hold up the replacement for ever.
  const awaited = Math.max(counts.dyingGood - hungGood, dying - hung - wanted);
  // Load may return while surplus instances still use their grace. Only `max` limits both together.
  const headroom = (spec.scale?.max ?? wanted) - wanted;
  const room = wanted + surge - alive - Math.max(0, awaited - headroom);
  const launch = Math.max(0, Math.min(wanted - good, room));
  return {
    launch,
    killStale: Math.max(0, goodReady + stale - wanted),
    killGood: Math.max(0, good - wanted),
    mayMakeRoom:
      launch > 0 &&
      goodReady === good &&
      alive + missing >= leastOf(spec) &&
      !(dying > 0 && freesRoomSoon(counts.instances.values(), nowMs)),
  };
}

/**
 * The old instances stay whole beside the canary. If some are lost or must leave a draining node, the
 * former version replaces up to `kept` of them, and the new version the others.
 */
function canaryNumbers(wanted: number, canary: number, input: NumbersInput): Numbers {
  const { counts, kept = 0 } = input;
  const { good, goodReady, moving } = counts;
  const stale = counts.alive - good;
  const staying = stale - moving;
  const surplus = Math.max(0, staying - wanted);
  // An instance leaves its draining node only when its replacement is ready.
  const starting = kept === 0 ? 0 : alive(input, false).filter((one) => !one.wasReady).length;
  const spare = goodReady + stale - surplus - starting - Math.max(wanted, kept + canary);
  return {
    launch: Math.max(0, canary - good, wanted - good - Math.max(staying, kept)),
    launchFormer: Math.max(0, kept - staying),
    killStale: surplus + Math.max(0, Math.min(moving, spare)),
    killGood: Math.max(0, good - wanted),
    mayMakeRoom: false,
  };
}

/**
 * The old instance ends before the next one is launched. An instance on a lost node may still run,
 * so it counts.
 */
function exclusiveNumbers(wanted: number, { alive, good, instances }: InstanceCounts): Numbers {
  return {
    launch: Math.max(0, wanted - instances.size),
    killStale: alive - good,
    killGood: Math.max(0, good - wanted),
    mayMakeRoom: false,
  };
}

/**
 * An instance that has been dying for longer, such as a load balancer with open connections, may go
 * on for hours. Nobody waits for its room.
 */
const lingersAfterMs = 60_000;

/** Whether an instance is ending, which may free enough resources for the next one. */
export function freesRoomSoon(instances: Iterable<Instance>, nowMs: number): boolean {
  return [...instances].some(
    (one) =>
      isDying(one) &&
      !isLostSight(one) &&
      !one.killHangs &&
      nowMs - (one.killAskedMs ?? one.knownSinceMs) < lingersAfterMs,
  );
}

/** Chooses the instances to kill. It looks at each instance of the service. */
export function plannedKills(input: NumbersInput, { killStale, killGood }: Numbers): Kill[] {
  const { spec, version, draining } = input;
  const staleOnes = killStale === 0 ? [] : stale(input).slice(0, killStale);
  const goodOnes = killGood === 0 ? [] : alive(input, true).sort(firstToGo).slice(0, killGood);
  return [
    ...staleOnes.map((instance) => ({
      instance,
      reason: draining.has(instance.node)
        ? `node '${instance.node}' is being drained`
        : instance.leaves
          ? "moved to a node with fewer instances"
          : `replaced by version ${version}`,
    })),
    ...goodOnes.map((instance) => ({
      instance,
      reason: `service '${spec.name}' wants ${input.wish ?? spec.instances} instances`,
    })),
  ];
}

/**
 * Old instances that may be killed to make room, in that order. It looks at each instance of the
 * service.
 */
export function spareInstances(input: NumbersInput, { mayMakeRoom }: Numbers): Instance[] {
  return mayMakeRoom
    ? stale(input).filter((one) => !input.draining.has(one.node) && !one.leaves)
    : [];
}

function stale(input: NumbersInput): Instance[] {
  const moves = (one: Instance) => Number(input.draining.has(one.node));
  const bySuccession = succeededFirst(input.spec, () => alive(input, true).filter(isReady));
  // A new master knows no instance's age, so the age cannot tell an abandoned canary from the others.
  const isProven = (one: Instance) => Number(one.version === input.proven && isReady(one));
  return alive(input, false).sort(
    (a, b) =>
      moves(b) - moves(a) || bySuccession(a, b) || isProven(a) - isProven(b) || firstToGo(a, b),
  );
}

function alive({ counts }: NumbersInput, good: boolean): Instance[] {
  return [...counts.instances.values()].filter(
    (one) => counts.isAlive(one) && counts.isGood(one) === good,
  );
}

/**
 * The order of kills: first instances that are not ready, then those without open streams, then idle
 * ones, then those that came back after they had been replaced, then the newest.
 */
export function firstToGo(a: Instance, b: Instance): number {
  return (
    Number(isReady(a)) - Number(isReady(b)) ||
    Number(a.hasStreams ?? false) - Number(b.hasStreams ?? false) ||
    Number(b.isIdle ?? false) - Number(a.isIdle ?? false) ||
    Number(b.cameBack) - Number(a.cameBack) ||
    b.knownSinceMs - a.knownSinceMs ||
    (a.taskId < b.taskId ? -1 : 1)
  );
}
