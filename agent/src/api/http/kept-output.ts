/** A task's output from its node's week or from an instance's copy, in the form of its container's. */
import { pagesOf } from "../../contract/log-pages";
import { attemptNameOf, instanceNameOf } from "../../model/task/output-copies";
import type { InstanceCopies } from "../../ports/instance-copies";
import type { KeptLine, LogPage, LogQuestion, LogSearch } from "../../ports/log-search";
import { outputTimeOf } from "../../ports/output-copies";
import { fullLogNotice, type OutputLine, type OutputQuery } from "../../ports/task-output";

type Lines = readonly OutputLine[];

/** The reader waits 5 seconds, and may have spent 2 on the copies. */
const answerMs = 2000;
const limit = 5000;

/** The week, unless its node is silent or its budget has left less than the copy has. */
export async function longestKept(
  { instances, logSearch }: { readonly instances: InstanceCopies; readonly logSearch: LogSearch },
  task: string,
  query: OutputQuery,
): Promise<AsyncIterable<Lines> | Iterable<Lines> | undefined> {
  const [copy, week] = await Promise.all([instances.lines(task, query), weekOf(logSearch, task)]);
  const isWeekLonger = week && week.first <= (copy?.[0]?.time ?? week.first);
  return isWeekLonger ? weekLines(logSearch, { task, node: week.node }, query) : copy && [copy];
}

/** The node that keeps the task's lines, and the first one's time. undefined: none that answers does. */
async function weekOf(
  search: LogSearch,
  task: string,
): Promise<{ readonly node: string; readonly first: string } | undefined> {
  if (!instanceNameOf(task) && !attemptNameOf(task)) return undefined;
  const pages = pagesOf((cursor) => search.page({ task, limit: 1, answerMs, cursor }));
  for await (const { lines } of pages)
    if (lines[0]?.task === task) return { node: lines[0].node, first: lines[0].time };
    else if (lines[0]) break;
  return undefined;
}

/** A line in brackets tells of each gap. */
export async function* weekLines(
  search: LogSearch,
  where: Pick<LogQuestion, "task" | "roles" | "node" | "until">,
  { sinceMs = 0, stream, tail }: OutputQuery,
): AsyncGenerator<Lines> {
  if (tail === 0) return;
  const question = { ...where, stream, limit, since: outputTimeOf(sinceMs) };
  const since = tail === undefined ? question.since : await tailBegin(search, question, tail);
  const told = new Set<string>();
  const noticesOf = ({ gaps, lines }: LogPage): KeptLine[] =>
    gaps
      .filter(({ cause }) => !told.has(cause) && told.add(cause))
      .map(({ message }) => `(${message})`)
      .map((text) => ({ time: lines[0]?.time ?? since, stream: "stderr", text }));
  for await (const page of pagesOf((cursor) => search.page({ ...question, since, cursor })))
    // A search takes its times in milliseconds.
    yield [...noticesOf(page), ...page.lines.filter(({ time }) => time >= since)].map(outputLine);
}

/** The time of the first of the last lines. */
async function tailBegin(
  search: LogSearch,
  question: LogQuestion & { readonly since: string },
  tail: number,
): Promise<string> {
  let left = tail;
  const ask = (cursor: string | undefined): Promise<LogPage> =>
    search.page({ ...question, order: "newest", limit: Math.min(limit, left), cursor });
  for await (const { lines } of pagesOf(ask)) {
    const first = lines[left - 1];
    if (first) return first.time;
    left -= lines.length;
  }
  return question.since;
}

/** Puts the lines that Docker has dropped before those of the container. */
export async function* withEarlier(
  log: AsyncIterable<Lines>,
  earlier: (until: string) => AsyncIterable<Lines>,
): AsyncGenerator<Lines> {
  let isBegun = false;
  let hasEarlier = false;
  for await (const lines of log) {
    const [first] = lines;
    if (first && !isBegun) {
      isBegun = true;
      for await (const all of earlier(outputTimeOf(Date.parse(first.time) + 1))) {
        const some = all.filter(({ time }) => time < first.time);
        hasEarlier ||= some.length > 0;
        yield some;
      }
    }
    // The week tells of its own gaps.
    if (!hasEarlier || first?.text !== fullLogNotice) yield lines;
  }
}

function outputLine({ time, stream, text, isPart }: KeptLine): OutputLine {
  return { time, stream, text: Buffer.from(text), isEnd: isPart !== true };
}
