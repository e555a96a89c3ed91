import type { TaskStats } from "../../src/ports/history";
import { outputTimeOf } from "../../src/ports/output-copies";
import type { OutputLine, OutputQuery, TaskOutput, TaskUsage } from "../../src/ports/task-output";

const usage = { cpus: 0.5, memMiB: 12.25, memLimitMiB: 64, pids: 3 };

/** One node's tasks and their output. A followed log continues until its signal aborts or `finish`. */
export class ScriptedOutput implements TaskOutput {
  readonly said = new Map<string, readonly string[]>();
  readonly queries: OutputQuery[] = [];
  /** Of all tasks. */
  role = "services";
  /** Thrown by the next call. */
  fails: Error | undefined;
  readonly #finished = new Map<string, AbortController>();
  #ended: () => void = () => undefined;
  /** Resolves when a followed log has ended. */
  readonly ended = new Promise<void>((resolve) => {
    this.#ended = resolve;
  });

  logs(
    taskId: string,
    query: OutputQuery,
    signal: AbortSignal,
  ): Promise<AsyncIterable<Uint8Array> | undefined> {
    if (this.fails) return Promise.reject(this.fails);
    this.queries.push(query);
    const said = this.said.get(taskId);
    return Promise.resolve(said && this.words(taskId, query.follow, signal));
  }

  /** Each word is a line. The first has the time 1000, the second 2000, and so on. */
  async lines(
    taskId: string,
    query: OutputQuery,
    signal: AbortSignal,
  ): Promise<AsyncIterable<readonly OutputLine[]> | undefined> {
    const words = await this.logs(taskId, query, signal);
    return words && timed(words, query.sinceMs ?? 0);
  }

  roleOf(taskId: string): Promise<string | undefined> {
    if (this.fails) return Promise.reject(this.fails);
    return Promise.resolve(this.said.has(taskId) ? this.role : undefined);
  }

  usage(taskId: string): Promise<TaskUsage | undefined> {
    if (this.fails) return Promise.reject(this.fails);
    return Promise.resolve(this.said.has(taskId) ? usage : undefined);
  }

  stats(node: string): TaskStats[] {
    return [...this.said.keys()].map((task) => ({ task, node, role: this.role, ...usage }));
  }

  /** The task has ended, having said nothing but these words. */
  finish(taskId: string, ...words: string[]): void {
    this.said.set(taskId, words);
    this.#end(taskId).abort();
  }

  #end(taskId: string): AbortController {
    const end = this.#finished.get(taskId) ?? new AbortController();
    this.#finished.set(taskId, end);
    return end;
  }

  private async *words(
    taskId: string,
    follow: boolean,
    signal: AbortSignal,
  ): AsyncGenerator<Uint8Array> {
    const said = this.said.get(taskId) ?? [];
    for (const text of said) yield Buffer.from(text);
    if (!follow) return;
    const end = this.#end(taskId).signal;
    const over = AbortSignal.any([signal, end]);
    if (!over.aborted)
      await new Promise<void>((resolve) => {
        over.addEventListener("abort", () => resolve(), { once: true });
      });
    if (end.aborted) {
      for (const text of this.said.get(taskId)?.slice(said.length) ?? []) yield Buffer.from(text);
      return;
    }
    this.#ended();
    throw new Error("aborted");
  }
}

async function* timed(
  words: AsyncIterable<Uint8Array>,
  sinceMs: number,
): AsyncGenerator<readonly OutputLine[]> {
  let atMs = 0;
  for await (const word of words) {
    atMs += 1000;
    const text = Buffer.from(Buffer.from(word).toString().trimEnd());
    if (atMs >= sinceMs) yield [{ time: outputTimeOf(atMs), stream: "stdout", text, isEnd: true }];
  }
}
