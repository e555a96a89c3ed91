import { setTimeout as sleep } from "node:timers/promises";
import { ApiError, errorMessage, UnreachableError } from "../../contract/index";

export interface Patience {
  /** A change of master or of Consul's leader takes less, and is not worth a word. */
  readonly quietMs: number;
  readonly giveUpMs: number;
  /** The pause before the next request. */
  readonly againMs: number;
}

interface Asker {
  /** Takes each new reason for the delay, once the quiet time is over. */
  readonly tell: (reason: string) => void;
  /** Ends the waiting early. */
  readonly left?: AbortSignal;
}

/**
 * Repeats a request while the cluster has no master or no store. The request must be safe to repeat.
 * @throws the last error
 */
export async function askPatiently<T>(
  ask: (deadline: AbortSignal) => Promise<T>,
  { quietMs, giveUpMs, againMs }: Patience,
  { tell, left }: Asker,
): Promise<T> {
  const [quietOver, givenUp] = [AbortSignal.timeout(quietMs), AbortSignal.timeout(giveUpMs)];
  const end = AbortSignal.any(left ? [givenUp, left] : [givenUp]);
  let told: string | undefined;
  for (;;)
    try {
      return await ask(quietOver.aborted ? end : AbortSignal.any([quietOver, end]));
    } catch (error) {
      if (givenUp.aborted || left?.aborted === true || !isPassing(error)) throw error;
      const reason = errorMessage(error);
      if (quietOver.aborted && reason !== told) {
        tell(reason);
        told = reason;
      }
      await sleep(againMs, undefined, { signal: end }).catch(() => {
        throw error;
      });
    }
}

/** Whether the same request may be answered later. */
function isPassing(error: unknown): boolean {
  return (
    error instanceof UnreachableError || (error instanceof ApiError && error.problem.status === 503)
  );
}
