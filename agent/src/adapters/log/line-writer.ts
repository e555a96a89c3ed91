import { writeSync } from "node:fs";

/** The most bytes that wait; later lines are lost. */
const backlogBytes = 1024 * 1024;
const retryMs = 500;

/**
 * Writes each line at once, so that it survives a crash. If the disk or the pipe is full, lines
 * wait in memory, because an agent must neither end nor stall for its log.
 *
 * Pino's own destination does not serve: it sleeps until a pipe has room, and never writes again
 * once its buffer is full.
 */
export class LineWriter {
  readonly #backlog: Buffer[] = [];
  #bytes = 0;
  #lost = 0;
  #retry: NodeJS.Timeout | undefined;

  /** A pipe or socket must be non-blocking. `onLost` is called when writing works again. */
  constructor(
    private readonly fd: number,
    private readonly onLost: (lines: number) => void,
  ) {}

  write(text: string): void {
    // All lines are dropped until the backlog is written, so that the log has only one gap.
    if (this.#lost > 0 || this.#bytes >= backlogBytes) this.#lost++;
    else {
      const line = Buffer.from(text);
      this.#backlog.push(line);
      this.#bytes += line.length;
    }
    this.#flush();
  }

  #flush(): void {
    clearTimeout(this.#retry);
    try {
      for (let line = this.#backlog[0]; line; line = this.#backlog[0]) {
        const written = writeSync(this.fd, line);
        this.#bytes -= written;
        if (written < line.length) this.#backlog[0] = line.subarray(written);
        else this.#backlog.shift();
      }
    } catch {
      this.#retry = setTimeout(() => this.#flush(), retryMs).unref();
      return;
    }
    const lost = this.#lost;
    this.#lost = 0;
    if (lost > 0) this.onLost(lost);
  }
}
