import type { Rank } from "./rank";
import type { Resources } from "./resources";

/** A yielding task that is preempted has at most this long from TERM to KILL. */
export const takenBackGraceMs = 8000;

/**
 * The order in which tasks get room. `declared`: jobs, and a service's instances up to its `min`.
 * `extra`: its instances above `min`. `yielding`: those of them, and the jobs, that have `yields`.
 */
const tiers = ["declared", "extra", "yielding"] as const;
export type Tier = (typeof tiers)[number];

/** Negative: `a` gets room before `b`. */
export function compareTiers(a: Tier, b: Tier): number {
  return tiers.indexOf(a) - tiers.indexOf(b);
}

/**
 * Equal tasks for which a built-in framework needs room: those that no offer had a place for, or
 * yielding ones. The kernel answers with an offer that has `heldFor`.
 */
export interface RoomWant {
  /** The service or job. */
  readonly workload: string;
  /** Tells the wants of one workload apart. */
  readonly part: string;
  /** The resources of one task, with its fixed ports. */
  readonly need: Resources;
  readonly count: number;
  /** They preempt tasks of later tiers. Yielding ones take spare capacity, or their fair share of it. */
  readonly tier: Tier;
  /** `planned`: a node for each task of the workload that has room held. */
  ranker(planned: readonly string[]): RankNode;
}

/** How well the node suits the next task. undefined: the task's rules exclude it. */
export type RankNode = (node: string, free: Resources) => Rank | undefined;

/** The room of a task that is stopping or has ended, which is kept for its successor. */
export interface KeptRoom {
  readonly workload: string;
  readonly node: string;
  readonly amounts: Resources;
  readonly tier: Tier;
  /** The task that still uses the room. undefined: it has ended. */
  readonly stopping: string | undefined;
}

/** Whether another workload's task of this tier must leave the room alone. */
export function isKeptFrom(kept: KeptRoom, tier: Tier): boolean {
  return compareTiers(kept.tier, tier) <= 0;
}

/** A workload that runs more tasks than it has declared. */
export interface Extras {
  readonly workload: string;
  /** The number of declared tasks. */
  readonly floor: number;
  /** All its tasks, because any of them may be the one to end. */
  tasks(): Iterable<{ readonly taskId: string; readonly knownSinceMs: number }>;
}

/** A built-in framework's part in the pool. The kernel calls it between events, and it changes nothing. */
export interface PoolMember {
  /**
   * `mayPreempt`: the tiers that have a later one to take room from. Yielding wants always count.
   * `holders`: the workloads for which room is held. One that is left out loses that room.
   */
  wants(mayPreempt: readonly Tier[], holders: readonly string[]): readonly RoomWant[];
  extras?(): readonly Extras[];
  keptRooms?(): readonly KeptRoom[];
  /** Whether the task has no work, so that it is preempted first. */
  isIdle?(workload: string, taskId: string): boolean;
}
