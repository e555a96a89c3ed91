import { useEffect, useRef, useState } from "preact/hooks";
import { sleep } from "./sleep";
import { messageOf } from "../text/words";
import { get, Refused } from "./api";

/** A busy deploy changes its service many times a second. The master is asked less often. */
const distanceMs = 1000;

export interface Answer<Value> {
  readonly value?: Value | undefined;
  /** Why the last request failed. `value` is then that of an earlier one. */
  readonly problem?: string | undefined;
}

type Read<Value> = (path: string, signal: AbortSignal) => Promise<Value>;

/**
 * Fetches what the stream of events does not carry. It is fetched again when one of `causes`
 * changes, and after a failure that may pass.
 */
export function useAnswer<Value>(
  path: string,
  causes: readonly unknown[],
  read: Read<Value> = get,
): Answer<Value> {
  const [answer, setAnswer] = useState<Answer<Value> & { readonly path?: string }>({});
  const asker = useRef<Asker<Value>>(null);
  useEffect(() => {
    const current = new Asker(path, read, (next) => setAnswer({ ...next, path }));
    asker.current = current;
    return () => current.stop();
  }, [path]);
  useEffect(() => asker.current?.ask(), [path, ...causes]);
  return answer.path === path ? answer : {};
}

/** Has one request under way at most, and one more if a cause came meanwhile. */
class Asker<Value> {
  private readonly stopped = new AbortController();
  private isWanted = false;
  private isBusy = false;
  private value: Value | undefined;

  constructor(
    private readonly path: string,
    private readonly read: Read<Value>,
    private readonly tell: (answer: Answer<Value>) => void,
  ) {}

  ask(): void {
    this.isWanted = true;
    if (!this.isBusy) void this.work();
  }

  stop(): void {
    this.stopped.abort();
  }

  private async work(): Promise<void> {
    this.isBusy = true;
    while (this.isWanted && !this.stopped.signal.aborted) {
      this.isWanted = false;
      await this.askOnce();
      await sleep(distanceMs);
    }
    this.isBusy = false;
  }

  private async askOnce(): Promise<void> {
    const { signal } = this.stopped;
    let problem: string | undefined;
    try {
      this.value = await this.read(this.path, signal);
    } catch (error) {
      problem = messageOf(error);
      if (!(error instanceof Refused) || error.isPassing) this.isWanted = true;
    }
    if (!signal.aborted) this.tell({ value: this.value, problem });
  }
}
