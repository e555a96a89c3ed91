export type Urgency = "urgent" | "ordinary";

/**
 * Runs at most `width` operations at once. The others wait in order, urgent ones first. Callers
 * limit the queue, for example to one operation for each task.
 */
export class Semaphore {
  private running = 0;
  private readonly waiting: Record<Urgency, (() => void)[]> = { urgent: [], ordinary: [] };

  constructor(private readonly width: number) {}

  async run<T>(operation: () => Promise<T>, urgency: Urgency = "ordinary"): Promise<T> {
    if (this.running >= this.width)
      await new Promise<void>((resolve) => {
        this.waiting[urgency].push(resolve);
      });
    else this.running++;
    try {
      return await operation();
    } finally {
      const next = this.waiting.urgent.shift() ?? this.waiting.ordinary.shift();
      if (next) next();
      else this.running--;
    }
  }
}
