import { backOffMs } from "../../model/back-off";

/** A task that was ready for this long has proven itself. */
export const provenAfterMs = 10_000;

const retries = { firstMs: 1000, maxMs: 60_000 };

/** When the next task may be launched after failures. */
export interface Backoff {
  /**
   * Rounds of failure in a row. Tasks that were launched together and fail together are one round.
   */
  readonly rounds: number;
  /** When the first failure of the last round was reported, monotonic. */
  readonly roundSinceMs: number;
  /** No launch before this, monotonic. */
  readonly untilMs: number;
}

export const noBackoff: Backoff = {
  rounds: 0,
  roundSinceMs: -Infinity,
  untilMs: -Infinity,
};

/** No delay after the first failure; then 1 s, 2 s, 4 s ... 60 s, until a task proves itself. */
export function afterFailure(
  before: Backoff,
  ended: { readonly knownSinceMs: number; readonly readySinceMs: number | undefined },
  nowMs: number,
): Backoff {
  const proven = ended.readySinceMs !== undefined && nowMs - ended.readySinceMs >= provenAfterMs;
  const sameRound = ended.knownSinceMs < before.roundSinceMs;
  if (sameRound) return before;
  const rounds = proven ? 1 : before.rounds + 1;
  const delayMs = rounds < 2 ? 0 : backOffMs(retries, rounds - 2);
  return { rounds, roundSinceMs: nowMs, untilMs: nowMs + delayMs };
}
