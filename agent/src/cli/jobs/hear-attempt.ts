import { createHash } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import {
  ApiError,
  type ApiClient,
  type AttemptView,
  type LogsQuery,
  timeLimit,
} from "../../contract/index";

interface Heard {
  readonly attempt: AttemptView;
  readonly query: LogsQuery;
  /** Whether the attempt has ended, as far as the master has told. */
  readonly hasEnded: () => boolean;
  /** Grows with the output of all streams of the run. */
  readonly progress: () => number;
  /** Aborts when nobody listens any more. */
  readonly left: AbortSignal;
  /** The pause after a broken connection. */
  readonly againMs: number;
  /** A stream is read again if all stay silent for this long after the attempt's end. */
  readonly stalledMs: number;
  /** Resolves when more can be taken. */
  readonly show: (data: Uint8Array) => Promise<void>;
  /** Takes a sentence for people. */
  readonly tell: (sentence: string) => void;
}

/** A change of master takes less. */
const answerMs = 15_000;
/** A tail is cheap, so it arrives also from a node that is too busy for the whole log. */
const linesAfterGap = 1000;

export function attemptName({ part, number }: AttemptView): string {
  return part === undefined ? `attempt ${number}` : `${part}, attempt ${number}`;
}

/** Explains the failure to read an attempt that never had a container. undefined: output may be lost. */
export function whyNoOutput(attempt: AttemptView, error: unknown): string | undefined {
  const { state, startedMs, exitCode, message } = attempt;
  // An attempt also has a start time if it failed before its container existed.
  const neverRan = exitCode === undefined && (startedMs === undefined || state === "TASK_FAILED");
  if (!neverRan || !(error instanceof ApiError) || error.problem.status !== 404) return undefined;
  return `${attemptName(attempt)} has no output: ${message || "it has not started"}`;
}

/**
 * Shows an attempt's output from its start to its end, also across broken connections. Where the
 * node has dropped what was to come next, it names the gap and goes on. Throws when the rest cannot
 * be had.
 */
export async function hearAttempt(client: Pick<ApiClient, "logs">, heard: Heard): Promise<void> {
  const { attempt, hasEnded, left, againMs, show, tell } = heard;
  let [shown, query] = [new Shown(), heard.query];
  for (;;) {
    // The caller's tail begins elsewhere at each read, so it cannot be continued.
    const isLast = hasEnded() || heard.query.tail !== undefined;
    try {
      const call = { signal: timeLimit(answerMs, left) };
      const stream = await client.logs(attempt.task, { ...query, follow: true }, call);
      for await (const data of shown.rest(isLast ? stream : untilStalled(stream, heard)))
        await show(data);
      return;
    } catch (error) {
      if (error instanceof NoContinuation) {
        if (shown.endsAmidLine) await show(Buffer.from("\n"));
        tell(
          `the output of ${attemptName(attempt)} may have a gap here: the reading was interrupted, and the cluster keeps only the log's end. Its last ${linesAfterGap} lines follow, and may repeat some from above`,
        );
        [shown, query] = [new Shown(), { ...query, tail: linesAfterGap }];
      } else if (isLast) throw error;
      else await sleep(againMs, undefined, { signal: left });
    }
  }
}

class NoContinuation extends Error {}

/** The output so far. After a break the output is read again from its start. */
class Shown {
  endsAmidLine = false;
  #bytes = 0;
  readonly #hash = createHash("sha256");

  /** Leaves out what was shown. Throws NoContinuation if the stream begins with something else. */
  async *rest(stream: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    const again = createHash("sha256");
    let left = this.#bytes;
    for await (const data of stream) {
      const repeated = data.subarray(0, left);
      again.update(repeated);
      left -= repeated.length;
      const isAtSeam = repeated.length > 0 && left === 0;
      if (isAtSeam && again.copy().digest("hex") !== this.#hash.copy().digest("hex"))
        throw new NoContinuation();
      const fresh = data.subarray(repeated.length);
      this.#bytes += fresh.length;
      this.#hash.update(fresh);
      if (fresh.length === 0) continue;
      this.endsAmidLine = fresh.at(-1) !== 10;
      yield fresh;
    }
    if (left > 0) throw new NoContinuation();
  }
}

/** A stream that follows a running container can hang, whereas the log of an ended one is read plainly. */
async function* untilStalled(
  stream: AsyncIterable<Uint8Array>,
  { hasEnded, progress, stalledMs }: Heard,
): AsyncGenerator<Uint8Array> {
  const chunks = stream[Symbol.asyncIterator]();
  let timer: NodeJS.Timeout | undefined;
  try {
    for (;;) {
      const next = await new Promise<IteratorResult<Uint8Array>>((resolve, reject) => {
        let before: number | undefined;
        // An empty stderr is silent for as long as its node reads through a long stdout.
        timer = setInterval(() => {
          if (before === progress()) reject(new Error("the output has stalled"));
          if (hasEnded()) before = progress();
        }, stalledMs).unref();
        chunks.next().then(resolve, reject);
      });
      clearInterval(timer);
      if (next.done) return;
      yield next.value;
    }
  } finally {
    clearInterval(timer);
    // A stalled stream never answers.
    void chunks.return?.().catch(() => undefined);
  }
}
