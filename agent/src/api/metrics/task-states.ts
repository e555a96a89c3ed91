import type { TaskState } from "../../model/task/task";

/** In the order in which a task passes through them. */
export const liveStates = [
  "TASK_STAGING",
  "TASK_STARTING",
  "TASK_RUNNING",
  "TASK_KILLING",
  "TASK_UNREACHABLE",
] as const satisfies readonly TaskState[];

/** Each of these is a task's last state. */
export const endStates = [
  "TASK_FINISHED",
  "TASK_FAILED",
  "TASK_KILLED",
  "TASK_ERROR",
  "TASK_LOST",
  "TASK_DROPPED",
  "TASK_GONE",
  "TASK_GONE_BY_OPERATOR",
  "TASK_UNKNOWN",
] as const satisfies readonly TaskState[];
