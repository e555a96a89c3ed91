/** The wait in real time, for all tests and scripts. */
import { setTimeout as sleep } from "node:timers/promises";
import { errorMessage } from "../agent/src/model/error-message";

export interface Patience {
  readonly deadlineMs: number;
  /** Default 20 ms; 15 ms in `WaitOptions`, by which the benches measure. */
  readonly everyMs?: number;
  readonly signal?: AbortSignal | undefined;
  /** An error of the check ends the wait. By default the check is repeated. */
  readonly failsFast?: boolean;
  /** Runs between two checks, for example to advance a simulated clock. */
  readonly afterPause?: () => unknown;
  /** Adds to the error at the deadline, for example the end of a log. */
  readonly explain?: () => string | Promise<string>;
}

export interface WaitOptions extends Patience {
  /** The awaited event, which completes "waited for": `DNS to answer`. */
  readonly what: string;
}

/** The awaited event did not happen. `last` is the last observation or error. */
export class WaitedInVain extends Error {
  constructor(what: string, deadlineMs: number, last: string) {
    super(`waited ${deadlineMs / 1000} s for ${what}, in vain${last ? `; last: ${last}` : ""}`);
    this.name = "WaitedInVain";
  }
}

type Found<R> = Exclude<Exclude<Awaited<R>, false>, void>;
type Look<R> = (() => R) &
  ([Found<R>] extends [never] ? "this check returns nothing: use waitToPass" : unknown);

/**
 * Repeats a check while it throws, or returns undefined or false. 0, "" and null are results.
 * A number as `patience` is the deadline in milliseconds; the default is 15 s.
 * @throws WaitedInVain after the deadline; the signal's reason when aborted
 */
export function waitFor<R>(what: string | WaitOptions, look: Look<R>): Promise<Found<R>>;
export function waitFor<R>(
  what: string,
  patience: Patience | number,
  look: Look<R>,
): Promise<Found<R>>;
export function waitFor(
  what: string | WaitOptions,
  ...rest: [() => unknown] | [Patience | number, () => unknown]
): Promise<unknown> {
  const [given, look] = rest.length === 1 ? [15_000, rest[0]] : rest;
  if (typeof what !== "string") return poll({ everyMs: 15, ...what }, look);
  return poll({ ...(typeof given === "number" ? { deadlineMs: given } : given), what }, look);
}

/** `waitFor` for assertions and actions: any result counts, so only an error repeats the check. */
export async function waitToPass(
  what: string,
  patience: Patience | number,
  check: () => unknown,
): Promise<void> {
  await waitFor(what, patience, async () => {
    await check();
    return true;
  });
}

/** For a check that must not throw. */
export function failFast(deadlineMs: number): Patience {
  return { deadlineMs, failsFast: true };
}

async function poll(options: WaitOptions, look: () => unknown): Promise<unknown> {
  const { signal, everyMs = 20 } = options;
  const end = performance.now() + options.deadlineMs;
  for (;;) {
    signal?.throwIfAborted();
    let last = "";
    try {
      const found = await look();
      if (found !== undefined && found !== false) return found;
    } catch (error) {
      if (options.failsFast) throw error;
      last = errorMessage(error);
    }
    if (performance.now() >= end) throw await inVain(options, last);
    await sleep(everyMs, undefined, { signal });
    await options.afterPause?.();
  }
}

async function inVain({ what, deadlineMs, explain }: WaitOptions, last: string): Promise<Error> {
  const more = await Promise.resolve().then(explain).catch(errorMessage);
  return new WaitedInVain(what, deadlineMs, [last, more].filter(Boolean).join("\n"));
}
