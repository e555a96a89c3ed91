/** How well a node suits the next task of a workload. The first criterion that differs decides. */
export interface Rank {
  /** A node that fails its self-test, or lacks the network of the task, comes after all others. */
  readonly isUnfit: boolean;
  /** A node comes first if an old task there waits to hand its shared ports to a successor. */
  readonly hasPredecessor: boolean;
  /** The workload's current tasks on the node, plus its recent failures there. Fewer come first. */
  readonly load: number;
  /** How far the node is from the workload's data. Nearer nodes come first. */
  readonly distance: number;
  /** For a task that makes a new volume: the volumes that the node holds. Fewer come first. */
  readonly volumes: number;
  /** The workload's tasks of older versions on the node. Fewer come first. */
  readonly oldTasks: number;
}

/** The rank of a node of which nothing is known. */
export const evenRank: Rank = {
  isUnfit: false,
  hasPredecessor: false,
  load: 0,
  distance: 0,
  volumes: 0,
  oldTasks: 0,
};

/** Negative: the node of `a` comes first. */
export function compareRanks(a: Rank, b: Rank): number {
  if (a.isUnfit !== b.isUnfit) return a.isUnfit ? 1 : -1;
  if (a.hasPredecessor !== b.hasPredecessor) return a.hasPredecessor ? -1 : 1;
  return (
    a.load - b.load || a.distance - b.distance || a.volumes - b.volumes || a.oldTasks - b.oldTasks
  );
}

/** The rank once the node has got more of the workload's tasks. The first of them is the successor. */
export function withTasks(rank: Rank, count: number): Rank {
  if (count === 0) return rank;
  const { isUnfit, load, distance, volumes, oldTasks } = rank;
  return { isUnfit, hasPredecessor: false, load: load + count, distance, volumes, oldTasks };
}
