export interface Timer {
  cancel(): void;
}

export interface Clock {
  /** Monotonic. Only differences are meaningful. */
  nowMs(): number;
  /** Calendar time, for people and logs. It may jump. */
  wallMs(): number;
  /** Runs once. The timer alone does not keep the process alive. */
  after(delayMs: number, run: () => void): Timer;
}

/**
 * Runs repeatedly until it is cancelled, also from within `run`. The first run comes after one
 * period at most.
 */
export function every(clock: Clock, periodMs: number, run: () => void): Timer {
  let cancelled = false;
  const next = (): Timer =>
    clock.after(untilRoundMs(clock, periodMs), () => {
      run();
      if (!cancelled) timer = next();
    });
  let timer = next();
  return {
    cancel: () => {
      cancelled = true;
      timer.cancel();
    },
  };
}

/**
 * Shortens a pause of `pauseMs` by up to `earlyMs`, so that it ends at a round time together with
 * other pauses. Waking once for many timers costs much less than once for each.
 */
export function untilRoundMs(clock: Clock, pauseMs: number, earlyMs = pauseMs): number {
  return pauseMs - ((clock.nowMs() + pauseMs) % earlyMs);
}

/** Resolves after the time, or as soon as the signal aborts. */
export function sleep(clock: Clock, delayMs: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      timer.cancel();
      signal?.removeEventListener("abort", done);
      resolve();
    };
    const timer = clock.after(delayMs, done);
    if (signal?.aborted) done();
    else signal?.addEventListener("abort", done);
  });
}

/** Resolves when `work` settles, or after `limitMs`. `work` continues. */
export async function withinMs(
  clock: Clock,
  limitMs: number,
  work: Promise<unknown>,
): Promise<void> {
  await new Promise<void>((resolve) => {
    const timer = clock.after(limitMs, resolve);
    const done = (): void => {
      timer.cancel();
      resolve();
    };
    work.then(done, done);
  });
}
