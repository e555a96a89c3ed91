import type { SchedulerCall } from "../../../model/sharing/scheduler";
import type { Filters, MesosCall, Value } from "../messages";
import { TaskRefused } from "../refusal";
import { kernelTaskId } from "../tasks/task-id";
import { longestKillGraceMs } from "../tasks/task-info";

/**
 * Translates a call for the kernel, except ACCEPT and calls about the framework itself. undefined:
 * the kernel ignores the call, as Mesos does (REQUEST, and MESSAGE, which Mesos' own executors
 * ignore).
 */
export function toSchedulerCall(call: MesosCall, framework: string): SchedulerCall | undefined {
  switch (call.type) {
    case "DECLINE":
      return call.decline && decline(call.decline);
    case "REVIVE":
      return { kind: "revive", roles: rolesOf(call.revive) };
    case "SUPPRESS":
      return { kind: "suppress", roles: rolesOf(call.suppress) };
    case "KILL":
      return call.kill && kill(call.kill, framework);
    case "SHUTDOWN":
      return call.shutdown && shutdown(call.shutdown, framework);
    case "ACKNOWLEDGE":
      return call.acknowledge && acknowledge(call.acknowledge, framework);
    default:
      return reconciliation(call, framework) ?? inverseAnswer(call);
  }
}

function reconciliation(call: MesosCall, framework: string): SchedulerCall | undefined {
  if (call.type === "RECONCILE")
    return call.reconcile && reconcile(call.reconcile.tasks ?? [], framework);
  if (call.type !== "RECONCILE_OPERATIONS") return undefined;
  const operations = (call.reconcile_operations?.operations ?? []).map(
    ({ operation_id: id, agent_id: agent }) => ({ id: id.value, node: agent?.value }),
  );
  return { kind: "reconcile-operations", operations };
}

function inverseAnswer(call: MesosCall): SchedulerCall | undefined {
  const { type, accept_inverse_offers: accepted, decline_inverse_offers: declined } = call;
  if (type === "ACCEPT_INVERSE_OFFERS") return answerInverse(accepted, true);
  return type === "DECLINE_INVERSE_OFFERS" ? answerInverse(declined, false) : undefined;
}

function decline({
  offer_ids: ids = [],
  filters,
}: NonNullable<MesosCall["decline"]>): SchedulerCall {
  return {
    kind: "decline",
    offerIds: ids.map(({ value }) => value),
    refuseMs: refuseMs(filters),
  };
}

function answerInverse(
  { inverse_offer_ids: ids = [], filters }: NonNullable<MesosCall["accept_inverse_offers"]> = {},
  accepted: boolean,
): SchedulerCall {
  const offerIds = ids.map(({ value }) => value);
  return { kind: "answer-inverse", offerIds, accepted, refuseMs: refuseMs(filters) };
}

/** Without names, all of the framework's roles. */
function rolesOf(part: { readonly roles?: readonly string[] } | undefined): string[] | undefined {
  const roles = part?.roles ?? [];
  return roles.length === 0 ? undefined : [...roles];
}

const reason = "killed by its framework";

function kill(
  { task_id: task, agent_id: agent, kill_policy: policy }: NonNullable<MesosCall["kill"]>,
  framework: string,
): SchedulerCall | undefined {
  const taskId = idOrNone(framework, task);
  if (taskId === undefined) return undefined;
  return {
    kind: "kill",
    taskId,
    reason,
    node: agent?.value,
    graceMs: policy?.grace_period && boundedGraceMs(policy.grace_period.nanoseconds),
  };
}

/**
 * The executor of a command has the id of its task (src/slave/slave.cpp, `Slave::getExecutorInfo`);
 * there are no other executors.
 */
function shutdown(
  { executor_id: executor, agent_id: agent }: NonNullable<MesosCall["shutdown"]>,
  framework: string,
): SchedulerCall | undefined {
  const taskId = idOrNone(framework, executor);
  return taskId === undefined
    ? undefined
    : { kind: "kill", taskId, reason, node: agent.value, silent: true };
}

/** A kill is never refused because of its grace period; the nearest valid one is used. */
function boundedGraceMs(nanoseconds: number): number {
  return Math.min(longestKillGraceMs, Math.max(0, Math.ceil(nanoseconds / 1e6)));
}

function acknowledge(
  { task_id: task, uuid }: NonNullable<MesosCall["acknowledge"]>,
  framework: string,
): SchedulerCall | undefined {
  const taskId = idOrNone(framework, task);
  if (taskId === undefined) return undefined;
  return { kind: "acknowledge", taskId, uuid: Buffer.from(uuid, "base64").toString("hex") };
}

function reconcile(
  asked: readonly { readonly task_id: Value; readonly agent_id?: Value }[],
  framework: string,
): SchedulerCall | undefined {
  const tasks = asked.flatMap(({ task_id: task, agent_id: agent }) => {
    const taskId = idOrNone(framework, task);
    return taskId === undefined ? [] : [{ taskId, node: agent?.value }];
  });
  // If none of the requested tasks can exist, the list must not become empty, because an empty list
  // means all tasks.
  return asked.length > 0 && tasks.length === 0 ? undefined : { kind: "reconcile", tasks };
}

/** undefined for an id that no task can have. */
function idOrNone(framework: string, { value }: Value): string | undefined {
  try {
    return kernelTaskId(framework, value);
  } catch (error) {
    if (error instanceof TaskRefused) return undefined;
    throw error;
  }
}

/**
 * mesos.proto, Filters. The limits are Mesos' own (src/master/allocator/mesos/hierarchical.cpp).
 */
const defaultRefuseSeconds = 5;
const longestRefuseSeconds = 365 * 24 * 3600;

/** How long refused resources are not offered again. */
export function refuseMs(filters: Filters | undefined): number {
  const seconds = filters?.refuse_seconds ?? defaultRefuseSeconds;
  if (Number.isNaN(seconds) || seconds < 0) return defaultRefuseSeconds * 1000;
  return Math.min(seconds, longestRefuseSeconds) * 1000;
}
