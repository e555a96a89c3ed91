/** The output of a service's instances as one log, each line marked with its instance and node. */
import { PassThrough } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import type { EndedInstance } from "../contract/history";
import { type ApiClient, type CallOptions, type LogsQuery } from "../contract/index";
import { errorMessage } from "../model/error-message";
import { instanceNameOf } from "../model/task/output-copies";
import type { Week } from "./week-logs";

/** As in the console. Each instance takes one of the 64 streams of its node. */
const most = { running: 50, ended: 5, endedSince: 30 } as const;
const lookAgainMs = 1000;
const answerMs = 15_000;
/** A longer line comes in parts, so that a program that never ends one needs no memory here. */
const lineMax = 64 * 1024;
const timed = /^\d{4}-\d\d-\d\dT[\d:.]{18}Z /;

type Client = Pick<ApiClient, "tasks" | "why" | "logs">;

export interface Instance {
  readonly id: string;
  readonly node: string;
  readonly isRunning: boolean;
  /** Begins the mark of its lines, in a log of several services. */
  readonly service?: string;
}

interface Line {
  /** '' if the line has none. */
  readonly time: string;
  readonly shown: string;
}

/** The running instances, and the last ones that have ended. */
export async function instancesOf(
  client: Client,
  service: string,
  call: CallOptions,
): Promise<Instance[]> {
  const tasks = await client.tasks(service, call);
  const running = tasks.filter(({ state }) => state === "TASK_RUNNING");
  const { failures } = await client.why(service, call).catch(() => ({ failures: [] }));
  const ended = [...failures].sort((a, b) => b.atMs - a.atMs).slice(0, most.ended);
  return [
    ...running.map(({ id, node }) => ({ id, node, isRunning: true })),
    ...ended.map(({ taskId: id, node }) => ({ id, node, isRunning: false })),
  ];
}

/**
 * Adds ended instances that the nodes remember: the newest, and the oldest failure, which may have
 * caused the others. Those that Covey stopped matter only if nothing runs or a time is asked for.
 */
export function withKept(
  known: readonly Instance[],
  kept: readonly EndedInstance[],
  { since }: LogsQuery,
): Instance[] {
  const wantsAll = since !== undefined || known.length === 0;
  const wanted = kept.filter(({ outcome }) => wantsAll || outcome !== "stopped");
  const first = wanted.findLast(({ outcome }) => outcome === "failed");
  const newest = since === undefined ? most.ended : most.endedSince;
  const added = wanted
    .filter((one, index) => index < newest || one === first)
    .filter(({ task }) => !known.some(({ id }) => id === task));
  return [...known, ...added.map(({ task: id, node }) => ({ id, node, isRunning: false }))];
}

export class ServiceLogs {
  /** By task: the time of the last line that was shown. Absent: its log has not been opened. */
  private readonly shownUntil = new Map<string, string>();
  private readonly following = new Set<string>();
  /** By task: why its log could not be read. */
  private readonly failures = new Map<string, unknown>();

  /** `look` finds the instances anew. `tell` takes sentences for people. */
  constructor(
    private readonly client: Pick<Client, "logs">,
    private readonly look: (call: CallOptions) => Promise<readonly Instance[]>,
    private readonly query: LogsQuery,
    private readonly tell: (sentence: string) => void,
  ) {}

  /**
   * The past in the order of its times; with `follow`, then new lines as they arrive. `week` adds the
   * instances that have ended. With `scope`, its lines name their service.
   */
  async *of(all: readonly Instance[], week?: Week, scope?: string): AsyncGenerator<Uint8Array> {
    const running = all.filter(({ isRunning }) => isRunning);
    if (running.length > most.running)
      this.tell(
        `only ${most.running} of ${running.length} instances are shown: name a task to see another`,
      );
    const instances = [...running.slice(0, most.running), ...all.filter((one) => !one.isRunning)];
    const opened = instances.filter(({ id, isRunning }) => isRunning || !week?.tasks.has(id));
    const past = opened.map((one) => this.linesOf(one, { ...this.query, follow: false }));
    if (week) past.push(this.weekLines(week, opened, scope));
    for await (const text of merged(past)) yield Buffer.from(text);
    if (this.query.follow === true) yield* this.follow(instances);
    const unread = running.find(({ id }) => this.failures.has(id));
    if (unread && this.query.follow !== true) throw this.failures.get(unread.id);
  }

