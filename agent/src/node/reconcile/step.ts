import type { TaskReason, TaskSpec, TaskState } from "../../model/task/task";

/** The part of a status that does not identify the task. */
export interface TaskReport {
  readonly state: TaskState;
  readonly reason: TaskReason | undefined;
  readonly message: string;
  readonly exitCode: number | undefined;
}

/**
 * Everything a worker can do to a task, from step name to arguments. The union of steps and the
 * type of their executors derive from it, so a step without an executor does not compile.
 */
interface StepArguments {
  /** Makes the image and everything else that the container needs present on the machine. */
  "ensure-image": { readonly image: string };
  create: { readonly spec: TaskSpec };
  start: { readonly containerId: string };
  /** Removes the task from the catalog, sends TERM, and KILL after `graceMs`. */
  stop: { readonly containerId: string; readonly graceMs: number };
  remove: { readonly containerId: string };
  /** Keeps the container for its log only. */
  retire: { readonly containerId: string };
  /** Reports to the framework. */
  report: { readonly report: TaskReport };
  /** Nothing of the task is left here, and the framework knows. */
  forget: object;
}

export type StepName = keyof StepArguments;

export type StepOf<Name extends StepName> = {
  [N in Name]: { readonly name: N; readonly taskId: string } & StepArguments[N];
}[Name];

export type Step = StepOf<StepName>;
