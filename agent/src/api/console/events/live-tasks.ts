import type { LiveTask } from "../../../contract/console";
import { taskLabels } from "../../../model/task/task-labels";
import type { TaskSpec, TaskStatus } from "../../../model/task/task";
import type { ListedTask } from "../../../ports/control/figures";

/** Makes the view of a task once for each of its changes, so that a `Mirror` skips all others. */
export class LiveTasks {
  private readonly made = new WeakMap<TaskSpec, { status: TaskStatus; view: LiveTask }>();

  viewOf(task: ListedTask): LiveTask {
    const before = this.made.get(task.spec);
    if (before && isSame(before.status, task.status)) return before.view;
    const view = liveTask(task);
    this.made.set(task.spec, { status: task.status, view });
    return view;
  }
}

/** The master makes the status of an unreachable task anew whenever it is asked. */
function isSame(before: TaskStatus, now: TaskStatus): boolean {
  return before === now || (before.state === "TASK_UNREACHABLE" && now.state === before.state);
}

function liveTask({ spec, status, role }: ListedTask): LiveTask {
  return {
    id: spec.id,
    framework: spec.framework,
    role,
    node: status.node,
    service: spec.labels[taskLabels.service],
    version: spec.labels[taskLabels.version],
    job: spec.labels[taskLabels.job],
    run: spec.labels[taskLabels.run],
    state: status.state,
    healthy: status.healthy,
    exitCode: status.exitCode,
    message: status.message,
    cpus: spec.cpus,
    memMiB: spec.memMiB,
    ports: spec.ports,
    atMs: status.atMs,
  };
}
