/** `covey logs` as a search in the week of output that the nodes keep. */
import { setTimeout as sleep } from "node:timers/promises";
import { type ApiClient, ApiError, type CallOptions } from "../contract/index";
import { pagesOf } from "../contract/log-pages";
import type { FoundLine, KeptLine, LogPage, LogSearchQuery } from "../contract/log-search";
import { namesInScope } from "../contract/text/scope-search";
import { withoutTerminalCodes } from "../model/terminal-codes";
import { UsageError } from "./usage-error";

type Tell = (sentence: string) => void;

export interface SearchOptions {
  readonly follow?: boolean | undefined;
  readonly tail?: number | undefined;
  readonly json?: boolean | undefined;
}

const limit = 5000;
const laterPageMs = 30_000;
const followEveryMs = 2000;
/** Each round of `--follow` looks this far back, because the nodes' clocks may differ from this one. */
const overlapMs = 30_000;

export class NoSearch extends UsageError {}

/** Reads the pages of searches, and tells once of each gap. */
export class LogPages {
  /** Whether any task has lines in the period. */
  hasOutput = false;
  private readonly told = new Set<string>();
  private isAnswered = false;

  constructor(
    private readonly client: Pick<ApiClient, "searchLogs">,
    private readonly call: CallOptions,
    private readonly tell: Tell,
  ) {}

  async *of(query: LogSearchQuery): AsyncGenerator<LogPage> {
    for await (const page of pagesOf((cursor) => this.ask({ limit, ...query, cursor }))) {
      this.hasOutput ||= page.tasks.length > 0;
      for (const { message } of page.gaps) {
        // The times of a gap move while a flood lasts.
        const gap = message.replaceAll(/\d{4}-\S+Z/g, "");
        if (!this.told.has(gap)) this.tell(message);
        this.told.add(gap);
      }
      yield page;
    }
  }

  private async ask(query: LogSearchQuery): Promise<LogPage> {
    const call = this.isAnswered ? { signal: AbortSignal.timeout(laterPageMs) } : this.call;
    const page = await this.client.searchLogs(query, call).catch((error: unknown) => {
      if (!(error instanceof ApiError) || error.problem.status !== 404) throw error;
      throw new NoSearch("this agent cannot search logs: upgrade the cluster to 0.5.0 or later");
    });
    this.isAnswered = true;
    return page;
  }
}

/** What a name and `--scope` choose. Neither needs a master, and both may have been removed. */
export async function subjectOf(
  client: Pick<ApiClient, "services" | "jobs">,
  name: string | undefined,
  scope: string | undefined,
): Promise<Pick<LogSearchQuery, "names" | "except" | "task">> {
  if (scope === undefined) return name === undefined ? {} : subjectNamed(name);
  if (name?.startsWith(`${scope}-`)) return subjectNamed(name);
  // The nodes know only names. The master knows those whose scope is not the one that they begin with.
  const lists = await Promise.allSettled([client.services(), client.jobs()]);
  const workloads = lists.flatMap((list) =>
    list.status === "fulfilled" ? list.value.map(({ spec }) => spec) : [],
  );
  if (name === undefined) return namesInScope(scope, workloads);
  const isWhole = workloads.some(
    (one) => one.scope === scope && one.name === name.split(/[./]/)[0],
  );
  return subjectNamed(isWhole ? name : `${scope}-${name}`);
}

function subjectNamed(whole: string): Pick<LogSearchQuery, "names" | "task"> {
  return /[./]/.test(whole) ? { task: whole.replace("/", ".") } : { names: whole };
}

/** The matches as text, the oldest first. */
export async function* searchLogs(
  pages: LogPages,
  query: LogSearchQuery,
  { follow = false, tail, json = false }: SearchOptions,
  tell: Tell,
): AsyncGenerator<Uint8Array> {
  const text = new MatchText(json);
  const absences = new Absences(tell);
  let roundMs = Date.now();
  let floorMs = query.since === undefined ? 0 : Date.parse(query.since);
  const first = (asked: LogSearchQuery) => absences.round(floorMs, () => pages.of(asked));
  if (tail === undefined) for await (const lines of first(query)) yield text.of(lines);
  else {
    const lines = await lastMatches(first, query, tail);
    text.floor = lines[0]?.time ?? new Date(roundMs).toISOString();
    yield text.of(lines);
  }
  const firstMs = Date.parse(text.floor) || 0;
  const from = (ms: number) =>
    pages.of({ ...query, since: new Date(Math.max(ms, firstMs)).toISOString() });
  while (follow) {
    await sleep(followEveryMs);
    floorMs = Math.max(floorMs, roundMs - overlapMs);
    roundMs = Date.now();
    for await (const lines of absences.round(floorMs, from)) yield text.of(lines);
  }
  if (text.isEmpty) tell(whyNothing(pages, query));
}

