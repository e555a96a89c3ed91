/** The ends of containers' logs, read without following them: a follower gets every line. */
import { watch } from "node:fs";
import type { Timer } from "../../../ports/clock";
import type { OpenContainerLog } from "../../../ports/history";
import { fine } from "../engine/docker-fault";
import { connectEngine, type EngineOptions } from "../engine/engine-calls";
import { engineLog, untilBreak } from "./engine-log";

const readWithinMs = 30_000;
/** For logs without a file that the agent may watch, as with other log drivers. */
const lookAgainMs = 5 * 60_000;

export function connectContainerLogs(options: EngineOptions): OpenContainerLog {
  const { docker, engine } = connectEngine(options);
  return async (id) => {
    const info = await engine.call("looking for a task's log", (abortSignal) =>
      docker.getContainer(id).inspect({ abortSignal }).catch(fine(404)),
    );
    if (!info || info.State.Status === "created" || info.HostConfig.LogConfig?.Type === "none")
      return undefined;
    const log = engineLog({ docker, engine }, info);
    const { State: state, LogPath: file } = info;
    return {
      startedAtMs: Date.parse(state.StartedAt),
      endedAtMs: state.Status === "exited" ? Date.parse(state.FinishedAt) : undefined,
      async *tail(tail) {
        yield* untilBreak(
          await log.open({ follow: false, tail }, AbortSignal.timeout(readWithinMs)),
        );
      },
      onGrowth: (listener) => onChange(file, listener),
    };
  };
}

/** The watch ends with its first event, so a flood of lines costs as much as one. */
function onChange(file: string, listener: () => void): Timer {
  try {
    const changed = (): void => {
      watcher.close();
      listener();
    };
    const watcher = watch(file, { persistent: false }, changed).on("error", changed);
    return { cancel: () => watcher.close() };
  } catch {
    const timer = setTimeout(listener, lookAgainMs).unref();
    return { cancel: () => clearTimeout(timer) };
  }
}
