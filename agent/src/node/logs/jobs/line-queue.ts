import { errorMessage } from "../../../model/error-message";
import type { Clock } from "../../../ports/clock";
import { type CopyLine, encodeLines } from "../copy-lines";

/**
 * Lines on their way from a stream to one sender. While the queue is full, the stream is not read.
 * So a task with much output takes neither the agent's memory nor its processor.
 */
export class LineQueue {
  private parts: Uint8Array[] = [];
  private bytes = 0;
  private read = { bytes: 0, lines: 0 };
  private isOver = false;
  private fault: Error | undefined;
  private wakeSender: () => void = () => undefined;
  private wakeReader: () => void = () => undefined;

  constructor(private readonly fullBytes: number) {}

  get isFull(): boolean {
    return this.bytes >= this.fullBytes;
  }

  /** The average length of a line. */
  get lineBytes(): number {
    return Math.max(1, this.read.bytes / Math.max(1, this.read.lines));
  }

  /** Reads the stream to its end, or until `close`. Never rejects: `take` throws the fault. */
  async fill(stream: AsyncIterable<readonly CopyLine[]>): Promise<void> {
    try {
      for await (const lines of stream) {
        this.add(lines);
        while (this.isFull && !this.isOver)
          await new Promise<void>((resolve) => (this.wakeReader = resolve));
        if (this.isOver) return;
      }
    } catch (error) {
      this.fault = new Error(errorMessage(error), { cause: error });
    }
    this.close();
  }

  /** The stream is not read any more. */
  close(): void {
    this.isOver = true;
    this.wakeReader();
    this.wakeSender();
  }

  /** All waiting bytes, as soon as there are any. undefined: the stream has ended. */
  async take(): Promise<Uint8Array | undefined> {
    while (this.bytes === 0 && !this.isOver) await this.change();
    if (this.bytes === 0 && this.fault) throw this.fault;
    if (this.bytes === 0) return undefined;
    const piece = Buffer.concat(this.parts);
    this.parts = [];
    this.bytes = 0;
    this.wakeReader();
    return piece;
  }

  /** Resolves after this time, or at the end of the stream. */
  async rest(clock: Clock, ms: number): Promise<void> {
    const pause = { isOver: false };
    const timer = clock.after(ms, () => {
      pause.isOver = true;
      this.wakeSender();
    });
    while (!pause.isOver && !this.isOver) await this.change();
    timer.cancel();
  }

  private add(lines: readonly CopyLine[]): void {
    if (lines.length === 0) return;
    const part = encodeLines(lines);
    this.parts.push(part);
    this.bytes += part.length;
    this.read.bytes += part.length;
    this.read.lines += lines.length;
    this.wakeSender();
  }

  private change(): Promise<void> {
    return new Promise((resolve) => (this.wakeSender = resolve));
  }
}
