import type { LogNews } from "../../../ports/log-search";
import { type EngineLog, type NewsQuery, readNews } from "./read-log";

interface GuardedLog extends EngineLog {
  hasHung(): boolean;
}

/**
 * After somebody has truncated a log's file, the engine still serves the whole log. But each request
 * for a tail hangs, and keeps a processor busy until the engine restarts. So the first such tail is
 * the last, and all are empty from then on, which makes `readNews` go on to the whole log.
 */
export function withoutHangingTails(log: EngineLog): GuardedLog {
  let hasHung = false;
  async function* tail(...[part, signal]: Parameters<EngineLog["open"]>) {
    const hangs = new AbortController();
    if (hasHung) return;
    const cancel = log.afterSilence(() => {
      hasHung = true;
      hangs.abort();
    });
    try {
      for await (const lines of await log.open(part, AbortSignal.any([signal, hangs.signal]))) {
        cancel();
        yield lines;
      }
    } catch (error) {
      if (!hangs.signal.aborted) throw error;
    } finally {
      cancel();
    }
  }
  return {
    ...log,
    hasHung: () => hasHung,
    open: (part, signal) =>
      part.tail === undefined ? log.open(part, signal) : Promise.resolve(tail(part, signal)),
  };
}

/** As `readNews` with `most`, but it too goes on to the whole log if tails hang. */
export async function* readNewest(
  log: GuardedLog,
  query: NewsQuery,
  signal: AbortSignal,
): AsyncGenerator<LogNews> {
  // The reader wants only the end, so a full log is no news.
  const unlimited = { ...log, fullBytes: Infinity };
  yield* readNews(unlimited, query, signal);
  if (log.hasHung()) yield* readNews(unlimited, { ...query, most: undefined }, signal);
}
