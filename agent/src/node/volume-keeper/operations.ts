import { type Clock, withinMs } from "../../ports/clock";

/** An operation that ends within this time needs no second order. */
const patienceMs = 250;

interface Operation {
  readonly key: string;
  readonly abort: AbortController;
  readonly work: Promise<unknown>;
  isOver: boolean;
}

/** Runs one long operation at a time for each copy. The master repeats its order until that is over. */
export class Operations {
  private readonly running = new Map<string, Operation>();

  constructor(private readonly clock: Clock) {}

  /**
   * Resolves to whether the operation `key` is done, and rejects if it has failed. An operation with
   * another key is not wanted any more: it is aborted, and must end first.
   */
  async run(
    copy: string,
    key: string,
    begin: (signal: AbortSignal) => Promise<unknown>,
  ): Promise<boolean> {
    let operation = this.running.get(copy);
    if (operation?.key !== key) {
      operation?.abort.abort();
      if (operation?.isOver === false) return false;
      const abort = new AbortController();
      const work = begin(abort.signal).finally(() => (begun.isOver = true));
      const begun: Operation = { key, abort, work, isOver: false };
      this.running.set(copy, (operation = begun));
    }
    await withinMs(this.clock, patienceMs, operation.work);
    if (!operation.isOver) return false;
    if (this.running.get(copy) === operation) this.running.delete(copy);
    await operation.work;
    return true;
  }
}
