import {
  ApiError,
  isMissing,
  type ApiClient,
  type CallOptions,
  type TaskView,
} from "../contract/index";
import { servicePattern } from "../model/task/task-names";
import { table } from "./table";
import { UsageError } from "./usage-error";

export class SeveralTasks extends UsageError {
  constructor(
    service: string,
    readonly tasks: readonly TaskView[],
  ) {
    const list = table(
      ["TASK", "NODE"],
      tasks.map((task) => [task.id, task.node]),
    );
    super(`'${service}' is a service with several tasks: name one of them\n${list.trimEnd()}`);
  }
}

/**
 * Uses the only task of the service of this name, or else the task of this name. Running tasks come
 * before ended ones. Throws SeveralTasks if the service has several.
 */
export async function withTask<T>(
  name: string,
  client: ApiClient,
  call: CallOptions,
  use: (task: string, node?: string) => Promise<T>,
): Promise<T> {
  // The ids of Covey's own tasks have dots, which no service's name has.
  if (!servicePattern.regex.test(name)) return use(name);
  const tasks = await client.tasks(name, call).catch(noneIfRefused);
  const running = tasks.filter(({ state }) => state === "TASK_RUNNING");
  const [only, ...others] = running.length > 0 ? running : tasks;
  if (only && others.length > 0) throw new SeveralTasks(name, [only, ...others]);
  // The node of a task that does not run may be dead, and only the master explains that.
  if (only) return use(only.id, running.length > 0 ? only.node : undefined);
  return use(name).catch(async (error: unknown) => {
    const ended = isMissing(error) ? await endedLast(name, client, call) : undefined;
    if (ended === undefined) throw error;
    return use(ended).catch((again: unknown) => {
      throw isMissing(again) ? error : again;
    });
  });
}

/** A node answers for its tasks also without a master. */
function noneIfRefused(error: unknown): TaskView[] {
  if (error instanceof ApiError) return [];
  throw error;
}

/** Finds a service's last ended task when none runs, because its output is still there. */
async function endedLast(
  service: string,
  client: ApiClient,
  call: CallOptions,
): Promise<string | undefined> {
  const { failures } = await client.why(service, call).catch(() => ({ failures: [] }));
  return [...failures].sort((a, b) => b.atMs - a.atMs)[0]?.taskId;
}
