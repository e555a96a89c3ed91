import { taskLabels } from "../../../model/task/task-labels";
import type { TaskSpec, TaskStatus } from "../../../model/task/task";
import { isDying, type KnownTask } from "../../kit/known-task";

/** One task of a service. A counted instance is changed only by `SchedulerState.alter`. */
export interface Instance extends KnownTask {
  readonly service: string;
  readonly version: string;
  /** It moves to a node with fewer instances: another one starts there first. */
  leaves?: boolean;
  /** The source of its service's load says that it has no work. */
  isIdle?: boolean;
  /** A load balancer has passed it a stream or a slow request that is still open. */
  hasStreams?: boolean;
  /** It has been ready, so its start is over. */
  wasReady: boolean;
  /** It has failed its health check for so long that its agent kills it, or asks us to. */
  failedCheck?: boolean;
  /** Its kill had no effect and was requested again, for example because a container engine hangs. */
  killHangs?: boolean;
  /** Its node has tested its machine since the update to this version began. */
  testedFor?: string;
  /** An earlier master launched it. */
  isAdopted?: boolean;
  /** Why it is not ready yet, as its agent has said: `pulling image web:1: 3 of 7 layers`. */
  awaits?: string | undefined;
  /** Its agent's words for a process that the kernel has killed of late, while the instance went on. */
  starved?: string | undefined;
  /** The image of its container, as its agent has reported it. */
  imageId?: string | undefined;
  digest?: string | undefined;
  /** Every node reaches the Docker volumes that it writes, as its agent has reported. */
  hasNetworkVolumes?: boolean;
}

/** Whether the instance runs and its start is over. It may be too busy to pass its checks. */
export function isAtWork({ state, wasReady }: Instance): boolean {
  return state === "TASK_RUNNING" && wasReady;
}

/** A running instance may recover while it waits to be replaced. */
export function noteFailedCheck(one: Instance, { state, reason }: TaskStatus): void {
  if (reason === "unhealthy") one.failedCheck = true;
  else if (one.failedCheck && state === "TASK_RUNNING" && !isDying(one)) one.failedCheck = false;
}

/** Keeps what a status says about the instance's image, its start and its checks. */
export function noteReport(one: Instance, status: TaskStatus, { labels }: TaskSpec): void {
  one.imageId ??= labels[taskLabels.imageId];
  one.digest ??= labels[taskLabels.digest];
  if (taskLabels.networkVolumes in labels) one.hasNetworkVolumes = true;
  one.wasReady ||= one.readySinceMs !== undefined;
  const isWaiting = status.state === "TASK_STAGING" || status.healthy === false;
  one.awaits = isWaiting && status.message !== "" ? status.message : undefined;
  const isStarved = status.state === "TASK_RUNNING" && status.reason === "container-oom";
  if (isStarved || one.starved) one.starved = isStarved ? status.message : undefined;
}

/** Written out, because fields that are added to an object later cost it a second allocation. */
export function launched(spec: TaskSpec, node: string, nowMs: number): Instance {
  return {
    taskId: spec.id,
    service: serviceOf(spec),
    version: spec.labels[taskLabels.version] ?? "",
    node,
    spec,
    state: "TASK_STAGING",
    healthy: undefined,
    knownSinceMs: nowMs,
    readySinceMs: undefined,
    failingSinceMs: undefined,
    killAskedMs: undefined,
    cameBack: false,
    wasReady: false,
    awaits: undefined,
    imageId: undefined,
    digest: undefined,
  };
}

/** The service that a task belongs to. '': the task names none. */
export function serviceOf(task: TaskSpec): string {
  return task.labels[taskLabels.service] ?? "";
}
