import { type BackOff, backOffMs } from "../../model/back-off";
import type { AuthorityError, IssuedCertificate, RenewalWindow } from "../../ports/authority";
import type { StoredCertificate } from "./records";

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;

const checkPause: BackOff = { firstMs: 10_000, maxMs: 10 * minuteMs };
const authorityPause: BackOff = { firstMs: minuteMs, maxMs: 12 * hourMs };
/**
 * Let's Encrypt refuses an account for an hour after five failures with one domain, and pauses it
 * after 1,152 in a row. It forgives one a day.
 */
const doubtPause = { leastMs: hourMs, mostMs: 24 * hourMs };
/** RFC 9773, 4.3.2, asks clients to bound the pause that the authority names. */
const advicePause = { leastMs: hourMs, usualMs: 6 * hourMs, mostMs: 24 * hourMs };
/** So many checks must fail before the authority is asked nevertheless. */
const checksBeforeDoubt = 3;
/** No authority wants a longer pause. It bounds the harm of a calendar that was wrong. */
const longestPauseMs = 7 * 24 * hourMs;

/** How long the cluster's own check rests after so many failures in a row. */
export function checkAgainMs(failures: number): number {
  return backOffMs(checkPause, failures - 1);
}

/** How long nothing needs to be done about this certificate. */
export function restMs({ issued, refused }: StoredCertificate, wallMs: number): number {
  const dueMs = Math.max(
    issued?.renewMs ?? 0,
    Math.min(refused?.untilMs ?? 0, wallMs + longestPauseMs),
  );
  return Math.max(0, dueMs - wallMs);
}

/** Whether the authority is asked although the check has failed, because it may see more. */
export function mayDoubt(
  { doubtedMs = -Infinity }: StoredCertificate,
  checkFailures: number,
  wallMs: number,
): boolean {
  // Half of the time for which the check has failed.
  const pauseMs = within(doubtPause, (checkFailures * checkPause.maxMs) / 2);
  // A calendar that was ahead must not forbid it for long.
  return checkFailures >= checksBeforeDoubt && Math.abs(wallMs - doubtedMs) >= pauseMs;
}

/** The pause before the authority is asked again when a certificate is due. */
export function adviceAgainMs(window?: RenewalWindow): number {
  return within(advicePause, window?.retryAfterMs ?? advicePause.usualMs);
}

/**
 * A renewal moves into the authority's window if it is planned for later. It is never put off, so a
 * wrong window cannot let a certificate expire. `chance` is in [0, 1).
 */
export function advisedMs(
  plannedMs: number,
  { startMs, endMs }: RenewalWindow,
  chance: number,
): number {
  return plannedMs <= endMs
    ? plannedMs
    : Math.max(0, Math.round(startMs + (endMs - startMs) * chance));
}

function within(bounds: { readonly leastMs: number; readonly mostMs: number }, ms: number): number {
  return Math.min(Math.max(ms, bounds.leastMs), bounds.mostMs);
}

/**
 * What is remembered of a refusal. `wasDoubted`: the check had foreseen it, and its own pause
 * suffices, so that a mended domain does not wait for half a day.
 */
export function refusedBy(
  error: AuthorityError,
  before: { readonly times: number; readonly wasDoubted: boolean; readonly wallMs: number },
): NonNullable<StoredCertificate["refused"]> {
  const times = before.wasDoubted ? before.times : before.times + 1;
  const pauseMs = error.isFinal
    ? authorityPause.maxMs
    : backOffMs(authorityPause, before.wasDoubted ? 0 : before.times);
  const untilMs = Math.round(before.wallMs + Math.max(pauseMs, error.retryAfterMs ?? 0));
  return {
    times,
    why: error.message,
    untilMs,
    isOrder: error.retryAfterMs !== undefined,
  };
}

/**
 * When the next certificate is ordered: with a third of the lifetime left, or up to a tenth of that
 * later, so that certificates of one day are not all renewed in one minute. `chance` is in [0, 1).
 */
export function renewalMs(
  { notBeforeMs, notAfterMs }: Pick<IssuedCertificate, "notBeforeMs" | "notAfterMs">,
  wallMs: number,
  chance: number,
): number {
  const third = (notAfterMs - notBeforeMs) / 3;
  const dueMs = notAfterMs - third + (third / 10) * chance;
  // A master whose calendar is ahead would otherwise order one certificate after the other.
  return Math.round(dueMs > wallMs ? dueMs : wallMs + Math.min(third, 48 * hourMs));
}
