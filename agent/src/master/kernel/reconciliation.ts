import type { OperationStatus, ReconciledTask, SchedulerCall } from "../../model/sharing/scheduler";
import type { TaskSpec, TaskState } from "../../model/task/task";
import { isTerminal } from "../../model/task/task";
import type { KernelFramework, KernelState, KernelTask } from "./state";
import { returnMs } from "./state";
import { shownStatus } from "./tasks";

/**
 * By this time the mesh has told a new master of every node, except those that died so long ago
 * that it has forgotten them.
 */
const meshMs = 10_000;

/**
 * Answers with what is known now. Without names: all tasks of the framework that have not ended.
 */
export function reconcile(
  state: KernelState,
  framework: string,
  tasks: readonly ReconciledTask[],
): void {
  if (tasks.length > 0) {
    const waits = awaitsAgents(state);
    for (const task of tasks) reconcileTask(state, framework, task, waits);
    return;
  }
  const known = state.frameworks.get(framework);
  for (const task of known ? state.tasksOf(known) : [])
    if (!isTerminal(task.status.state)) tellLatest(state, task);
}

/** Mesos' six cases (src/master/master.cpp, `Master::_reconcileTasks`). */
export function reconcileTask(
  state: KernelState,
  framework: string,
  { taskId, node }: ReconciledTask,
  waits = awaitsAgents(state),
): void {
  const task = state.tasks.get(taskId);
  if (task?.spec.framework === framework) {
    tellLatest(state, task);
    return;
  }
  const found = node === undefined ? unplacedTask(taskId, waits) : unknownTask(state, node);
  if (!found) return;
  const id = { id: taskId, node: node ?? "" };
  const status = state.ownStatus(id, found.state, "reconciliation", found.message);
  state.tellFramework(framework, { kind: "update", status, spec: unknownSpec(taskId, framework) });
}

function tellLatest(state: KernelState, task: KernelTask): void {
  const { spec } = task;
  const status = { ...shownStatus(state, task), reason: "reconciliation" as const, uuid: "" };
  state.tellFramework(spec.framework, { kind: "update", status, spec });
}

/** undefined: an agent that has not returned yet may have the task. */
type Found = { readonly state: TaskState; readonly message: string } | undefined;

function unplacedTask(taskId: string, waits: boolean): Found {
  return waits ? undefined : { state: "TASK_UNKNOWN", message: `no task '${taskId}' is known` };
}

function unknownTask(state: KernelState, name: string): Found {
  switch (whereabouts(state, name)) {
    case "away":
      return undefined;
    case "forgotten":
      return { state: "TASK_GONE_BY_OPERATOR", message: `node '${name}' was forgotten` };
    case "unknown":
      return { state: "TASK_UNKNOWN", message: `there is no node '${name}'` };
    case "here":
      return { state: "TASK_GONE", message: `node '${name}' has no such task` };
    case "lost":
      return { state: "TASK_UNREACHABLE", message: `node '${name}' is lost` };
  }
}

/**
 * Whether an agent may still report an unknown task from this node. `node` undefined: from any
 * node.
 */
export function mayReport(state: KernelState, node: string | undefined): boolean {
  return node === undefined
    ? awaitsAgents(state)
    : ["away", "lost"].includes(whereabouts(state, node));
}

type Whereabouts = "away" | "forgotten" | "unknown" | "here" | "lost";

/**
 * The state of a node that somebody asks about. `away`: it may still return with the task or
 * operation.
 */
function whereabouts(state: KernelState, name: string): Whereabouts {
  if (state.isGone(name)) return "forgotten";
  const node = state.nodes.get(name);
  if (!node) return !state.desiredKnown || state.missing.has(name) ? "away" : "unknown";
  if (node.attached) return "here";
  return mayReturn(state, name) ? "away" : "lost";
}

/**
 * Whether an agent may still attach for the first time in this term, with tasks that this master
 * does not know. This can last longer than recovery: with thousands of agents, the last one arrives
 * long after offers have resumed.
 */
function awaitsAgents(state: KernelState): boolean {
  if (!state.desiredKnown) return true;
  const isAwaited = (name: string): boolean => !state.nodes.get(name)?.info && mayCome(state, name);
  for (const name of state.missing.keys()) if (isAwaited(name)) return true;
  for (const name of state.nodes.keys()) if (isAwaited(name)) return true;
  return false;
}

/**
 * Whether the master has given up waiting for the node's agent. After all machines were off, the mesh
 * has no verdict on one that stays off, and frameworks hear of it only after `returnMs`.
 */
export function isLost(state: KernelState, name: string): boolean {
  const { attached = false, lostAtMs, info } = state.nodes.get(name) ?? {};
  return !attached && (lostAtMs === undefined || (!info && !mayCome(state, name)));
}

/** For a node that is not attached. */
function mayReturn(state: KernelState, name: string): boolean {
  const node = state.nodes.get(name);
  return (!node || node.lostAtMs !== undefined) && mayCome(state, name);
}

/** True even if the node counts as lost by now: its tasks are recognised when it returns. */
function mayCome(state: KernelState, name: string): boolean {
  const { nowMs } = state.at;
  if (!state.members.has(name)) return nowMs - state.begunMs < meshMs;
  return state.isReachable(name) && nowMs - (state.missing.get(name) ?? nowMs) < returnMs;
}

const unknownOperations: Readonly<Record<Whereabouts, OperationStatus["state"]>> = {
  away: "recovering",
  forgotten: "gone-by-operator",
  unknown: "unknown",
  here: "unknown",
  lost: "unreachable",
};

/**
 * Answers for operations of earlier masters too: those that succeeded are known, and those that did
 * not have changed nothing.
 */
export function reconcileOperations(
  state: KernelState,
  { id: framework }: KernelFramework,
  asked: Extract<SchedulerCall, { kind: "reconcile-operations" }>["operations"],
): void {
  const outcomes = state.outcomes.of(framework);
  const statuses =
    asked.length === 0
      ? [...outcomes.values()]
      : asked.map(({ id, node }) => outcomes.get(id) ?? unknownOperation(state, id, node));
  for (const outcome of statuses) state.tellFramework(framework, { kind: "operation", outcome });
}

function unknownOperation(
  state: KernelState,
  id: string,
  name: string | undefined,
): OperationStatus {
  const how = name === undefined ? "unknown" : unknownOperations[whereabouts(state, name)];
  const node = name ?? "";
  if (how !== "unknown" || state.storeRead)
    return { id, node, state: how, message: "this master has no record of the operation" };
  const message = "the store has not been read yet, so the outcome is not known";
  return { id, node, state: "recovering", message };
}

/** An update needs a task specification. For an unknown task only the names can be filled in. */
function unknownSpec(id: string, framework: string): TaskSpec {
  return {
    id,
    framework,
    image: "",
    command: undefined,
    env: {},
    labels: {},
    cpus: 0,
    memMiB: 0,
    ports: [],
    network: "bridge",
    health: undefined,
    killGraceMs: 0,
    catalogName: undefined,
  };
}
