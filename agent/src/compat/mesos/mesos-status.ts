import type { FrameworkCapability } from "../../model/sharing/framework";
import type { SchedulerEvent } from "../../model/sharing/scheduler";
import type { TaskReason, TaskState, TaskStatus } from "../../model/task/task";
import { mesosContainerStatus, mesosTaskId, mesosTaskState } from "../../model/task/task-names";
import type { MesosTaskStatus } from "./messages";

export interface StatusReader {
  readonly framework: string;
  readonly capabilities: readonly FrameworkCapability[];
  /** undefined: the node is no longer known. */
  readonly addressOf: (node: string) => string | undefined;
}

/** Mesos' names (mesos.proto, TaskStatus.Reason); undefined: Mesos has none. */
export const mesosReasons: Readonly<Record<TaskReason, string | undefined>> = {
  "image-not-found": "REASON_CONTAINER_LAUNCH_FAILED",
  "port-taken": "REASON_CONTAINER_LAUNCH_FAILED",
  "artifact-failed": "REASON_CONTAINER_LAUNCH_FAILED",
  "container-create-failed": "REASON_CONTAINER_LAUNCH_FAILED",
  "container-start-failed": "REASON_CONTAINER_LAUNCH_FAILED",
  "container-exited": undefined,
  "container-oom": "REASON_CONTAINER_LIMITATION_MEMORY",
  unhealthy: "REASON_TASK_HEALTH_CHECK_STATUS_UPDATED",
  "docker-unavailable": "REASON_CONTAINER_LAUNCH_FAILED",
  "killed-by-framework": undefined,
  "taken-back": "REASON_CONTAINER_PREEMPTED",
  "node-drained": "REASON_AGENT_DRAINING",
  "node-lost": "REASON_AGENT_REMOVED",
  "framework-removed": "REASON_FRAMEWORK_REMOVED",
  "invalid-offer": "REASON_INVALID_OFFERS",
  "task-invalid": "REASON_TASK_INVALID",
  reconciliation: "REASON_RECONCILIATION",
};

const ofPartitions: ReadonlySet<TaskState> = new Set<TaskState>([
  "TASK_DROPPED",
  "TASK_UNREACHABLE",
  "TASK_GONE",
  "TASK_GONE_BY_OPERATOR",
  "TASK_UNKNOWN",
]);

/** A framework without PARTITION_AWARE knows only TASK_LOST. */
function shownState(state: TaskState, capabilities: readonly FrameworkCapability[]): TaskState {
  const aware = capabilities.includes("PARTITION_AWARE");
  return !aware && ofPartitions.has(state) ? "TASK_LOST" : state;
}

/** undefined: the framework does not know the state, so the status is not sent. */
export function toMesosStatus(
  { status, spec }: Extract<SchedulerEvent, { kind: "update" }>,
  { capabilities, framework, addressOf }: StatusReader,
): MesosTaskStatus | undefined {
  if (status.state === "TASK_KILLING" && !capabilities.includes("TASK_KILLING_STATE"))
    return undefined;
  const state = shownState(mesosTaskState(status), capabilities);
  const { uuid, containerId } = status;
  return {
    task_id: { value: mesosTaskId(framework, status.taskId) },
    state,
    source: uuid === "" ? "SOURCE_MASTER" : "SOURCE_AGENT",
    ...(status.node !== "" && { agent_id: { value: status.node } }),
    timestamp: status.atMs / 1000,
    ...saidOf(status),
    ...(containerId !== undefined && {
      container_status: mesosContainerStatus(spec, containerId, addressOf(status.node)),
    }),
    ...labelsOf(spec.labels),
    ...(state === "TASK_UNREACHABLE"
      ? { unreachable_time: { nanoseconds: status.atMs * 1e6 } }
      : {}),
  };
}

type Optional = Partial<MesosTaskStatus>;

function saidOf(status: TaskStatus): Optional {
  const { healthy, message, uuid } = status;
  const reason = reasonOf(status);
  return {
    ...(message === "" ? {} : { message }),
    ...(reason === undefined ? {} : { reason }),
    ...(uuid === "" ? {} : { uuid: Buffer.from(uuid, "hex").toString("base64") }),
    ...(reason === mesosReasons.unhealthy ? { healthy: false } : {}),
    ...(healthy === undefined ? {} : { healthy }),
  };
}

function labelsOf(own: Readonly<Record<string, string>>): Optional {
  const labels = Object.entries(own).map(([key, value]) => ({ key, value }));
  return labels.length === 0 ? {} : { labels: { labels } };
}

function reasonOf({ state, reason }: TaskStatus): string | undefined {
  if (reason === "node-lost" && state === "TASK_GONE_BY_OPERATOR")
    return "REASON_AGENT_REMOVED_BY_OPERATOR";
  return reason === undefined ? undefined : mesosReasons[reason];
}
