import type { Clock } from "../../ports/clock";
import type { Instant } from "../../ports/framework";

export function instantOf(clock: Clock): Instant {
  return { nowMs: clock.nowMs(), wallMs: clock.wallMs() };
}
