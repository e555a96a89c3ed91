/** The output of tasks' containers with its times, for the copies that other nodes keep. */
import type Docker from "dockerode";
import { ContainerError } from "../../../ports/containers";
import type { OutputSource, OutputStart } from "../../../ports/output-copies";
import type { OutputLine } from "../../../ports/task-output";
import { fine } from "../engine/docker-fault";
import { connectEngine } from "../engine/engine-calls";
import type { EngineCalls, EngineOptions } from "../engine/engine-calls";
import { fullTime, readTimedFrames, unixTime } from "./timed-frames";

export function connectDockerSource(options: EngineOptions): OutputSource {
  return new DockerSource(options);
}

class DockerSource implements OutputSource {
  private readonly docker: Docker;
  private readonly engine: EngineCalls;

  constructor(options: EngineOptions) {
    ({ docker: this.docker, engine: this.engine } = connectEngine(options));
  }

  async follow(
    containerId: string,
    from: OutputStart,
    signal: AbortSignal,
  ): Promise<AsyncIterable<readonly OutputLine[]> | undefined> {
    const begin = from && "since" in from ? unixTime(from.since) : "0";
    const query = {
      stdout: "true",
      stderr: "true",
      timestamps: "true",
      follow: "true",
      tail: from && "tail" in from ? String(from.tail) : "all",
      since: begin,
    };
    const stream = await this.engine.call("following a task's log", () =>
      this.engine
        .dial(`/containers/${containerId}/logs`, signal, { query, stream: true })
        .catch(fine(404)),
    );
    return stream === undefined ? undefined : lines(stream as AsyncIterable<Buffer>);
  }

  async endOf(
    containerId: string,
  ): Promise<{ readonly time: string; readonly exitCode: number } | undefined> {
    const info = await this.engine.call("asking how a task ended", (abortSignal) =>
      this.docker.getContainer(containerId).inspect({ abortSignal }).catch(fine(404)),
    );
    if (info?.State.Status !== "exited") return undefined;
    return { time: fullTime(info.State.FinishedAt), exitCode: info.State.ExitCode };
  }
}

async function* lines(stream: AsyncIterable<Buffer>): AsyncGenerator<readonly OutputLine[]> {
  try {
    yield* readTimedFrames(stream);
  } catch (error) {
    throw new ContainerError("unavailable", `the log broke off: ${String(error)}`, {
      cause: error,
    });
  }
}
