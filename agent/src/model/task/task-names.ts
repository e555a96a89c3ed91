import type { TaskSpec, TaskState, TaskStatus } from "./task";

/**
 * The id by which the framework knows the task. The kernel's id begins with the framework's id, and
 * has `_xHEX_` for characters that a container's name cannot contain.
 */
export function mesosTaskId(framework: string, taskId: string): string {
  const own = taskId.startsWith(`${framework}.`) ? taskId.slice(framework.length + 1) : taskId;
  return own.replaceAll(/_x([0-9a-f]+)_/g, (_all, hex: string) =>
    Buffer.from(hex, "hex").toString(),
  );
}

/** The task's id and name for tools made for Mesos. */
export function mesosTaskNames({ framework, id: taskId, name, catalogName }: TaskSpec): {
  readonly id: string;
  readonly name: string;
} {
  const id = mesosTaskId(framework, taskId);
  return { id, name: name ?? catalogName ?? id };
}

/**
 * Mesos' executors kill a task that fails its health check (src/docker/executor.cpp). Covey reports
 * such a task as failed.
 */
export function mesosTaskState({ state, reason }: Pick<TaskStatus, "state" | "reason">): TaskState {
  return state === "TASK_FAILED" && reason === "unhealthy" ? "TASK_KILLED" : state;
}

/** A DNS label: the service is found as `NAME.service.consul`. */
export const servicePattern = {
  regex: /^[a-z]([a-z0-9-]{0,61}[a-z0-9])?$/,
  rule: "a DNS label: 1 to 63 of a-z, 0-9 and '-', starting with a letter, not ending with '-'",
} as const;

/**
 * Mesos' `container_status`. Each container has the address of its node, where its ports are. Mesos'
 * agents fill in theirs too (src/slave/slave.cpp), so frameworks read the first entry without a check.
 * The entry names a Docker network, because frameworks launch the task's successor with it.
 */
export function mesosContainerStatus(
  { network, container }: TaskSpec,
  id: string,
  address: string | undefined,
): {
  readonly container_id: { readonly value: string };
  readonly network_infos?: readonly MesosNetwork[];
} {
  const name = network === "host" ? {} : { name: container?.network ?? network };
  return {
    container_id: { value: id },
    ...(address !== undefined && {
      network_infos: [{ ...name, ip_addresses: [{ ip_address: address }] }],
    }),
  };
}

interface MesosNetwork {
  readonly name?: string;
  readonly ip_addresses: readonly { readonly ip_address: string }[];
}
