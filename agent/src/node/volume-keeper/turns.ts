import { Semaphore } from "../../model/semaphore";

/** Lets one piece of work at a time have a copy. */
export class Turns {
  private readonly queues = new Map<string, { readonly turn: Semaphore; length: number }>();

  has(id: string): boolean {
    return this.queues.has(id);
  }

  /** Takes the copies in the order of their ids, so that no two wait for each other. */
  async run<T>(ids: readonly string[], work: () => Promise<T>): Promise<T> {
    const [first, ...rest] = ids.toSorted();
    if (first === undefined) return work();
    const queue = this.queues.get(first) ?? { turn: new Semaphore(1), length: 0 };
    this.queues.set(first, queue);
    queue.length++;
    try {
      return await queue.turn.run(() => this.run(rest, work));
    } finally {
      if (--queue.length === 0) this.queues.delete(first);
    }
  }
}
