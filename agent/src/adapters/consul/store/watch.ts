import { systemClock } from "../../system/clock";
import { sleep } from "../../../ports/clock";
import { backOffMs } from "../../../model/back-off";
import { errorMessage } from "../../../model/error-message";
import type { Log } from "../../../ports/log";
import type { ConsulAnswer, ConsulCall } from "../http";
import { ConsulError, explainAnswer } from "../http";

export interface WatchTarget {
  readonly call: ConsulCall;
  readonly address: string;
  readonly path: string;
  /** Called for each question. */
  readonly query: () => Readonly<Record<string, string>>;
  /** As for a single call. */
  readonly isLong?: boolean;
}

export interface WatchHandlers {
  /**
   * Called for each new answer, 200 or 404 (no such key). Errors it throws are logged, and the
   * watch continues. The watch waits for a promise that it returns.
   */
  onAnswer(answer: ConsulAnswer): unknown;
  readonly log: Log;
  readonly signal: AbortSignal;
}

/**
 * Some builds of Consul 1.22 cut every answer that takes 30 s, and Consul adds up to a sixteenth to
 * the wait.
 */
const waitSeconds = 25;
const deadlineMs = (waitSeconds + waitSeconds / 16 + 10) * 1000;
const retries = { firstMs: 200, maxMs: 5000 };
/** Below this, an answer costs so little that the next one may follow at once. */
const cheapMs = 20;
const longestRestMs = 2000;

/**
 * Follows a KV path by blocking queries until the signal aborts; never rejects. Consul's rules for
 * the index: start over when it decreases (the server was restored or emptied), and never wait on
 * 0.
 */
export async function watchPrefix(target: WatchTarget, handlers: WatchHandlers): Promise<void> {
  const { signal, log } = handlers;
  let index = 0;
  let failures = 0;
  for (;;) {
    if (isOver(signal)) return;
    try {
      const answer = await ask(target, index, signal);
      if (failures > 0) log.info("the store answers again", { address: target.address });
      failures = 0;
      const beganMs = performance.now();
      if (answer.index !== index || index === 0) await handlers.onAnswer(answer);
      index = answer.index < index ? 0 : answer.index;
      const restMs = restAfter(performance.now() - beganMs);
      if (restMs > 0) await sleep(systemClock, restMs, signal);
      // Without an index the next query would return at once.
      if (answer.index === 0) await sleep(systemClock, retries.maxMs, signal);
    } catch (error) {
      if (isOver(signal)) return;
      const reason = errorMessage(error);
      if (failures === 0) log.warn("the store cannot be watched; trying again", { reason });
      index = 0;
      await sleep(systemClock, backOffMs(retries, failures++), signal);
    }
  }
}

/**
 * The work for an answer grows with the store. While much is written to a large store, its readers
 * rest nine times as long as an answer took, or they would have no time for anything else.
 */
export function restAfter(tookMs: number): number {
  return tookMs < cheapMs ? 0 : Math.min(longestRestMs, 9 * tookMs);
}

async function ask(target: WatchTarget, index: number, signal: AbortSignal): Promise<ConsulAnswer> {
  const waiting: Record<string, string> =
    index > 0 ? { index: String(index), wait: `${waitSeconds}s` } : {};
  const answer = await target.call({
    method: "GET",
    path: target.path,
    query: { ...target.query(), ...waiting },
    isLong: target.isLong ?? false,
    deadlineMs,
    signal,
  });
  if (answer.status !== 200 && answer.status !== 404)
    throw new ConsulError("unreachable", explainAnswer(answer, target.address));
  return answer;
}

/** A function, because the compiler would assume that the first answer stays true. */
function isOver(signal: AbortSignal): boolean {
  return signal.aborted;
}
