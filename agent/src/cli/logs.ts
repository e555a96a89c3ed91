import { InvalidArgumentError, type Command } from "commander";
import {
  ApiError,
  isMissing,
  type ApiClient,
  type CallOptions,
  type LogsQuery,
  type RunView,
} from "../contract/index";
import { momentExamples } from "../contract/text/moments";
import { servicePattern } from "../model/task/task-names";
import { endedSince } from "./ended-instances";
import { pastTime, pointInTime } from "./flag-values";
import { runLogs } from "./jobs/run-logs";
import { LogPages, searchLogs, type SearchOptions, subjectOf } from "./log-search";
import { SeveralTasks, withTask } from "./one-task";
import type { Question } from "./question";
import { addScopeOption, inScope, requireScope, type ScopeOptions, wholeName } from "./scopes";
import { type Instance, instancesOf, ServiceLogs, withKept } from "./service-logs";
import { UsageError } from "./usage-error";
import { type Asked, type Week, weekOf } from "./week-logs";

interface LogsOptions extends ScopeOptions, SearchOptions {
  readonly grep?: string;
  readonly ignoreCase?: boolean;
  readonly context?: number;
  readonly until?: string;
  readonly since?: string;
  readonly stdout?: boolean;
  readonly stderr?: boolean;
}

export function addLogsOptions(command: Command): Command {
  return addScopeOption(command, "all services of this scope, or its service or job of that name")
    .option("-f, --follow", "keep showing new output until the task ends")
    .option("--tail <lines>", "only the last lines", lines)
    .option("--since <time>", `only output since then: ${momentExamples}`, pastTime)
    .option("--until <time>", "only output before then, in the forms of --since", pointInTime)
    .option(
      "--grep <text>",
      "search the last week for lines with this text, which is no pattern",
      onlyText,
    )
    .option("-i, --ignore-case", "with --grep: upper and lower case are the same")
    .option("-C, --context <lines>", "with --grep: also the task's lines around each match", lines)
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
      if (isSearch(name, options)) {
        const { grep, ignoreCase, context, since, until } = options;
        const filter = { grep, ignoreCase, context, since, until, stream: query.stream };
        const search = { ...(await subjectOf(client, name, scope)), ...filter };
        return searchLogs(new LogPages(client, call, tell), search, options, tell);
      }
      if (name === undefined) return scopeLogs(client, scope, asked);
      const [typed = "", id] = name.split("/");
      const whole = scope === undefined ? typed : await wholeName(client, scope, typed, call);
      if (id === undefined) return logsOf(client, whole, asked);
      return runLogs(client, await namedRun(whole, id, client, call), asked);
    },
    show: words,
  };
}

/** Throws UsageError if the options contradict each other. */
function isSearch(name: string | undefined, options: LogsOptions): boolean {
  const { grep, ignoreCase, context, since, until, scope } = options;
  if (grep === undefined && (ignoreCase ?? context) !== undefined)
    throw new UsageError("--ignore-case and --context belong to a search: add --grep TEXT");
  if (until !== undefined) checkEnd(until, options);
  return (grep ?? until) !== undefined || ((name ?? scope) === undefined && since !== undefined);
}

function checkEnd(until: string, { since = "", follow }: LogsOptions): void {
  if (follow === true) throw new UsageError("--follow has no end: leave out --follow or --until");
  if (since >= until)
    throw new UsageError(
      `--since (${since}) must be before --until (${until}), as in --since 3d --until 2d`,
    );
}

/** The name may be that of a service, a task, a job or a removed service, in this order. */
async function logsOf(
  client: ApiClient,
  name: string,
  asked: Asked,
): Promise<AsyncIterable<Uint8Array>> {
  const { query, call, tell } = asked;
  const subject = () => Promise.resolve({ names: name });
  const [kept, week] = await Promise.all([
    endedSince(client, name, query.since, call),
    servicePattern.regex.test(name) ? weekOf(client, subject, asked) : undefined,
  ]);
  const tellOthers = (shown: readonly string[]): void => {
    const { length } = kept.filter(({ task }) => !shown.includes(task) && !week?.tasks.has(task));
    if (length > 0)
      tell(`ended instances that are not shown: ${length}; 'covey ended ${name}' lists them`);
  };
  const merged = async (): Promise<AsyncIterable<Uint8Array>> => {
    const all = withKept(await instancesOf(client, name, call), kept, query);
    tellOthers(all.map((one) => one.id));
    const look = (soon: CallOptions) => instancesOf(client, name, soon);
    return new ServiceLogs(client, look, query, tell).of(all, week);
  };
  if (asksForEnded(query, kept.length, week) && (await seesService(name, client, call)))
    return merged();
  try {
    return await withTask(name, client, call, async (task) => {
      const log = await client.logs(task, query, call);
      tellOthers([task]);
      return log;
    });
  } catch (error) {
    if (error instanceof SeveralTasks) return merged();
    // A task's id has dots, so it cannot be a job's name.
    if (!isMissing(error) || name.includes(".")) throw error;
    const newest = await newestRun(name, client, call);
    if (newest) return runLogs(client, newest, asked);
    if (kept.length > 0 || week) return merged();
    throw error;
  }
}

/** A principal may have the right to jobs alone. */
async function seesService(name: string, client: ApiClient, call: CallOptions): Promise<boolean> {
  try {
    return (await client.findService(name, call)) !== undefined;
  } catch (error) {
    if (error instanceof ApiError && error.problem.code === "forbidden") return false;
    throw error;
  }
}

function asksForEnded({ since }: LogsQuery, copies: number, week: Week | undefined): boolean {
  return since !== undefined && (copies > 0 || (week?.tasks.size ?? 0) > 1);
}

/** With `follow`, services that join the scope later are shown too. */
async function scopeLogs(
  client: ApiClient,
  scope: string | undefined,
  { query, call, tell }: Asked,
): Promise<AsyncIterable<Uint8Array>> {
  if (scope === undefined)
    throw new UsageError(
      "name a service, a job or a task, as in 'covey logs web', or give --scope; --grep and --since search all of them",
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
  const week = await weekOf(client, () => subjectOf(client, undefined, scope), {
    query,
    call,
    tell,
  });
  if (all.length === 0 && !week) {
    await requireScope(client, scope, call);
    tell(`no service of scope '${scope}' has an instance; to see a job's output, add its name`);
  }
  const look = (soon: CallOptions) => ofEach(soon, (name) => instancesOf(client, name, soon));
  return new ServiceLogs(client, look, query, tell).of(all, week, scope);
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
  if (await seesService(name, client, call)) return undefined;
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

function onlyText(text: string, earlier: string | undefined): string {
  if (earlier === undefined) return text;
  throw new InvalidArgumentError("A search takes one text: pipe its output to grep for another.");
}

function lines(text: string): number {
  if (/^\d{1,7}$/.test(text)) return Number(text);
  throw new InvalidArgumentError("It must be a number of lines.");
}
