import { agentPid, mesosVersion } from "../../contract/index";
import type { MasterView, NodeView, StatusView } from "../../contract/index";
import { grouped } from "../../model/groups";
import { reservedRole } from "../../model/sharing/portion";
import {
  noResources,
  subtractResources,
  sumResources,
  thousandths,
  type Resources,
} from "../../model/sharing/resources";
import { isTerminal, taskResources, type TaskSpec } from "../../model/task/task";
import { taskLabels } from "../../model/task/task-labels";
import { mesosContainerStatus, mesosTaskNames, mesosTaskState } from "../../model/task/task-names";
import type { Inventory, ListedTask } from "../../ports/control/figures";
import type { ReservedOnNode } from "../../ports/control/operators";
import { turnTo, type Page } from "../../contract/page";

interface StateFacts {
  readonly status: StatusView;
  readonly leader: MasterView | undefined;
  /** `HOST:PORT` of the `covey mesos-door` that forwarded the request; undefined: none. */
  readonly door: string | undefined;
  /** undefined: the master has not read the reservations yet. */
  readonly reserved: readonly ReservedOnNode[] | undefined;
  /** Base URL of a node's agent; undefined: the mesh does not know it. */
  readonly apiOf: (node: string) => string | undefined;
  /**
   * The page of `tasks` counts the tasks of all frameworks; each task is shown below its framework.
   */
  readonly pages: Readonly<Record<"tasks" | "slaves" | "frameworks", Page>>;
}

/** Addresses of nodes, by name. */
type Addresses = ReadonlyMap<string, string>;

/** Fields that are only passed on. */
type Fields = Readonly<Record<string, unknown>>;

interface Named extends Fields {
  readonly id: string;
}

type TaskLists = Readonly<
  Record<"tasks" | "completed_tasks" | "unreachable_tasks", readonly object[]>
>;

export interface MesosState extends Fields {
  readonly hostname?: string;
  readonly cluster: string;
  readonly slaves: readonly Named[];
  readonly frameworks: readonly Named[];
}

/**
 * The master's `/state` in Mesos' fields and units: seconds, MB (MiB there too), port ranges as
 * text.
 */
export function mesosState(inventory: Inventory, facts: StateFacts): MesosState {
  const { electedAtMs } = inventory;
  const nodes = inventory.nodes.filter(({ gone }) => !gone);
  const { status, leader, apiOf, pages } = facts;
  const tasks = turnTo([...inventory.tasks, ...inventory.past], pages.tasks);
  const slaves = turnTo(nodes, pages.slaves);
  const frameworks = turnTo(inventory.frameworks, pages.frameworks);
  const unreachable = nodes.filter(isUnreachable).length;
  const active = nodes.filter(isActive).length;
  return {
    id: `${status.node}-${status.term}`,
    version: mesosVersion,
    covey_version: status.version,
    cluster: status.cluster,
    ...leaderOf(leader, facts.door),
    elected_time: electedAtMs / 1000,
    activated_slaves: active,
    deactivated_slaves: nodes.length - active - unreachable,
    unreachable_slaves: unreachable,
    slaves: slaves.shown.map((node) => ({
      ...slaveOf(node, apiOf(node.name)),
      ...reservationsOf(node, facts.reserved),
    })),
    frameworks: frameworksOf({ ...inventory, frameworks: frameworks.shown }, tasks.shown),
    completed_frameworks: [],
    orphan_tasks: [],
    tasks_page: tasks.at,
    slaves_page: slaves.at,
    frameworks_page: frameworks.at,
  };
}

function leaderOf(
  leader: MasterView | undefined,
  door: string | undefined,
): Fields & { readonly hostname?: string } {
  if (!leader) return {};
  const { hostname, port } = new URL(door === undefined ? leader.api : `http://${door}`);
  const pid = `master@${hostname}:${port}`;
  return {
    pid,
    hostname,
    leader: pid,
    leader_info: { id: leader.name, pid, hostname, port: Number(port) },
  };
}

/** The reserved resources by role, and the unreserved rest. */
function reservationsOf(
  { name, total = noResources }: NodeView,
  reserved: StateFacts["reserved"],
): object {
  if (!reserved) return {};
  const portions = reserved.find(({ node }) => node === name)?.portions ?? [];
  const byRole = grouped(portions, (one) => reservedRole(one) ?? "*");
  return {
    reserved_resources: Object.fromEntries(
      [...byRole].map(([role, own]) => [role, mesosResources(sumResources(own))]),
    ),
    unreserved_resources: mesosResources(subtractResources(total, sumResources(portions))),
  };
}

