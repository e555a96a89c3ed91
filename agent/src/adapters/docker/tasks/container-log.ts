/** Containers' logs, read without following them: a follower gets every line. */
import { statSync, watch } from "node:fs";
import type { ContainerInspectInfo } from "dockerode";
import type { Timer } from "../../../ports/clock";
import type { OpenContainerLog } from "../../../ports/history";
import type { OpenGrowingLog } from "../../../ports/log-search";
import { systemClock } from "../../system/clock";
import { fine } from "../engine/docker-fault";
import { connectEngine, type EngineOptions } from "../engine/engine-calls";
import { decodeSpec, label } from "../spec-label";
import { engineLog, untilBreak } from "./engine-log";
import { withoutHangingTails } from "./hanging-tails";
import { readNews } from "./read-log";
import { fullTime } from "./timed-frames";

const readWithinMs = 30_000;
/** For logs without a file that the agent may watch, as with other log drivers. */
const lookAgainMs = 5 * 60_000;
/** A log may have gigabytes. A read that breaks off keeps what it has got. */
const newsWithinMs = 120_000;
/** Well below the smallest log, which has 1 MB. */
const muchBytes = 128 * 1024;

export function connectContainerLogs(options: EngineOptions): OpenContainerLog {
  const { docker, engine } = connectEngine(options);
  return async (id) => {
    const info = await withLog({ docker, engine }, id);
    if (!info) return undefined;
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
      onGrowth: (listener) => onChange(file, listener) ?? systemClock.after(lookAgainMs, listener),
    };
  };
}

export function connectGrowingLogs(options: EngineOptions): OpenGrowingLog {
  const connection = connectEngine(options);
  return async (id) => {
    const info = await withLog(connection, id);
    if (!info) return undefined;
    const log = withoutHangingTails(engineLog(connection, info));
    const { framework } = decodeSpec(info.Config.Labels[label.spec] ?? "", []);
    const { LogPath: file } = info;
    const created = fullTime(info.Created);
    let readBytes = 0;
    return {
      spec: { framework },
      after: (last) => {
        readBytes = sizeOf(file);
        return untilBreak(readNews(log, { last, created }, AbortSignal.timeout(newsWithinMs)));
      },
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
