import type { InvalidTask, OfferOperation, SchedulerCall } from "../../../model/sharing/scheduler";
import type { TaskSpec } from "../../../model/task/task";
import type { MesosCall, MesosEvent, MesosTaskStatus, Operation, TaskInfo } from "../messages";
import { changeOf, reservingTypes, toOperationStatus } from "../operations";
import { CallRefused, clip, TaskRefused } from "../refusal";
import { withExtras } from "../tasks/task-extras";
import { kernelTaskId } from "../tasks/task-id";
import type { TaskOrigin } from "../tasks/task-info";
import { toTaskSpec } from "../tasks/task-info";
import type { OfferBook } from "./offer-book";
import { refuseMs } from "./scheduler-call";

type Accept = NonNullable<MesosCall["accept"]>;

export interface Launches {
  readonly call: SchedulerCall;
  /** Events for operations that were refused before they reached the kernel. */
  readonly turnedDown: readonly MesosEvent[];
}

const noGroups =
  "LAUNCH_GROUP is not supported: a task is one container; launch the tasks of the group with LAUNCH";

const there: ReadonlySet<string> = new Set(["LAUNCH", "LAUNCH_GROUP", ...reservingTypes]);

/** Throws CallRefused for unsupported operations; then nothing of the call is done. */
export function launchesOf(
  accept: Accept,
  framework: Pick<TaskOrigin, "framework" | "commandImage">,
  offers: OfferBook,
  timestamp: number,
): Launches {
  const { operations: asked = [], offer_ids: ids = [], filters } = accept;
  for (const operation of asked) refuseOthers(operation);
  const offerIds = ids.map(({ value }) => value);
  const origin = { ...framework, ...offers.place(offerIds) };
  const turnedDown: MesosEvent[] = [];
  const invalid: InvalidTask[] = [];
  const turnDown = (task: TaskInfo, reason: string, message: string): void => {
    invalid.push(invalidTask(task, origin, message));
    const status = { ...errorStatus(task, reason, message), timestamp };
    turnedDown.push({ type: "UPDATE", update: { status } });
  };
  const operations = asked.flatMap((operation): OfferOperation[] => {
    const { type, launch, launch_group: group } = operation;
    if (type === "LAUNCH_GROUP") {
      for (const task of group?.task_group?.tasks ?? [])
        turnDown(task, "REASON_TASK_GROUP_INVALID", noGroups);
      return [];
    }
    if (type === "LAUNCH")
      return [{ kind: "launch", tasks: specsOf(launch?.task_infos ?? [], origin, turnDown) }];
    const change = orReason(() => changeOf(operation));
    const id = operation.id?.value;
    if (typeof change !== "string") return [{ kind: "reserved", id, change }];
    if (id !== undefined) turnedDown.push(operationError(id, origin.node, change));
    return [];
  });
  const call = { kind: "accept", offerIds, operations, refuseMs: refuseMs(filters) } as const;
  return { call: invalid.length === 0 ? call : { ...call, invalid }, turnedDown };
}

/** Its id may be what is wrong with it, so nothing of it is kept at full length. */
function invalidTask(task: TaskInfo, origin: TaskOrigin, message: string): InvalidTask {
  const { framework, node = clip(task.agent_id.value) } = origin;
  const made = orReason(() => ({ id: kernelTaskId(framework, task.task_id.value) }));
  const shortened = `${framework}.${clip(task.task_id.value).replaceAll(/[^\w.-]/g, "-")}`;
  const id = typeof made === "string" ? shortened : made.id;
  return { id, name: clip(task.name), node, message };
}

function specsOf(
  tasks: readonly TaskInfo[],
  origin: TaskOrigin,
  turnDown: (task: TaskInfo, reason: string, message: string) => void,
): TaskSpec[] {
  return tasks.flatMap((task) => {
    const made = orReason(() => withExtras(toTaskSpec(task, origin), task));
    if (typeof made !== "string") return [made];
    turnDown(task, "REASON_TASK_INVALID", made);
    return [];
  });
}

function operationError(id: string, node = "", message: string): MesosEvent {
  const status = toOperationStatus({ id, node, state: "error", message });
  return { type: "UPDATE_OPERATION_STATUS", update_operation_status: { status } };
}

function refuseOthers({ type = "UNKNOWN" }: Operation): void {
  if (there.has(type)) return;
  throw new CallRefused(
    400,
    `operation ${clip(type)} is not supported: nodes have no disks to change; nothing of this ACCEPT was done, and its offers are still held`,
  );
}

function orReason<T>(make: () => T): T | string {
  try {
    return make();
  } catch (error) {
    if (error instanceof TaskRefused) return error.message;
    throw error;
  }
}

function errorStatus(
  { task_id, agent_id }: TaskInfo,
  reason: string,
  message: string,
): MesosTaskStatus {
  return { task_id, agent_id, state: "TASK_ERROR", source: "SOURCE_MASTER", reason, message };
}
