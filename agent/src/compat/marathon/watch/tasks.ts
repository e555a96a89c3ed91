/** The instances of services in the shape of Marathon's tasks. Clients refuse unknown fields. */
import { taskLabels } from "../../../model/task/task-labels";
import type { TaskState } from "../../../model/task/task";
import type { ListedTask } from "../../../ports/control/figures";
import type { App } from "../apps";

export interface Task {
  readonly id: string;
  readonly appId: string;
  /** The node's address, because clients connect to it. */
  readonly host: string;
  readonly slaveId: string;
  readonly state: TaskState;
  readonly ports: readonly number[];
  readonly ipAddresses: readonly { readonly ipAddress: string; readonly protocol: string }[];
  readonly stagedAt: string;
  readonly startedAt?: string;
  readonly version: string;
  /** Absent until a check has a result: marathon-lb takes an empty list for healthy. */
  readonly healthCheckResults?: readonly HealthResult[];
}

interface HealthResult {
  readonly alive: boolean;
  readonly taskId: string;
  readonly instanceId: string;
  readonly lastSuccess?: string;
  readonly lastFailure?: string;
  readonly lastFailureCause?: string;
}

interface Surroundings {
  /** undefined: the app has been deleted. */
  readonly app: App | undefined;
  readonly host: string;
  /** Its kill has been ordered. Traefik routes to every running task, so it must learn that early. */
  readonly isDying: boolean;
}

export const isoTime = (ms: number): string => new Date(ms).toISOString();

export function serviceOf({ spec }: ListedTask): string {
  return spec.labels[taskLabels.service] ?? "";
}

export function toTask(listed: ListedTask, { app, host, isDying }: Surroundings): Task {
  const { spec, status } = listed;
  const state = isDying && status.state === "TASK_RUNNING" ? "TASK_KILLING" : status.state;
  const at = isoTime(status.atMs);
  const result = healthOf(listed);
  return {
    id: spec.id,
    appId: app?.id ?? spec.env["MARATHON_APP_ID"] ?? `/${serviceOf(listed)}`,
    host,
    slaveId: status.node,
    state,
    ports: spec.ports.map(({ front, hostPort }) => front ?? hostPort),
    ipAddresses: [{ ipAddress: host, protocol: host.includes(":") ? "IPv6" : "IPv4" }],
    stagedAt: at,
    ...(!isStaged({ state: status.state }) && { startedAt: at }),
    version: versionOf(listed, app),
    ...(result && { healthCheckResults: [result] }),
  };
}

function versionOf({ spec, status }: ListedTask, app: App | undefined): string {
  if (app && app.view.version === spec.labels[taskLabels.version]) return app.configVersion;
  const given = Date.parse(spec.env["MARATHON_APP_VERSION"] ?? "");
  return isoTime(Number.isNaN(given) ? status.atMs : given);
}

function healthOf({ spec, status }: ListedTask): HealthResult | undefined {
  const { healthy: alive, message, atMs } = status;
  if (spec.health === undefined || alive === undefined) return undefined;
  const about = { alive, taskId: spec.id, instanceId: spec.id };
  return alive
    ? { ...about, lastSuccess: isoTime(atMs) }
    : { ...about, lastFailure: isoTime(atMs), lastFailureCause: message };
}

export function isStaged({ state }: Pick<Task, "state">): boolean {
  return state === "TASK_STAGING" || state === "TASK_STARTING";
}

export function isRunning({ state }: Task): boolean {
  return state === "TASK_RUNNING";
}

/** undefined: the task has no check, or no result yet. */
export function isAlive(task: Task): boolean | undefined {
  return task.healthCheckResults?.[0]?.alive;
}

/** The parts of an app's definition that its tasks and events repeat. */
interface Definition {
  readonly healthChecks?: readonly object[];
  readonly readinessChecks?: readonly { readonly name?: string }[];
}

export function definitionOf(app: App): Definition {
  return app.definition;
}
