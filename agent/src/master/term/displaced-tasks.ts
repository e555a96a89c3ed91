import { jobsRole } from "../../model/job";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import type { TaskSpec, TaskStatus } from "../../model/task/task";
import { taskLabels } from "../../model/task/task-labels";

/** Version 0.1.0 let external frameworks have these ids, which built-in frameworks have taken. */
const takenIds: readonly string[] = [jobsRole, "volumes"];

/**
 * Whether an external framework launched the task under an id that is built in by now. The built-in
 * framework never hears of such a task, so it runs on until an operator removes it.
 */
export function isDisplaced({ framework, labels }: TaskSpec): boolean {
  return takenIds.includes(framework) && !(taskLabels.job in labels);
}

/** No scheduler can acknowledge the status of such a task, and its agent would repeat it for ever. */
export function acknowledgementOf({ taskId, uuid }: TaskStatus): SchedulerCall[] {
  return uuid === "" ? [] : [{ kind: "acknowledge", taskId, uuid }];
}

/** The way out for a scheduler that asks for a built-in framework's id. */
export function displacedAdvice(id: string): string {
  return takenIds.includes(id)
    ? `. Subscribe under another id. Tasks that your scheduler launched on version 0.1.0 run on until 'covey frameworks remove ${id}' ends them`
    : "";
}
