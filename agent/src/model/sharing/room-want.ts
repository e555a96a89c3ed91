import type { Resources } from "./resources";

/** A task that is taken back has at most this long from TERM to KILL. */
export const takenBackGraceMs = 8000;

/**
 * Equal tasks for which a built-in framework needs room: firm ones that no offer had a place for, or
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
  /** They take idle room, or their fair share from others that yield. */
  readonly yields: boolean;
  /** `planned`: a node for each task of the workload that has room held. */
  ranker(planned: readonly string[]): RankNode;
}

/** The lower, the better the node suits the next task. undefined: the task's rules exclude it. */
export type RankNode = (node: string, free: Resources) => number | undefined;

/** A built-in framework's part in the pool. The kernel calls it between events, and it changes nothing. */
export interface PoolMember {
  /** `hasYielding` false: no task yields, so firm tasks have nobody to take from. */
  wants(hasYielding: boolean): readonly RoomWant[];
  /** Whether the yielding task has no work, so that it is taken back first. */
  isIdle?(workload: string, taskId: string): boolean;
}
