/**
 * Decides what a worker must do next for a task, from the wanted and the found state. Knows no
 * engine, no clock and no framework.
 *
 * INVARIANTS
 * - A container is the durable record of its task. A found container is wanted until a kill
 * arrives.
 * - At most one container exists for each task id. It is started only from `created`, never twice.
 * - A container that never started is removed before the task's end is reported. Otherwise a
 * restarted agent would start it.
 * - An ended container stays until the terminal status is acknowledged, so the status outlives the
 * agent.
 */
import { oneOffOf } from "../../model/task/one-off";
import { isTerminal } from "../../model/task/task";
import type { TaskSpec, TaskState } from "../../model/task/task";
import { outcomeOf } from "./outcome";
import type { ContainerView } from "./outcome";
import type { Step, TaskReport } from "./step";

/** The worker's knowledge about a task besides its container. */
export interface TaskAim {
  readonly spec: TaskSpec;
  /** The report for a task that must end. undefined: the task must run. */
  readonly ending: TaskReport | undefined;
  /** The kill's grace period. undefined: the task's own. */
  readonly killGraceMs?: number | undefined;
  readonly imageReady: boolean;
  /** The container has existed, so it must not be created again. */
  readonly seen: boolean;
  /** The engine did not answer the start, so it must not be repeated. */
  readonly startUnknown: boolean;
  /** The engine did not answer the creation. Until it answers one, it counts as unreliable. */
  readonly createUnknown: boolean;
  /** The process has ended with exit code 0, though the engine may still call it running. */
  readonly succeeded?: boolean;
  /** The last reported state. */
  readonly reported: TaskState;
  /** The framework has acknowledged the terminal report. */
  readonly acknowledged: boolean;
  /** Nobody will read the log. */
  readonly unread: boolean;
}

/**
 * The next step for a task. undefined: there is nothing to do. After a step that may change the
 * container, the caller looks at it again.
 */
export function decideTask(aim: TaskAim, container: ContainerView | undefined): Step | undefined {
  if (isTerminal(aim.reported)) return afterEnd(aim, container);
  if (aim.ending) return towardsEnd(aim, aim.ending, container);
  return towardsRunning(aim, container);
}

/**
 * Divides the containers without a known task. `gone`: tasks that ended here and were forgotten.
 */
export function decideStrays<C extends { readonly spec: TaskSpec }>(
  known: { has(taskId: string): boolean },
  gone: { has(taskId: string): boolean },
  found: readonly C[],
): { readonly adopt: C[]; readonly discard: C[] } {
  const strays = found.filter((container) => !known.has(container.spec.id));
  return {
    adopt: strays.filter((container) => !gone.has(container.spec.id)),
    discard: strays.filter((container) => gone.has(container.spec.id)),
  };
}

function towardsRunning(aim: TaskAim, container: ContainerView | undefined): Step | undefined {
  const taskId = aim.spec.id;
  if (!container) {
    if (aim.seen)
      return { name: "report", taskId, report: aim.startUnknown ? startLost : vanished };
    return aim.imageReady
      ? { name: "create", taskId, spec: aim.spec }
      : { name: "ensure-image", taskId, image: aim.spec.image };
  }
  if (container.state === "running")
    return aim.reported === "TASK_RUNNING"
      ? undefined
      : { name: "report", taskId, report: running };
  if (mayStart(container))
    return { name: aim.startUnknown ? "remove" : "start", taskId, containerId: container.id };
  return { name: "report", taskId, report: outcomeOf(aim.spec, container) };
}

function towardsEnd(
  aim: TaskAim,
  ending: TaskReport,
  container: ContainerView | undefined,
): Step | undefined {
  const taskId = aim.spec.id;
  if (container && mayStart(container))
    return { name: "remove", taskId, containerId: container.id };
  if (container?.state !== "running")
    return { name: "report", taskId, report: endOf(aim.spec, ending, container) };
  if (aim.reported !== "TASK_KILLING")
    return {
      name: "report",
      taskId,
      report: { ...ending, state: "TASK_KILLING", exitCode: undefined },
    };
  return stop(aim, container);
}

/** The checks of a task without memory may run out before Docker says why its process has ended. */
function endOf(
  spec: TaskSpec,
  ending: TaskReport,
  container: ContainerView | undefined,
): TaskReport {
  return ending.reason === "unhealthy" && container?.oomKilled
    ? outcomeOf(spec, container)
    : { ...ending, exitCode: container?.exitCode ?? ending.exitCode };
}

function afterEnd(aim: TaskAim, container: ContainerView | undefined): Step | undefined {
  const taskId = aim.spec.id;
  if (container?.state === "running")
    return aim.succeeded && !aim.acknowledged ? undefined : stop(aim, container);
  // The node is unhealthy and receives no tasks, so only this task can test whether the engine
  // creates containers again. The resulting container is removed.
  if (!container && aim.createUnknown && !aim.unread)
    return { name: "create", taskId, spec: aim.spec };
  if (!aim.acknowledged) return undefined;
  if (!container) return { name: "forget", taskId };
  return { name: isKept(aim, container) ? "retire" : "remove", taskId, containerId: container.id };
}

/** An ended container is kept for its log. A one-off has none. */
function isKept({ unread, spec }: TaskAim, { state }: ContainerView): boolean {
  return state === "exited" && !unread && !oneOffOf(spec);
}

function mayStart({ state, error }: ContainerView): boolean {
  return state === "created" && error === "";
}

function stop(aim: TaskAim, container: ContainerView): Step {
  return {
    name: "stop",
    taskId: aim.spec.id,
    containerId: container.id,
    graceMs: aim.killGraceMs ?? aim.spec.killGraceMs,
  };
}

const running: TaskReport = {
  state: "TASK_RUNNING",
  reason: undefined,
  message: "running",
  exitCode: undefined,
};

const vanished: TaskReport = {
  state: "TASK_FAILED",
  reason: "container-exited",
  message: "its container was removed, but not by Covey",
  exitCode: undefined,
};

const startLost: TaskReport = {
  state: "TASK_FAILED",
  reason: "container-start-failed",
  message: "Docker became unavailable while it was starting the container, and has not started it",
  exitCode: undefined,
};
