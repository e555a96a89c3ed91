/** Containers' logs, read without following them: a follower gets every line. */
import { statSync, watch } from "node:fs";
import type { ContainerInspectInfo } from "dockerode";
import type { Timer } from "../../../ports/clock";
import type { OpenGrowingLog } from "../../../ports/log-search";
import { fine } from "../engine/docker-fault";
import { connectEngine, type EngineOptions } from "../engine/engine-calls";
import { decodeSpec, label } from "../spec-label";
import { engineLog, untilBreak } from "./engine-log";
import { readNewest, withoutHangingTails } from "./hanging-tails";
import { readNews } from "./read-log";
import { fullTime } from "./timed-frames";

/** A log may have gigabytes. A read that breaks off keeps what it has got. */
const newsWithinMs = 120_000;
/** Well below the smallest log, which has 1 MB. */
const muchBytes = 128 * 1024;

export function connectGrowingLogs(options: EngineOptions): OpenGrowingLog {
  const connection = connectEngine(options);
  return async (id) => {
    const info = await withLog(connection, id);
    if (!info) return undefined;
    const log = withoutHangingTails(engineLog(connection, info));
    const { framework } = decodeSpec(info.Config.Labels[label.spec] ?? "", []);
    const { LogPath: file, State: state } = info;
    const created = fullTime(info.Created);
    let readBytes = 0;
    return {
      spec: { framework },
      startedAtMs: Date.parse(state.StartedAt),
      exit:
        state.Status === "exited"
          ? { time: fullTime(state.FinishedAt), code: state.ExitCode }
          : undefined,
      after: (last) => {
        readBytes = sizeOf(file);
        return untilBreak(readNews(log, { last, created }, AbortSignal.timeout(newsWithinMs)));
      },
      newest: (most, last) =>
        untilBreak(readNewest(log, { last, created, most }, AbortSignal.timeout(newsWithinMs))),
      onGrowth: (listener) => onChange(file, listener),
      hasGrownMuch: () => {
        // A smaller file has been rotated.
        const grown = sizeOf(file) - readBytes;
        return grown < 0 || grown > muchBytes;
      },
    };
  };
}

/** undefined: there is no such container, or it has no log. */
async function withLog(
  { docker, engine }: ReturnType<typeof connectEngine>,
  id: string,
): Promise<ContainerInspectInfo | undefined> {
  const info = await engine.call("looking for a task's log", (abortSignal) =>
    docker.getContainer(id).inspect({ abortSignal }).catch(fine(404)),
  );
  const hasNone = info?.State.Status === "created" || info?.HostConfig.LogConfig?.Type === "none";
  return hasNone ? undefined : info;
}

function sizeOf(file: string): number {
  try {
    return statSync(file).size;
  } catch {
    return 0;
  }
}

/** The watch ends with its first event, so a flood of lines costs as much as one. */
function onChange(file: string, listener: () => void): Timer | undefined {
  try {
    const changed = (): void => {
      watcher.close();
      listener();
    };
    const watcher = watch(file, { persistent: false }, changed).on("error", changed);
    return { cancel: () => watcher.close() };
  } catch {
    return undefined;
  }
}
