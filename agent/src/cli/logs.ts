import { InvalidArgumentError, type Command } from "commander";
import {
  isMissing,
  type ApiClient,
  type CallOptions,
  type LogsQuery,
  type RunView,
} from "../contract/index";
import { endedSince } from "./ended-instances";
import { runLogs } from "./jobs/run-logs";
import { SeveralTasks, withTask } from "./one-task";
import type { Question } from "./question";
import { addScopeOption, inScope, requireScope, type ScopeOptions, wholeName } from "./scopes";
import { type Instance, instancesOf, ServiceLogs, withKept } from "./service-logs";
import { UsageError } from "./usage-error";

interface LogsOptions extends ScopeOptions {
  readonly follow?: boolean;
  readonly tail?: number;
  readonly since?: string;
  readonly stdout?: boolean;
  readonly stderr?: boolean;
}

export function addLogsOptions(command: Command): Command {
  return addScopeOption(command, "all services of this scope, or its service or job of that name")
    .option("-f, --follow", "keep showing new output until the task ends")
    .option("--tail <lines>", "only the last lines", lines)
    .option(
      "--since <time>",
      "only output since then: 10s, 5m, 2h or 1d ago, or 2026-03-01T12:00:00Z",
      pointInTime,
    )
    .option("--stdout", "only stdout")
    .option("--stderr", "only stderr");
}

/**
 * The output of a task, of a service's instances, of a run (`JOB/RUN`), or of a job's newest run.
 * Without a name, that of a scope's services. `tell` takes sentences for people.
 */
export function logsQuestion(
  name: string | undefined,
  options: LogsOptions,
  tell: (sentence: string) => void,
): Question<AsyncIterable<Uint8Array>> {
  const query = queryOf(options);
  const { scope } = options;
  return {
    ask: async (client, call) => {
      const asked = { query, call, tell };
      if (name === undefined) return scopeLogs(client, scope, asked);
      const [typed = "", id] = name.split("/");
      const whole = scope === undefined ? typed : await wholeName(client, scope, typed, call);
      if (id === undefined) return logsOf(client, whole, asked);
      return runLogs(client, await namedRun(whole, id, client, call), asked);
    },
    show: words,
  };
}

interface Asked {
  readonly query: LogsQuery;
  readonly call: CallOptions;
  readonly tell: (sentence: string) => void;
}

/** The name may be that of a task, a service, a job or a removed service, in this order. */
async function logsOf(
  client: ApiClient,
  name: string,
  asked: Asked,
): Promise<AsyncIterable<Uint8Array>> {
  const { query, call, tell } = asked;
  const kept = await endedSince(client, name, query.since, call);
  const tellOthers = (shown: readonly string[]): void => {
    const { length } = kept.filter(({ task }) => !shown.includes(task));
    if (length > 0)
      tell(`ended instances that are not shown: ${length}; 'covey ended ${name}' lists them`);
  };
  const merged = async (): Promise<AsyncIterable<Uint8Array>> => {
    const all = withKept(await instancesOf(client, name, call), kept, query);
    tellOthers(all.map((one) => one.id));
    const look = (soon: CallOptions) => instancesOf(client, name, soon);
    return new ServiceLogs(client, look, query, tell).of(all);
  };
  const asksForPast = query.since !== undefined && kept.length > 0;
  if (asksForPast && (await client.findService(name, call))) return merged();
  try {
    return await withTask(name, client, call, async (task) => {
      const log = await client.logs(task, query, call);
      tellOthers([task]);
      return log;
    });
  } catch (error) {
    if (error instanceof SeveralTasks) return merged();
    // A task's id has dots, so it cannot be a job's name.
    const mayBeJob = isMissing(error) && !name.includes(".");
    const newest = mayBeJob ? await newestRun(name, client, call) : undefined;
    if (newest) return runLogs(client, newest, asked);
    if (mayBeJob && kept.length > 0) return merged();
    throw error;
  }
}

/** With `follow`, services that join the scope later are shown too. */
async function scopeLogs(
  client: ApiClient,
  scope: string | undefined,
  { query, call, tell }: Asked,
): Promise<AsyncIterable<Uint8Array>> {
  if (scope === undefined)
    throw new UsageError(
      "name a service, a job or a task, as in 'covey logs web', or give --scope",
    );
  const ofEach = async (soon: CallOptions, find: (name: string) => Promise<Instance[]>) => {
    const found = inScope(await client.services(soon), scope).map(async ({ spec: { name } }) =>
      (await find(name)).map((one) => ({ ...one, service: name.replace(`${scope}-`, "") })),
    );
    return (await Promise.all(found)).flat();
  };
  const all = await ofEach(call, async (name) => {
    const kept = await endedSince(client, name, query.since, call);
    return withKept(await instancesOf(client, name, call), kept, query);
  });
  if (all.length === 0) {
    await requireScope(client, scope, call);
    tell(`no service of scope '${scope}' has an instance; to see a job's output, add its name`);
  }
  const look = (soon: CallOptions) => ofEach(soon, (name) => instancesOf(client, name, soon));
  return new ServiceLogs(client, look, query, tell).of(all);
}

async function namedRun(
  job: string,
  id: string,
  client: ApiClient,
  call: CallOptions,
): Promise<RunView> {
  const run = await client.findRun(job, id, call);
  if (run) return run;
  throw new UsageError(`there is no run '${id}' of job '${job}': 'covey runs ${job}' lists them`);
}

/** undefined: there is no such job, or a service has the same name. */
async function newestRun(
  name: string,
  client: ApiClient,
  call: CallOptions,
): Promise<RunView | undefined> {
  if (await client.findService(name, call)) return undefined;
  const job = await client.findJob(name, call).catch(() => undefined);
  if (!job || job.last) return job?.last;
  throw new UsageError(`job '${name}' has not run yet: 'covey run ${name}' runs it`);
}

function queryOf({ follow, tail, since: from, stdout, stderr }: LogsOptions): LogsQuery {
  const one = stdout === true ? "stdout" : "stderr";
  return {
    follow,
    tail,
    since: from,
    stream: stdout === stderr ? undefined : one,
  };
}

/** A character may be split between two chunks. */
async function* words(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  try {
    for await (const chunk of chunks) yield decoder.decode(chunk, { stream: true });
  } catch (cause) {
    // Node.js says only "aborted".
    if ((cause as { readonly code?: unknown }).code !== "ECONNRESET") throw cause;
    throw new Error("the connection broke before the output ended: ask again, with --since", {
      cause,
    });
  }
  yield decoder.decode();
}

function lines(text: string): number {
  if (/^\d{1,7}$/.test(text)) return Number(text);
  throw new InvalidArgumentError("It must be a number of lines.");
}

const units: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** Returns the time as ISO 8601. */
export function pointInTime(text: string): string {
  const [, amount, unit = ""] = /^(\d{1,6})([smhd])$/.exec(text) ?? [];
  const atMs =
    amount === undefined ? Date.parse(text) : Date.now() - Number(amount) * (units[unit] ?? 0);
  if (Number.isNaN(atMs))
    throw new InvalidArgumentError(
      "It must be a time such as 10s, 5m, 2h, 1d, or 2026-03-01T12:00:00Z.",
    );
  return new Date(atMs).toISOString();
}
