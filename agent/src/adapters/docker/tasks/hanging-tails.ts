import type { EngineLog } from "./read-log";

/**
 * After somebody has truncated a log's file, the engine still serves the whole log. But each request
 * for a tail hangs, and keeps a processor busy until the engine restarts. So the first such tail is
 * the last, and all are empty from then on, which makes `readNews` go on to the whole log.
 */
export function withoutHangingTails(log: EngineLog): EngineLog {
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
    open: (part, signal) =>
      part.tail === undefined ? log.open(part, signal) : Promise.resolve(tail(part, signal)),
  };
}
