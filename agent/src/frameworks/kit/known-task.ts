import type { Constraint } from "../../model/service";
import type { TaskSpec, TaskState, TaskStatus } from "../../model/task/task";

/**
 * One task as its framework knows it. Changed in place: there may be a million, and each reports
 * several times.
 */
export interface KnownTask {
  readonly taskId: string;
  node: string;
  spec: TaskSpec;
  state: TaskState;
  healthy: boolean | undefined;
  /** Monotonic; when we launched it or first heard of it. */
  readonly knownSinceMs: number;
  /** Since when it has been ready without a break; undefined: it is not. */
  readySinceMs: number | undefined;
  /** Since when it has run and failed its check without a break; undefined: it does not. */
  failingSinceMs: number | undefined;
  /** When we last requested its kill. */
  killAskedMs: number | undefined;
  /** The task was lost and came back, or an agent reported it although nobody missed it. */
  cameBack: boolean;
}

export function launchedTask(spec: TaskSpec, node: string, nowMs: number): KnownTask {
  return {
    taskId: spec.id,
    node,
    spec,
    state: "TASK_STAGING",
    healthy: undefined,
    knownSinceMs: nowMs,
    readySinceMs: undefined,
    failingSinceMs: undefined,
    killAskedMs: undefined,
    cameBack: false,
  };
}

export function update(task: KnownTask, status: TaskStatus, nowMs: number): void {
  const { state, healthy, node } = status;
  const wasLost = isLostSight(task);
  task.node = node;
  task.state = state;
  task.healthy = healthy;
  task.readySinceMs = isReady(task) ? (task.readySinceMs ?? nowMs) : undefined;
  const isFailing = state === "TASK_RUNNING" && healthy === false;
  task.failingSinceMs = isFailing ? (task.failingSinceMs ?? nowMs) : undefined;
  task.cameBack ||= wasLost && !isLostSight(task);
}

/** Whether the task runs, and is healthy if it has a check. */
export function isReady(task: Pick<KnownTask, "state" | "healthy" | "spec">): boolean {
  if (task.state !== "TASK_RUNNING") return false;
  const { health, readiness } = task.spec;
  return (health === undefined && readiness === undefined) || task.healthy === true;
}

/** Whether the task's node is unavailable, so that the task is not counted. */
export function isLostSight(task: Pick<KnownTask, "state">): boolean {
  return task.state === "TASK_UNREACHABLE";
}

/** The node that the task counts for. undefined: its node is unavailable. */
export function seenOn(task: KnownTask): string | undefined {
  return isLostSight(task) ? undefined : task.node;
}

/** Whether the task is being killed, at our request or by its agent. */
export function isDying(task: Pick<KnownTask, "state" | "killAskedMs">): boolean {
  return task.killAskedMs !== undefined || task.state === "TASK_KILLING";
}

/** A kill without effect is requested again this long after the task's grace period. */
const killPatienceMs = 30_000;

/** undefined: no kill was requested, or its agent is unavailable and cannot hear one. */
export function killAgainMs(task: KnownTask): number | undefined {
  if (task.killAskedMs === undefined || isLostSight(task)) return undefined;
  return task.killAskedMs + task.spec.killGraceMs + killPatienceMs;
}

/**
 * Labels with this prefix keep the attributes of the node that a task was placed by. A new master
 * finds them there.
 */
const attributeLabelPrefix = "covey.at.";

/** The labels that `placedBy` reads. */
export function placedLabels(
  constraints: readonly Constraint[],
  valueOf: (attribute: string) => string | undefined,
): Record<string, string> {
  const found = constraints.flatMap(({ attribute }) => {
    const value = valueOf(attribute);
    return value === undefined ? [] : [[`${attributeLabelPrefix}${attribute}`, value] as const];
  });
  return Object.fromEntries(found);
}

/** The value that its node had for this attribute when the task was placed there. */
export function placedBy(task: KnownTask, attribute: string): string | undefined {
  return attribute === "node" ? task.node : task.spec.labels[`${attributeLabelPrefix}${attribute}`];
}
