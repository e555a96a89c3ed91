import type { EventStream } from "../../ports/control/scheduler-door";

/**
 * Detects whether a stream's client reads. One that has read nothing for long is gone, even if its
 * connection is open.
 */
export class Stall {
  private written = 0;
  private taken = 0;
  private looks = 0;

  /** `most`: the number of consecutive looks at which nothing of the queue was read. */
  constructor(private readonly most: number) {}

  wrote(bytes: number): void {
    this.written += bytes;
  }

  /** Whether the client has stopped reading. Call this at regular intervals. */
  isOver(stream: Pick<EventStream, "queuedBytes">): boolean {
    const queued = stream.queuedBytes();
    const taken = this.written - queued;
    const waits = queued > 0 && taken <= this.taken;
    this.taken = taken;
    this.looks = waits ? this.looks + 1 : 0;
    return this.looks >= this.most;
  }
}
