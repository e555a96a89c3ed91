/**
 * The calls that wait for one Docker. It works on networks one after the other, and many nodes may
 * share it. So a call fails only when that Docker has answered no call at all for a while.
 */
export class AnswerQueue {
  static readonly #shared = new Map<string, AnswerQueue>();
  readonly #timers = new Set<NodeJS.Timeout>();

  /** The queue of all calls to the engine at this address. */
  static of(address: string): AnswerQueue {
    const queue = this.#shared.get(address) ?? new AnswerQueue();
    this.#shared.set(address, queue);
    return queue;
  }

  /** @throws Error after `silenceMs` without any answer, or when the signal is given */
  async answerOf<T>(call: Promise<T>, silenceMs: number, signal?: AbortSignal): Promise<T> {
    let fail: (error: Error) => void = () => undefined;
    const end = new Promise<never>((_, reject) => (fail = reject));
    const timer = setTimeout(
      () => fail(new Error(`no answer within ${silenceMs / 1000} s`)),
      silenceMs,
    );
    const interrupt = (): void => fail(new Error("it was interrupted"));
    if (signal?.aborted === true) interrupt();
    signal?.addEventListener("abort", interrupt, { once: true });
    this.#timers.add(timer);
    try {
      const answer = await Promise.race([call, end]);
      for (const other of this.#timers) other.refresh();
      return answer;
    } finally {
      this.#timers.delete(timer);
      clearTimeout(timer);
      signal?.removeEventListener("abort", interrupt);
    }
  }
}