function slaveOf(node: NodeView, api: string | undefined): Named {
  return {
    id: node.name,
    hostname: node.address,
    pid: agentPid(node.address, api),
    active: isActive(node),
    connected: node.attached,
    deactivated: node.draining || node.deactivated,
    attributes: node.attributes ?? {},
    resources: mesosResources(node.total ?? noResources),
    used_resources: mesosResources(node.used ?? noResources),
  };
}

function frameworksOf(
  { frameworks, tasks, nodes }: Inventory,
  shown: readonly ListedTask[],
): Named[] {
  const addresses = new Map(nodes.map(({ name, address }) => [name, address]));
  const all = byFramework(tasks);
  const some = byFramework(shown);
  return frameworks.map(({ id, info, connected, tasks: live, offers, ended }) => ({
    id,
    name: info.name,
    user: info.user,
    principal: info.principal,
    hostname: info.hostname,
    webui_url: info.webuiUrl,
    roles: info.roles,
    capabilities: info.capabilities,
    failover_timeout: info.failoverTimeoutMs / 1000,
    active: connected,
    connected,
    used_resources: usedBy(all.get(id) ?? []),
    ...tasksOf(some.get(id) ?? [], addresses),
    live_tasks: live,
    outstanding_offers: offers,
    completed_counts: ended,
  }));
}

function byFramework(tasks: readonly ListedTask[]): ReadonlyMap<string, readonly ListedTask[]> {
  return grouped(tasks, ({ spec }) => spec.framework);
}

/** Without ports and items, which have no meaning across several machines. */
function usedBy(tasks: readonly ListedTask[]): object {
  const held = tasks.filter(({ status }) => !isTerminal(status.state)).map(({ spec }) => spec);
  const sum = (pick: (spec: TaskSpec) => number): number =>
    thousandths(held.reduce((all, spec) => all + pick(spec), 0));
  return {
    cpus: sum(({ cpus }) => cpus),
    mem: sum(({ memMiB }) => memMiB),
    disk: sum(({ diskMiB = 0 }) => diskMiB),
    gpus: sum(({ gpus = 0 }) => gpus),
  };
}

function tasksOf(tasks: readonly ListedTask[], addresses: Addresses): TaskLists {
  const lists: Record<keyof TaskLists, object[]> = {
    tasks: [],
    unreachable_tasks: [],
    completed_tasks: [],
  };
  for (const task of tasks) lists[listOf(task)].push(taskOf(task, addresses));
  return lists;
}

function listOf({ status }: ListedTask): keyof TaskLists {
  if (isTerminal(status.state)) return "completed_tasks";
  return status.state === "TASK_UNREACHABLE" ? "unreachable_tasks" : "tasks";
}

/** Without environment and command, which may hold secrets. */
export function taskOf({ spec, status, role }: ListedTask, addresses: Addresses): object {
  return {
    ...mesosTaskNames(spec),
    framework_id: spec.framework,
    slave_id: status.node,
    state: mesosTaskState(status),
    role,
    resources: mesosResources(taskResources(spec)),
    ...discoveryOf(spec),
    labels: Object.entries(spec.labels).map(([key, value]) => ({ key, value })),
    statuses: [
      {
        state: mesosTaskState(status),
        timestamp: status.atMs / 1000,
        healthy: status.healthy,
        ...(status.state === "TASK_ERROR" && { message: status.message }),
        container_status:
          status.containerId === undefined
            ? undefined
            : mesosContainerStatus(spec, status.containerId, addresses.get(status.node)),
      },
    ],
  };
}

/** The name and ports that mesos-dns uses. */
function discoveryOf({ catalogName, labels, ports }: TaskSpec): object {
  const name = labels[taskLabels.discoveryName] ?? catalogName;
  if (name === undefined) return {};
  const named = ports.map(({ hostPort: number, name, protocol }) => ({ number, name, protocol }));
  return { discovery: { visibility: "CLUSTER", name, ports: { ports: named } } };
}

function mesosResources({ cpus, memMiB, diskMiB, gpus, ports, sets }: Resources): object {
  const ranges = ports.map(({ begin, end }) => `${begin}-${end}`).join(", ");
  return {
    cpus,
    mem: memMiB,
    disk: diskMiB,
    gpus,
    ...(ranges !== "" && { ports: `[${ranges}]` }),
    ...Object.fromEntries(sets.map(({ name, items }) => [name, `{${items.join(", ")}}`])),
  };
}

function isActive({ attached, draining, deactivated, unhealthy }: NodeView): boolean {
  return attached && !draining && !deactivated && unhealthy === undefined;
}

function isUnreachable({ attached, status }: NodeView): boolean {
  return !attached && status !== "alive" && status !== "suspect";
}
