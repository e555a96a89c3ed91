/** The output of tasks' containers with its times, for the copies that other nodes keep. */
import type Docker from "dockerode";
import type { OutputSource, OutputStart } from "../../../ports/output-copies";
import type { OutputLine } from "../../../ports/task-output";
import { fine } from "../engine/docker-fault";
import { connectEngine } from "../engine/engine-calls";
import type { EngineCalls, EngineOptions } from "../engine/engine-calls";
import { engineLog, untilBreak } from "./engine-log";
import { readLog } from "./read-log";
import { fullTime, unixTime } from "./timed-frames";

export function connectDockerSource(options: EngineOptions): OutputSource {
  return new DockerSource(options);
}

class DockerSource implements OutputSource {
  readonly docker: Docker;
  readonly engine: EngineCalls;

  constructor(options: EngineOptions) {
    ({ docker: this.docker, engine: this.engine } = connectEngine(options));
  }

  async follow(
    containerId: string,
    from: OutputStart,
    signal: AbortSignal,
  ): Promise<AsyncIterable<readonly OutputLine[]> | undefined> {
    const info = await this.inspect(containerId, "following a task's log");
    const part = from && "since" in from ? { since: unixTime(from.since) } : from;
    // A copy keeps only the end of the output, so a full log is no news.
    const log = info && { ...engineLog(this, info), fullBytes: Infinity };
    return log && untilBreak(readLog(log, { ...part, follow: true, stream: "both" }, signal));
  }

  async endOf(
    containerId: string,
  ): Promise<{ readonly time: string; readonly exitCode: number } | undefined> {
    const info = await this.inspect(containerId, "asking how a task ended");
    if (info?.State.Status !== "exited") return undefined;
    return { time: fullTime(info.State.FinishedAt), exitCode: info.State.ExitCode };
  }

  private inspect(id: string, doing: string): Promise<Docker.ContainerInspectInfo | undefined> {
    return this.engine.call(doing, (abortSignal) =>
      this.docker.getContainer(id).inspect({ abortSignal }).catch(fine(404)),
    );
  }
}
