/** The logs and statistics of tasks' containers. They are read apart from the worker. */
import { Readable } from "node:stream";
import type Docker from "dockerode";
import type { OutputLine, OutputQuery, TaskOutput, TaskUsage } from "../../../ports/task-output";
import type { DockerOptions } from "../docker";
import { connectEngine } from "../engine/engine-calls";
import type { EngineCalls } from "../engine/engine-calls";
import { decodeSpec, label } from "../spec-label";
import { engineLog, untilBreak } from "./engine-log";
import { ownContainer } from "./own-container";
import { readLog } from "./read-log";
import { usageOf, type EngineStats } from "./usage";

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
    const lines = await this.lines(taskId, query, signal);
    return lines && words(lines);
  }

  async lines(
    taskId: string,
    query: OutputQuery,
    signal: AbortSignal,
  ): Promise<AsyncIterable<readonly OutputLine[]> | undefined> {
    const own = await ownContainer(this, this.options, taskId, { ended: true });
    if (own?.HostConfig.LogConfig?.Type === "none") return noLog();
    const since = query.sinceMs === undefined ? undefined : (query.sinceMs / 1000).toFixed(3);
    return own && untilBreak(readLog(engineLog(this, own), { ...query, since }, signal));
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
}

function noLog(): AsyncIterable<readonly OutputLine[]> {
  const text = Buffer.from("(a one-off command has no log: only its terminal shows its output)");
  const time = new Date().toISOString().replace("Z", "000000Z");
  return Readable.from([[{ time, stream: "stderr", text, isEnd: true }]]);
}

const newline = Buffer.from("\n");

async function* words(log: AsyncIterable<readonly OutputLine[]>): AsyncGenerator<Uint8Array> {
  for await (const lines of log)
    yield Buffer.concat(lines.flatMap(({ text, isEnd }) => (isEnd ? [text, newline] : [text])));
}
