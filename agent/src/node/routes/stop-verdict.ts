/**
 * Decides how long one node's load balancers keep an instance from stopping. Knows no clock.
 *
 * INVARIANTS
 * - Every wait ends: after the load balancer's time-out, or after `silenceMs` without an answer.
 * - An instance stops early only on an answer that is newer than its exit from DNS.
 */
import type { OpenRequests } from "../../model/open-requests";

/** An agent restarts in less, and a busy machine answers in less. The instance serves on meanwhile. */
export const silenceMs = 10_000;
/** A request that was open at the start of a wait counts as slow after this time. */
const agedMs = 1500;

/** The last answer of a node. All times are monotonic. */
export interface Heard extends OpenRequests {
  readonly askedMs: number;
  readonly atMs: number;
}

export interface Sight {
  /** `lull`: the instance still gets requests. `answered`: it has left DNS. */
  readonly wait: "lull" | "answered";
  /** For `answered`: when load balancers have had time to follow DNS. */
  readonly fromMs: number;
  readonly heard: Heard | undefined;
  /** The mesh calls the node dead, or it has left. */
  readonly isGone: boolean;
}

/** Until when the node holds the stop, unless it says something new. The past: it does not. */
export function heldUntilMs({ wait, fromMs, heard, isGone }: Sight): number {
  // The mesh knows only the agent, so open requests count although it calls their node dead.
  if (isGone && !heard?.open) return -Infinity;
  const silentMs = Math.max(fromMs, heard?.atMs ?? fromMs) + silenceMs;
  if (!heard) return silentMs;
  if (wait === "lull" ? isBusy(heard, fromMs) : heard.open > 0 || heard.isRouted)
    return Math.min(silentMs, fromMs + heard.timeoutMs);
  return heard.askedMs < fromMs ? silentMs : -Infinity;
}

/** A service with much traffic is never without short requests, and those cost no time. */
function isBusy({ open, slow, askedMs }: Heard, fromMs: number): boolean {
  return slow > 0 || (open > 0 && askedMs < fromMs + agedMs);
}