/** Lets `--follow` show what a node's tasks wrote while the node did not answer. */
class Absences {
  /** By node: the time from which its lines are owed. */
  private readonly owedSinceMs = new Map<string, number>();
  /** The nodes that the last round could not search. */
  private absent = new Set<string>();

  constructor(private readonly tell: Tell) {}

  /** Begins before `floorMs` once after a node's return, so a node that stays dead costs nothing. */
  async *round(
    floorMs: number,
    search: (sinceMs: number) => AsyncIterable<LogPage>,
  ): AsyncGenerator<FoundLine[]> {
    const { owedSinceMs } = this;
    const back = [...owedSinceMs].filter(([node]) => !this.absent.has(node));
    const sinceMs = Math.min(floorMs, ...back.map(([, ms]) => ms));
    for (const [node] of back) {
      owedSinceMs.delete(node);
      this.tell(`node ${node} answers again, and its missed lines follow`);
    }
    this.absent = new Set();
    for await (const { lines, gaps } of search(sinceMs)) {
      for (const { node } of gaps.filter(({ cause }) => cause === "dead" || cause === "silent")) {
        this.absent.add(node);
        if (!owedSinceMs.has(node)) owedSinceMs.set(node, sinceMs);
      }
      // A task's lines are shown in order, so its newer ones wait for those that are owed.
      yield lines.filter(({ node }) => !owedSinceMs.has(node));
    }
  }
}

function whyNothing({ hasOutput }: LogPages, { names, task = names }: LogSearchQuery): string {
  if (hasOutput) return "no line matches";
  const whose = task === undefined ? "" : ` of '${task}'`;
  return `the nodes keep no output${whose} from that period that you may read; 'covey services' and 'covey jobs' list the names`;
}

async function lastMatches(
  search: (query: LogSearchQuery) => AsyncIterable<FoundLine[]>,
  query: LogSearchQuery,
  tail: number,
): Promise<FoundLine[]> {
  const found: FoundLine[] = [];
  const newest = { ...query, order: "newest", limit: Math.min(limit, tail || 1) } as const;
  for await (const lines of search(newest)) if (found.push(...lines) >= tail) break;
  return found.slice(0, tail).reverse();
}

/** Shows each line once, also if it is in the context of two matches or is found again. */
class MatchText {
  /** Earlier matches are left out. */
  floor = "";
  /** By task: the time of the last line that was shown. */
  private readonly shownUntil = new Map<string, string>();
  private lastTask: string | undefined;

  constructor(private readonly isJson: boolean) {}

  get isEmpty(): boolean {
    return this.lastTask === undefined;
  }

  of(matches: readonly FoundLine[]): Uint8Array {
    const wanted = matches.filter(({ time }) => time >= this.floor);
    return Buffer.from(wanted.map((match) => this.textOf(match)).join(""));
  }

  private textOf(match: FoundLine): string {
    const { task, before = [], after = [] } = match;
    const until = this.shownUntil.get(task) ?? "";
    const all = this.isJson ? [match] : [...before, match, ...after];
    const fresh = all.filter(({ time }) => time > until);
    const last = fresh.at(-1);
    if (!last) return "";
    const isApart = task !== this.lastTask || fresh[0] === before[0];
    const rule = match.before && isApart && !this.isEmpty ? "--\n" : "";
    this.shownUntil.set(task, last.time);
    this.lastTask = task;
    return this.isJson ? jsonOf(match) : rule + fresh.map((line) => rowOf(line, match)).join("");
  }
}

/** Control characters but the tab, and the characters that reorder text or end a line. */
const controls = /(?!\t)[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu;

function rowOf(line: KeptLine, match: FoundLine): string {
  const text = withoutTerminalCodes(line.text).replace(/\r$/, "").replaceAll(controls, escaped);
  const sign = line === match ? "|" : "-";
  return `${line.time.slice(0, -7)}Z ${match.task} ${match.node} ${sign} ${text}\n`;
}

function jsonOf(match: FoundLine): string {
  return `${JSON.stringify(match).replaceAll(controls, escaped)}\n`;
}

function escaped(sign: string): string {
  return `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`;
}
