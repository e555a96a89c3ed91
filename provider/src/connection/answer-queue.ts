/**
 * The calls that wait for one Docker. It works on networks one after the other, and many nodes may
 * share it. So a call fails only when that Docker has answered no call at all for a while.
 */
export class AnswerQueue {
  readonly #timers = new Set<NodeJS.Timeout>();

  constructor(private readonly silenceMs: number) {}

  async answerOf<T>(call: Promise<T>): Promise<T> {
    let fail: (error: Error) => void = () => undefined;
    const silence = new Promise<never>((_, reject) => (fail = reject));
    const timer = setTimeout(
      () => fail(new Error(`no answer within ${this.silenceMs / 1000} s`)),
      this.silenceMs,
    );
    this.#timers.add(timer);
    try {
      const answer = await Promise.race([call, silence]);
      for (const other of this.#timers) other.refresh();
      return answer;
    } finally {
      this.#timers.delete(timer);
      clearTimeout(timer);
    }
  }
}
