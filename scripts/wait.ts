import { setTimeout as sleep } from "node:timers/promises";
import { errorMessage } from "../agent/src/model/error-message";

export interface WaitOptions {
  /** The awaited event, which completes "waited for": `DNS to answer`. */
  readonly what: string;
  readonly deadlineMs: number;
  /** Default 15 ms. */
  readonly everyMs?: number;
  readonly signal?: AbortSignal | undefined;
}

/** The awaited event did not happen. `last` is the last observation or error. */
export class WaitedInVain extends Error {
  constructor(what: string, deadlineMs: number, last: string) {
    super(`waited ${deadlineMs / 1000} s for ${what}, in vain${last ? `; last: ${last}` : ""}`);
    this.name = "WaitedInVain";
  }
}

/**
 * Repeats a check until its result is neither undefined nor an error.
 * @throws WaitedInVain after the deadline; the signal's reason when aborted
 */
export async function waitFor<T>(
  options: WaitOptions,
  look: () => Promise<T | undefined>,
): Promise<T> {
  const end = performance.now() + options.deadlineMs;
  for (;;) {
    options.signal?.throwIfAborted();
    let last = "";
    try {
      const found = await look();
      if (found !== undefined) return found;
    } catch (error) {
      last = errorMessage(error);
    }
    if (performance.now() >= end) throw new WaitedInVain(options.what, options.deadlineMs, last);
    await sleep(options.everyMs ?? 15, undefined, options.signal ? { signal: options.signal } : {});
  }
}
