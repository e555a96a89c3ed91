import type { SchedulerCall } from "../../model/sharing/scheduler";
import { isTerminal } from "../../model/task/task";
import { noteYielding, removeTask } from "./task-registry";
import { reconcileTask } from "./reconciliation";
import type { KernelState } from "./state";
import { sendKill } from "./tasks";

type TaskCall = Extract<SchedulerCall, { kind: "kill" | "amend" | "acknowledge" }>;

/** A framework's call about one of its tasks. */
export function callTask(state: KernelState, framework: string, call: TaskCall): void {
  if (call.kind === "kill") killTask(state, framework, call);
  else if (call.kind === "amend") amend(state, framework, call);
  else acknowledge(state, framework, call.taskId, call.uuid);
}

/**
 * For an unknown task the framework is told what is known, as in Mesos (src/master/master.cpp,
 * `Master::kill`).
 */
export function killTask(
  state: KernelState,
  framework: string,
  { taskId, reason, node, graceMs, silent = false }: Extract<SchedulerCall, { kind: "kill" }>,
): void {
  const task = state.tasks.get(taskId);
  if (task?.spec.framework !== framework) {
    if (!silent) reconcileTask(state, framework, { taskId, node });
  } else if (node !== undefined && node !== task.node) {
    const message = `framework '${framework}' kills task '${taskId}' on node '${node}', it is on '${task.node}': ignored`;
    state.emit({ kind: "note", message });
  } else sendKill(state, task, { reason, graceMs });
}

/** If the agent is unavailable, it returns with the old terms, and the framework asks again. */
function amend(
  state: KernelState,
  framework: string,
  { taskId, terms }: Extract<SchedulerCall, { kind: "amend" }>,
): void {
  const task = state.tasks.get(taskId);
  if (task?.spec.framework !== framework || isTerminal(task.status.state)) return;
  task.spec = { ...task.spec, ...terms };
  if (state.frameworks.get(framework)?.builtIn) noteYielding(state, task);
  state.tellAgent(task.node, { kind: "amend", term: state.term, spec: task.spec });
}

function acknowledge(state: KernelState, framework: string, taskId: string, uuid: string): void {
  const task = state.tasks.get(taskId);
  if (task?.spec.framework !== framework) return;
  state.tellAgent(task.node, { kind: "acknowledge", term: state.term, taskId, uuid });
  if (isTerminal(task.status.state) && task.status.uuid === uuid) removeTask(state, task);
}
