import { setTimeout as sleep } from "node:timers/promises";
import { PluginError } from "../plugin";

/** The end of an operation: its own deadline or the user's interrupt. */
export interface Deadline {
  readonly signal: AbortSignal;
  readonly ms: number;
  /** @throws PluginError if the user has interrupted the operation */
  throwIfInterrupted(): void;
  readonly passed: boolean;
  /** The same deadline, later by this time. */
  extendedBy(moreMs: number): Deadline;
  /** A deadline this long from now, with the same interrupt. */
  anew(ms: number): Deadline;
}

/** With a longer delay, Node's timers fire at once. */
const longestMs = 2 ** 31 - 1;

/** `spentMs`: the part of the time that is over already. */
export function deadlineIn(ms: number, interrupt: AbortSignal, spentMs = 0): Deadline {
  const startMs = performance.now() - spentMs;
  const timeout = AbortSignal.timeout(Math.min(longestMs, Math.max(0, Math.ceil(ms - spentMs))));
  // Node.js collects a timeout that only AbortSignal.any refers to, and it then never fires.
  timeout.addEventListener("abort", () => undefined);
  return {
    ms,
    extendedBy: (moreMs) => deadlineIn(ms + moreMs, interrupt, performance.now() - startMs),
    anew: (anewMs) => deadlineIn(anewMs, interrupt),
    signal: AbortSignal.any([timeout, interrupt]),
    throwIfInterrupted: () => {
      if (interrupt.aborted)
        throw new PluginError(
          "Interrupted",
          "The operation was interrupted. The state contains everything that exists; the next apply continues from there.",
        );
    },
    get passed() {
      return timeout.aborted;
    },
  };
}

/** The user's interrupt, which arrives only after a step that must not stop half-way. */
export function deferrable(interrupt: AbortSignal): {
  readonly signal: AbortSignal;
  readonly uninterrupted: (step: () => Promise<void>) => Promise<void>;
} {
  const passed = new AbortController();
  // A signal of its own, because Node.js warns of more than ten listeners on the shared one.
  const own = AbortSignal.any([interrupt]);
  let isHeld = false;
  const pass = (): void => {
    if (own.aborted && !isHeld) passed.abort(own.reason);
  };
  own.addEventListener("abort", pass, { once: true });
  pass();
  return {
    signal: passed.signal,
    uninterrupted: (step) => {
      isHeld = true;
      return step().finally(() => {
        isHeld = false;
        pass();
      });
    },
  };
}

/** Sleeps, but not longer than the deadline. */
export async function pause(ms: number, deadline: Deadline): Promise<void> {
  try {
    await sleep(ms, undefined, { signal: deadline.signal });
  } catch {
    // The caller checks the deadline.
  }
}

/** Formats a duration for messages: `20 s`, `2 min`. */
export function describeDuration(ms: number): string {
  if (ms >= 60_000 && ms % 60_000 === 0) return `${ms / 60_000} min`;
  return `${ms / 1000} s`;
}
