import type { Clock } from "../../src/ports/clock";
import type { OutputSource, OutputStart } from "../../src/ports/output-copies";
import type { OutputLine } from "../../src/ports/task-output";
import { outputTimeOf } from "../../src/ports/output-copies";

/** How many lines the engine sends at once. */
const chunkLines = 500;

class ContainerLog {
  readonly lines: OutputLine[] = [];
  end: { readonly time: string; readonly exitCode: number } | undefined;
  readonly readers = new Set<() => void>();

  wake(): void {
    for (const reader of [...this.readers]) reader();
  }
}

/** An engine's logs. Each line has its own time, as with a real engine. */
export class ScriptedSource implements OutputSource {
  readonly logs = new Map<string, ContainerLog>();
  /** How many lines were read from the engine. */
  linesRead = 0;
  private written = 0;

  constructor(private readonly clock: Clock) {}

  write(container: string, ...texts: readonly string[]): void {
    const log = this.logs.get(container) ?? new ContainerLog();
    this.logs.set(container, log);
    const now = outputTimeOf(this.clock.wallMs());
    for (const text of texts)
      log.lines.push({
        time: this.at(now),
        stream: "stdout",
        text: Buffer.from(text),
        isEnd: true,
      });
    log.wake();
  }

  end(container: string, exitCode = 0): void {
    const log = this.logs.get(container);
    if (!log) throw new Error(`no container ${container}`);
    log.end = { time: this.at(outputTimeOf(this.clock.wallMs())), exitCode };
    log.wake();
  }

  follow(
    container: string,
    from: OutputStart,
    signal: AbortSignal,
  ): Promise<AsyncIterable<readonly OutputLine[]> | undefined> {
    const log = this.logs.get(container);
    return Promise.resolve(log && this.read(log, beginOf(log, from), signal));
  }

  endOf(container: string): Promise<ContainerLog["end"]> {
    return Promise.resolve(this.logs.get(container)?.end);
  }

  private async *read(
    log: ContainerLog,
    from: number,
    signal: AbortSignal,
  ): AsyncGenerator<readonly OutputLine[]> {
    for (let at = from; ; at += chunkLines) {
      while (at >= log.lines.length && !log.end && !signal.aborted) await change(log, signal);
      if (signal.aborted) throw new Error("aborted");
      const some = log.lines.slice(at, at + chunkLines);
      if (some.length === 0) return;
      at -= chunkLines - some.length;
      this.linesRead += some.length;
      yield some;
    }
  }

  /** Nanoseconds count the lines. */
  private at(now: string): string {
    return now.replace("000000Z", `${String(++this.written % 1e6).padStart(6, "0")}Z`);
  }
}

function beginOf({ lines }: ContainerLog, from: OutputStart): number {
  if (!from) return 0;
  if ("tail" in from) return Math.max(0, lines.length - from.tail);
  const first = lines.findIndex(({ time }) => time >= from.since);
  return first === -1 ? lines.length : first;
}

function change(log: ContainerLog, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      log.readers.delete(done);
      signal.removeEventListener("abort", done);
      resolve();
    };
    log.readers.add(done);
    signal.addEventListener("abort", done);
  });
}
