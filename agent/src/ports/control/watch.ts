import type { ActivityView } from "../../contract/console";
import type { ListedTask } from "./figures";

/** Something that has happened, in the words of the activity log. Never holds a secret. */
export type Deed = Pick<ActivityView, "kind" | "name" | "text" | "role">;

/** The cause of an activity, and the principal behind it. */
export type Doer = Pick<ActivityView, "cause" | "by">;

export const byCluster: Doer = { cause: "cluster" };

/** `principal` undefined: the caller used the cluster's token without a name. */
export function doerOf(principal: string | undefined): Doer {
  return principal === undefined ? { cause: "token" } : { cause: "principal", by: principal };
}

/** The master's methods for those who watch the cluster. They throw ControlError. */
export interface WatchControl {
  /**
   * Grows with each input that the master handles in its term. While it stays the same, no task and
   * no node has changed.
   */
  revision(): number;
  /**
   * The tasks that have not ended. `spec` and `status` stay the same objects until they change.
   * Throws `recovering` while agents are returning.
   */
  liveTasks(): readonly ListedTask[];
  /** The last tasks that ended in this term, newest first. */
  endedTasks(): readonly ListedTask[];
  /** Newest first. Throws `recovering` or `store-unavailable` until the log has been read. */
  activity(): readonly ActivityView[];
  /** Adds to the activity log. It is stored a moment later. */
  note(deed: Deed, doer: Doer): void;
}
