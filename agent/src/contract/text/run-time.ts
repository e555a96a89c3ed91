import type { RunView } from "../job";

/**
 * For how long a container of the run has been running. The waits before a retry do not count, and
 * parts that run side by side count once. undefined: no container has started.
 */
export function runTimeMs(
  { attempts, endedMs }: Pick<RunView, "attempts" | "endedMs">,
  nowMs: number,
): number | undefined {
  const spans = attempts
    .flatMap(({ startedMs: fromMs, endedMs: untilMs = endedMs ?? nowMs }) =>
      fromMs === undefined ? [] : { fromMs, untilMs },
    )
    .sort((a, b) => a.fromMs - b.fromMs);
  let [totalMs, reachedMs] = [0, -Infinity];
  for (const { fromMs, untilMs } of spans) {
    totalMs += Math.max(0, untilMs - Math.max(fromMs, reachedMs));
    reachedMs = Math.max(reachedMs, untilMs);
  }
  return spans.length > 0 ? totalMs : undefined;
}
