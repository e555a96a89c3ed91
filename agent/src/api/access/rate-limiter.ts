import type { CallRate } from "../../model/principal";

/** The longest wait of a call, whatever the queue allows. Clients time out after that. */
const longestWaitMs = 10_000;

export type Turn =
  | { readonly kind: "wait"; readonly waitMs: number }
  | { readonly kind: "refused"; readonly retryMs: number };

/** Spaces the calls of one principal evenly. */
export class RateLimiter {
  private nextAtMs = 0;

  /** `nowMs` is monotonic. */
  take({ callsPerSecond, queue }: CallRate, nowMs: number): Turn {
    const spaceMs = 1000 / callsPerSecond;
    const waitMs = Math.max(0, this.nextAtMs - nowMs);
    const mostMs = Math.min(queue * spaceMs, longestWaitMs);
    if (waitMs > mostMs) return { kind: "refused", retryMs: waitMs - mostMs };
    this.nextAtMs = nowMs + waitMs + spaceMs;
    return { kind: "wait", waitMs };
  }
}
