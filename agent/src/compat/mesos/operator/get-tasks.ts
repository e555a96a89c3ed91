import { portion } from "../../../model/sharing/portion";
import { isTerminal, taskResources } from "../../../model/task/task";
import { mesosTaskNames, mesosTaskState } from "../../../model/task/task-names";
import type { Inventory, ListedTask } from "../../../ports/control/figures";
import { toMesosStatus } from "../mesos-status";
import type { MesosTaskStatus } from "../messages";
import { toMesosResources } from "../portions";
import { CallRefused } from "../refusal";

/** Counts the tasks of all frameworks. */
export interface Page {
  readonly offset: number;
  readonly limit: number;
}

/** Without environment and command, which may hold secrets. */
export function tasksOf({ tasks, past, nodes }: Inventory, { offset, limit }: Page): object {
  const addresses = addressesOf(nodes);
  const lists = {
    tasks: [] as object[],
    unreachable_tasks: [] as object[],
    completed_tasks: [] as object[],
  };
  for (const task of [...tasks, ...past].slice(offset, offset + limit))
    lists[listOf(task)].push(taskOf(task, addresses));
  return lists;
}

function listOf({ status }: ListedTask): "tasks" | "unreachable_tasks" | "completed_tasks" {
  if (isTerminal(status.state)) return "completed_tasks";
  return status.state === "TASK_UNREACHABLE" ? "unreachable_tasks" : "tasks";
}

/** Addresses of nodes, by name. */
export type Addresses = ReadonlyMap<string, string>;

export function addressesOf(nodes: Inventory["nodes"]): Addresses {
  return new Map(nodes.map(({ name, address }) => [name, address]));
}

export function taskOf(task: ListedTask, addresses: Addresses): object {
  const { spec, status, role } = task;
  const { id, name } = mesosTaskNames(spec);
  return {
    name,
    task_id: { value: id },
    framework_id: { value: spec.framework },
    agent_id: { value: status.node },
    state: mesosTaskState(status),
    resources: toMesosResources([portion(taskResources(spec))], { role, refined: true }),
    statuses: [statusOf(task, addresses)],
    labels: { labels: Object.entries(spec.labels).map(([key, value]) => ({ key, value })) },
  };
}

/** In Mesos' own states, whatever the caller's capabilities. */
export function statusOf(
  { spec, status }: ListedTask,
  addresses: Addresses,
): MesosTaskStatus | undefined {
  const reader = {
    capabilities: ["PARTITION_AWARE", "TASK_KILLING_STATE"],
    framework: spec.framework,
    addressOf: (node: string) => addresses.get(node),
  } as const;
  return toMesosStatus({ kind: "update", status, spec }, reader);
}

const shownTasks = 1000;
const mostTasks = 10_000;

/** `?limit=&offset=`, as in `GET /state`; Mesos returns all tasks. */
export function pageOf(search: string): Page {
  const query = new URLSearchParams(search);
  const limit = whole(query, "limit", shownTasks);
  if (limit < 1 || limit > mostTasks)
    throw new CallRefused(400, `limit is ${limit}: it must be from 1 to ${mostTasks}`);
  return { limit, offset: whole(query, "offset", 0) };
}

function whole(query: URLSearchParams, name: string, otherwise: number): number {
  const text = query.get(name);
  if (text === null) return otherwise;
  if (/^\d{1,9}$/.test(text)) return Number(text);
  throw new CallRefused(400, `${name} must be a whole number from 0 to 999999999`);
}
