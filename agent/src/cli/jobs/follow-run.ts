import { setTimeout as sleep } from "node:timers/promises";
import { backOffMs } from "../../model/back-off";
import {
  errorMessage,
  type ApiClient,
  type AttemptView,
  type LogsQuery,
  type RunState,
  type RunView,
} from "../../contract/index";
import { Semaphore } from "../../model/semaphore";
import { isTerminal } from "../../model/task/task";
import { askPatiently } from "./ask-patiently";
import { attemptName, hearAttempt, whyNoOutput } from "./hear-attempt";
import { PartLines } from "./part-lines";

type Stream = NonNullable<LogsQuery["stream"]>;

export interface RunListener {
  /** Each is asked for on its own. Only `both` keeps the order of the two. */
  readonly streams: readonly Stream[];
  /** Which part of each attempt's output. undefined: all of it. */
  readonly query?: Pick<LogsQuery, "tail" | "since">;
  /** Resolves when more can be taken. */
  show(stream: Stream, data: Uint8Array): Promise<void>;
  /** Takes a sentence for people: why the run does not go on, or what cannot be shown. */
  tell(sentence: string): void;
}

const defaultWaits = {
  /** The pauses between two looks at the run grow while nothing happens. */
  firstLookMs: 200,
  longestLookMs: 2000,
  quietMs: 15_000,
  /** Without any answer of the cluster. */
  giveUpMs: 600_000,
  /** Before a broken stream is read again, or a refused request is repeated. */
  againMs: 1000,
  /** Before a silent stream of an ended attempt is read again. */
  stalledMs: 4000,
  /** For output that nodes still owe when the run has ended. A busy node needs seconds to find its place in a long log. */
  lateOutputMs: 20_000,
};

/** An agent lets 64 readers in, and the client opens 16 connections to an address. */
const streamsOfNode = 8;

const endStates: ReadonlySet<RunState> = new Set(["succeeded", "failed", "skipped", "stopped"]);

/**
 * Shows the output of a run from its start, as it arrives from all of its containers, until the run
 * has ended. The run does not depend on it.
 */
export class RunFollower {
  /** By task and stream. */
  readonly #heard = new Map<string, Promise<void>>();
  readonly #lanes = new Map<string, Semaphore>();
  #bytes = 0;
  /** Writes that wait for the reader, such as a pager. Their streams are not silent. */
  #showing = 0;
  /** Aborted where an attempt has said its last word, because the run may have ended, too. */
  #silence = new AbortController();
  readonly #left = new AbortController();

  constructor(
    private readonly client: Pick<ApiClient, "findRun" | "logs" | "whyJob">,
    private run: RunView,
    private readonly listener: RunListener,
    private readonly waits = defaultWaits,
  ) {}

  /** Nobody listens any more: `untilEnd` throws. */
  leave(): void {
    this.#left.abort();
  }

  /** Throws ApiError or UnreachableError. */
  async untilEnd(): Promise<RunView> {
    const { firstLookMs: firstMs, longestLookMs: maxMs } = this.waits;
    const looks = { firstMs, maxMs, factor: 1.5 };
    let unchanged = 0;
    for (;;) {
      for (const attempt of this.run.attempts) this.#listen(attempt);
      if (endStates.has(this.run.state) || this.run.endedMs !== undefined) break;
      const pauseMs = backOffMs(looks, unchanged);
      await this.#pause(pauseMs);
      const before = JSON.stringify(this.run);
      this.run = await this.#look();
      if (JSON.stringify(this.run) !== before) unchanged = 0;
      else if (pauseMs < maxMs && backOffMs(looks, ++unchanged) === maxMs) await this.#explain();
    }
    await this.#lateOutput();
    this.leave();
    return this.run;
  }

  async #pause(ms: number): Promise<void> {
    const signal = AbortSignal.any([this.#silence.signal, this.#left.signal]);
    await sleep(ms, undefined, { signal }).catch(() => undefined);
    this.#left.signal.throwIfAborted();
    this.#silence = new AbortController();
  }

  async #look(): Promise<RunView> {
    const { job, id } = this.run;
    const run = await askPatiently(
      (signal) => this.client.findRun(job, id, { signal }),
      this.waits,
      {
        tell: (reason) => this.listener.tell(`${reason}. The run goes on without; trying again`),
        left: this.#left.signal,
      },
    );
    if (run) return run;
    throw new Error(`the cluster does not know run ${id} any more: was job ${job} deleted?`);
  }

  /** Says why nothing happens, unless the run simply takes its time. */
  async #explain(): Promise<void> {
    const { job, id, state } = this.run;
    if (state === "running") return;
    const why = await this.client.whyJob(job).catch(() => undefined);
    if (!why) return;
    const isOfOther = why.run !== undefined && why.run !== id;
    this.listener.tell(`${isOfOther ? `run ${id} waits: ` : ""}${why.summary}`);
  }

  #listen(attempt: AttemptView): void {
    const { task, node, state, startedMs } = attempt;
    if (startedMs === undefined && !isTerminal(state)) return;
    const lane = this.#lanes.get(node) ?? new Semaphore(streamsOfNode);
    this.#lanes.set(node, lane);
    for (const stream of this.listener.streams) {
      const key = `${task} ${stream}`;
      if (this.#heard.has(key)) continue;
      const heard = lane.run(() => this.#hear(attempt, stream));
      this.#heard.set(
        key,
        heard.finally(() => this.#silence.abort()),
      );
    }
  }

  async #hear(attempt: AttemptView, stream: Stream): Promise<void> {
    const { part, task } = attempt;
    const lines = part === undefined ? undefined : new PartLines(part);
    const show = async (data: Uint8Array): Promise<void> => {
      this.#bytes += data.length;
      if (data.length === 0) return;
      this.#showing++;
      await this.listener.show(stream, data).finally(() => this.#showing--);
    };
    const hasEnded = (): boolean => {
      const known = this.run.attempts.find((one) => one.task === task);
      return known === undefined || isTerminal(known.state);
    };
    try {
      await hearAttempt(this.client, {
        attempt,
        hasEnded,
        progress: () => this.#bytes,
        left: this.#left.signal,
        againMs: this.waits.againMs,
        stalledMs: this.waits.stalledMs,
        query: { ...this.listener.query, stream },
        tell: (sentence) => this.listener.tell(sentence),
        show: (data) => show(lines ? Buffer.from(lines.add(data)) : data),
      });
    } catch (error) {
      if (this.#left.signal.aborted) return;
      this.listener.tell(
        whyNoOutput(attempt, error) ??
          `the output of ${attemptName(attempt)} cannot be shown: ${errorMessage(error)}`,
      );
    }
    if (lines) await show(Buffer.from(lines.end()));
  }

  /** Nodes may have died without closing their connections, so only what still comes is waited for. */
  async #lateOutput(): Promise<void> {
    const all = Promise.all(this.#heard.values()).then(() => true);
    const { lateOutputMs } = this.waits;
    for (let before = -1; before !== this.#bytes || this.#showing > 0;) {
      before = this.#bytes;
      if (await Promise.race([all, sleep(lateOutputMs, false, { ref: false })])) return;
    }
    this.listener.tell(
      `the output of run ${this.run.id} may be incomplete, because a node has sent nothing for ${lateOutputMs / 1000} s: ask again with 'covey logs'`,
    );
  }
}
