import type { ListedTask } from "../../../../ports/control/figures";
import type { App } from "../../apps";
import type { Live } from "../live";
import { definitionOf, isAlive, type Task } from "../tasks";
import type { AppsSeen, MarathonEvent } from "./event";

/** Tells one reader of the changes of tasks, of their health checks, and of apps that have ended. */
export class TaskEvents {
  private tasks = new Map<string, Task>();
  private ended = new Set<string>();
  /** Deleted apps whose tasks have not all ended. */
  private readonly stopping = new Set<string>();

  /** Load balancers fetch all apps at any event, so one status makes up for all that they missed. */
  first(live: Live, apps: AppsSeen): MarathonEvent[] {
    this.next(live, apps);
    for (const orphan of live.orphans()) this.stopping.add(live.taskOf(orphan).appId);
    const [newest] = [...live.instances(), ...live.ended()].sort(
      (a, b) => b.status.atMs - a.status.atMs,
    );
    return newest ? [statusUpdate(live.taskOf(newest), newest.status.message)] : [];
  }

  next(live: Live, apps: AppsSeen): MarathonEvent[] {
    const before = this.tasks;
    this.tasks = new Map();
    const changed = live.instances().flatMap((listed) => {
      const task = live.taskOf(listed);
      const old = before.get(task.id);
      before.delete(task.id);
      this.tasks.set(task.id, task);
      const status = old?.state === task.state ? [] : [statusUpdate(task, listed.status.message)];
      return [...status, ...healthEvents(old, task, apps.now.get(task.appId))];
    });
    return [...checkEvents(apps), ...this.ends(live, before), ...changed, ...this.terminated(apps)];
  }

  /** `missing`: the tasks of the last look that no longer run. Others have come and gone since. */
  private ends(live: Live, missing: Map<string, Task>): MarathonEvent[] {
    const ended = live.ended();
    const isNew = ({ spec: { id } }: ListedTask): boolean => missing.has(id) || !this.ended.has(id);
    const known = ended.filter(isNew).map((listed) => {
      const { spec, status } = listed;
      const task = missing.get(spec.id) ?? live.taskOf(listed);
      missing.delete(spec.id);
      return statusUpdate({ ...task, state: status.state }, status.message);
    });
    this.ended = new Set([...ended.map(({ spec }) => spec.id), ...missing.keys()]);
    // The master keeps only the last ends.
    const forgotten = Array.from(missing.values(), (task) => {
      const state = task.state === "TASK_KILLING" ? "TASK_KILLED" : "TASK_GONE";
      return statusUpdate({ ...task, state }, "");
    });
    return [...forgotten, ...known.reverse()];
  }

  private terminated({ before, now }: AppsSeen): MarathonEvent[] {
    for (const id of before.keys()) if (!now.has(id)) this.stopping.add(id);
    for (const id of this.stopping) if (now.has(id)) this.stopping.delete(id);
    if (this.stopping.size === 0) return [];
    const alive = new Set(Array.from(this.tasks.values(), ({ appId }) => appId));
    const gone = [...this.stopping].filter((appId) => !alive.has(appId));
    for (const appId of gone) this.stopping.delete(appId);
    return gone.map((appId) => ({ eventType: "app_terminated_event", appId }));
  }
}

function statusUpdate(task: Task, message: string): MarathonEvent {
  const { id: taskId, state: taskStatus, appId, version, slaveId, host, ipAddresses, ports } = task;
  const place = { slaveId, host, ipAddresses, ports };
  return {
    eventType: "status_update_event",
    taskId,
    taskStatus,
    message,
    appId,
    version,
    ...place,
  };
}

function healthEvents(old: Task | undefined, task: Task, app: App | undefined): MarathonEvent[] {
  const alive = isAlive(task);
  if (alive === undefined || alive === (old && isAlive(old))) return [];
  const { appId, id, version } = task;
  const about = { appId, taskId: id, instanceId: id };
  const failures = (alive ? [] : checksOf(app)).map((healthCheck) => ({
    eventType: "failed_health_check_event",
    ...about,
    healthCheck,
  }));
  return [...failures, { eventType: "health_status_changed_event", ...about, version, alive }];
}

function checkEvents({ before, now }: AppsSeen): MarathonEvent[] {
  return [...new Set([...before.keys(), ...now.keys()])].flatMap((appId) => {
    const [old, app] = [before.get(appId), now.get(appId)];
    if (old?.deploymentId === app?.deploymentId) return [];
    if (JSON.stringify(checksOf(old)) === JSON.stringify(checksOf(app))) return [];
    const about = (eventType: string, one: App | undefined): MarathonEvent[] =>
      checksOf(one).map((healthCheck) => ({
        eventType,
        appId,
        version: one?.version,
        healthCheck,
      }));
    return [...about("remove_health_check_event", old), ...about("add_health_check_event", app)];
  });
}

function checksOf(app: App | undefined): readonly object[] {
  return (app && definitionOf(app).healthChecks) ?? [];
}
