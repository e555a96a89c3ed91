/** The live fields of an app, which `embed` asks for. */
import type { ServicesCommands } from "../../../frameworks/services/commands";
import type { App } from "../apps";
import { isDeploying } from "./deployments";
import type { Live } from "./live";
import { definitionOf, isAlive, isoTime, isRunning, isStaged, type Task } from "./tasks";

interface Source {
  readonly live: Live;
  readonly services: ServicesCommands;
  readonly wallMs: number;
}

export function statusOf(source: Source, app: App, embeds: ReadonlySet<string>): object {
  const { live } = source;
  const tasks = live.tasksOf(app);
  const deployments = isDeploying(live, app) ? [{ id: app.deploymentId }] : [];
  // Marathon's old word `failures` stands for tasks, deployments and the last failure.
  const has = (word: string): boolean => embeds.has(word) || embeds.has("failures");
  const lastTaskFailure = has("lastTaskFailure") ? lastFailure(source, app) : undefined;
  const { staged, running, healthy, unhealthy } = countsOf(tasks);
  return {
    ...(embeds.has("counts") && {
      tasksStaged: staged,
      tasksRunning: running,
      tasksHealthy: healthy,
      tasksUnhealthy: unhealthy,
    }),
    ...(has("deployments") && { deployments }),
    ...(embeds.has("readiness") && { readinessCheckResults: readinessOf(live, app) }),
    ...(has("tasks") && { tasks }),
    ...(lastTaskFailure && { lastTaskFailure }),
    ...(embeds.has("taskStats") && { taskStats: statsOf(app, tasks, source.wallMs) }),
  };
}

function countsOf(tasks: readonly Task[]) {
  const running = tasks.filter(isRunning);
  return {
    staged: tasks.filter(isStaged).length,
    running: running.length,
    healthy: running.filter((task) => isAlive(task) === true).length,
    unhealthy: running.filter((task) => isAlive(task) === false).length,
  };
}

/** Marathon has results only during a deployment. */
function readinessOf(live: Live, app: App): object[] {
  const [check] = isDeploying(live, app) ? (definitionOf(app).readinessChecks ?? []) : [];
  if (!check) return [];
  const { name = "readinessCheck" } = check;
  return live
    .listedOf(app)
    .map(({ spec, status }) => ({ name, taskId: spec.id, ready: status.healthy === true }));
}

function lastFailure({ live, services }: Source, app: App): object | undefined {
  const [failure] = services.why(app.view.spec.name).failures;
  if (!failure) return undefined;
  const { taskId, node, message, atMs } = failure;
  const listed = live.ended().find(({ spec }) => spec.id === taskId);
  const task = listed && live.taskOf(listed);
  return {
    appId: app.id,
    taskId,
    host: live.addressOf(node),
    slaveId: node,
    message,
    state: task?.state ?? "TASK_FAILED",
    timestamp: isoTime(atMs),
    version: task?.version ?? app.configVersion,
  };
}

function statsOf(app: App, tasks: readonly Task[], wallMs: number): object {
  const groups = {
    startedAfterLastScaling: tasks.filter(({ stagedAt }) => stagedAt >= app.version),
    withLatestConfig: tasks.filter(({ version }) => version === app.configVersion),
    withOutdatedConfig: tasks.filter(({ version }) => version !== app.configVersion),
    totalSummary: tasks,
  };
  return Object.fromEntries(
    Object.entries(groups)
      .filter(([, own]) => own.length > 0)
      .map(([name, own]) => [
        name,
        { stats: { counts: countsOf(own), lifeTime: lifeTimeOf(own, wallMs) } },
      ]),
  );
}

function lifeTimeOf(tasks: readonly Task[], wallMs: number): object | undefined {
  const seconds = tasks
    .flatMap(({ startedAt }) =>
      startedAt ? Math.max(0, wallMs - Date.parse(startedAt)) / 1000 : [],
    )
    .sort((a, b) => a - b);
  if (seconds.length === 0) return undefined;
  return {
    averageSeconds: seconds.reduce((sum, one) => sum + one) / seconds.length,
    medianSeconds: seconds[Math.floor(seconds.length / 2)],
  };
}
