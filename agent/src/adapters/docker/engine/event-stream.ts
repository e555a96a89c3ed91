import type Docker from "dockerode";
import { systemClock } from "../../system/clock";
import { sleep } from "../../../ports/clock";
import { backOffMs } from "../../../model/back-off";
import type { Log } from "../../../ports/log";
import { splitLines } from "./split-lines";

export interface EngineEvent {
  readonly action: string;
  readonly containerId: string;
  readonly taskId: string;
  /** Exit code of a `die` event. */
  readonly exitCode: number | undefined;
  /** Wall clock time. */
  readonly atMs: number;
}

export interface EventStreamOptions {
  readonly filters: Readonly<Record<string, readonly string[]>>;
  readonly taskLabel: string;
  readonly retryFirstMs: number;
  readonly retryMaxMs: number;
}

export interface EventListener {
  event(event: EngineEvent): void;
  /** The stream is open again. Events in between are lost, so any container may have changed. */
  reconnected(): void;
}

/**
 * Follows the engine's events until the signal aborts. A broken stream is opened again, with
 * growing delays.
 */
export async function followEvents(
  docker: Docker,
  options: EventStreamOptions,
  listener: EventListener,
  world: { readonly signal: AbortSignal; readonly log: Log },
): Promise<void> {
  const { signal, log } = world;
  for (let failures = 0; !signal.aborted;) {
    try {
      const stream = await docker.getEvents({
        filters: JSON.stringify(options.filters),
        abortSignal: signal,
      });
      failures = 0;
      listener.reconnected();
      for await (const line of splitLines(stream, 1024 * 1024)) {
        const event = parseEvent(line, options.taskLabel);
        if (event) listener.event(event);
      }
    } catch (error) {
      if (isAborted(signal)) return;
      log.debug("Docker's event stream broke", { error: String(error) });
    }
    const retries = { firstMs: options.retryFirstMs, maxMs: options.retryMaxMs };
    await sleep(systemClock, backOffMs(retries, failures++), signal);
  }
}

function parseEvent(line: string, taskLabel: string): EngineEvent | undefined {
  const raw = JSON.parse(line) as {
    Action?: string;
    timeNano?: number;
    Actor?: { ID?: string; Attributes?: Record<string, string> };
  };
  const taskId = raw.Actor?.Attributes?.[taskLabel];
  if (taskId === undefined) return undefined;
  const exitCode = Number.parseInt(raw.Actor?.Attributes?.["exitCode"] ?? "", 10);
  return {
    action: raw.Action ?? "",
    containerId: raw.Actor?.ID ?? "",
    taskId,
    exitCode: Number.isNaN(exitCode) ? undefined : exitCode,
    atMs: (raw.timeNano ?? 0) / 1e6,
  };
}

/**
 * A function, because the compiler assumes that a property keeps the value it was once read with.
 */
function isAborted(signal: AbortSignal): boolean {
  return signal.aborted;
}
