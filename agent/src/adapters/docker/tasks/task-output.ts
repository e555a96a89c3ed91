/** The logs and statistics of tasks' containers. They are read apart from the worker. */
import type Docker from "dockerode";
import { ContainerError } from "../../../ports/containers";
import type { OutputLine, OutputQuery, TaskOutput, TaskUsage } from "../../../ports/task-output";
import type { DockerOptions } from "../docker";
import { connectEngine } from "../engine/engine-calls";
import type { EngineCalls } from "../engine/engine-calls";
import { readFrames } from "../engine/frames";
import { decodeSpec, label } from "../spec-label";
import { ownContainer } from "./own-container";
import { readTimedFrames } from "./timed-frames";
import { usageOf, type EngineStats } from "./usage";

type LogQuery = OutputQuery & { readonly timestamps: boolean };

export function connectDockerOutput(options: DockerOptions): TaskOutput {
  return new DockerOutput(options);
}

class DockerOutput implements TaskOutput {
  readonly docker: Docker;
  readonly engine: EngineCalls;

  constructor(private readonly options: DockerOptions) {
    ({ docker: this.docker, engine: this.engine } = connectEngine(options));
  }

  async logs(
    taskId: string,
    query: OutputQuery,
    signal: AbortSignal,
  ): Promise<AsyncIterable<Uint8Array> | undefined> {
    const stream = await this.openLog(taskId, { ...query, timestamps: false }, signal);
    return stream && untilBreak(words(stream));
  }

  async lines(
    taskId: string,
    query: OutputQuery,
    signal: AbortSignal,
  ): Promise<AsyncIterable<readonly OutputLine[]> | undefined> {
    const stream = await this.openLog(taskId, { ...query, timestamps: true }, signal);
    return stream && untilBreak(readTimedFrames(stream));
  }

  async roleOf(taskId: string): Promise<string | undefined> {
    const own = await ownContainer(this, this.options, taskId, { ended: true });
    if (!own) return undefined;
    const { role, framework } = decodeSpec(own.Config.Labels[label.spec] ?? "", []);
    return role ?? framework;
  }

  async usage(taskId: string): Promise<TaskUsage | undefined> {
    const own = await ownContainer(this, this.options, taskId);
    if (!own) return undefined;
    const stats = await this.engine.call(`reading what task ${taskId} uses`, (abortSignal) =>
      // Not `one-shot`: the engine then measures twice, a second apart, and can compute usage.
      this.engine.dial(`/containers/${own.Id}/stats`, abortSignal, { query: { stream: "false" } }),
    );
    return usageOf(stats as EngineStats);
  }

  private async openLog(
    taskId: string,
    query: LogQuery,
    signal: AbortSignal,
  ): Promise<AsyncIterable<Buffer> | undefined> {
    const own = await ownContainer(this, this.options, taskId, { ended: true });
    if (!own) return undefined;
    return this.engine.call(`reading the log of task ${taskId}`, () =>
      this.dialLogs(own.Id, query, signal),
    );
  }

  /**
   * Calls the API itself, because dockerode's `logs` holds a whole log in memory unless it is
   * followed.
   */
  private dialLogs(
    id: string,
    { follow, tail, sinceMs, stream, timestamps }: LogQuery,
    abortSignal: AbortSignal,
  ): Promise<AsyncIterable<Buffer>> {
    const query = {
      stdout: String(stream !== "stderr"),
      stderr: String(stream !== "stdout"),
      follow: String(follow),
      timestamps: String(timestamps),
      tail: tail === undefined ? "all" : String(tail),
      since: sinceMs === undefined ? "0" : (sinceMs / 1000).toFixed(3),
    };
    return this.engine.dial(`/containers/${id}/logs`, abortSignal, {
      query,
      stream: true,
    }) as Promise<AsyncIterable<Buffer>>;
  }
}

async function* words(stream: AsyncIterable<Buffer>): AsyncGenerator<Uint8Array> {
  for await (const { data } of readFrames(stream)) yield data;
}

async function* untilBreak<T>(log: AsyncIterable<T>): AsyncGenerator<T> {
  try {
    yield* log;
  } catch (error) {
    throw new ContainerError("unavailable", `the log broke off: ${String(error)}`, {
      cause: error,
    });
  }
}
