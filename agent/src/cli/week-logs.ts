import type { ApiClient, CallOptions, LogsQuery } from "../contract/index";
import type { LogPage, LogSearchQuery } from "../contract/log-search";
import { instanceNameOf } from "../model/task/output-copies";
import { LogPages, NoSearch } from "./log-search";

/** The output of services' instances that the nodes keep, however many have ended. */
export interface Week {
  readonly tasks: ReadonlySet<string>;
  /** All lines but those of these tasks. */
  without(tasks: readonly string[]): AsyncIterable<LogPage>;
}

export interface Asked {
  readonly query: LogsQuery;
  readonly call: CallOptions;
  readonly tell: (sentence: string) => void;
}

/** undefined: the query asks for no period, or the nodes keep nothing of it. */
export async function weekOf(
  client: Pick<ApiClient, "searchLogs">,
  subject: () => Promise<Pick<LogSearchQuery, "names" | "except">>,
  { query: { since, tail, stream }, call, tell }: Asked,
): Promise<Week | undefined> {
  if (since === undefined || tail !== undefined) return undefined;
  const query = { ...(await subject()), since, stream };
  const tasks = new Set<string>();
  const pages = new LogPages(client, call, tell);
  try {
    for await (const page of pages.of({ ...query, limit: 1 })) {
      for (const task of page.tasks) if (instanceNameOf(task)) tasks.add(task);
      // Until then, some node has not listed its tasks.
      if (page.reached !== undefined) break;
    }
  } catch (error) {
    if (!(error instanceof NoSearch)) throw error;
  }
  const without = (others: readonly string[]): AsyncIterable<LogPage> => {
    const except = [query.except ?? [], others].flat().join() || undefined;
    return pages.of({ ...query, except });
  };
  return tasks.size === 0 ? undefined : { tasks, without };
}
