import type { Resources } from "../../model/sharing/resources";
import { sumResources } from "../../model/sharing/resources";
import type { TaskRecord, TaskState, TaskStatus } from "../../model/task/task";
import { isTerminal, taskPortions, taskResources } from "../../model/task/task";
import { taskLabels } from "../../model/task/task-labels";
import { rememberExclusive } from "./exclusive";
import { frameworkOf, inRole } from "./framework-registry";
import { rememberPastNode } from "./state";
import type { KernelFramework, KernelNode, KernelState, KernelTask } from "./state";

/** Adds a task that an agent reported and the master did not know. */
export function addFound(
  state: KernelState,
  node: string,
  { spec, status }: TaskRecord,
): KernelTask {
  const role = spec.role ?? state.frameworks.get(spec.framework)?.roles[0] ?? "*";
  const task: KernelTask = { spec, node, role, status, unreachable: false, kill: undefined };
  // An ended task may have been counted long ago: agents report it until it is acknowledged.
  if (isHeld(task)) take(state, task);
  add(state, task);
  if (isHeld(task)) rememberExclusive(state, task);
  return task;
}

/** Adds a task launched on an offer. The framework already holds its resources. */
export function addLaunched(state: KernelState, task: KernelTask): void {
  add(state, task);
  rememberExclusive(state, task);
}

/** A task that has ended never runs again. */
export function changeStatus(state: KernelState, task: KernelTask, status: TaskStatus): void {
  const ends = isTerminal(status.state) && isHeld(task);
  task.status = status;
  if (!ends) return;
  giveBack(state, task);
  forgetUsed(state, task);
  state.pool.yielding.delete(task);
  countEnding(state, task.spec.framework, status.state);
}

export function removeTask(state: KernelState, task: KernelTask): void {
  const { id, framework } = task.spec;
  if (!state.tasks.delete(id)) return;
  rememberPastNode(state, task.spec.id, task.node);
  state.ended.delete(id);
  state.pool.yielding.delete(task);
  if (isHeld(task)) giveBack(state, task);
  state.frameworks.get(framework)?.tasks.delete(id);
  state.nodes.get(task.node)?.tasks.delete(task);
  forgetUsed(state, task);
}

/** Call this once for each task. */
export function countEnding(state: KernelState, framework: string, how: TaskState): void {
  state.endings.add(how);
  state.frameworks.get(framework)?.endings.add(how);
}

/** Deletes a removed framework after its last task has ended. */
export function dropIfDone(state: KernelState, framework: KernelFramework): void {
  const { id } = framework;
  if (!state.removed.has(id)) return;
  const left = state.tasksOf(framework);
  if (left.some(isHeld)) return;
  for (const task of left) removeTask(state, task);
  state.frameworks.delete(id);
  state.outcomes.drop(id);
  state.allocator.removeFramework(id);
}

export function countHeld({ tasks }: KernelNode): number {
  let count = 0;
  for (const task of tasks) if (isHeld(task)) count++;
  return count;
}

export function usedOn(node: KernelNode): Resources {
  if (!node.used) {
    const held = [...node.tasks].filter(isHeld);
    node.used = sumResources(held.map(({ spec }) => taskResources(spec)));
  }
  return node.used;
}

function add(state: KernelState, task: KernelTask): void {
  const { id, framework } = task.spec;
  state.tasks.set(id, task);
  const owner = frameworkOf(state, framework, task.role);
  if (owner.builtIn) noteYielding(state, task);
  else owner.tasks.add(id);
  state.nodes.get(task.node)?.tasks.add(task);
  forgetUsed(state, task);
}

/** Call it for a task of a built-in framework that is new or has other labels. */
export function noteYielding({ pool: { yielding }, at }: KernelState, task: KernelTask): void {
  if (task.spec.labels[taskLabels.yields] !== undefined && isHeld(task))
    yielding.set(task, yielding.get(task) ?? at.nowMs);
  else if (yielding.size > 0) yielding.delete(task);
}

function forgetUsed(state: KernelState, { node: name }: KernelTask): void {
  const node = state.nodes.get(name);
  if (node) node.used = undefined;
}

function take(state: KernelState, { spec, node, role }: KernelTask): void {
  if (!state.allocator.hasNode(node)) return;
  const holder = { framework: spec.framework, role, node };
  inRole(state, holder, () => state.allocator.hold(holder, taskPortions(spec)));
}

function giveBack(state: KernelState, { spec, node, role }: KernelTask): void {
  state.allocator.giveBack({ framework: spec.framework, role, node }, taskPortions(spec));
}

export function isHeld(task: KernelTask): boolean {
  return !isTerminal(task.status.state);
}
