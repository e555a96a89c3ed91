import { isMissing, type ApiClient, type CallOptions, type TaskView } from "../contract/index";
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
 * Uses the task of this name, or else the only task of the service of this name. Running tasks come
 * before ended ones. Throws SeveralTasks if the service has several.
 */
export async function withTask<T>(
  name: string,
  client: ApiClient,
  call: CallOptions,
  use: (task: string) => Promise<T>,
): Promise<T> {
  try {
    return await use(name);
  } catch (error) {
    // A task's id has dots, so it cannot be a service's name.
    if (!isMissing(error) || name.includes(".")) throw error;
    const tasks = await client.tasks(name, call);
    const running = tasks.filter(({ state }) => state === "TASK_RUNNING");
    const [only, ...others] = running.length > 0 ? running : tasks;
    if (only === undefined)
      return use((await endedLast(name, client, call)) ?? name).catch((again: unknown) => {
        throw isMissing(again) ? error : again;
      });
    if (others.length === 0) return use(only.id);
    throw new SeveralTasks(name, [only, ...others]);
  }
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
