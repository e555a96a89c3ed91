import type { RoleView } from "../../contract/index";
import type { RoleAmounts } from "../../model/sharing/role";
import { mesosTaskId, mesosTaskState } from "../../model/task/task-names";
import type { Inventory, ListedTask } from "../../ports/control/figures";
import { taskOf, type MesosState } from "./mesos-state";
import type { Page } from "../../contract/page";

interface TasksAsked {
  readonly page: Page;
  readonly order: "asc" | "desc";
  readonly framework?: string | undefined;
  /** The framework's own id for the task. */
  readonly task?: string | undefined;
}

/** Mesos' `/tasks`: ended tasks too, and the newest first by default. */
export function mesosTasks(inventory: Inventory, asked: TasksAsked): object {
  const { tasks, past, nodes } = inventory;
  const { page, order, framework, task } = asked;
  const found = [...past, ...tasks].filter(
    ({ spec }) =>
      (framework === undefined || spec.framework === framework) &&
      (task === undefined || mesosTaskId(spec.framework, spec.id) === task),
  );
  if (order === "desc") found.reverse();
  const addresses = new Map(nodes.map(({ name, address }) => [name, address]));
  const shown = found.slice(page.offset, page.offset + page.limit);
  return { tasks: shown.map((one) => taskOf(one, addresses)) };
}

/** Mesos' `/state-summary`: agents and frameworks, each with its number of tasks by state. */
export function mesosSummary(state: MesosState, { tasks, past }: Inventory): object {
  const all = [...past, ...tasks];
  const { hostname, cluster, slaves, frameworks } = state;
  return {
    hostname,
    cluster,
    slaves: slaves.map((slave) => {
      const own = all.filter(({ status }) => status.node === slave.id);
      return { ...slave, ...counted(own), framework_ids: unique(own, frameworkIdOf) };
    }),
    frameworks: frameworks.map((framework) => {
      const own = all.filter(({ spec }) => spec.framework === framework.id);
      const none = { tasks: undefined, completed_tasks: undefined, unreachable_tasks: undefined };
      return {
        ...framework,
        ...none,
        ...counted(own),
        slave_ids: unique(own, ({ status }) => status.node),
      };
    }),
  };
}

const countedStates = [
  "TASK_STAGING",
  "TASK_STARTING",
  "TASK_RUNNING",
  "TASK_KILLING",
  "TASK_FINISHED",
  "TASK_KILLED",
  "TASK_FAILED",
  "TASK_LOST",
  "TASK_ERROR",
  "TASK_UNREACHABLE",
] as const;

function counted(tasks: readonly ListedTask[]): object {
  const states = tasks.map(({ status }) => mesosTaskState(status));
  return Object.fromEntries(
    countedStates.map((name) => [name, states.filter((state) => state === name).length]),
  );
}

function frameworkIdOf({ spec }: ListedTask): string {
  return spec.framework;
}

function unique(tasks: readonly ListedTask[], idOf: (task: ListedTask) => string): string[] {
  return [...new Set(tasks.map(idOf))];
}

/** Mesos' `/roles`. */
export function mesosRoles(roles: readonly RoleView[]): object {
  return {
    roles: roles.map(({ name, weight, frameworks, consumed = {}, guarantee, limit }) => ({
      name,
      weight,
      frameworks,
      resources: amountsOf(consumed),
      quota: {
        role: name,
        guarantee: amountsOf(guarantee),
        limit: amountsOf(limit),
        consumed: amountsOf(consumed),
      },
    })),
  };
}

/** Unset amounts are left out. */
function amountsOf({ cpus, memMiB: mem, diskMiB: disk, gpus }: RoleAmounts): object {
  return { cpus, mem, disk, gpus };
}
