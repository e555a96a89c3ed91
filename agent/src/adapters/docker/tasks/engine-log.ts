import { basename, dirname } from "node:path";
import type { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import type Docker from "dockerode";
import type { ContainerInspectInfo } from "dockerode";
import { writesFile } from "../../../model/node/log-driver";
import { ContainerError } from "../../../ports/containers";
import type { EngineCalls } from "../engine/engine-calls";
import { cacheLimits, readCachedLog } from "./cached-log";
import type { EngineLog } from "./read-log";
import { readTimedFrames } from "./timed-frames";

const restMs = 200;
/** Each silence of a followed log costs the engine three calls. */
const silenceMs = 20_000;
/** Escapes make the stored lines somewhat larger than the reader can tell. */
const fullShare = 0.9;

/**
 * Calls the API itself, because dockerode's `logs` holds a whole log in memory unless it is
 * followed.
 */
export function engineLog(
  { docker, engine }: { readonly docker: Docker; readonly engine: EngineCalls },
  { Id: id, HostConfig, HostnamePath }: ContainerInspectInfo,
): EngineLog {
  const folder = dirname(HostnamePath);
  return {
    open: async ({ follow, tail, since = "0" }, signal) => {
      const part = { follow: String(follow), tail: String(tail ?? "all"), since };
      const query = { ...part, stdout: "true", stderr: "true", timestamps: "true" };
      const dial = (dialing: AbortSignal): Promise<unknown> =>
        engine.dial(`/containers/${id}/logs`, dialing, { query, stream: true });
      try {
        return readTimedFrames(
          await engine.call("reading a task's log", () => opened(dial, signal)),
        );
      } catch (error) {
        const mayReadCopy = !follow && !signal.aborted && basename(folder) === id;
        const copy = mayReadCopy ? await readCachedLog(folder, { tail, since }) : undefined;
        if (!copy) throw error;
        return copy;
      }
    },
    isRunning: async () => {
      const { State } = await engine.call("asking whether a task runs", (abortSignal) =>
        docker.getContainer(id).inspect({ abortSignal }),
      );
      return State.Running;
    },
    rest: () => sleep(restMs),
    afterSilence: (then) => {
      const timer = setTimeout(then, silenceMs).unref();
      return () => clearTimeout(timer);
    },
    fullBytes: fullBytesOf(HostConfig.LogConfig),
  };
}

/**
 * Aborts the request only until it has an answer, and closes the answer after that. Aborting a
 * request whose answer has arrived whole raises an error that nobody can catch.
 */
async function opened(
  dial: (signal: AbortSignal) => Promise<unknown>,
  signal: AbortSignal,
): Promise<Readable> {
  signal.throwIfAborted();
  const dialing = new AbortController();
  const abort = (): void => dialing.abort();
  signal.addEventListener("abort", abort);
  const answer = await dial(dialing.signal).finally(() =>
    signal.removeEventListener("abort", abort),
  );
  const stream = answer as Readable;
  const close = (): void => void stream.destroy();
  signal.addEventListener("abort", close);
  return stream.once("close", () => signal.removeEventListener("abort", close));
}

/** Just after the engine has dropped a file, all others but the newest are full. */
function fullBytesOf(
  log: { readonly Type: string; readonly Config: Readonly<Record<string, string>> } | undefined,
): number {
  const option = (name: string): number => Number.parseInt(log?.Config[name] ?? "");
  const { megabytes, files } =
    log && !writesFile(log.Type)
      ? cacheLimits
      : { megabytes: option("max-size"), files: option("max-file") };
  return fullShare * megabytes * 1e6 * Math.max(1, files - 1) || Infinity;
}

export async function* untilBreak<T>(
  log: AsyncIterable<T>,
  broke = "the log broke off",
): AsyncGenerator<T> {
  try {
    yield* log;
  } catch (cause) {
    throw new ContainerError("unavailable", `${broke}: ${String(cause)}`, { cause });
  }
}
