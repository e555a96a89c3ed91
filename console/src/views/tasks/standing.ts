import type { LiveTask } from "../../contract";
import { links } from "../../route/links";
import { compareNames, shortTaskId } from "../../text/words";
import { compareTones, type Standing } from "../../ui/tone";

const byState: Partial<Record<LiveTask["state"], Standing>> = {
  TASK_STAGING: { tone: "busy", label: "Preparing" },
  TASK_STARTING: { tone: "busy", label: "Starting" },
  TASK_KILLING: { tone: "idle", label: "Stopping" },
  TASK_UNREACHABLE: { tone: "bad", label: "Unreachable" },
  TASK_FINISHED: { tone: "good", label: "Finished" },
  TASK_KILLED: { tone: "idle", label: "Stopped" },
  TASK_FAILED: { tone: "bad", label: "Failed" },
  TASK_ERROR: { tone: "bad", label: "Refused" },
};

/** `hasCheck`: the task has a check, so no result means that it is not ready yet. */
export function taskStanding(
  { state, healthy }: Pick<LiveTask, "state" | "healthy">,
  hasCheck = false,
): Standing {
  if (state !== "TASK_RUNNING") return byState[state] ?? { tone: "bad", label: "Lost" };
  if (healthy === true) return { tone: "good", label: "Healthy" };
  if (healthy === false) return { tone: "warn", label: "Check fails" };
  return hasCheck ? { tone: "busy", label: "Not ready" } : { tone: "good", label: "Running" };
}

/** Tasks in trouble come first, so that a list which is cut short still has them. */
export function urgentFirst(tasks: readonly LiveTask[], hasCheck = false): LiveTask[] {
  return tasks.toSorted(
    (a, b) =>
      compareTones(taskStanding(a, hasCheck).tone, taskStanding(b, hasCheck).tone) ||
      compareNames(a.node, b.node) ||
      compareNames(a.id, b.id),
  );
}

/** The service, job or framework that a task belongs to. */
export function ownerName({ service, job, framework }: LiveTask): string {
  return service ?? job ?? framework;
}

export function ownerLink({ service, job, role }: LiveTask): string {
  if (service !== undefined) return links.service(service);
  return job === undefined ? links.role(role) : links.job(job);
}

/** `web 3fa4c1d2`. The ids of other frameworks' tasks have no parts that Covey knows. */
export function taskTitle(task: LiveTask): string {
  return task.service === undefined ? task.id : `${task.service} ${shortTaskId(task.id)}`;
}
