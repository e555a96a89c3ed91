import type { RequestsView } from "../contract/history";
import { ApiError } from "../contract/index";
import type { ApiClient, CallOptions, TaskStatsView, TaskView } from "../contract/index";
import { errorMessage } from "../model/error-message";
import type { Question } from "./question";
import { cell, table } from "./table";

interface Used {
  readonly task: TaskView;
  /** undefined: the task's agent did not answer. */
  readonly stats: TaskStatsView | undefined;
}

export function topQuestion(service: string | undefined): Question<readonly Used[]> {
  return {
    ask: (client, call) => askAll(client, service, call),
    show,
    add: (_used, client, call) =>
      client.requests(call).then((view) => showRequests(view, service), explainMissing),
  };
}

function showRequests({ services, silent }: RequestsView, only: string | undefined): string {
  const rows = services
    .filter(({ service }) => only === undefined || service === only)
    .map(({ service, perSecond, requests, errors, p50Ms, p95Ms }) => [
      service,
      perSecond.toFixed(2),
      `${Number(((100 * errors) / requests).toPrecision(3))} %`,
      `${Math.ceil(p50Ms)} ms`,
      `${Math.ceil(p95Ms)} ms`,
    ]);
  if (rows.length + silent.length === 0) return "";
  const missing = silent.length > 0 ? `, without ${silent.join(", ")}, which did not answer` : "";
  const head = ["SERVICE", "REQUESTS/S", "ERRORS", "MEDIAN", "P95"];
  return `\nRequests in the last minute${missing}:\n${table(head, rows)}`;
}

/** A principal may have no right to these figures. */
function explainMissing(error: unknown): string {
  const isUsual = error instanceof ApiError && error.problem.status === 403;
  return isUsual ? "" : `\nThe request figures are missing: ${errorMessage(error)}\n`;
}

async function askAll(
  client: ApiClient,
  service: string | undefined,
  call: CallOptions,
): Promise<readonly Used[]> {
  const [tasks, all] = await Promise.all([
    client.tasks(service, call),
    client.listStats({ service }, call),
  ]);
  const byTask = new Map(all.map((stats) => [stats.task, stats]));
  return tasks
    .filter(({ state }) => state === "TASK_RUNNING" || state === "TASK_KILLING")
    .map((task) => ({ task, stats: byTask.get(task.id) }))
    .sort((a, b) => (b.stats?.cpus ?? -1) - (a.stats?.cpus ?? -1));
}

function show(used: readonly Used[]): string {
  return table(
    ["TASK", "SERVICE", "NODE", "CPUS", "MEMORY", "LIMIT", "PROCESSES"],
    used.map(({ task, stats }) => [
      task.id,
      cell(task.service),
      task.node,
      cell(stats?.cpus.toFixed(2)),
      cell(stats && `${stats.memMiB.toFixed(1)} MiB`),
      cell(stats && `${stats.memLimitMiB.toFixed(0)} MiB`),
      cell(stats && String(stats.pids)),
    ]),
  );
}
