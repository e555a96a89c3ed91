import { joinPortions } from "../../../model/sharing/portion";
import type { Offer } from "../../../model/sharing/offer";
import { sumResources } from "../../../model/sharing/resources";
import type { InverseOffer } from "../../../model/sharing/scheduler";
import type { TaskReason, TaskState, TaskStatus } from "../../../model/task/task";
import { labelRecord } from "../scheduler/framework-info";
import type { MesosInverseOffer, MesosOffer, MesosTaskStatus } from "../messages";
import { readUnavailability } from "../mesos-offer";
import { mesosReasons } from "../mesos-status";
import { portionsOf } from "../portions";

/** Only attributes of type TEXT are read, because nodes have no others. */
export function toOffer(offer: MesosOffer): Offer {
  const portions = joinPortions(portionsOf(offer.resources ?? []));
  const texts = (offer.attributes ?? []).flatMap(({ name, text }) =>
    text ? [[name, text.value] as const] : [],
  );
  return {
    id: offer.id.value,
    framework: offer.framework_id.value,
    role: offer.allocation_info?.role ?? "*",
    node: offer.agent_id.value,
    address: offer.hostname,
    resources: sumResources(portions),
    portions,
    attributes: Object.fromEntries(texts),
    unavailability: offer.unavailability && readUnavailability(offer.unavailability),
  };
}

export function toInverseOffer(offer: MesosInverseOffer): InverseOffer {
  return {
    id: offer.id.value,
    framework: offer.framework_id.value,
    node: offer.agent_id?.value ?? "",
    unavailability: readUnavailability(offer.unavailability),
  };
}

export interface ReadStatus {
  readonly status: TaskStatus;
  readonly labels: Readonly<Record<string, string>>;
}

export function toStatus(status: MesosTaskStatus): ReadStatus {
  const { task_id: task, agent_id: agent, uuid = "", timestamp = 0 } = status;
  const reason = reasonOf(status);
  return {
    status: {
      taskId: task.value,
      // Mesos reports TASK_KILLED for an unhealthy task that nobody wanted to end.
      state: reason === "unhealthy" ? "TASK_FAILED" : (status.state as TaskState),
      reason,
      message: status.message ?? "",
      healthy: status.healthy,
      node: agent?.value ?? "",
      containerId: status.container_status?.container_id?.value,
      exitCode: undefined,
      atMs: timestamp * 1000,
      uuid: Buffer.from(uuid, "base64").toString("hex"),
    },
    labels: labelRecord(status.labels),
  };
}

/**
 * Mesos uses one name for several of our reasons; the last of them is taken, and `message` tells
 * which it was.
 */
const reasons = new Map<string, TaskReason>(
  Object.entries(mesosReasons).flatMap(([ours, name]) =>
    name === undefined ? [] : [[name, ours as TaskReason] as const],
  ),
);

/** Mesos gives no reason for a task that was killed at its framework's request. */
function reasonOf({ state, reason }: MesosTaskStatus): TaskReason | undefined {
  if (reason !== undefined) return reasons.get(reason);
  return state === "TASK_KILLED" ? "killed-by-framework" : undefined;
}
