import type { NodeInfo } from "../model/node/node-info";
import type { ReservationChange } from "../model/sharing/reservations";
import type { TaskRecord, TaskSpec } from "../model/task/task";

export interface LiveTask extends TaskRecord {
  readonly node: string;
  readonly isBeingKilled: boolean;
}

export interface Offices {
  readonly master: string;
  readonly voters: readonly string[];
}

/** The access that only a framework inside the master has, beyond the scheduler interface. */
export interface MasterAccess {
  /** A task of any framework. undefined: it has ended, or no attached agent has reported it. */
  task(id: string): LiveTask | undefined;
  /** Kills a task of any framework. */
  kill(task: LiveTask, reason: string): void;
  /** The tasks of all frameworks that have not ended on the node. */
  tasksOn(node: string): readonly TaskSpec[];
  /** undefined: the node's agent has not attached in this term. */
  infoOf(node: string): NodeInfo | undefined;
  /** Whether the node's agent is connected, so that all of its tasks are known. */
  isAttached(node: string): boolean;
  /** Whether the master has given up waiting for the node's agent. One that restarts is not lost. */
  isLost(node: string): boolean;
  /** The master's own node, and the voters that elect the next. */
  offices(): Offices;
  /** As `covey forget`. Throws ControlError. */
  forget(node: string): Promise<void>;
  /** As an operator does it. Throws ControlError. */
  reserve(node: string, change: ReservationChange): Promise<void>;
}