  private async *weekLines(
    week: Week,
    opened: readonly Instance[],
    scope: string | undefined,
  ): AsyncGenerator<Line[]> {
    for await (const { lines } of week.without(opened.map(({ id }) => id)))
      yield lines.flatMap(({ task: id, node, time, text }) => {
        const name = instanceNameOf(id)?.service;
        if (name === undefined) return [];
        this.shownUntil.set(id, time);
        const named = scope !== undefined && { service: name.replace(`${scope}-`, "") };
        return [{ time, shown: `${markOf({ id, node, ...named })}${text}\n` }];
      });
  }

  /** Ends when the service is gone and its last logs have ended. */
  private async *follow(first: readonly Instance[]): AsyncGenerator<Uint8Array> {
    const out = new PassThrough();
    const look = async (): Promise<void> => {
      let instances = first;
      while (!out.destroyed && instances.length + this.following.size > 0) {
        for (const one of instances) if (this.isNews(one)) void this.pipe(one, out);
        await sleep(lookAgainMs);
        // Without a master no instance begins, and the logs of the others go on.
        instances = await this.look(soon()).catch(() => instances);
      }
    };
    void look().finally(() => out.end());
    yield* out;
  }

  private isNews({ id, isRunning }: Instance): boolean {
    if (this.following.has(id) || this.following.size >= most.running) return false;
    return isRunning || !(this.shownUntil.has(id) || this.failures.has(id));
  }

  private async pipe(instance: Instance, out: PassThrough): Promise<void> {
    const { id } = instance;
    const until = this.shownUntil.get(id);
    const { stream, since } = this.query;
    // Without a time, only the engine knows which lines are new.
    const rest = until ? { since: until } : { tail: 0 };
    const part = until === undefined ? { since } : rest;
    this.following.add(id);
    for await (const lines of this.linesOf(instance, { ...part, stream, follow: true })) {
      const text = lines.map(({ shown }) => shown).join("");
      await new Promise((resolve) => out.write(text, resolve));
    }
    this.following.delete(id);
  }

  /** Leaves out the lines that were shown before. Tells once if the log cannot be read. */
  private async *linesOf(instance: Instance, query: LogsQuery): AsyncGenerator<Line[]> {
    const { id } = instance;
    const mark = markOf(instance);
    const before = this.shownUntil.get(id) ?? "";
    try {
      const log = await this.client.logs(id, { ...query, timestamps: true }, soon());
      let time = before;
      this.shownUntil.set(id, time);
      for await (const texts of splitLines(log)) {
        const lines = texts.map((text) => {
          const [stamp = ""] = timed.exec(text) ?? [];
          time = stamp.trimEnd() || time;
          return { time, shown: `${mark}${text.slice(stamp.length)}\n` };
        });
        this.shownUntil.set(id, time);
        yield lines.filter((line) => before === "" || line.time > before);
      }
      this.failures.delete(id);
    } catch (error) {
      if (!this.failures.has(id)) this.tell(`no output of ${id}: ${errorMessage(error)}`);
      this.failures.set(id, error);
    }
  }
}

function markOf({ id, node, service }: Omit<Instance, "isRunning">): string {
  const own = `${id.slice(id.lastIndexOf(".") + 1)} ${node} | `;
  return service === undefined ? own : `${service} ${own}`;
}

function soon(): CallOptions {
  return { signal: AbortSignal.timeout(answerMs) };
}

async function* splitLines(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<string[]> {
  const decoder = new TextDecoder();
  let begun = "";
  for await (const chunk of chunks) {
    const lines = (begun + decoder.decode(chunk, { stream: true })).split("\n");
    begun = (lines.at(-1) ?? "").length <= lineMax ? (lines.pop() ?? "") : "";
    yield lines;
  }
  if (begun !== "") yield [begun];
}

/** Merges logs by time, and holds only one chunk of each. */
async function* merged(logs: readonly AsyncGenerator<Line[]>[]): AsyncGenerator<string> {
  let sources = logs.map((log) => ({ log, lines: new Array<Line>() }));
  for (;;) {
    await Promise.all(sources.map(refill));
    sources = sources.filter(({ lines }) => lines.length > 0);
    // No later chunk has a line before the earliest of the chunks' last lines.
    const [safe] = sources.map(({ lines }) => lines.at(-1)?.time ?? "").sort();
    if (safe === undefined) return;
    const ready = sources.flatMap(({ lines }) =>
      lines.splice(0, lines.findLastIndex(({ time }) => time <= safe) + 1),
    );
    ready.sort((a, b) => Number(a.time > b.time) - Number(a.time < b.time));
    yield ready.map(({ shown }) => shown).join("");
  }
}

async function refill(source: {
  readonly log: AsyncGenerator<Line[]>;
  lines: Line[];
}): Promise<void> {
  while (source.lines.length === 0) {
    const next = await source.log.next();
    if (next.done === true) return;
    source.lines = next.value;
  }
}
