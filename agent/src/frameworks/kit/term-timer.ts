import type { Clock, Timer } from "../../ports/clock";
import type { FrameworkHost, Instant } from "../../ports/framework";

/** Calls `work` after the delay, unless the master's term is over by then. */
export function afterInTerm(
  host: Pick<FrameworkHost, "clock" | "run">,
  delayMs: number,
  work: () => void,
): Timer {
  return host.clock.after(delayMs, () =>
    host.run(() => {
      work();
      return [];
    }),
  );
}

export function instantOf(clock: Clock): Instant {
  return { nowMs: clock.nowMs(), wallMs: clock.wallMs() };
}
